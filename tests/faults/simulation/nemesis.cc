// A lost answer is what the NameNode says next to one client: its requests then come doubled, late and overtaken. On a slow disk
// a sync takes up to a second. A full one has less than 64 KiB left for some seconds; the NameNode may end itself over it, a
// DataNode may not. A failed sync answers EIO, and the daemon must end itself; what it did not write stays in the simulated page
// cache. Bits flip in one run of four, at the end (bit_rot.h): no reader may see them, and the scrubber must find each.
#include "tests/faults/simulation/nemesis.h"

#include <algorithm>

#include <glog/logging.h>

#include "tests/faults/simulation/kernel/machine_disk.h"
#include "tests/faults/simulation/kernel/network.h"

namespace tusk::sim {
namespace {

constexpr Nanos kSyncTime = 300 * kMicro;

std::vector<int> NodesOf(const std::vector<Machine*>& machines) {
  std::vector<int> nodes;
  for (const Machine* machine : machines) nodes.push_back(machine->node());
  return nodes;
}

enum Blow : uint8_t {
  kKillDataNode,
  kCutDataNode,
  kKillNameNode,
  kCutNameNode,
  kPartition,
  kStall,
  kSlowDisk,
  kFullDisk,
  kFailedSync,
  kLoseClient,
  kLoseAnswer,
  kBreakConnections,
  kFailedRead,
  kHungDisk,
  kPulledDisk,
  kLostDisk,
  kLongAbsence,
  kPauseDataNode,
};
constexpr uint64_t kBlowWeights[] = {2, 2, 2, 2, 2, 2, 2, 2, 2, 1, 5, 6, 2, 1, 3, 2, 1, 1};
static_assert(std::size(kBlowWeights) == kPauseDataNode + 1);

}  // namespace

Nemesis::Nemesis(Cluster cluster, const RunPlan& plan, Random& random)
    : cluster_(std::move(cluster)),
      plan_(plan),
      random_(random),
      mix_(kBlowWeights, plan.is_swarm, random),
      bit_rot_(plan, NodesOf(cluster_.datanodes), AnyDataNode().node()),
      disks_(plan, random) {}

void Nemesis::BootAt(Nanos time, Machine& machine) {
  Scheduler::Get().At(time, [this, era = era_, &machine] {
    if (era == era_) machine.Boot();
  });
}

Nanos Nemesis::MuchLater(Nanos least) {
  const Nanos end = Later() + least;
  busy_until_ = std::max(busy_until_, end);
  return end;
}

Nanos Nemesis::Within(int heartbeats) {
  return static_cast<Nanos>(random_.Below(static_cast<uint64_t>(heartbeats * cluster_.heartbeat)));
}

Nanos Nemesis::Later() { return Scheduler::Get().now() + 200 * kMilli + Within(8); }

Machine& Nemesis::AnyNameNode() {
  const std::vector<Machine*>& namenodes = cluster_.namenodes;
  if (namenodes.size() == 1) return *namenodes.front();
  const auto leader = std::ranges::find(namenodes, cluster_.leader(), &Machine::node);
  if (leader != namenodes.end() && random_.OneIn(2)) return **leader;
  return *namenodes[random_.Below(namenodes.size())];
}

Machine& Nemesis::AnyDataNode() { return *cluster_.datanodes[random_.Below(cluster_.datanodes.size())]; }

Machine& Nemesis::AnyDaemon() { return random_.OneIn(3) ? AnyNameNode() : AnyDataNode(); }

void Nemesis::Strike() {
  if (cluster_.namenodes.size() > 1 && random_.OneIn(3)) return StrikeGroup();
  Machine& namenode = AnyNameNode();
  Machine& datanode = AnyDataNode();
  const NoPreemption at_once;
  const auto blow = static_cast<Blow>(mix_.Draw(random_));
  LOG(INFO) << "simulation: blow " << int{blow} << " " << namenode.name() << " " << datanode.name();
  switch (blow) {
    case kKillDataNode: datanode.Kill(); return BootAt(Later(), datanode);
    case kCutDataNode: datanode.PowerCut(random_.OneIn(3)); return BootAt(Later(), datanode);
    case kKillNameNode: namenode.Kill(); return BootAt(Later(), namenode);
    case kCutNameNode: namenode.PowerCut(random_.OneIn(3)); return BootAt(Later(), namenode);
    case kPartition: return Partition();
    case kStall: return Network::Get().Stall(Scheduler::Get().now() + Within(5));
    case kSlowDisk: {
      MachineDisk& disk = MachineDisk::Of(datanode.node());
      disk.sync_time = Within(1);
      return Scheduler::Get().At(Later(), [&disk] { disk.sync_time = kSyncTime; });
    }
    case kFullDisk: return FillDisk(AnyDaemon());
    case kFailedSync: MachineDisk::Of(AnyDaemon().node()).failing_syncs = static_cast<int>(1 + random_.Below(2)); return;
    case kLoseClient: return LoseClient();
    case kLoseAnswer: return LoseAnswer();
    case kBreakConnections:
      for (uint64_t i = 1 + random_.Below(4); i > 0; --i) Network::Get().BreakOne(random_);
      return;
    case kFailedRead: MachineDisk::Of(datanode.node()).failing_reads = static_cast<int>(1 + random_.Below(4)); return;
    case kHungDisk: return HangDisk(datanode);
    case kPulledDisk: return disks_.Pull(datanode, Later() + Within(6));
    case kLostDisk: return LoseDisk();
    case kLongAbsence: datanode.PowerCut(random_.OneIn(3)); return BootAt(MuchLater(10 * cluster_.heartbeat), datanode);
    case kPauseDataNode:
      Scheduler::Get().Pause(datanode.node());
      return Scheduler::Get().At(Later(), [node = datanode.node()] { Scheduler::Get().Resume(node); });
  }
}

void Nemesis::StrikeAt(Machine& machine) {
  const NoPreemption at_once;
  const uint64_t blow = random_.Below(5);
  LOG(INFO) << "simulation: aimed blow " << blow << " at " << machine.name();
  switch (blow) {
    case 0: machine.Kill(); return BootAt(Later(), machine);
    case 1: machine.PowerCut(random_.OneIn(2)); return BootAt(Later(), machine);
    case 2: return Isolate(machine, cluster_.machines);
    case 3: return Isolate(machine, cluster_.namenodes);
    default:
      Scheduler::Get().Pause(machine.node());
      return Scheduler::Get().At(Later(), [node = machine.node()] { Scheduler::Get().Resume(node); });
  }
}

// A disk counts as failed after a minute, and only if the node has another.
void Nemesis::HangDisk(const Machine& datanode) {
  disks_.Hang(datanode, plan_.folders > 1 && random_.OneIn(2) ? MuchLater(70 * kSecond) : Later());
}

void Nemesis::LoseDisk() {
  if (!plan_.loses_disks || has_lost_disk_ || !bit_rot_.IsVictimDispensable()) return;
  has_lost_disk_ = true;
  needs_force_ = true;
  Machine& victim = **std::ranges::find(cluster_.datanodes, bit_rot_.victim(), &Machine::node);
  if (plan_.folders > 1 && !random_.OneIn(4)) return disks_.Replace(victim, Later());
  Reinstall(victim);
}

void Nemesis::Reinstall(Machine& datanode) {
  const NoPreemption at_once;
  needs_force_ = true;
  datanode.PowerCut(true);
  disks_.Reinstall(datanode);
  BootAt(Later(), datanode);
}

void Nemesis::StrikeGroup() {
  Machine& namenode = AnyNameNode();
  const uint64_t blow = random_.Below(6);
  LOG(INFO) << "simulation: blow " << blow << " against the group, at " << namenode.name();
  switch (blow) {
    case 0: return Isolate(namenode, cluster_.namenodes);
    case 1: return Isolate(namenode, cluster_.datanodes);
    case 2: return Isolate(namenode, cluster_.machines);
    case 3: {
      MachineDisk& disk = MachineDisk::Of(namenode.node());
      disk.sync_time = Within(4);
      return Scheduler::Get().At(Later(), [&disk] { disk.sync_time = kSyncTime; });
    }
    case 4:
      Scheduler::Get().Pause(namenode.node());
      return Scheduler::Get().At(Later(), [node = namenode.node()] { Scheduler::Get().Resume(node); });
    default: namenode.Kill(); return BootAt(Later(), namenode);
  }
}

// The machine is not heard by the others, or does not hear them, or both. What is sent meanwhile arrives afterwards.
void Nemesis::Isolate(const Machine& machine, const std::vector<Machine*>& others) {
  const uint64_t directions = 1 + random_.Below(3);
  std::vector<std::pair<int, int>> links;
  for (const int other : NodesOf(others)) {
    if (other == machine.node()) continue;
    if ((directions & 1) != 0) links.emplace_back(machine.node(), other);
    if ((directions & 2) != 0) links.emplace_back(other, machine.node());
  }
  for (const auto& [from, to] : links) Network::Get().Block(from, to, true);
  Scheduler::Get().At(Later(), [links] {
    for (const auto& link : links) Network::Get().Block(link.first, link.second, false);
  });
}

// Two machines do not hear each other, or only one way.
void Nemesis::Partition() {
  const int from = cluster_.machines[random_.Below(cluster_.machines.size())]->node();
  const int to = AnyDataNode().node();
  Network::Get().Block(from, to, true);
  if (random_.OneIn(2)) Network::Get().Block(to, from, true);
  Scheduler::Get().At(Later(), [from, to] {
    Network::Get().Block(from, to, false);
    Network::Get().Block(to, from, false);
  });
}

void Nemesis::FillDisk(Machine& machine) {
  MachineDisk& disk = MachineDisk::Of(machine.node());
  disk.Fill(random_.Below(64 << 10));
  Scheduler::Get().At(Later(), [&disk] { disk.Widen(); });
}

// What the NameNode says next to a client is lost with the connection: the client does not know whether its request was done.
void Nemesis::LoseAnswer() {
  const Machine& client = *cluster_.clients[random_.Below(cluster_.clients.size())];
  Network::Get().LoseNext(AnyNameNode().node(), client.node());
}

// One is left to go on.
void Nemesis::LoseClient() {
  Machine& client = *cluster_.clients[random_.Below(cluster_.clients.size())];
  const auto at_work = std::ranges::count_if(cluster_.clients, [](const Machine* one) { return one->running(); });
  if (!client.running() || at_work < 2) return;
  client.Kill();
  ++clients_lost_;
}

bool Nemesis::MayDie(int node) {
  MachineDisk& disk = MachineDisk::Of(node);
  const bool is_namenode = std::ranges::count(cluster_.namenodes, node, &Machine::node) > 0;
  const bool full = disk.refused && is_namenode;  // a DataNode goes on with a full disk
  if (!disk.failed && !full) return false;
  disk.refused = false;
  // With two folders, the next process may meet the same fault.
  if (is_namenode || plan_.folders == 1) disk.failed = false;
  for (Machine* machine : cluster_.machines) {
    if (machine->node() == node) BootAt(Later(), *machine);
  }
  return true;
}

void Nemesis::Rot() {
  for (uint64_t i = 1 + random_.Below(3); i > 0; --i) bit_rot_.Strike(random_);
}

void Nemesis::Heal() {
  const NoPreemption at_once;
  Network::Get().HealAll();
  for (const Machine* machine : cluster_.machines) {
    MachineDisk& disk = MachineDisk::Of(machine->node());
    disk.sync_time = kSyncTime;
    disk.failing_syncs = 0;
    disk.failing_reads = 0;
    disk.Widen();
  }
  for (const Machine* datanode : cluster_.datanodes) disks_.Heal(*datanode);
}

}  // namespace tusk::sim
