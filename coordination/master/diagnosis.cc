#include "coordination/master/diagnosis.h"

#include <algorithm>
#include <cstdlib>
#include <tuple>
#include <utility>

namespace tusk::coordination {
namespace {

// Elections use no wall clock. File times, tokens and retention do, and they would jump at a failover.
constexpr int64_t kMaxClockDifferenceMs = 30'000;

const MasterPeer* PeerAt(const std::vector<MasterPeer>& peers, const std::string& address) {
  const auto found = std::find_if(peers.begin(), peers.end(), [&](const MasterPeer& peer) { return peer.address == address; });
  return found == peers.end() ? nullptr : &*found;
}

bool IsInGroup(const MasterPeer& peer, const MasterStatus& own) {
  return peer.reached.ok() && peer.status.group_id == own.group_id;
}

bool HasMember(const MasterStatus& status, uint64_t id) {
  return std::any_of(status.members.begin(), status.members.end(), [&](const MasterMember& member) { return member.id == id; });
}

const MasterPeer* LeadingPeer(const MasterStatus& own, const std::vector<MasterPeer>& peers) {
  for (const MasterPeer& peer : peers) {
    if (IsInGroup(peer, own) && peer.status.role == MasterRole::kActive) return &peer;
  }
  return nullptr;
}

struct VoterCount {
  size_t all = 0;
  size_t running = 0;
  std::string missing = {};
  bool IsMajority() const { return running > all / 2; }
};

VoterCount CountVoters(const MasterStatus& own, const std::vector<MasterPeer>& peers) {
  VoterCount count;
  for (const MasterMember& member : own.members) {
    if (!member.votes) continue;
    ++count.all;
    // At a first start, a founder answers under its id before it has found the group.
    const auto is_it = [&](const MasterPeer& peer) {
      return peer.reached.ok() && peer.status.id == member.id && (IsInGroup(peer, own) || peer.status.group_id == 0);
    };
    if (member.id == own.id || std::any_of(peers.begin(), peers.end(), is_it)) {
      ++count.running;
      continue;
    }
    const MasterPeer* const peer = PeerAt(peers, member.address);
    const bool emptied = peer != nullptr && peer->reached.ok();
    count.missing += (count.missing.empty() ? "" : ", ") + member.address + (emptied ? " (which runs on another directory)" : "");
  }
  return count;
}

std::string OneWayLink(const std::string& from, const std::string& to) {
  return from + " reaches " + to + ", but no messages come back; allow connections from " + to + " to " + from +
         " in the firewall, and check with `tusk doctor`";
}

std::string WhyNoLeader(const MasterStatus& own, const std::vector<MasterPeer>& peers, const MemberWords& words,
                        bool is_starting) {
  if (const MasterPeer* const leader = LeadingPeer(own, peers)) {
    if (HasMember(leader->status, own.id)) return OneWayLink(own.address, leader->address);
    return "this " + words.noun + " is not a member of the group that " + leader->address + " leads; add it with `" +
           words.command + " member add " + own.address + "`";
  }
  if (own.members.empty()) {
    return "this " + words.noun + " waits to be added to a group that has no leader; see `" + words.command + " member list`";
  }
  const VoterCount voters = CountVoters(own, peers);
  if (voters.IsMajority()) {
    return "a majority of the " + words.noun + "s answers, but has not elected a leader yet; if this lasts, check with `tusk " +
           "doctor` that each can connect to the others";
  }
  const std::string found = "only " + std::to_string(voters.running) + " of " + std::to_string(voters.all) + " " + words.noun +
                            "s can be reached, which is no majority; start " + voters.missing;
  if (is_starting) return found + ", unless they are starting already";
  return found + ", or, if they are lost for good, run `" + words.command + " -forceRecovery " + own.address + "`";
}

std::string DiagnosePeer(const MasterStatus& own, const MasterPeer& peer, const MemberWords& words) {
  const std::string who = "the " + words.noun + " at " + peer.address;
  const auto member = std::find_if(own.members.begin(), own.members.end(),
                                   [&](const MasterMember& each) { return each.address == peer.address; });
  const bool is_member = member != own.members.end();
  const bool leads = own.role == MasterRole::kActive;
  if (!peer.reached.ok()) {
    if (!leads || (is_member && member->answers)) return {};
    if (!is_member)
      return who + " is in " + words.members_setting +
             ", but is not running; start it with an empty directory, or remove it from the list";
    return who + " does not answer (" + peer.reached.message() +
           "); start it, on an empty directory if its own is lost, or run `" + words.command + " member remove " + peer.address +
           "`";
  }
  if (peer.status.group != own.group) {
    return peer.address + " is the address of a " + peer.status.group + "; correct " + words.members_setting;
  }
  if (peer.status.group_id != 0 && peer.status.group_id == own.former_group_id) {
    return who + " was left out by a forced recovery; stop it, empty its directory, and start it again";
  }
  if (peer.status.group_id != 0 && peer.status.group_id != own.group_id) {
    return who + " belongs to another cluster; correct " + words.members_setting +
           ", or empty its directory so that it joins this one";
  }
  if (std::abs(peer.clock_ahead_ms) > kMaxClockDifferenceMs) {
    return "the clock of " + who + " is " + std::to_string(std::abs(peer.clock_ahead_ms) / 1000) + " s " +
           (peer.clock_ahead_ms > 0 ? "ahead of" : "behind") +
           " this one's; synchronize both, for example with `timedatectl set-ntp true`";
  }
  if (!leads || peer.status.group_id == 0) return {};
  if (!HasMember(own, peer.status.id)) {
    return who + " is running, but is not a member; add it with `" + words.command + " member add " + peer.address + "`";
  }
  return is_member && !member->answers ? OneWayLink(own.address, peer.address) : std::string();
}

}  // namespace

std::vector<std::string> DiagnoseGroup(const MasterStatus& own, const std::vector<MasterPeer>& peers, const MemberWords& words,
                                       bool is_starting) {
  std::vector<std::string> problems;
  if (own.leader.empty()) problems.push_back(WhyNoLeader(own, peers, words, is_starting));
  for (const MasterPeer& peer : peers) {
    if (std::string problem = DiagnosePeer(own, peer, words); !problem.empty()) problems.push_back(std::move(problem));
  }
  return problems;
}

std::vector<std::string> LastingFindings::Update(std::vector<std::string> found, TimePoint now) {
  const std::map<std::string, TimePoint> before = std::exchange(since_by_remedy_, {});
  std::vector<std::string> lasting;
  for (std::string& finding : found) {
    const std::string remedy = finding.substr(finding.rfind(';') + 1);
    const auto known = before.find(remedy);
    const TimePoint since = since_by_remedy_[remedy] = known == before.end() ? now : known->second;
    if (now - since >= patience_) lasting.push_back(std::move(finding));
  }
  return lasting;
}

Status CheckNotReplaced(uint64_t group_id, const std::vector<MasterPeer>& peers, const MemberWords& words) {
  for (const MasterPeer& peer : peers) {
    if (peer.status.former_group_id != group_id) continue;
    return FailedPrecondition("the group has gone on without this " + words.noun + ", by a forced recovery that " + peer.address +
                              " knows of; move this master's directory aside, and start it again to copy the current state");
  }
  return OkStatus();
}

Status CheckNoOtherLeader(uint64_t group_id, const std::vector<MasterPeer>& peers, const MemberWords& words) {
  for (const MasterPeer& peer : peers) {
    if (peer.status.group_id != group_id || peer.status.role != MasterRole::kActive) continue;
    return FailedPrecondition("this " + words.noun + "'s directory is an old copy from before the group grew, and " +
                              peer.address +
                              " leads the group, which lacks any change that was made here alone; move the directory aside, and "
                              "start this master again to copy the current state");
  }
  return OkStatus();
}

Status CheckForcedRecovery(const MasterStatus& own, const std::vector<MasterPeer>& peers, const MemberWords& words) {
  const MasterPeer* const leader = LeadingPeer(own, peers);
  if (leader != nullptr || !own.leader.empty()) {
    return FailedPrecondition("no recovery is needed: the " + words.noun + " at " +
                              (leader != nullptr ? leader->address : own.leader) +
                              " leads the group; remove a lost member with `" + words.command + " member remove ADDRESS`");
  }
  if (const VoterCount voters = CountVoters(own, peers); voters.IsMajority()) {
    return FailedPrecondition("no recovery is needed: " + std::to_string(voters.running) + " of " + std::to_string(voters.all) +
                              " " + words.noun + "s are running, and can elect a leader");
  }
  for (const MasterPeer& peer : peers) {
    if (!IsInGroup(peer, own)) continue;
    if (std::tie(peer.status.last_term, peer.status.last_index) <= std::tie(own.last_term, own.last_index)) continue;
    return FailedPrecondition("the " + words.noun + " at " + peer.address + " has more of the log than this one; run `" +
                              words.command + " -forceRecovery " + peer.address + "`");
  }
  if (own.last_index > 0) return OkStatus();
  return FailedPrecondition("the " + words.noun + " at " + own.address +
                            " has no state to go on from; choose a master that has one, or use `tusk restore`");
}

}  // namespace tusk::coordination
