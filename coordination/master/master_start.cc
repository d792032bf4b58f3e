// From a master's directory to a running member of its group.
#include <glog/logging.h>

#include <algorithm>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/rpc/leader_method.h"
#include "coordination/log/log_identity.h"
#include "coordination/log/log_metrics.h"
#include "coordination/master/diagnosis.h"
#include "coordination/master/discovery.h"
#include "coordination/master/master_group_impl.h"
#include "coordination/master/status_wire.h"

namespace tusk::coordination {
namespace {

// After a partition, TCP would wait for its next retransmission. A new connection is there sooner.
rpc::Client::Options PeerClientOptions(const std::string& name) {
  rpc::Client::Options options;
  options.name = name + "-group";
  options.connect_timeout = std::chrono::seconds(1);
  options.keepalive_interval = std::chrono::seconds(2);
  options.backoff_max = std::chrono::milliseconds(50);
  options.breaker_failures = INT32_MAX;
  return options;
}

Group::Options MasterTiming(raft::NodeId self, std::chrono::milliseconds election_timeout) {
  Group::Options options;
  options.raft.self = self;
  options.raft.election_min = static_cast<raft::Millis>(election_timeout.count());
  options.raft.heartbeat = std::max<raft::Millis>(options.raft.election_min / 5, 1);
  options.raft.max_uncommitted_bytes = 256 << 20;
  options.max_tick_gap = std::max(election_timeout / 5, options.tick) + options.tick;
  options.sole_voter_ignores_strangers = true;
  // The loop must get back to its heartbeats between two batches of a long replay.
  options.apply_bytes = 256 << 10;
  return options;
}

// Nobody has ever compared the term of the entry before a lone master's log, so any term that does not fall will do.
Result<Term> TermBeforeLog(const Log& log) {
  if (log.first_index() == 1) return Term{0};
  Term term = log.last_term();
  if (log.last_index() < log.first_index()) return term;
  const Status read = log.Read(log.first_index(), [&](const EntryView& entry) {
    term = entry.term;
    return Cancelled("enough");
  });
  if (read.code() != Code::kCancelled) TUSK_TRY(read);
  return term;
}

}  // namespace

MasterGroup::Impl::Impl(LoopThread& master_loop, const Clock& time, storage::Disk& master_disk, observe::Metrics& metrics,
                        Options given)
    : loop(master_loop),
      clock(time),
      disk(master_disk),
      options(std::move(given)),
      words(WordsOf(options)),
      gauges(metrics, {{"group", options.name}}),
      pool({.name = "group-io", .threads = 1, .queue_limit = 256}),
      client(loop, PeerClientOptions(options.name)),
      tasks(loop),
      role_changed(loop.context()),
      address(options.self.ToString()) {
  options.log.persisted = CountLogSyncs(metrics);
}

Status MasterGroup::Impl::WithRemedy(const Status& damage) const {
  if (damage.code() != Code::kCorruption || options.addresses.size() < 2) return damage;
  return Corruption(damage.message() + "; if a majority of the " + options.noun + "s is running (`" + options.admin_command +
                    " member list`), move " + options.directory + " aside and start this one again: it then copies their state");
}

Status MasterGroup::Impl::OpenLog() {
  auto opened = Log::Open(disk, options.log);
  if (!opened.ok()) return WithRemedy(opened.status());
  log = std::move(*opened);
  return OkStatus();
}

Status MasterGroup::Impl::OpenDirectory() {
  if (std::find(options.addresses.begin(), options.addresses.end(), options.self) == options.addresses.end()) {
    return InvalidArgument(options.addresses_setting + " does not name this " + options.noun + "'s own address, " + address);
  }
  if (options.election_timeout.count() <= 0) return InvalidArgument("the election timeout must be at least 1 ms");
  TUSK_TRY(CheckNotMarkedReplaced(disk, options.directory));
  auto loaded = LoadMemberRecord(disk, options.directory);
  if (loaded.status().code() != Code::kNotFound) {
    TUSK_ASSIGN(record, std::move(loaded));
  }
  const Result<LogIdentity> identity = ReadLogIdentity(disk, options.log.directory);
  if (identity.status().code() != Code::kNotFound) {
    // Log::Open says better what is wrong with an identity that cannot be read.
    if (identity.ok() && options.log.cluster_id == 0) options.log.cluster_id = identity->cluster_id;
    TUSK_TRY(OpenLog());
  } else if (record.group_id != 0) {
    return FailedPrecondition(
        options.directory + " has lost its log (" + options.log.directory +
        "/meta is missing); put it back, or move the directory aside: then this " + options.noun +
        " copies the state of the others, or, if it is the only one, `tusk restore` makes it from a backup");
  }
  return record.group_id == 0 ? FindGroup() : OkStatus();
}

Status MasterGroup::Impl::FindGroup() {
  const bool has_state = log != nullptr && (log->last_index() > 0 || log->hard_state().term > 0);
  if (record.self == raft::kNobody) {
    record.self = SecureRandom64() | 1;
    // The founder may record this id before this master hears of it, and so it must survive a restart.
    if (!has_state && options.addresses.size() > 1) TUSK_TRY(SaveMemberRecord(disk, options.directory, record));
  }
  TUSK_ASSIGN(Founding founding, DiscoverGroup(clock, options, record.self, options.log.cluster_id, has_state));
  record.group_id = founding.action == Founding::Action::kJoin ? founding.group_id : SecureRandom64() | 1;
  record.former_group_id = founding.former_group_id;
  record.base.configuration = std::move(founding.founders);
  adopting = has_state;
  if (adopting) return OkStatus();
  if (log != nullptr && options.log.cluster_id != founding.cluster_id) {
    return FailedPrecondition(options.directory + " has the empty log of another cluster; empty the directory, and this " +
                              options.noun + " joins the others");
  }
  options.log.cluster_id = founding.cluster_id;
  if (log == nullptr) TUSK_TRY(OpenLog());
  return SaveMemberRecord(disk, options.directory, record);
}

Status MasterGroup::Impl::FitStateAndLog() {
  const LogIndex installing = record.installing.index;
  const bool installed = installing > record.base.index && (state->applied() >= installing || log->first_index() > installing);
  if (installed) {
    // Group::Open begins the log anew if the crash came before that.
    record.base = record.installing;
  } else if (std::max(record.base.index, state->applied()) > log->last_index()) {
    return Corruption("the log in " + options.log.directory + " ends at entry " + std::to_string(log->last_index()) +
                      ", but this " + options.noun + " has applied entry " +
                      std::to_string(std::max(record.base.index, state->applied())) +
                      ": the log is an old copy, or has lost its end");
  }
  if (log->hard_state().term < log->last_term()) TUSK_TRY(log->SetHardState({log->last_term(), raft::kNobody}));
  if (!adopting) return OkStatus();
  record.base.index = log->first_index() - 1;
  TUSK_ASSIGN(record.base.term, TermBeforeLog(*log));
  // The log of a backup may name the members of the group that it was taken from.
  TUSK_TRY(log->Append(log->last_term(), EntryType::kConfiguration, raft::Encode(record.base.configuration), {}));
  TUSK_TRY(log->Flush());
  return SaveMemberRecord(disk, options.directory, record);
}

Status MasterGroup::Impl::Attach(MasterState& master, rpc::Server& server) {
  state = &master;
  TUSK_TRY(WithRemedy(FitStateAndLog()));
  transport = std::make_unique<RpcTransport>(
      loop, client, disk, pool, RpcTransport::Options{.cluster_id = record.group_id, .group = options.name, .address = address});
  receiver = std::make_unique<SnapshotReceiver>(disk, pool, GroupDirectory(options.directory));
  groups = std::make_unique<RpcGroups>(record.group_id);
  auto opened = Group::Open(loop, clock, *log, *this, *transport, MasterTiming(record.self, options.election_timeout), {});
  if (!opened.ok()) return WithRemedy(opened.status());
  group = std::move(*opened);
  transport->DeliverAnswersTo(*group);

  MembershipManager::Options members;
  members.directory = options.directory;
  members.address = address;
  members.members = SortedAddresses(options);
  members.words = words;
  members.admit_listed = true;
  members.logs_waiting = false;  // WatchPeers reports what lasts.
  MembershipManager::Callbacks callbacks;
  callbacks.removed = [] {};
  callbacks.version = [] { return int64_t{0}; };
  membership = std::make_unique<MembershipManager>(loop, *group, client, pool, std::move(members),
                                                   MemberIdentity{.self = record.self, .cluster = record.group_id}, callbacks);
  // A lone master asks nobody: it may be a copy that runs beside its original on purpose.
  if (options.addresses.size() > 1 || !group->core().IsSoleVoter()) {
    const std::vector<MasterPeer> peers = loop.RunBlocking(AskPeers());
    if (Status left_out = CheckNotReplaced(record.group_id, peers, words); !left_out.ok()) {
      RememberReplaced(left_out);
      return left_out;
    }
    TUSK_TRY(membership->CheckFolder());
    if (group->core().IsSoleVoter()) TUSK_TRY(CheckNoOtherLeader(record.group_id, peers, words));
  }
  Serve(server);
  return OkStatus();
}

void MasterGroup::Impl::Serve(rpc::Server& server) {
  groups->Serve(server);
  membership->Serve(server);
  server.Handle(rpc::kFindLeader, [this](const rpc::CallContext&, auto, auto reply) -> Task<Status> {
    reply.setLeads(replaced.ok() && group->leads());
    reply.setLeader(LeaderAddress());
    const auto& notes = group->configuration().addresses;
    if (notes.size() < 2 || !replaced.ok()) co_return OkStatus();
    auto members = reply.initMembers(static_cast<unsigned>(notes.size()));
    unsigned next = 0;
    for (const auto& [id, note] : notes) members.set(next++, MemberInfoOf(note).address);
    co_return OkStatus();
  });
  server.Handle(kMasterStatus, [this](const rpc::CallContext&, auto, auto reply) -> Task<Status> {
    FoundingFacts facts;
    facts.cluster_id = options.log.cluster_id;
    if (record.base.index == 0) facts.founders = record.base.configuration;
    WriteMasterStatus(Describe(), facts, reply);
    co_return OkStatus();
  });
  server.Handle(kMasterHandOver, [this](const rpc::CallContext&, auto request, auto reply) -> Task<Status> {
    const std::string to = request.getTo();
    const std::string reason = "an operator asked " + address + " to hand over";
    const Result<std::string> leader = co_await HandOver(to, reason, false);
    if (leader.ok()) reply.setLeader(*leader);
    co_return leader.status();
  });
  server.Handle(kMasterOfferLead,
                [this](const rpc::CallContext&, auto request, auto) -> Task<Status> { co_return OnOfferLead(request); });
  server.Handle(kMasterForceRecovery, [this](const rpc::CallContext&, auto, auto) { return ForceRecovery(); });
}

Task<Status> MasterGroup::Impl::Start(std::string own_address, std::string http_address) {
  address = std::move(own_address);
  transport->set_address(address);
  membership->set_address(address);
  started = true;
  // This finishes a forced recovery that a crash has interrupted, and does nothing after one that is complete.
  if (record.forced_term != 0) BecomeSoleVoter();
  groups->Add(options.name, *group, *receiver);
  group->Start();
  membership->Start(std::move(http_address));
  tasks.Spawn(WatchLeader());
  tasks.Spawn(WatchPeers());
  tasks.Spawn(WatchDisk());
  while (group->core().IsSoleVoter() && serving_term == 0 && replaced.ok()) {
    const bool changed = co_await role_changed.WaitUntil(Clock::System().Now() + std::chrono::seconds(10));
    LOG_IF(INFO, !changed) << "applying the log: entry " << group->applied() << " of " << group->last();
  }
  co_return replaced;
}

Task<void> MasterGroup::Impl::StopReplicating() {
  if (groups != nullptr) groups->Remove(options.name);
  if (membership != nullptr) co_await membership->Stop();
  if (group != nullptr) co_await group->Stop();
  StepDown();
  if (transport != nullptr) co_await transport->Stop();
}

}  // namespace tusk::coordination
