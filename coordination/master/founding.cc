#include "coordination/master/founding.h"

#include <algorithm>
#include <optional>

namespace tusk::coordination {
namespace {

Founding WaitBecause(std::string why) { return {.action = Founding::Action::kWait, .why = std::move(why)}; }
Founding RefuseBecause(std::string why) { return {.action = Founding::Action::kRefuse, .why = std::move(why)}; }

// Returns what to do if another master belongs to a group.
std::optional<Founding> JoinExistingGroup(const MasterPeer& self, const std::vector<MasterPeer>& others,
                                          const MemberWords& words) {
  const MasterPeer* member = nullptr;
  for (const MasterPeer& peer : others) {
    const uint64_t group_id = peer.status.group_id;
    const auto replaced_it = [&](const MasterPeer& other) { return other.status.former_group_id == group_id; };
    if (group_id == 0 || std::any_of(others.begin(), others.end(), replaced_it)) continue;
    if (member != nullptr && member->status.group_id != group_id) {
      return WaitBecause("the " + words.noun + "s at " + member->address + " and " + peer.address +
                         " belong to different clusters; correct " + words.members_setting);
    }
    if (member == nullptr || !peer.facts.founders.voters.empty()) member = &peer;
  }
  if (member == nullptr) return std::nullopt;
  if (self.facts.has_state) {
    return RefuseBecause("the " + words.noun + " at " + member->address +
                         " belongs to a group, and this directory has a state of its own, so one of the two would be lost; empty "
                         "this directory to join that group, or stop the others and empty theirs to go on from this state");
  }
  const bool is_founder = member->facts.founders.IsVoter(self.status.id);
  return Founding{.action = Founding::Action::kJoin,
                  .group_id = member->status.group_id,
                  .former_group_id = member->status.former_group_id,
                  .cluster_id = member->facts.cluster_id,
                  .founders = is_founder ? member->facts.founders : raft::Configuration()};
}

Founding FoundWith(const MasterPeer& self, const std::vector<MasterPeer>& others) {
  Founding founding{.action = Founding::Action::kFound, .cluster_id = self.facts.cluster_id};
  const auto add = [&](const MasterPeer& peer) {
    founding.founders.voters.push_back(peer.status.id);
    founding.founders.addresses[peer.status.id] =
        ToText({.address = peer.address, .client_address = {}, .number = founding.founders.voters.size()});
  };
  add(self);
  // Empty masters must not outvote the one that has the state. They join as learners.
  if (!self.facts.has_state) std::for_each(others.begin(), others.end(), add);
  std::sort(founding.founders.voters.begin(), founding.founders.voters.end());
  return founding;
}

}  // namespace

Founding DecideFounding(const MasterPeer& self, const std::vector<MasterPeer>& others, const MemberWords& words) {
  std::vector<raft::NodeId> ids = {self.status.id};
  for (const MasterPeer& peer : others) {
    if (!peer.reached.ok()) continue;
    if (peer.status.group != self.status.group) {
      return RefuseBecause(peer.address + " is the address of a " + peer.status.group + ", not of a " + words.noun +
                           "; correct " + words.members_setting);
    }
    if (std::find(ids.begin(), ids.end(), peer.status.id) != ids.end()) {
      return RefuseBecause("the " + words.noun + " at " + peer.address + " has the id of another one: either " +
                           words.members_setting + " names one master twice, or a directory is a copy, which must be emptied");
    }
    ids.push_back(peer.status.id);
  }
  if (auto joining = JoinExistingGroup(self, others, words)) return std::move(*joining);

  for (const MasterPeer& peer : others) {
    if (!peer.reached.ok()) {
      return WaitBecause("every " + words.noun + " of " + words.members_setting + " must be running for the first start, and " +
                         peer.address + " does not answer (" + peer.reached.message() +
                         "); start it, or remove it from the list");
    }
    if (peer.facts.addresses != self.facts.addresses) {
      return WaitBecause("the " + words.noun + " at " + peer.address + " has " + words.members_setting + " = \"" +
                         peer.facts.addresses + "\", and this one has \"" + self.facts.addresses + "\"; give both the same list");
    }
    if (peer.facts.has_state && self.facts.has_state) {
      return WaitBecause("this directory and that of the " + words.noun + " at " + peer.address +
                         " both have a state; keep the newer one, and empty the other, which then gets a copy");
    }
  }
  if (self.facts.has_state) return FoundWith(self, others);
  for (const MasterPeer& peer : others) {
    if (peer.facts.has_state) return WaitBecause("the " + words.noun + " at " + peer.address + " has the state, and is starting");
  }
  if (!self.facts.lost_state.empty()) {
    return others.empty() ? RefuseBecause(self.facts.lost_state) : WaitBecause("no master has a state: " + self.facts.lost_state);
  }
  for (const MasterPeer& peer : others) {
    if (!peer.facts.lost_state.empty()) {
      return WaitBecause("no master has a state, and " + peer.address + " says: " + peer.facts.lost_state);
    }
    if (peer.address < self.address) return WaitBecause("the " + words.noun + " at " + peer.address + " founds the group");
  }
  return FoundWith(self, others);
}

}  // namespace tusk::coordination
