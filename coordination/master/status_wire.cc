#include "coordination/master/status_wire.h"

#include <algorithm>

#include "coordination/group/configuration_codec.h"
#include "coordination/master/master_methods.h"

namespace tusk::coordination {
namespace {

// A list of empty elements costs no bytes, so its length alone must not decide about memory.
constexpr unsigned kMaxStatusListLength = 1000;

}  // namespace

void WriteMasterStatus(const MasterStatus& status, const FoundingFacts& facts, wire::MasterStatusReply::Builder reply) {
  reply.setGroup(status.group);
  reply.setGroupId(status.group_id);
  reply.setFormerGroupId(status.former_group_id);
  reply.setId(status.id);
  reply.setAddress(status.address);
  reply.setVersion(status.version);
  reply.setRole(static_cast<uint8_t>(status.role));
  reply.setTerm(status.term);
  reply.setLeader(status.leader);
  reply.setLastIndex(status.last_index);
  reply.setLastTerm(status.last_term);
  reply.setCommitIndex(status.commit_index);
  reply.setAppliedIndex(status.applied_index);
  reply.setChangeReason(status.change_reason);
  reply.setChangeTimeMs(status.change_time_ms);
  reply.setWallTimeMs(status.wall_time_ms);
  auto problems = reply.initProblems(static_cast<unsigned>(status.problems.size()));
  for (unsigned i = 0; i < problems.size(); ++i) problems.set(i, status.problems[i]);
  auto members = reply.initMembers(static_cast<unsigned>(status.members.size()));
  for (unsigned i = 0; i < members.size(); ++i) {
    const MasterMember& member = status.members[i];
    members[i].setId(member.id);
    members[i].setAddress(member.address);
    members[i].setHttpAddress(member.http_address);
    members[i].setVotes(member.votes);
    members[i].setLeads(member.leads);
    members[i].setAnswers(member.answers);
    members[i].setLagEntries(member.lag_entries);
  }
  reply.setClusterId(facts.cluster_id);
  reply.setAddresses(facts.addresses);
  reply.setHasState(facts.has_state);
  reply.setLostState(facts.lost_state);
  const std::string founders = EncodeConfigurationField(facts.founders);
  reply.setFounders(kj::arrayPtr(founders.data(), founders.size()).asBytes());
}

MasterPeer ReadMasterStatus(std::string address, wire::MasterStatusReply::Reader reply) {
  const MasterPeer malformed{.address = address,
                             .reached = Corruption("the status of the master at " + address + " is malformed")};
  MasterPeer peer{.address = std::move(address)};
  try {
    if (reply.getRole() > static_cast<uint8_t>(MasterRole::kActive) || reply.getProblems().size() > kMaxStatusListLength ||
        reply.getMembers().size() > kMaxStatusListLength) {
      return malformed;
    }
    peer.status = {.group = reply.getGroup(),
                   .group_id = reply.getGroupId(),
                   .former_group_id = reply.getFormerGroupId(),
                   .id = reply.getId(),
                   .address = reply.getAddress(),
                   .version = reply.getVersion(),
                   .role = static_cast<MasterRole>(reply.getRole()),
                   .term = reply.getTerm(),
                   .leader = reply.getLeader(),
                   .last_index = reply.getLastIndex(),
                   .last_term = reply.getLastTerm(),
                   .commit_index = reply.getCommitIndex(),
                   .applied_index = reply.getAppliedIndex(),
                   .change_reason = reply.getChangeReason(),
                   .change_time_ms = reply.getChangeTimeMs(),
                   .wall_time_ms = reply.getWallTimeMs()};
    for (const auto problem : reply.getProblems()) peer.status.problems.emplace_back(problem);
    for (const auto member : reply.getMembers()) {
      peer.status.members.push_back({.id = member.getId(),
                                     .address = member.getAddress(),
                                     .http_address = member.getHttpAddress(),
                                     .votes = member.getVotes(),
                                     .leads = member.getLeads(),
                                     .answers = member.getAnswers(),
                                     .lag_entries = member.getLagEntries()});
    }
    peer.facts = {.cluster_id = reply.getClusterId(),
                  .addresses = reply.getAddresses(),
                  .has_state = reply.getHasState(),
                  .lost_state = reply.getLostState()};
    auto founders = DecodeConfigurationField({reply.getFounders().asChars().begin(), reply.getFounders().size()});
    if (!founders) return malformed;
    peer.facts.founders = std::move(*founders);
    return peer;
  } catch (const kj::Exception&) {
    return malformed;
  }
}

Task<MasterPeer> AskMaster(rpc::Client& client, const Clock& clock, std::string address, std::chrono::milliseconds deadline) {
  MasterPeer peer{.address = address};
  const Result<net::Endpoint> endpoint = net::ParseEndpoint(address);
  peer.reached = endpoint.status();
  if (!endpoint.ok()) co_return peer;
  const rpc::CallOptions options{.deadline = deadline, .retry = false};
  const int64_t asked_ms = clock.WallMillis();
  const auto reply = co_await client.Call(
      *endpoint, kMasterStatus, [](wire::MasterStatusRequest::Builder) {}, options);
  peer.reached = reply.status();
  if (!reply.ok()) co_return peer;
  peer = ReadMasterStatus(address, **reply);
  // The other clock was read at some moment of the call.
  const int64_t theirs_ms = std::clamp<int64_t>(peer.status.wall_time_ms, 0, INT64_MAX / 2);
  peer.clock_ahead_ms = theirs_ms - std::clamp(theirs_ms, asked_ms, std::max(asked_ms, clock.WallMillis()));
  co_return peer;
}

}  // namespace tusk::coordination
