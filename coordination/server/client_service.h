// The clients of one server: takes their connections, gives their changes to the log and what the log did with them back, tells
// them what they watch, and ends sessions that are silent.
//
// Thread: the group's loop, but for Start and Stop: from any other. What is told by callbacks of machine and group comes on the loop.
// Owner:  machine, group and link outlive it.
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <list>
#include <memory>
#include <string>
#include <unordered_map>
#include <vector>

#include "common/base/clock.h"
#include "common/net/endpoint.h"
#include "common/net/port_rules.h"
#include "common/runtime/loop_thread.h"
#include "common/runtime/task_group.h"
#include "coordination/group/group.h"
#include "coordination/group/membership_manager.h"
#include "coordination/server/change_feed.h"
#include "coordination/server/client_pipeline.h"
#include "coordination/server/connection.h"
#include "coordination/server/four_letter_words.h"
#include "coordination/server/group_clock.h"
#include "coordination/server/leader_forwarder.h"
#include "coordination/server/requests.h"
#include "coordination/server/serving_lease.h"
#include "coordination/server/session_tracker.h"
#include "coordination/server/tree_machine.h"

namespace tusk::coordination {

// Large because pipelines, the state machine and the group all call back here, and each call needs the one table of connections.
class ClientService final : public ClientPipeline::Host, public TreeListener {
 public:
  struct Options {
    int32_t min_timeout_ms = 4'000, max_timeout_ms = 40'000;
    std::chrono::milliseconds reap_interval{10'000};
    size_t max_connections = 10'000;
    size_t max_frame_bytes = 0xfffff;
    std::string four_letter_words;  // allowed ones
    std::string super_digest;
    std::string directory;  // for `conf`
    std::function<void(int64_t wait_ms)> answered;
    std::function<bool()> disk_full;
  };
  ClientService(LoopThread& loop, const Clock& clock, const TreeMachine& machine, Group& group, LeaderForwarder& link,
                MembershipManager& keeper, Options options);
  ~ClientService() override;

  // Clients may connect, and wait. Answers the port; `tls` null: plain. Unless `tls` demands a certificate, the port serves only
  // those that common/net/admission.h admits.
  Result<uint16_t> Listen(const net::Endpoint& local, std::shared_ptr<const net::TlsContext> tls = nullptr,
                          bool demands_certificate = false);
  void Start();
  void Stop();

  // Callbacks of the machine and of the link.
  void OnApplied(const Command& command, const Outcome& outcome);
  void OnReplaced();
  void OnRole(raft::Role role, Term term, raft::NodeId leader);
  void OnLost(uint64_t request);
  void OnHeard(SessionId session) { session_tracker_.Heard(session); }
  int64_t GroupTime();  // for what the leader writes into the log

  // Whether a majority was heard lately. Else clients are let go, and come back to no avail until it is.
  bool Serves() const { return Serves(clock_.Now()); }
  ServerStats Stats() const;
  // What the native API shares with ZooKeeper's clients.
  uint64_t server() const { return server_; }
  const ChangeFeed& feed() const { return feed_; }
  void set_woken(std::function<void(WatcherId)> woken) { woken_ = std::move(woken); }  // of watches that no connection here has

  // ClientPipeline::Host
  const Tree& tree() const override { return machine_.tree(); }
  Watches& watches() override { return watches_; }
  int64_t zxid() const override { return static_cast<int64_t>(machine_.applied()); }
  bool disk_full() const override { return options_.disk_full && options_.disk_full(); }
  void Submit(Command command) override;
  void Sync(uint64_t pipeline) override;
  void Reconfigure(uint64_t pipeline, ReconfigRequest request) override;
  SessionId NewSessionId() override;
  SessionPassword NewPassword() override;
  int32_t ClampTimeout(int32_t asked_ms) const override;
  void Heard(SessionId session) override { link_.Heard(session); }
  const std::string& super_digest() const override { return options_.super_digest; }
  size_t max_bytes() const override { return options_.max_frame_bytes; }
  void Answered(int64_t wait_ms) override {
    if (options_.answered) options_.answered(wait_ms);
  }
  int64_t now_ms() const override {
    return std::chrono::duration_cast<std::chrono::milliseconds>(now_.time_since_epoch()).count();
  }
  // TreeListener
  void OnChange(ChangeKind kind, std::string_view path, const Acl& acl) override;
  void OnSessionClosed(SessionId session, CloseReason reason) override;

 private:
  struct Listener {
    boost::asio::ip::tcp::acceptor acceptor;
    std::shared_ptr<const net::TlsContext> tls;
    net::PortRules rules;
  };
  Task<void> AcceptForever(Listener& listener);
  Task<void> ChangeMembers(uint64_t pipeline, MemberChange change);
  Task<void> TickForever();
  bool Serves(TimePoint now) const;
  Task<void> RenewLease();
  void DisconnectClients();
  void CloseSessions(const std::vector<SessionId>& overdue);
  void Reap(const std::vector<std::string>& paths);
  void NoteLeadership(Term term);
  void CloseStuck();
  LeaderStats GetLeaderStats() const;
  int64_t MillisSince(TimePoint then) const;
  Connection* Find(uint64_t id) const;
  void FlushSoon(Connection& connection);
  void CloseSoon(uint64_t id);
  void AskForSyncs();

  const Clock& clock_;
  const TreeMachine& machine_;
  Group& group_;
  LeaderForwarder& link_;
  MembershipManager& members_;
  const Options options_;
  const uint64_t server_;  // where answers are awaited: this process, this time
  std::vector<char> buffer_;
  Connection::Dependencies dependencies_;
  Watches watches_;
  ChangeFeed feed_;
  std::function<void(WatcherId)> woken_;
  SessionTracker session_tracker_;
  ServingLease lease_;
  GroupClock time_;
  bool leads_ = false;
  raft::NodeId last_leader_ = raft::kNobody;
  std::pair<Term, raft::NodeId> leader_ = {0, raft::kNobody};  // in each term another one
  std::list<Listener> listeners_;
  net::Endpoint local_;  // of the first
  uint64_t next_id_ = 1;
  std::unordered_map<uint64_t, std::shared_ptr<Connection>> connections_;
  std::unordered_map<SessionId, uint64_t> by_session_;  // sessions whose clients are connected here
  std::vector<std::shared_ptr<Connection>> to_flush_;
  std::vector<uint64_t> to_sync_;  // pipelines that wait for the next question to the group
  Traffic past_traffic_;           // of connections that are closed
  TimePoint now_, started_, leads_since_;
  LoopThread& loop_;
  TaskGroup tasks_;
};

}  // namespace tusk::coordination
