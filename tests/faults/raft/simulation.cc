#include "tests/faults/raft/simulation.h"

#include <algorithm>
#include <cstdio>
#include <cstring>
#include <functional>

#include "tests/faults/raft/simulated_member.h"

namespace tusk::coordination::raft {
namespace {

constexpr uint64_t kShortestTick = 20 * kMilli, kLongestTick = 100 * kMilli;
constexpr LogIndex kSnapshotEvery = 60, kTrailing = 15;
constexpr uint64_t kCalmSeconds = 60;
constexpr uint64_t kMaxEventsPerSecond = 20'000;  // of simulated time: beyond, members only keep each other busy

std::shared_ptr<const std::vector<std::byte>> Payload(uint64_t value) {
  std::vector<std::byte> bytes(8);
  std::memcpy(bytes.data(), &value, 8);
  return std::make_shared<const std::vector<std::byte>>(std::move(bytes));
}
uint64_t ValueOf(const Entry& entry) {
  uint64_t value = 0;
  if (entry.type == EntryType::kData) std::memcpy(&value, entry.payload->data(), 8);
  return value;
}

}  // namespace

void SimulationFigures::Add(const SimulationFigures& other) {
  events += other.events, messages += other.messages, dropped += other.dropped, crashes += other.crashes;
  partitions += other.partitions, damages += other.damages, member_changes += other.member_changes;
  wiped += other.wiped;
  transfers += other.transfers, proposed += other.proposed, acknowledged += other.acknowledged, reads += other.reads;
  elections += other.elections, snapshots += other.snapshots, simulated_seconds += other.simulated_seconds;
}

Simulation::Simulation(const SimulationOptions& options) : options_(options), random_(options.seed) {
  Configuration first;
  for (size_t i = 0; i < options.voters; ++i) first.voters.push_back(next_id_++);
  for (const NodeId id : first.voters) {
    Member& member = Add(id);
    member.disk.base.configuration = first;
    Start(member);
  }
}
Simulation::~Simulation() = default;

void Simulation::At(Micros delay, std::function<void()> action) {
  if (free_actions_.empty()) {
    free_actions_.push_back(static_cast<uint32_t>(actions_.size()));
    actions_.emplace_back();
  }
  const uint32_t place = free_actions_.back();
  free_actions_.pop_back();
  actions_[place] = std::move(action);
  agenda_.push_back({now_ + delay, ++order_, place});
  std::push_heap(agenda_.begin(), agenda_.end());
}

Simulation::Member& Simulation::Add(NodeId id) {
  auto& member = members_[id];
  member = std::make_unique<Member>();
  member->id = id;
  member->drift = 0.98 + random_.Unit() * 0.04;
  return *member;
}

Millis Simulation::ClockOf(const Member& member) const {
  return static_cast<Millis>(static_cast<double>(now_) * member.drift + static_cast<double>(member.jumped)) / kMilli;
}

void Simulation::Start(Member& member) {
  Raft::Start start;
  start.state = member.disk.state;
  start.base = member.disk.base.index;
  start.base_term = member.disk.base.term;
  start.configuration = member.disk.base.configuration;
  start.entries = member.disk.log;
  start.lost_up_to = member.disk.lost_up_to;
  start.now = ClockOf(member);
  start.random = random_();
  Raft::Options options;
  options.self = member.id;
  options.window = 8;
  options.max_append_entries = 16;
  options.promote_lag = 20;
  member.up = true;
  member.base = member.disk.base;
  member.log = member.disk.log;
  member.applied = member.base.index;
  member.commit_seen = 0;
  member.term_seen = member.disk.state.term;
  member.core = std::make_unique<Raft>(options, start);
  Trace(member, "starts");
  member.tick = kShortestTick + random_.Below(kLongestTick - kShortestTick);
  At(random_.Below(member.tick), [this, id = member.id, life = member.life] {
    if (members_.contains(id) && members_[id]->life == life) TickAll(id);
  });
}

void Simulation::TickAll(NodeId id) {
  Member& member = *members_[id];
  if (now_ >= member.paused_until) Feed(id, Tick{random_()});
  At(member.tick, [this, id, life = member.life] {
    const auto found = members_.find(id);
    if (found != members_.end() && found->second->up && found->second->life == life) TickAll(id);
  });
}

void Simulation::Feed(NodeId id, EventBody body) {
  Member& member = *members_[id];
  if (!member.up || broken_) return;
  ++figures_.events;
  if (const auto* taken = std::get_if<SnapshotTaken>(&body)) {
    // The driver drops its copy with the core's.
    const LogIndex base = taken->first - 1;
    member.log.erase(member.log.begin(), member.log.begin() + static_cast<std::ptrdiff_t>(base - member.base.index));
    member.base = member.disk.base;
  }
  if (const auto* installed = std::get_if<SnapshotInstalled>(&body)) {
    member.log.clear();
    member.base = member.disk.base;
    member.applied = std::max(member.applied, installed->index);
  }
  Effects effects = member.core->Step({ClockOf(member), std::move(body)});
  CarryOut(member, std::move(effects));
  CheckMember(member);
}

void Simulation::CarryOut(Member& member, Effects effects) {
  using Op = Member::Op;
  const auto write = [&](Op op) {
    member.queue.push_back(std::move(op));
    if (!member.disk_busy) NextWrite(member);
  };
  if (effects.save) write({.kind = Op::Kind::kState, .state = *effects.save});
  if (effects.truncate_from) {
    member.log.resize(*effects.truncate_from - member.base.index - 1);
    write({.kind = Op::Kind::kTruncate, .from = *effects.truncate_from});
  }
  if (!effects.append.empty()) {
    member.log.insert(member.log.end(), effects.append.begin(), effects.append.end());
    write({.kind = Op::Kind::kAppend, .entries = effects.append, .ticket = effects.ticket});
  }
  for (Message& message : effects.send) {
    if (message.kind == MessageKind::kAppend) {
      for (LogIndex i = message.first; i <= message.last; ++i) message.entries.push_back(member.EntryAt(i));
    }
    Deliver(std::move(message));
  }
  for (const Accepted& accepted : effects.accepted) {
    const auto found = pending_.find(accepted.id);
    if (found != pending_.end()) found->second = {accepted.first, accepted.term, member.id};
  }
  for (const Refused& refused : effects.refused) {
    pending_.erase(refused.id);
    pending_reads_.erase(refused.id);
  }
  Apply(member, effects.commit);
  for (const ReadReady& ready : effects.reads) {
    const auto asked = pending_reads_.find(ready.id);
    if (asked == pending_reads_.end()) continue;
    if (ready.index < asked->second) {
      Broken("a read at member " + std::to_string(member.id) + " sees " + std::to_string(ready.index) + ", but " +
             std::to_string(asked->second) + " was acknowledged before it was asked for");
    }
    pending_reads_.erase(asked);
    ++figures_.reads;
  }
  for (const NodeId to : effects.snapshots) SendSnapshot(member.id, to);
}

// The disk does the first of its queue; then tells the core.
void Simulation::NextWrite(Member& member) {
  member.disk_busy = true;
  const Micros latency = 50 + random_.Below(now_ < member.slow_until ? 400 * kMilli : 3 * kMilli);
  At(latency, [this, id = member.id, life = member.life] {
    const auto found = members_.find(id);
    if (found == members_.end() || found->second->life != life) return;
    Member& writer = *found->second;
    using Op = Member::Op;
    const Op op = std::move(writer.queue.front());
    writer.queue.pop_front();
    std::optional<EventBody> event;
    switch (op.kind) {
      case Op::Kind::kState:
        writer.disk.Carry(op);
        event = StateSaved{op.state};
        break;
      case Op::Kind::kTruncate: writer.disk.Carry(op); break;
      case Op::Kind::kAppend:
        writer.disk.Carry(op);
        if (writer.disk.lost_up_to != 0 && !writer.core->recovering()) writer.disk.lost_up_to = 0;
        event = EntriesSaved{op.ticket};
        break;
      case Op::Kind::kSnapshot:
        writer.snapshotting = false;
        if (op.snapshot.index <= writer.disk.base.index) break;
        writer.disk.Carry(op);
        event = SnapshotTaken{op.snapshot.index + 1};
        break;
      case Op::Kind::kInstall:
        if (writer.core->Wants(op.snapshot.index, op.snapshot.term)) {
          writer.disk.Carry(op);
          // What was queued for the old log belongs to nothing any more.
          std::erase_if(writer.queue, [](const Op& queued) { return queued.kind != Op::Kind::kState; });
          writer.snapshotting = false;
          Trace(writer, "installs a snapshot up to " + std::to_string(op.snapshot.index));
          event = SnapshotInstalled{op.snapshot.index, op.snapshot.term, op.snapshot.configuration};
        }
        At(kMilli, [this, sender = op.sender, receiver = id] {
          if (members_.contains(sender)) Feed(sender, SnapshotSent{receiver, true});
        });
        break;
    }
    writer.disk_busy = false;
    if (!writer.queue.empty()) NextWrite(writer);
    if (event) Feed(id, std::move(*event));
  });
}

void Simulation::Deliver(Message message) {
  ++figures_.messages;
  const bool lost = Cut(message.from, message.to) || (faults_ && random_.OneIn(100));
  if (lost) {
    ++figures_.dropped;
    return;
  }
  for (int copies = faults_ && random_.OneIn(200) ? 2 : 1; copies > 0; --copies) {
    // One in fifty takes long, and is overtaken.
    const Micros usual = now_ < slow_network_until_ ? 300 * kMilli : 2 * kMilli;
    const Micros delay = 100 + random_.Below(faults_ && random_.OneIn(50) ? 800 * kMilli : usual);
    Message copy = copies > 1 ? message : std::move(message);
    At(delay, [this, message = std::move(copy)]() mutable {
      const auto found = members_.find(message.to);
      if (found == members_.end() || !found->second->up || now_ < found->second->paused_until) return;
      Feed(message.to, Receive{std::move(message)});
    });
  }
}

void Simulation::SendSnapshot(NodeId from, NodeId to) {
  ++figures_.snapshots;
  const Member::Snapshot snapshot = members_[from]->base;
  At(20 * kMilli + random_.Below(300 * kMilli), [this, from, to, snapshot] {
    const auto found = members_.find(to);
    if (found == members_.end() || !found->second->up || Cut(from, to)) {
      if (members_.contains(from)) Feed(from, SnapshotSent{to, false});
      return;
    }
    Member& member = *found->second;
    member.queue.push_back({.kind = Member::Op::Kind::kInstall, .snapshot = snapshot, .sender = from});
    if (!member.disk_busy) NextWrite(member);
  });
}

void Simulation::Apply(Member& member, LogIndex commit) {
  for (LogIndex index = member.applied + 1; index <= commit; ++index) {
    const Entry& entry = member.EntryAt(index);
    const Committed now{entry.term, ValueOf(entry), member.core->term()};
    if (index == committed_.size()) {
      committed_.push_back(now);
    } else if (index > committed_.size()) {
      return Broken("member " + std::to_string(member.id) + " applies " + std::to_string(index) + " behind a gap");
    } else if (committed_[index].term != now.term || committed_[index].value != now.value) {
      return Broken("member " + std::to_string(member.id) + " applies another entry at " + std::to_string(index));
    }
    member.applied = index;
    const auto pending = pending_.find(now.value);
    if (entry.type == EntryType::kData && pending != pending_.end() && pending->second.at == member.id &&
        pending->second.index == index && pending->second.term == entry.term) {
      acknowledged_[now.value] = index;
      acknowledged_up_to_ = std::max(acknowledged_up_to_, index);
      ++figures_.acknowledged;
      pending_.erase(pending);
    }
  }
  // A snapshot of what is applied; the last entries are kept for those who lag a little.
  if (!member.snapshotting && member.applied > member.base.index + kSnapshotEvery) {
    const LogIndex index = member.applied - kTrailing;
    Member::Snapshot snapshot{index, member.EntryAt(index).term, member.base.configuration};
    for (LogIndex i = member.base.index + 1; i <= index; ++i) {
      if (member.EntryAt(i).type == EntryType::kConfiguration) {
        snapshot.configuration = *DecodeConfiguration(*member.EntryAt(i).payload);
      }
    }
    member.snapshotting = true;
    member.queue.push_back({.kind = Member::Op::Kind::kSnapshot, .snapshot = snapshot});
    if (!member.disk_busy) NextWrite(member);
  }
}

NodeId Simulation::LeaderNow() const {
  NodeId leader = kNobody;
  Term term = 0;
  for (const auto& [id, member] : members_) {
    if (member->up && member->core->role() == Role::kLeader && member->core->term() >= term) {
      leader = id;
      term = member->core->term();
    }
  }
  return leader;
}

NodeId Simulation::AnyMember() {
  return std::next(members_.begin(), static_cast<std::ptrdiff_t>(random_.Below(members_.size())))->first;
}

void Simulation::ClientStep() {
  At(5 * kMilli + random_.Below(100 * kMilli), [this] { ClientStep(); });
  const NodeId leader = LeaderNow();
  const NodeId to = leader != kNobody && random_.Below(10) < 8 ? leader : AnyMember();
  if (!members_[to]->up || now_ < members_[to]->paused_until) return;
  if (random_.OneIn(3)) {
    const uint64_t id = next_read_++ | (uint64_t{1} << 62);
    pending_reads_[id] = acknowledged_up_to_;
    Feed(to, ReadRequest{id});
    return;
  }
  const uint64_t id = next_proposal_++;
  pending_[id] = {};
  ++figures_.proposed;
  Entry entry;
  entry.payload = Payload(id);
  Feed(to, Propose{{entry}, id});
}

void Simulation::CheckMember(Member& member) {
  const Raft& core = *member.core;
  if (core.commit() < member.commit_seen) Broken("the commit index of member " + std::to_string(member.id) + " went back");
  if (core.term() < member.term_seen) Broken("the term of member " + std::to_string(member.id) + " went back");
  member.commit_seen = core.commit();
  member.term_seen = core.term();
  if (core.role() != Role::kLeader) return;
  const auto [leader, first] = leaders_.try_emplace(core.term(), member.id);
  if (leader->second != member.id) Broken("two leaders in term " + std::to_string(core.term()));
  if (!first) return;
  ++figures_.elections;
  Trace(member, "leads");
  for (LogIndex index = committed_.size() - 1; index > 0; --index) {
    if (committed_[index].seen_in > core.term()) continue;  // perhaps committed by a later leader than this one
    if (index <= member.base.index) break;
    if (index > core.last() || core.TermAt(index) != committed_[index].term) {
      return Broken("the leader of term " + std::to_string(core.term()) + " lacks the committed entry " + std::to_string(index));
    }
  }
}

void Simulation::CheckEnd() {
  const NodeId leader = LeaderNow();
  if (leader == kNobody) return Broken("nobody leads when all faults are over");
  const Raft& core = *members_[leader]->core;
  if (acknowledged_.empty() || acknowledged_up_to_ + 500 < core.commit())
    Broken("nothing is acknowledged when all faults are over");
  for (const NodeId id : core.configuration().voters) {
    if (!members_.contains(id))
      return Broken("member " + std::to_string(id) + " has lost its disk and still belongs to the group");
    const Member& member = *members_[id];
    if (member.applied + 50 < core.commit()) {
      Broken("member " + std::to_string(id) + " is at " + std::to_string(member.applied) + " of " +
             std::to_string(core.commit()) + " when all faults are over");
    }
    if (member.core->recovering()) Broken("member " + std::to_string(id) + " is not repaired when all faults are over");
  }
  for (const auto& [value, index] : acknowledged_) {
    if (committed_[index].value != value) Broken("the acknowledged value " + std::to_string(value) + " is lost");
  }
}

void Simulation::Trace(const Member& member, const std::string& what) const {
  if (!options_.trace) return;
  std::string state = "down";
  if (member.up) {
    const Raft& core = *member.core;
    state = "term " + std::to_string(core.term()) + ", log " + std::to_string(member.base.index) + ".." +
            std::to_string(core.last()) + ", saved " + std::to_string(core.saved()) + ", commit " +
            std::to_string(core.commit()) + ", voters";
    for (const NodeId voter : core.configuration().voters) state += " " + std::to_string(voter);
    if (core.recovering()) state += ", recovering";
  }
  std::printf("%10llu ms  member %llu  %s  (%s)\n", static_cast<unsigned long long>(now_ / kMilli),
              static_cast<unsigned long long>(member.id), what.c_str(), state.c_str());
}

void Simulation::Broken(const std::string& what) {
  if (!broken_) broken_ = what + " (after " + std::to_string(now_ / kMilli) + " ms)";
}

std::optional<std::string> Simulation::Run() {
  At(0, [this] { ClientStep(); });
  At(kSecond, [this] { NemesisStep(); });
  At(kSecond, [this] { KeepMembers(); });
  const Micros end_of_faults = options_.minutes * 60 * kSecond;
  const Micros end = end_of_faults + kCalmSeconds * kSecond;
  uint64_t acknowledged_at_heal = 0;
  while (!broken_ && !agenda_.empty() && agenda_.front().at <= end) {
    if (faults_ && agenda_.front().at >= end_of_faults) {
      now_ = end_of_faults;
      Heal();
      acknowledged_at_heal = figures_.acknowledged;
      continue;
    }
    std::pop_heap(agenda_.begin(), agenda_.end());
    const Happening next = agenda_.back();
    agenda_.pop_back();
    now_ = next.at;
    const std::function<void()> action = std::move(actions_[next.action]);
    free_actions_.push_back(next.action);
    action();
    if (figures_.events > kMaxEventsPerSecond * (now_ / kSecond + 60)) Broken("a storm of messages");
  }
  figures_.simulated_seconds += static_cast<double>(now_) / kSecond;
  if (!broken_) CheckEnd();
  if (!broken_ && figures_.acknowledged == acknowledged_at_heal) Broken("no proposal is accepted when all faults are over");
  return broken_;
}

}  // namespace tusk::coordination::raft
