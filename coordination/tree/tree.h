// The coordination tree: znodes and sessions as a deterministic state machine. Commands of the log go in; what became of them
// comes out, and a listener hears of every change in the order of the log.
//
// Invariants: a command is applied as a whole or, but for the time, not at all; the same log gives the same tree everywhere.
// Source:     the order of checks, codes and counters are those of ZooKeeper's PrepRequestProcessor and DataTree (3.8).
// Thread:     its owner's. No clock, randomness, thread or I/O inside.
// Recovery:   SnapshotReader (snapshot.h), then the log behind it.
#pragma once

#include <cstdint>
#include <functional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "coordination/tree/acl.h"
#include "coordination/tree/command.h"
#include "coordination/tree/history.h"
#include "coordination/tree/node_store.h"
#include "coordination/tree/quotas.h"
#include "coordination/tree/response_cache.h"
#include "coordination/tree/types.h"

namespace tusk::coordination {

struct Session {
  SessionPassword password = {};
  int32_t timeout_ms = 0;
  uint64_t server = 0;  // that its client is connected to, or was last
  std::set<NodeNumber> ephemerals;
  ResponseCache answers = {};       // of clients that number their changes
  std::string partial_change = {};  // the parts that are here of a change whose last one has not come
};

// Hears of changes while a command is applied, after all of its operations have succeeded.
class TreeListener {
 public:
  virtual ~TreeListener() = default;
  // `acl`: who may read what the event speaks of. For a created or deleted node there follows one of its parent's children.
  virtual void OnChange(ChangeKind kind, std::string_view path, const Acl& acl) = 0;
  virtual void OnSessionClosed(SessionId session, CloseReason reason) = 0;
};

class SnapshotWriter;

class Tree {  // a function for each kind of command
 public:
  Tree();
  Tree(const Tree&) = delete;
  void set_listener(TreeListener* listener) { listener_ = listener; }

  // The entry at `index`; its bytes are done with afterwards. False: not a command, nothing has changed.
  bool Apply(LogIndex index, std::string_view entry, Outcome* outcome);
  // The group's members have changed with the entry at `index`: the data of /zookeeper/config, which no command sets.
  void SetMembers(LogIndex index, std::string_view text);
  // The same members in other words than those of the snapshot: what an older version wrote, or before a restore.
  void RestateMembers(std::string_view text);
  const Command& last_command() const { return command_; }  // until the next Apply

  // Reads. A path that is not valid finds nothing.
  NodeNumber Find(std::string_view path) const { return nodes_.Find(path); }
  const NodeStore& nodes() const { return nodes_; }
  const Acl& AclOf(NodeNumber number) const { return acls_.Of(nodes_[number].acl); }
  const std::unordered_map<SessionId, Session>& sessions() const { return sessions_; }
  const Session* FindSession(SessionId id) const;
  int64_t time_ms() const { return time_ms_; }  // of the last command
  // Of all znodes and sessions: the same everywhere behind the same entry, and only by accident (2^-32) that of another state.
  uint64_t digest() const { return digest_; }
  static constexpr uint64_t kDigestVersion = 2;  // another one with each change of what is in it, or of what commands do
  size_t ephemerals() const { return ephemerals_; }
  // Paths that a kReap command would delete now, at most `limit`.
  std::vector<std::string> Reapable(int64_t now_ms, size_t limit) const;
  // The same of those only whose session has expired and whose lock-delay is over: few, and others wait for them.
  std::vector<std::string> ExpiredLockDelays(int64_t now_ms, size_t limit) const;
  bool counts_delays() const { return !in_lock_delay_.empty(); }
  const History& history() const { return history_; }
  History& history() { return history_; }  // for whoever restores it
  // What sessions have been answered, for a snapshot beside that of the tree: in pieces of about so many bytes.
  std::vector<std::string> EncodeAnswers(size_t piece_bytes = SIZE_MAX) const;
  bool DecodeAnswers(std::string_view bytes);  // when the sessions are there
  // The same of changes that have come in part: a session's id and what is here.
  std::vector<std::string> EncodePartialChanges() const;
  bool DecodePartialChanges(std::string_view bytes);

 private:
  friend class SnapshotWriter;
  friend class SnapshotReader;

  struct Change {
    ChangeKind kind;
    std::string path;
    uint32_t acl = 0;         // of the node
    uint32_t parent_acl = 0;  // of a node that came or went
  };

  ZError CheckSession() const;
  ZError ApplyOperation(const Operation& operation, OperationResult* result);
  ZError Create(const Operation& operation, OperationResult* result);
  ZError Delete(const Operation& operation);
  ZError SetData(const Operation& operation, OperationResult* result);
  ZError SetAcl(const Operation& operation, OperationResult* result);
  ZError Check(const Operation& operation);
  ZError Fence(const Operation& operation);
  void Remove(NodeNumber number, std::string path);  // which has no children
  void ApplyOnce(Outcome* outcome);
  void ApplyMulti(Outcome* outcome);
  void ApplyPart(Session& session, Outcome* outcome);  // parts.cc
  std::string TakePartialChange(Session& session);
  void OpenSession(Outcome* outcome);
  void AttachSession(Outcome* outcome);
  void CloseSession(Outcome* outcome);
  void BeginLockDelay(NodeNumber number, std::string path, int64_t delay_ms);
  void Remember();
  void Reap();
  bool IsReapable(NodeNumber number, int64_t now_ms) const;
  std::vector<std::string> ReapableOf(const std::set<NodeNumber>& nodes, int64_t now_ms, size_t limit) const;
  void RollBack();
  void Publish();
  // In a multi, what takes the operation back if a later one fails.
  template <class Undo>
  void OnFailure(Undo undo) {
    if (command_.operations.size() > 1) undo_.emplace_back(std::move(undo));
  }
  // quotas.cc
  ZError Charge(std::string_view path, int64_t nodes, int64_t bytes);
  Quota UsageBelow(const std::string& path);
  void TakeQuota(const std::string& path, NodeNumber limits);  // kNoNode: they are gone
  void FindQuotas();
  void UpdateQuotas();

  // digest.cc. A node that is about to change or to go: a snapshot under way has it first, and it counts again when the command
  // is done.
  void Touch(NodeNumber number);
  void CountTouched();
  void CountAll();
  void Count(SessionId id, const Session& session);
  void Uncount(SessionId id, const Session& session);
  uint64_t DigestOf(NodeNumber number) const;
  uint64_t DigestOfSessions() const;
  void Own(NodeNumber number, int64_t owner);     // into the lists of ephemerals, containers ...
  void Disown(NodeNumber number, int64_t owner);  // and out
  bool Permits(NodeNumber number, int32_t permissions) const {
    return Allows(acls_.Of(nodes_[number].acl), command_.caller, permissions);
  }

  NodeStore nodes_;
  AclTable acls_;
  std::unordered_map<SessionId, Session> sessions_;
  std::set<NodeNumber> containers_and_ttl_nodes_;  // containers, and nodes with a time to live
  std::set<NodeNumber> in_lock_delay_;
  History history_;
  Quotas quotas_;
  size_t ephemerals_ = 0;
  int64_t partial_change_bytes_ = 0;  // of all sessions
  int64_t time_ms_ = 0;
  uint64_t digest_ = 0;
  TreeListener* listener_ = nullptr;
  SnapshotWriter* snapshot_ = nullptr;

  // Of the command that is applied.
  Command command_;
  std::string whole_;  // a change that came in parts: what the command's texts lie in
  int64_t zxid_ = 0;
  std::vector<Change> changes_;
  std::vector<NodeNumber> removed_;      // freed when the command has succeeded
  std::vector<uint32_t> replaced_acls_;  // released then
  std::vector<NodeNumber> uncounted_;    // touched, or new
  std::vector<std::function<void()>> undo_;
};

}  // namespace tusk::coordination
