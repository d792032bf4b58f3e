// One client's connection without its socket: frames in, answers and events out, in ZooKeeper's order.
//
// Changes go into the log as they come, many at a time; reads are answered by the state here, as soon as all changes of this
// client that came before them are in it. Events of a change leave before anything that shows it, because both are appended to
// one text while the change is applied.
//
//   frame        while                                   becomes
//   the first    its client has seen more than is here   held back until it is here; the session is over if nobody has it
//   ping, auth   ever                                    answered at once
//   read         nothing is waiting                      answered at once; else when its turn has come
//   change       no sync is under way                    submitted; answered when applied
//   sync, reconfig                                       holds back what comes behind it until the state here is new enough;
//                                                        that is enough for every sync that had come when the question went out
//
// Thread: the host's loop.
// Owner:  the host; it forgets the watches of a pipeline that it drops.
#pragma once

#include <deque>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "coordination/server/reads.h"
#include "coordination/server/replies.h"
#include "coordination/server/requests.h"
#include "coordination/server/traffic.h"
#include "coordination/tree/tree.h"

namespace tusk::coordination {

class ClientPipeline {
 public:
  class Host {
   public:
    virtual ~Host() = default;
    virtual const Tree& tree() const = 0;
    virtual Watches& watches() = 0;
    virtual int64_t zxid() const = 0;  // the last entry in the state here
    // Into the log, with command.request as the pipeline's id; OnApplied follows, in order, or the connection ends.
    virtual void Submit(Command command) = 0;
    // OnSynced follows when all that was acknowledged before is in the state here, or the connection ends.
    virtual void Sync(uint64_t pipeline) = 0;
    // Who the servers are changes; OnSynced follows in the same way, with what became of it.
    virtual void Reconfigure(uint64_t pipeline, ReconfigRequest request) = 0;
    virtual SessionId NewSessionId() = 0;
    virtual SessionPassword NewPassword() = 0;
    virtual int32_t ClampTimeout(int32_t asked_ms) const = 0;
    virtual void Heard(SessionId session) = 0;
    // While this is true, changes that add data are refused. Deletions and sessions go on, so that locks can be released.
    virtual bool disk_full() const { return false; }
    virtual const std::string& super_digest() const = 0;   // "super:HASH", or nothing
    virtual size_t max_bytes() const { return SIZE_MAX; }  // of a node that a client is answered
    virtual void Answered(int64_t /*wait_ms*/) {}          // a request
    virtual int64_t now_ms() const { return 0; }           // monotonic; as of when this turn of the loop began
  };

  ClientPipeline(Host& host, uint64_t id, std::string address);
  ClientPipeline(const ClientPipeline&) = delete;

  // The client has proved this name with a certificate: identity x509:NAME. Empty: it has none.
  void Introduce(const std::string& name);
  // A frame without its length. False: the connection is of no more use, once what is in out() has been sent.
  bool OnFrame(std::string_view frame);
  void OnApplied(const Command& command, const Outcome& outcome);
  void OnSynced(ZError error = ZError::kOk);
  // The question that was asked for by Sync goes out only now: it is enough for what has come meanwhile.
  void OnSyncAsked() { asked_ = traffic_.received; }
  void OnEvent(ChangeKind kind, std::string_view path, const Acl& acl);

  // Nothing more is taken or submitted: a change of this client may be lost, and none that came behind it may happen without it.
  void End() { phase_ = Phase::kDone; }

  std::string& out() { return out_; }
  bool done() const { return phase_ == Phase::kDone; }
  // Frames had better wait outside: much is under way, or has not left. What is read behind changes cannot wait for room, because
  // it must not show the changes behind it, so few such reads are taken.
  bool full() const { return waiting_.size() >= kMaxWaiting || waiting_reads_ >= kMaxWaitingReads || out_.size() >= kEnoughOut; }
  uint64_t id() const { return id_; }
  SessionId session() const { return session_; }  // 0: not open yet
  int32_t timeout_ms() const { return timeout_ms_; }
  // For an answer of the log; whoever wants a session does, too.
  size_t waiting() const { return waiting_.size() + (phase_ == Phase::kOpening ? 1 : 0); }
  uint64_t received() const { return traffic_.received; }
  uint64_t answered() const { return traffic_.received - waiting_.size(); }
  const Traffic& traffic() const { return traffic_; }

 private:
  static constexpr size_t kMaxWaiting = 1000, kMaxWaitingReads = 100, kEnoughOut = 1 << 20;
  enum class Phase { kNew, kOpening, kOpen, kDone };
  struct Request {
    int32_t xid = 0;
    uint64_t number = 0;  // of the frame
    int64_t came_ms = 0;
    OpCode code = OpCode::kPing;
    std::string body;           // of what could not begin at once; of a sync: its path
    std::vector<OpCode> parts;  // of a multi
    enum class State : uint8_t { kRead, kWaits, kReady } state = State::kRead;
    ZError error = ZError::kOk;
  };

  bool Connect(std::string_view frame);
  void OpenBehind();
  void OnSession(const Command& command, const Outcome& outcome);
  bool Authenticate(int32_t xid, std::string_view body);
  void Begin(Request* request, std::string_view body);
  void BeginReconfig(Request* request, std::string_view body);
  void BeginMore();
  void AnswerReady();
  // What `write` appends to out() is the answer to this request.
  template <class Write>
  void Answer(int32_t xid, OpCode code, int64_t came_ms, Write write);
  void AnswerRead(int32_t xid, OpCode code, int64_t came_ms, std::string_view body);
  void Pop();  // the first that waits has its answer

  Host& host_;
  const uint64_t id_;
  Phase phase_ = Phase::kNew;
  SessionId session_ = 0;
  int32_t timeout_ms_ = 0;
  int64_t asked_for_session_ms_ = 0;
  int64_t seen_ = 0;                  // by the client, when it came
  std::unique_ptr<Command> opening_;  // until as much is here
  bool has_read_only_ = false;
  std::vector<Identity> caller_;
  std::deque<Request> waiting_;  // in order; the first `begun_` have begun
  size_t begun_ = 0;
  size_t waiting_reads_ = 0;
  bool syncing_ = false;
  uint64_t asked_ = 0;   // the last frame that had come when the sync under way began
  uint64_t synced_ = 0;  // syncs up to this frame are done
  Traffic traffic_;
  std::string out_;
};

// Who a client is stands in every one of its commands.
inline constexpr size_t kMaxClientIdentities = 100, kLongestSecret = 4096;

// "user:base64(sha1(user:password))" for "user:password".
std::string DigestId(std::string_view user_and_password);

}  // namespace tusk::coordination
