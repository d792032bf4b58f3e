// One member founds a new group, for which all must be up once. To begin without them would need ids that follow from addresses,
// or trust in a majority that may have forgotten.
#include "coordination/group/membership_manager.h"

#include <glog/logging.h>

#include <algorithm>
#include <utility>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/net/endpoint.h"
#include "common/runtime/ticks.h"
#include "common/text/delimited.h"

namespace tusk::coordination {
namespace {

using Kind = raft::ChangeMember::Kind;

constexpr std::chrono::milliseconds kKeepPause{100};
constexpr std::chrono::milliseconds kReportPause{500};
constexpr rpc::CallOptions kShortly{.deadline = std::chrono::milliseconds(1'000), .retry = false};

}  // namespace

MembershipManager::MembershipManager(LoopThread& loop, Group& group, rpc::Client& client, WorkerPool& pool, Options options,
                                     MemberIdentity identity, Callbacks callbacks)
    : group_(group),
      client_(client),
      pool_(pool),
      options_(std::move(options)),
      members_text_(text::Join(options_.members, ",")),
      callbacks_(std::move(callbacks)),
      identity_(std::move(identity)),
      self_{.address = options_.address, .client_address = {}},
      tasks_(loop) {}

void MembershipManager::Start(std::string client_address) {
  self_.client_address = std::move(client_address);
  tasks_.Spawn(ReconcileForever());
}

Task<void> MembershipManager::ReconcileForever() {
  for (;;) {
    if (identity_.cluster == 0) {
      co_await FindGroup();
    } else if (group_.leads()) {
      co_await ReconcileMembers();
    } else {
      co_await Report();
    }
    const bool waits = identity_.cluster != 0 && !group_.leads();
    const Status slept = co_await SleepFor(UntilNextTick(waits ? kReportPause : kKeepPause));
    if (!slept.ok()) co_return;
  }
}

void MembershipManager::WaitFor(std::string what) {
  if (what == waits_for_) return;
  waits_for_ = std::move(what);
  LOG_IF(WARNING, options_.logs_waiting && !waits_for_.empty()) << waits_for_;
}

void MembershipManager::FillGreeting(wire::GreetRequest::Builder request) const {
  request.setCluster(identity_.cluster);
  request.setMember(identity_.self);
  request.setAddress(self_.address);
  request.setClientAddress(self_.client_address);
  request.setSecret(options_.secret);
  request.setLogIsEmpty(group_.last() == 0);
}

Task<MembershipManager::Greeting> MembershipManager::Greet(std::string address) {
  TUSK_CO_ASSIGN(const net::Endpoint peer, net::ParseEndpoint(address));
  co_return co_await client_.Call(
      peer, kGreet, [this](wire::GreetRequest::Builder request) { FillGreeting(request); }, kShortly);
}

std::vector<std::string> MembershipManager::Others() const {
  std::vector<std::string> others = options_.members;
  for (const auto& [id, text] : group_.configuration().addresses) {
    if (id != identity_.self) others.push_back(MemberInfoOf(text).address);
  }
  std::sort(others.begin(), others.end());
  others.erase(std::unique(others.begin(), others.end()), others.end());
  std::erase(others, self_.address);
  return others;
}

// Also a folder that belongs to no group yet, or whose log is empty: it may be a copy from the group's first moments.
Status MembershipManager::CheckFolder() {
  std::vector<std::string> addresses = Others();
  // If this folder is a clone, the original may still run where the group last knew this member.
  const std::string noted = MemberInfoOf(group_.configuration(), identity_.self).address;
  if (!noted.empty() && noted != self_.address) addresses.insert(addresses.begin(), noted);
  for (const std::string& address : addresses) {
    const auto peer = net::ParseEndpoint(address);
    if (!peer.ok()) continue;
    // Without an address: nobody may be told to look for the member here before it is known to be the right one.
    const auto ask = [this](wire::GreetRequest::Builder request) {
      request.setCluster(identity_.cluster);
      request.setMember(identity_.self);
      request.setSecret(options_.secret);
    };
    const auto reply = client_.CallBlocking(*peer, kGreet, ask, kShortly);
    if (!reply.ok()) continue;
    if ((*reply)->getMember() == identity_.self) {
      return FailedPrecondition(options_.directory + " is a copy of the directory of the " + noun() + " that runs at " + address +
                                ", and two members must not share an id; empty the copy, and this " + noun() +
                                " starts as a new member");
    }
    if (group_.recovering() || (*reply)->getAcknowledged() <= group_.last()) continue;
    return FailedPrecondition(options_.directory + " is an old copy: it ends at entry " + std::to_string(group_.last()) +
                              ", but this member has told the leader at " + address + " that it has entry " +
                              std::to_string((*reply)->getAcknowledged()) + "; empty the folder, and the " + noun() +
                              " comes back as a new member");
  }
  return OkStatus();
}

// --- A new folder

Task<void> MembershipManager::FindGroup() {
  raft::Configuration first;
  std::string missing;
  for (const std::string& address : options_.members) {
    raft::NodeId id = identity_.self;
    MemberInfo info = self_;
    if (address != self_.address) {
      const Greeting reply = co_await Greet(address);
      if (!reply.ok()) {
        const bool refuses = reply.status().code() == Code::kPermissionDenied;
        missing = refuses ? address + " refuses: " + reply.status().message() : "no " + noun() + " answers at " + address;
        continue;
      }
      const wire::GreetReply::Reader other = **reply;
      if (other.getCluster() != 0) co_return co_await JoinGroup(other.getCluster(), raft::Configuration());
      if (members_text_ != std::string(other.getMembers())) {
        missing = "the " + noun() + " at " + address + " was started with other " + options_.words.members_setting + " (" +
                  std::string(other.getMembers()) + ") than this one (" + members_text_ + ")";
      }
      id = other.getMember();
      info = {.address = address, .client_address = other.getClientAddress()};
    }
    if (std::find(first.voters.begin(), first.voters.end(), id) != first.voters.end()) {
      missing = "two " + noun() + "s have the same id: a folder is the copy of another one; empty the copy";
    }
    info.number = first.voters.size() + 1;
    first.voters.push_back(id);
    first.addresses[id] = ToText(info);
  }
  if (!missing.empty()) co_return WaitFor("the group of " + members_text_ + " has not begun: " + missing);
  if (!options_.may_bootstrap.ok()) co_return WaitFor("no member has the group's state: " + options_.may_bootstrap.message());
  if (self_.address != options_.members.front()) co_return;
  std::sort(first.voters.begin(), first.voters.end());
  co_await JoinGroup(SecureRandom64() | 1, std::move(first));
}

Task<void> MembershipManager::JoinGroup(uint64_t cluster, raft::Configuration first) {
  MemberIdentity next = identity_;
  next.cluster = cluster;
  next.first = std::move(first);
  const Status saved = co_await pool_.Run([&] { return callbacks_.save(next); });
  if (!saved.ok()) co_return WaitFor("cannot note which group this " + noun() + " belongs to: " + saved.message());
  identity_ = std::move(next);
  callbacks_.belongs(cluster);
  if (!identity_.first.voters.empty()) group_.Bootstrap(identity_.first);
  WaitFor("");
}

// --- A member that does not lead

bool MembershipManager::IsAsNoted(raft::NodeId node, const MemberInfo& info) const {
  const MemberInfo noted = MemberInfoOf(group_.configuration(), node);
  return noted.address == info.address && noted.client_address == info.client_address;
}

Task<void> MembershipManager::Report() {
  if (group_.leader() != raft::kNobody && IsAsNoted(identity_.self, self_)) {
    removed_ = false;
    co_return WaitFor("");
  }
  for (const std::string& address : Others()) {
    const Greeting reply = co_await Greet(address);
    if (!reply.ok()) continue;
    if ((*reply)->getCluster() != identity_.cluster && (*reply)->getCluster() != 0) {
      WaitFor("the " + noun() + " at " + address +
              " belongs to another group; to bring the two together, empty the folder of one");
      continue;
    }
    // All may have moved: then nobody could ask for a vote.
    if ((*reply)->getCluster() == identity_.cluster) group_.Learn((*reply)->getMember(), address);
    if (!(*reply)->getLeads()) continue;
    if ((*reply)->getIsMember()) co_return WaitFor("");
    WaitFor("the group at " + address + " does not know this " + noun() + "; take it in with: " + options_.words.command +
            " member add " + self_.address);
    // What is here will not change any more: no client should believe it.
    if (group_.configuration().IsMember(identity_.self) && !std::exchange(removed_, true)) callbacks_.removed();
    co_return;
  }
}

Status MembershipManager::OnGreet(wire::GreetRequest::Reader request, wire::GreetReply::Builder reply) {
  TUSK_TRY(CheckSecret(std::string(request.getSecret()), options_.secret));
  const raft::NodeId node = request.getMember();
  reply.setCluster(identity_.cluster);
  reply.setMember(identity_.self);
  reply.setClientAddress(self_.client_address);
  reply.setMembers(members_text_);
  reply.setLeads(group_.leads());
  reply.setLeader(group_.leader_address());
  reply.setIsMember(group_.configuration().IsMember(node));
  reply.setAcknowledged(group_.AcknowledgedBy(node));
  const bool of_this_group = identity_.cluster != 0 && request.getCluster() == identity_.cluster;
  if (of_this_group && request.getAddress().size() > 0) group_.Learn(node, request.getAddress());
  if (of_this_group && group_.leads() && node != identity_.self && request.getAddress().size() > 0) {
    reported_[node] = {.address = request.getAddress(), .client_address = request.getClientAddress()};
    const bool listed = std::count(options_.members.begin(), options_.members.end(), reported_[node].address) != 0;
    if (options_.admit_listed && listed && request.getLogIsEmpty()) admitted_.insert(node);
  }
  return OkStatus();
}

// --- The leader

Task<void> MembershipManager::ReconcileMembers() {
  WaitFor("");
  auto reported = std::exchange(reported_, {});
  reported[identity_.self] = self_;
  for (const auto& [node, info] : reported) co_await ReplaceMember(node, info);
  const std::vector<raft::NodeId> learners = group_.configuration().learners;
  for (const raft::NodeId learner : learners) co_await SettleLearner(learner);
}

// A member that says where it is now; or that has a new folder, and so is another one than the member that had its address.
Task<void> MembershipManager::ReplaceMember(raft::NodeId node, MemberInfo info) {
  const bool admitted = admitted_.erase(node) != 0;
  if (IsAsNoted(node, info)) co_return;
  const raft::Configuration configuration = group_.configuration();
  if (configuration.IsMember(node)) {
    info.number = MemberInfoOf(configuration, node).number;
    if (info.number == 0) info.number = FreeNumber(configuration, 0);
    (void)co_await group_.Change(Kind::kMove, node, ToText(info));
    co_return;
  }
  const auto old = FindMember(configuration, info.address);
  if (!old && !admitted) co_return;
  // Whoever has the address answers there.
  const Greeting reply = co_await Greet(info.address);
  if (!reply.ok() || (*reply)->getMember() != node) co_return;
  if (old) {
    LOG(WARNING) << "the " << noun() << " at " << info.address << " has a new folder: it comes in for member " << std::hex
                 << *old;
  }
  info.number = old ? MemberInfoOf(configuration, *old).number : FreeNumber(configuration, 0);
  (void)co_await group_.Change(Kind::kAddLearner, node, ToText(info));
}

// Makes it a voter, after what had its address before has gone: that one will never answer again.
Task<void> MembershipManager::SettleLearner(raft::NodeId learner) {
  const raft::Configuration configuration = group_.configuration();
  const std::string address = MemberInfoOf(configuration, learner).address;
  std::vector<raft::NodeId> at_address;
  for (const auto& [id, text] : configuration.addresses) {
    if (MemberInfoOf(text).address == address) at_address.push_back(id);
  }
  if (at_address.size() < 2) {
    (void)co_await group_.Change(Kind::kPromote, learner, std::string());
    co_return;
  }
  const Greeting reply = co_await Greet(address);
  if (!reply.ok()) co_return;
  for (const raft::NodeId id : at_address) {
    if (id != (*reply)->getMember()) (void)co_await group_.Change(Kind::kRemove, id, std::string());
  }
}

}  // namespace tusk::coordination
