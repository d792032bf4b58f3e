// A command that may be lost ends its connection before anything behind it is submitted, so that a client's changes happen in
// order or not at all.
#include "coordination/server/client_service.h"
#include "common/net/admission.h"

#include <glog/logging.h>

#include <algorithm>
#include <boost/asio/as_tuple.hpp>
#include <boost/asio/post.hpp>
#include <cstring>
#include <utility>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/net/socket_address.h"
#include "common/runtime/ticks.h"
#include "coordination/server/membership.h"
#include "coordination/server/reconfig.h"

namespace tusk::coordination {
namespace {

constexpr std::chrono::milliseconds kSessionTick{100};
constexpr int kQuestionsInLease = 4;
constexpr int kTicksToGiveUp = 100;  // no entry takes as long, unless it was lost
constexpr size_t kReapedAtOnce = 1000;
constexpr size_t kReadBytes = 256 << 10;
constexpr int kBacklog = 1024;

constexpr uint64_t kSessionBits = (uint64_t{1} << 56) - 1;  // the byte above tells kinds of owners apart (types.h)

}  // namespace

ClientService::ClientService(LoopThread& loop, const Clock& clock, const TreeMachine& machine, Group& group,
                             LeaderForwarder& link, MembershipManager& keeper, Options options)
    : clock_(clock),
      machine_(machine),
      group_(group),
      link_(link),
      members_(keeper),
      options_(std::move(options)),
      server_(SecureRandom64() | 1),
      buffer_(kReadBytes),
      session_tracker_(kSessionTick.count()),
      lease_(std::chrono::milliseconds(options_.min_timeout_ms)),
      now_(clock.Now()),
      started_(now_),
      loop_(loop),
      tasks_(loop) {
  dependencies_.buffer = buffer_;
  dependencies_.max_frame_bytes = options_.max_frame_bytes;
  dependencies_.answer_word = [this](std::string_view word) -> std::optional<std::string> {
    if (!IsFourLetters(word)) return std::nullopt;
    return AnswerFourLetters(word, options_.four_letter_words, Stats());
  };
  dependencies_.serves = [this] {
    now_ = clock_.Now();
    return Serves(now_);
  };
  feed_.Begin(zxid());
  dependencies_.closed = [this](uint64_t id) {
    watches_.Forget(id);
    const auto found = connections_.find(id);
    if (found == connections_.end()) return;
    const ClientPipeline& pipeline = found->second->pipeline();
    past_traffic_.Add(pipeline.traffic());
    const auto session = by_session_.find(pipeline.session());
    if (session != by_session_.end() && session->second == id) by_session_.erase(session);
    connections_.erase(found);
  };
}

ClientService::~ClientService() = default;

Result<uint16_t> ClientService::Listen(const net::Endpoint& local, std::shared_ptr<const net::TlsContext> tls,
                                       bool demands_certificate) {
  // ZooKeeper's handshake has no error, but the reply to a four-letter word is any text.
  const auto refuse = [](std::string_view received, const Status& why) {
    return net::Refusal{received.front() >= 'a' && received.front() <= 'z' ? why.message() + "\n" : "", true};
  };
  const net::PortRules rules{demands_certificate, refuse};
  TUSK_ASSIGN(const net::ListeningSocket listening, net::OpenListeningSocket(local, kBacklog, rules));
  loop_.CallBlocking([&] {
    if (listeners_.empty()) local_ = {local.host, listening.port};
    Listener& listener =
        listeners_.emplace_back(Listener{boost::asio::ip::tcp::acceptor(loop_.context()), std::move(tls), rules});
    listener.acceptor.assign(boost::asio::ip::tcp::v4(), listening.fd);
    return true;
  });
  return listening.port;
}

void ClientService::Start() {
  for (Listener& listener : listeners_) tasks_.Spawn(AcceptForever(listener));
  tasks_.Spawn(TickForever());
  tasks_.Spawn(RenewLease());
}

void ClientService::Stop() {
  tasks_.CancelAndWait();
  loop_.CallBlocking([this] {
    boost::system::error_code error;
    for (Listener& listener : listeners_) listener.acceptor.close(error);
    const auto connections = connections_;
    for (const auto& [id, connection] : connections) connection->Close();
    return true;
  });
  loop_.CallBlocking([] { return true; });  // behind the handlers of closed sockets
}

Task<void> ClientService::AcceptForever(Listener& listener) {
  for (;;) {
    auto [error, socket] = co_await listener.acceptor.async_accept(boost::asio::as_tuple(boost::asio::use_awaitable));
    if (error == boost::asio::error::operation_aborted || !listener.acceptor.is_open()) co_return;
    if (error) {
      LOG(WARNING) << "cannot accept a client of the coordination service: " << error.message();
      const Status slept = co_await SleepFor(std::chrono::milliseconds(100));
      if (!slept.ok()) co_return;
      continue;
    }
    boost::system::error_code gone;
    const auto peer = socket.remote_endpoint(gone);
    if (gone || connections_.size() >= options_.max_connections) continue;
    if (!net::AdmitOrRefuse(socket.native_handle(), listener.rules)) continue;
    const uint64_t id = next_id_++;
    auto pipeline = std::make_unique<ClientPipeline>(*this, id, peer.address().to_string());
    const auto connection = std::make_shared<Connection>(std::move(socket), listener.tls, std::move(pipeline), dependencies_);
    connection->accepted = clock_.Now();
    connection->accepted_ms = clock_.WallMillis();
    connection->peer = peer.address().to_string() + ":" + std::to_string(peer.port());
    connections_.emplace(id, connection);
    connection->Start();
  }
}

Connection* ClientService::Find(uint64_t id) const {
  const auto found = connections_.find(id);
  return found == connections_.end() ? nullptr : found->second.get();
}

// Answers of one turn of the loop leave together.
void ClientService::FlushSoon(Connection& connection) {
  if (std::exchange(connection.flush_is_due, true)) return;
  to_flush_.push_back(connection.shared_from_this());
  if (to_flush_.size() > 1) return;
  boost::asio::post(loop_.context(), [this] {
    for (const auto& one : std::exchange(to_flush_, {})) {
      one->flush_is_due = false;
      one->Flush();
    }
  });
}

void ClientService::CloseSoon(uint64_t id) {
  const auto found = connections_.find(id);
  if (found == connections_.end()) return;
  found->second->pipeline().End();
  boost::asio::post(loop_.context(), [connection = found->second] { connection->Close(); });
}

// --- To and from the log

void ClientService::Submit(Command command) {
  command.server = server_;
  link_.Submit(command);
}

// One question to the group for all clients of a turn of the loop.
void ClientService::Sync(uint64_t pipeline) {
  to_sync_.push_back(pipeline);
  if (to_sync_.size() == 1) boost::asio::post(loop_.context(), [this] { AskForSyncs(); });
}

void ClientService::AskForSyncs() {
  std::vector<uint64_t> pipelines = std::exchange(to_sync_, {});
  for (const uint64_t pipeline : pipelines) {
    if (Connection* const connection = Find(pipeline)) connection->pipeline().OnSyncAsked();
  }
  group_.ReadIndex([this, pipelines = std::move(pipelines)](const Result<LogIndex>& read) {
    now_ = clock_.Now();
    for (const uint64_t pipeline : pipelines) {
      Connection* const connection = Find(pipeline);
      if (connection == nullptr) continue;
      if (!read.ok()) {
        CloseSoon(pipeline);
        continue;
      }
      connection->pipeline().OnSynced();
      FlushSoon(*connection);
    }
  });
}

void ClientService::Reconfigure(uint64_t pipeline, ReconfigRequest request) {
  auto change = ToMemberChange(request, group_.configuration());
  if (change) return tasks_.Spawn(ChangeMembers(pipeline, std::move(*change)));
  boost::asio::post(loop_.context(), [this, pipeline] {
    Connection* const connection = Find(pipeline);
    if (connection == nullptr) return;
    connection->pipeline().OnSynced(ZError::kBadArguments);
    FlushSoon(*connection);
  });
}

Task<void> ClientService::ChangeMembers(uint64_t pipeline, MemberChange change) {
  const Status changed = co_await members_.Change(std::move(change));
  const Result<LogIndex> read = co_await group_.ReadIndex();  // the answer shows the new members
  LOG_IF(WARNING, !changed.ok()) << "the members of the group were not changed: " << changed;
  Connection* const connection = Find(pipeline);
  if (connection == nullptr) co_return;
  if (!read.ok()) co_return CloseSoon(pipeline);
  connection->pipeline().OnSynced(ToZError(changed));
  FlushSoon(*connection);
}

void ClientService::OnApplied(const Command& command, const Outcome& outcome) {
  const bool here = command.server == server_;
  if ((command.kind == CommandKind::kOpenSession || command.kind == CommandKind::kAttachSession) &&
      outcome.error == ZError::kOk) {
    if (leads_) session_tracker_.Add(command.session, command.timeout_ms);
    // A session has one connection: its client has given up the others.
    if (const auto old = by_session_.find(command.session); old != by_session_.end()) {
      CloseSoon(old->second);
      by_session_.erase(old);
    }
    if (const Connection* const opened = here ? Find(command.request) : nullptr) {
      by_session_[command.session] = command.request;
      lease_.Confirm(opened->accepted);  // a majority has taken what was asked since
    }
  }
  Connection* const connection = here ? Find(command.request) : nullptr;
  if (connection == nullptr) return;
  now_ = clock_.Now();
  connection->pipeline().OnApplied(command, outcome);
  FlushSoon(*connection);
}

void ClientService::OnChange(ChangeKind kind, std::string_view path, const Acl& acl) {
  feed_.Add(zxid(), kind, path, acl);
  if (watches_.empty()) return;
  watches_.Fire(kind, path, [&](WatcherId watcher) {
    Connection* const connection = Find(watcher);
    if (connection == nullptr) {
      if (woken_) woken_(watcher);
      return;
    }
    connection->pipeline().OnEvent(kind, path, acl);
    FlushSoon(*connection);
  });
}

void ClientService::OnSessionClosed(SessionId session, CloseReason reason) {
  session_tracker_.Remove(session);
  const auto found = by_session_.find(session);
  if (found == by_session_.end()) return;
  // Who closes it itself has an answer to come.
  if (reason == CloseReason::kExpired) CloseSoon(found->second);
}

void ClientService::OnReplaced() {
  feed_.Begin(zxid());
  // What happened in between nobody was told: clients that come back say what they have seen.
  for (const auto& [id, connection] : connections_) CloseSoon(id);
}

void ClientService::OnRole(raft::Role role, Term term, raft::NodeId leader) {
  const bool leads = role == raft::Role::kLeader;
  if (leads && !leads_) {
    session_tracker_.Begin(machine_.tree().sessions());
    leads_since_ = clock_.Now();
  }
  if (!leads && leads_) session_tracker_.End();
  leads_ = leads;
  if (const std::pair now(term, leader); std::exchange(leader_, now) != now) {
    // What the old leader had taken may be lost.
    link_.DropUnsent();
    if (leads) NoteLeadership(term);
    if (leader != raft::kNobody) last_leader_ = leader;
    for (const auto& [id, connection] : connections_) {
      if (connection->pipeline().waiting() > 0) CloseSoon(id);
    }
  }
}

// For `tusk coord why`: only who takes over knows the reason.
void ClientService::NoteLeadership(Term term) {
  const raft::Configuration& configuration = group_.configuration();
  Command command;
  command.kind = CommandKind::kNoteLeader;
  command.note.term = term;
  command.note.leader = MemberInfoOf(configuration, group_.self()).address;
  command.note.previous = MemberInfoOf(configuration, last_leader_).address;
  const std::optional<raft::Millis> silent = group_.core().leader_was_silent();
  if (configuration.voters.size() == 1) {
    command.note.reason = LeaderReason::kAlone;
  } else if (group_.core().was_handed_over()) {
    command.note.reason = LeaderReason::kHandedOver;
  } else if (silent) {
    command.note.reason = LeaderReason::kSilence;
    command.note.silent_ms = static_cast<int64_t>(*silent);
  }
  link_.Submit(command);
}

void ClientService::OnLost(uint64_t request) { CloseSoon(request); }

// --- Time

int64_t ClientService::GroupTime() {
  const Tree& tree = machine_.tree();
  return time_.Read(clock_.Now(), clock_.WallMillis(), tree.time_ms(), tree.counts_delays());
}

Task<void> ClientService::TickForever() {
  TimePoint last = clock_.Now(), reaped = last;
  for (int tick = 1;; ++tick) {
    const Status slept = co_await SleepFor(UntilNextTick(kSessionTick));
    if (!slept.ok()) co_return;
    const TimePoint now = clock_.Now();
    const auto passed = std::chrono::duration_cast<std::chrono::milliseconds>(now - std::exchange(last, now));
    if (leads_) CloseSessions(session_tracker_.Tick(passed.count()));
    if (leads_) Reap(machine_.tree().ExpiredLockDelays(GroupTime(), kReapedAtOnce));
    if (leads_ && now - reaped >= options_.reap_interval) {
      const std::vector<std::string> paths = machine_.tree().Reapable(GroupTime(), kReapedAtOnce);
      if (paths.size() < kReapedAtOnce) reaped = now;  // else there may be more, for the next tick
      Reap(paths);
    }
    if (tick % kTicksToGiveUp == 0) CloseStuck();
    if (!Serves(now)) DisconnectClients();
  }
}

// One that is the only voter needs no lease: nobody else could end a session while it stands still.
bool ClientService::Serves(TimePoint now) const {
  return lease_.Holds(now) || (leads_ && group_.configuration().voters.size() == 1);
}

Task<void> ClientService::RenewLease() {
  for (;;) {
    const TimePoint asked = clock_.Now();
    const Result<LogIndex> read = co_await group_.ReadIndex();
    if (read.ok()) lease_.Confirm(asked);
    const Status slept = co_await SleepFor(read.ok() ? lease_.length() / kQuestionsInLease : kSessionTick);
    if (!slept.ok()) co_return;
  }
}

// The majority may end their sessions soon, and nobody here would hear of it.
void ClientService::DisconnectClients() {
  for (const auto& [id, connection] : connections_) {
    if (connection->pipeline().session() != 0) CloseSoon(id);
  }
}

void ClientService::CloseSessions(const std::vector<SessionId>& overdue) {
  for (const SessionId session : overdue) {
    Command command;
    command.kind = CommandKind::kCloseSession;
    command.session = session;
    command.reason = CloseReason::kExpired;
    link_.Submit(command);
  }
}

void ClientService::Reap(const std::vector<std::string>& paths) {
  if (paths.empty()) return;
  Command command;
  command.kind = CommandKind::kReap;
  for (const std::string& path : paths) {
    command.operations.push_back({.kind = OperationKind::kDelete, .path = path, .data = {}, .acl = {}});
  }
  link_.Submit(command);
}

void ClientService::CloseStuck() {
  for (const auto& [id, connection] : connections_) {
    const ClientPipeline& pipeline = connection->pipeline();
    const bool stands_still = std::exchange(connection->answered_before, pipeline.answered()) == pipeline.answered();
    // Who says nothing has no session that could expire.
    if (stands_still && (pipeline.waiting() > 0 || pipeline.received() == 0)) CloseSoon(id);
  }
}

// --- What clients choose from

SessionId ClientService::NewSessionId() { return static_cast<SessionId>((kSessionBits + 1) | (SecureRandom64() & kSessionBits)); }

SessionPassword ClientService::NewPassword() {
  SessionPassword password{};
  for (size_t i = 0; i < password.size(); i += sizeof(uint64_t)) {
    const uint64_t random = SecureRandom64();
    std::memcpy(password.data() + i, &random, sizeof(random));
  }
  return password;
}

int32_t ClientService::ClampTimeout(int32_t asked_ms) const {
  return std::clamp(asked_ms, options_.min_timeout_ms, options_.max_timeout_ms);
}

}  // namespace tusk::coordination
