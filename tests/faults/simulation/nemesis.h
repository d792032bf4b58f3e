// What goes wrong in a simulated cluster, drawn from the run's random numbers: one blow at a time.
//
// Processes: killed, or their machine loses its power (with or without what was not synced), and come back seconds later; a
// client may be killed for good. Network: connections break, an answer of the NameNode is lost, two machines hear each other no
// more or only one way, everything stalls. Disks: slow, full, failed syncs and reads, disk_faults.h, bit_rot.h. What a daemon that ended itself over
// its disk needs is done here too: it is started again, as a supervisor would. Thread: the one of the simulation. Owner: the
// world.
//
// In a group of NameNodes, most blows against a NameNode hit the leader, and a NameNode can also be paused, or cut off from the others.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "common/base/random.h"
#include "tests/faults/simulation/bit_rot.h"
#include "tests/faults/simulation/disk_faults.h"
#include "tests/faults/simulation/kernel/machine.h"

namespace tusk::sim {

class Nemesis {
 public:
  struct Cluster {
    std::vector<Machine*> machines;  // all of them
    std::vector<Machine*> namenodes;
    std::function<int()> leader;  // the node that has led last, if there are several NameNodes
    std::vector<Machine*> datanodes;
    std::vector<Machine*> clients;  // running: at work
    Nanos heartbeat = kSecond;      // of the DataNodes; faults last some of these
  };
  Nemesis(Cluster cluster, const RunPlan& plan, Random& random);

  void Strike();
  // Kills, pauses or isolates this daemon for a while, or cuts its power.
  void StrikeAt(Machine& machine);
  // The process of this node ended itself. False: it had no reason.
  bool MayDie(int node);
  // Gives the DataNode empty disks, whatever it holds.
  void Reinstall(Machine& datanode);
  // Replaces one of the DataNode's disks with an empty one, if it has several.
  void ReplaceDisk(const Machine& datanode) { disks_.Replace(datanode, Later()); }
  // No machine that is down boots by itself any more.
  void CancelBoots() { ++era_; }
  void Heal();  // everything but the flipped bits
  // Flips bits. To be called when all is healed.
  void Rot();
  BitRot& bit_rot() { return bit_rot_; }
  // Faults that take long to have their effect last until then.
  Nanos busy_until() const { return busy_until_; }
  bool has_lost_disk() const { return has_lost_disk_; }
  // After a disk or a node is lost for good, some recoveries wait until an operator accepts that.
  bool needs_force() const { return needs_force_; }
  int clients_lost() const { return clients_lost_; }

 private:
  Nanos Within(int heartbeats);
  Nanos Later();
  Nanos MuchLater(Nanos least);
  void BootAt(Nanos time, Machine& machine);
  Machine& AnyNameNode();
  Machine& AnyDataNode();
  Machine& AnyDaemon();
  void StrikeGroup();
  void Partition();
  void Isolate(const Machine& machine, const std::vector<Machine*>& others);
  void FillDisk(Machine& machine);
  void LoseAnswer();
  void LoseClient();
  void HangDisk(const Machine& datanode);
  void LoseDisk();

  const Cluster cluster_;
  const RunPlan& plan_;
  Random& random_;
  const Mix mix_;
  BitRot bit_rot_;
  DiskFaults disks_;
  uint64_t era_ = 0;
  Nanos busy_until_ = 0;
  bool has_lost_disk_ = false;
  bool needs_force_ = false;
  int clients_lost_ = 0;
};

}  // namespace tusk::sim
