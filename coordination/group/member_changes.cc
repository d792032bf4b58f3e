// Changes of the members that somebody asks for: `tusk coord member`, `tusk haadmin member`, or ZooKeeper's reconfig.
#include <glog/logging.h>

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "common/net/endpoint.h"
#include "coordination/group/membership_manager.h"

namespace tusk::coordination {
namespace {

constexpr std::chrono::seconds kPatience{5};  // a client waits, and is not heard meanwhile
constexpr std::chrono::milliseconds kTryAgain{20};
constexpr rpc::CallOptions kPatiently{.deadline = std::chrono::milliseconds(20'000), .retry = false};

std::string AddressesOf(const raft::Configuration& configuration) {
  std::string all;
  for (const auto& [id, text] : configuration.addresses) all += (all.empty() ? "" : ", ") + MemberInfoOf(text).address;
  return all;
}

}  // namespace

// Another change may be under way, a learner almost there, or a voter silent for a moment, as on a busy disk.
Task<Result<LogIndex>> MembershipManager::ChangeWithRetries(raft::ChangeMember::Kind kind, raft::NodeId node, std::string text) {
  const TimePoint deadline = Clock::System().Now() + kPatience;
  for (;;) {
    auto changed = co_await group_.Change(kind, node, text);
    const bool may_pass = changed.status().code() == Code::kUnavailable || changed.status().code() == Code::kFailedPrecondition;
    if (!may_pass || !group_.leads() || Clock::System().Now() > deadline) co_return changed;
    TUSK_CO_TRY(co_await SleepFor(kTryAgain));
  }
}

Task<Result<raft::NodeId>> MembershipManager::AddMember(MemberInfo info) {
  // The first attempt may use the connection to the process that the new member replaces.
  (void)co_await Greet(info.address);
  Greeting reply = co_await Greet(info.address);
  // A process that has just started on a busy machine may be slow to answer.
  const TimePoint greet_until = Clock::System().Now() + kPatience;
  while (reply.status().code() == Code::kDeadlineExceeded && Clock::System().Now() < greet_until)
    reply = co_await Greet(info.address);
  if (!reply.ok()) {
    co_return FailedPrecondition("no " + noun() + " answers at " + info.address + "; start it first, with " +
                                 options_.words.members_setting + " = \"" + self_.address + "," + info.address + "\" (" +
                                 reply.status().message() + ")");
  }
  const wire::GreetReply::Reader other = **reply;
  const raft::NodeId node = other.getMember();
  if (other.getCluster() != 0 && other.getCluster() != identity_.cluster) {
    co_return FailedPrecondition("the " + noun() + " at " + info.address +
                                 " belongs to another group; to take it in, stop it and start it with an empty folder and " +
                                 options_.words.members_setting + " that name one of this group");
  }
  if (group_.configuration().IsMember(node)) co_return node;
  info.client_address = other.getClientAddress();
  info.number = FreeNumber(group_.configuration(), info.number);
  const Result<LogIndex> added = co_await ChangeWithRetries(raft::ChangeMember::Kind::kAddLearner, node, ToText(info));
  // The keeper may have added the same member between two attempts.
  const bool was_member = added.status().code() == Code::kInvalidArgument && group_.configuration().IsMember(node);
  if (!added.ok() && !was_member) co_return added.status();
  co_return node;
}

Task<Result<LogIndex>> MembershipManager::ApplyAlone(MemberChange change) {
  if (change.version >= 0 && change.version != callbacks_.version()) {
    co_return Aborted("the members have changed since version " + std::to_string(change.version) + " of /zookeeper/config");
  }
  std::vector<raft::NodeId> leaving;
  for (const std::string& name : change.leaving) {
    const auto node = FindMember(group_.configuration(), name);
    if (!node) co_return NotFound("there is no member " + name + "; the members are " + AddressesOf(group_.configuration()));
    leaving.push_back(*node);
  }
  std::vector<raft::NodeId> joining;
  for (MemberInfo& info : change.joining) {
    TUSK_CO_ASSIGN(const raft::NodeId node, co_await AddMember(std::move(info)));
    joining.push_back(node);
  }
  // The keeper makes voters of them as soon as they have caught up.
  const auto all_vote = [&] {
    return std::all_of(joining.begin(), joining.end(), [&](raft::NodeId node) { return group_.configuration().IsVoter(node); });
  };
  for (const TimePoint deadline = Clock::System().Now() + kPatience; !all_vote() && Clock::System().Now() < deadline;) {
    TUSK_CO_TRY(co_await SleepFor(kTryAgain));
  }
  if (!all_vote() && !leaving.empty()) {
    co_return FailedPrecondition("the new members have been taken in, but need time to catch up; remove the others after that");
  }
  // This leader last: once it has left, it can let nobody else go.
  std::stable_partition(leaving.begin(), leaving.end(), [&](raft::NodeId node) { return node != identity_.self; });
  LogIndex index = group_.applied();
  for (const raft::NodeId node : leaving) {
    TUSK_CO_ASSIGN(index, co_await ChangeWithRetries(raft::ChangeMember::Kind::kRemove, node, std::string()));
  }
  co_return index;
}

Task<Result<LogIndex>> MembershipManager::Apply(MemberChange change) {
  if (changing_) co_return FailedPrecondition("another change of the members is under way; try again");
  changing_ = true;
  auto changed = co_await ApplyAlone(std::move(change));
  changing_ = false;
  co_return changed;
}

Task<Status> MembershipManager::Change(MemberChange change) {
  if (group_.leads()) co_return (co_await Apply(std::move(change))).status();
  const auto leader = net::ParseEndpoint(group_.leader_address());
  if (!leader.ok()) co_return Unavailable("no majority of the " + noun() + "s has elected a leader; nothing can be changed");
  const auto reply = co_await client_.Call(
      *leader, kChangeMembers,
      [&](wire::ChangeMembersRequest::Builder request) {
        request.setCluster(identity_.cluster);
        auto joining = request.initJoining(static_cast<unsigned>(change.joining.size()));
        for (unsigned i = 0; i < joining.size(); ++i) joining.set(i, ToText(change.joining[i]));
        auto leaving = request.initLeaving(static_cast<unsigned>(change.leaving.size()));
        for (unsigned i = 0; i < leaving.size(); ++i) leaving.set(i, change.leaving[i]);
        request.setVersion(change.version);
      },
      kPatiently);
  co_return reply.status();
}

Task<Status> MembershipManager::OnChange(wire::ChangeMembersRequest::Reader request, wire::ChangeMembersReply::Builder reply) {
  if (request.getCluster() != 0 && request.getCluster() != identity_.cluster) {
    co_return InvalidArgument("this " + noun() + " belongs to another group");
  }
  const bool changes = request.getJoining().size() > 0 || request.getLeaving().size() > 0;
  if (changes && request.getCluster() == 0) TUSK_CO_TRY(CheckSecret(std::string(request.getSecret()), options_.secret));
  if (!group_.leads()) {
    const std::string leader = group_.leader_address();
    co_return Status(Code::kNotLeader, leader.empty() ? "no majority of the " + noun() + "s has elected a leader" +
                                                            (waits_for_.empty() ? std::string() : ": " + waits_for_)
                                                      : "the " + noun() + " at " + leader + " leads the group; ask that one");
  }
  MemberChange change{.joining = {}, .leaving = {}, .version = request.getVersion()};
  for (const auto text : request.getJoining()) {
    MemberInfo info = MemberInfoOf(std::string_view(text.begin(), text.size()));
    TUSK_CO_ASSIGN(const net::Endpoint endpoint, net::ParseEndpoint(info.address));
    info.address = endpoint.ToString();
    change.joining.push_back(std::move(info));
  }
  for (const auto text : request.getLeaving()) change.leaving.emplace_back(text.begin(), text.size());
  if (changes) {
    TUSK_CO_ASSIGN(const LogIndex index, co_await Apply(std::move(change)));
    reply.setIndex(index);
  }
  const raft::Configuration& configuration = group_.configuration();
  auto members = reply.initMembers(static_cast<unsigned>(configuration.addresses.size()));
  unsigned i = 0;
  for (const auto& [id, text] : configuration.addresses) {
    const MemberInfo info = MemberInfoOf(text);
    auto member = members[i++];
    member.setId(id);
    member.setNumber(info.number);
    member.setAddress(info.address);
    member.setClientAddress(info.client_address);
    member.setVotes(configuration.IsVoter(id));
    member.setLeads(id == group_.leader());
    member.setAnswers(group_.Hears(id));
  }
  co_return OkStatus();
}

void MembershipManager::Serve(rpc::Server& server) {
  server.Handle(kGreet,
                [this](const rpc::CallContext&, auto request, auto reply) -> Task<Status> { co_return OnGreet(request, reply); });
  server.Handle(kChangeMembers, [this](const rpc::CallContext&, auto request, auto reply) -> Task<Status> {
    co_return co_await OnChange(request, reply);
  });
}

}  // namespace tusk::coordination
