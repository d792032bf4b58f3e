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

void BootAt(Nanos time, Machine& machine) {
  Scheduler::Get().At(time, [&machine] { machine.Boot(); });
}

}  // namespace

Nemesis::Nemesis(Cluster cluster, Random& random)
    : cluster_(std::move(cluster)), random_(random), bit_rot_(NodesOf(cluster_.datanodes), AnyDataNode().node()) {}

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
  const uint64_t blow = random_.Below(15);
  LOG(INFO) << "simulation: blow " << blow << " " << namenode.name() << " " << datanode.name();
  switch (blow) {
    case 0: datanode.Kill(); return BootAt(Later(), datanode);
    case 1: datanode.PowerCut(random_.OneIn(3)); return BootAt(Later(), datanode);
    case 2: namenode.Kill(); return BootAt(Later(), namenode);
    case 3: namenode.PowerCut(random_.OneIn(3)); return BootAt(Later(), namenode);
    case 4: return Partition();
    case 5: return Network::Get().Stall(Scheduler::Get().now() + Within(5));
    case 6: {
      MachineDisk& disk = MachineDisk::Of(datanode.node());
      disk.sync_time = Within(1);
      return Scheduler::Get().At(Later(), [&disk] { disk.sync_time = kSyncTime; });
    }
    case 7: return FillDisk(AnyDaemon());
    case 8: MachineDisk::Of(AnyDaemon().node()).failing_syncs = static_cast<int>(1 + random_.Below(2)); return;
    case 9:
      if (random_.OneIn(2)) return LoseClient();
      [[fallthrough]];
    case 10:
    case 11: return LoseAnswer();
    default:
      for (uint64_t i = 1 + random_.Below(4); i > 0; --i) Network::Get().BreakOne(random_);
  }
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
  disk.failed = disk.refused = false;
  for (Machine* machine : cluster_.machines) {
    if (machine->node() == node) BootAt(Later(), *machine);
  }
  return true;
}

void Nemesis::Rot() {
  for (uint64_t i = 1 + random_.Below(3); i > 0; --i) bit_rot_.Strike(random_);
}

void Nemesis::Heal() {
  Network::Get().HealAll();
  for (const Machine* machine : cluster_.machines) {
    MachineDisk& disk = MachineDisk::Of(machine->node());
    disk.sync_time = kSyncTime;
    disk.failing_syncs = 0;
    disk.Widen();
  }
}

}  // namespace tusk::sim
