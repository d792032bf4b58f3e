// What goes wrong in a simulated group, and what its operators do about it.
#include <algorithm>

#include "tests/faults/raft/simulated_member.h"

namespace tusk::coordination::raft {

void Simulation::Crash(Member& member) {
  if (!member.up) return;
  ++figures_.crashes;
  Trace(member, "crashes");
  // Some of what was on its way may have reached the disk all the same, in order.
  for (uint64_t reached = random_.Below(member.queue.size() + 1); reached > 0; --reached) {
    const Member::Op& op = member.queue.front();
    if (op.kind == Member::Op::Kind::kInstall) break;
    if (op.kind != Member::Op::Kind::kSnapshot || op.snapshot.index > member.disk.base.index) member.disk.Carry(op);
    member.queue.pop_front();
  }
  for (const Member::Op& op : member.queue) {
    if (op.kind != Member::Op::Kind::kInstall) continue;
    At(kMilli, [this, sender = op.sender, receiver = member.id] {
      if (members_.contains(sender)) Feed(sender, SnapshotSent{receiver, false});
    });
  }
  member.up = false;
  ++member.life;
  member.queue.clear();
  member.disk_busy = false;
  member.snapshotting = false;
  member.core.reset();
  for (auto at = pending_.begin(); at != pending_.end();) at = at->second.at == member.id ? pending_.erase(at) : std::next(at);
  At(100 * kMilli + random_.Below(faults_ ? 8 * kSecond : kSecond), [this, id = member.id] {
    if (members_.contains(id) && !members_[id]->up) Start(*members_[id]);
  });
}

// No member lacks anything that it had acknowledged: one that does now is one of few.
bool Simulation::AllSound() const {
  return successors_.empty() && std::all_of(members_.begin(), members_.end(), [&](const auto& other) {
           return other.second->disk.lost_up_to == 0 && other.second->up;
         });
}

// Its process is started again with an empty folder, and so with another id.
void Simulation::Wipe(Member& member) {
  const NodeId leader = LeaderNow(), old = member.id;
  if (!AllSound() || leader == kNobody || !members_[leader]->core->configuration().IsVoter(old)) return;
  ++figures_.wiped;
  Trace(member, "loses its disk");
  Crash(member);
  members_.erase(old);
  Start(Add(next_id_));
  successors_[old] = next_id_++;
}

// What the driver of a group does as its leader (coordination/group/membership_manager.h).
void Simulation::KeepMembers() {
  At(100 * kMilli, [this] { KeepMembers(); });
  const NodeId leader = LeaderNow();
  if (leader == kNobody) return;
  const Configuration configuration = members_[leader]->core->configuration();
  for (auto at = successors_.begin(); at != successors_.end();) {
    const auto [old, successor] = *at;
    if (configuration.IsMember(old) && !configuration.IsMember(successor)) {
      return Feed(leader, ChangeMember{ChangeMember::Kind::kAddLearner, successor});
    }
    if (configuration.IsMember(old)) return Feed(leader, ChangeMember{ChangeMember::Kind::kRemove, old});
    // Somebody may have removed the two meanwhile.
    if (configuration.IsMember(successor) && !configuration.IsVoter(successor))
      return Feed(leader, ChangeMember{ChangeMember::Kind::kPromote, successor});
    at = members_[leader]->core->commit() == members_[leader]->core->last() ? successors_.erase(at) : std::next(at);
  }
}

// A member whose log turns out to be damaged at its end, and who knows up to where it had been durable.
void Simulation::Damage(Member& member) {
  if (!AllSound() || member.disk.log.empty()) return;
  Crash(member);
  if (member.disk.log.empty()) return;
  ++figures_.damages;
  Trace(member, "loses the end of its log");
  member.disk.lost_up_to = member.disk.base.index + member.disk.log.size();
  member.disk.log.resize(random_.Below(member.disk.log.size()));
}

void Simulation::ChangeMembers() {
  const NodeId leader = LeaderNow();
  if (leader == kNobody) return;
  ++figures_.member_changes;
  Trace(*members_[leader], "changes members");
  const Configuration configuration = members_[leader]->core->configuration();
  ChangeMember change;
  if (!configuration.learners.empty() && random_.Below(3) != 0) {
    change.kind = ChangeMember::Kind::kPromote;
    change.node = configuration.learners[random_.Below(configuration.learners.size())];
  } else if (configuration.voters.size() > options_.voters && random_.OneIn(2)) {
    change.kind = ChangeMember::Kind::kRemove;
    change.node = configuration.voters[random_.Below(configuration.voters.size())];
  } else if (configuration.voters.size() + configuration.learners.size() < options_.voters + 2) {
    change.node = next_id_++;
    Start(Add(change.node));
  }
  if (change.node != kNobody) Feed(leader, change);
}

void Simulation::NemesisStep() {
  if (!faults_) return;
  At(100 * kMilli + random_.Below(3 * kSecond), [this] { NemesisStep(); });
  Member& victim = *members_[AnyMember()];
  switch (random_.Below(15)) {
    case 0:
    case 1: return Crash(victim);
    case 2:
      for (auto& [id, member] : members_) Crash(*member);
      return;
    case 3:  // one member alone
      ++figures_.partitions;
      for (const auto& [id, member] : members_) {
        cut_.insert({id, victim.id});
        cut_.insert({victim.id, id});
      }
      return;
    case 4:  // halves
      ++figures_.partitions;
      for (const auto& [a, one] : members_) {
        for (const auto& [b, other] : members_) {
          if (a % 2 != b % 2) cut_.insert({a, b});
        }
      }
      return;
    case 5:  // one way
      ++figures_.partitions;
      cut_.insert({victim.id, AnyMember()});
      return;
    case 6:
    case 7: return cut_.clear();
    case 8: victim.slow_until = now_ + random_.Below(5 * kSecond); return;
    case 9: victim.jumped += random_.Below(3 * kSecond); return;
    case 10: victim.paused_until = now_ + random_.Below(4 * kSecond); return;
    case 11:
      if (random_.OneIn(2)) return Damage(victim);
      if (const NodeId leader = LeaderNow(); leader != kNobody) {
        ++figures_.transfers;
        Feed(leader, Transfer{AnyMember()});
      }
      return;
    case 12: return Wipe(victim);
    case 13: slow_network_until_ = now_ + random_.Below(10 * kSecond); return;
    default: return ChangeMembers();
  }
}

void Simulation::Heal() {
  faults_ = false;
  slow_network_until_ = 0;
  cut_.clear();
  for (auto& [id, member] : members_) {
    member->paused_until = 0;
    member->slow_until = 0;
    if (!member->up) Start(*member);
  }
}

}  // namespace tusk::coordination::raft
