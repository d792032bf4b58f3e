// A member of a simulated group: what is on its disk, what is on the way there, and what a crash leaves of it.
//
// Thread: the simulation's.
#pragma once

#include <deque>
#include <memory>
#include <vector>

#include "tests/faults/raft/simulation.h"

namespace tusk::coordination::raft {

inline constexpr uint64_t kMilli = 1000, kSecond = 1'000'000;

struct Simulation::Member {
  struct Snapshot {
    LogIndex index = 0;
    Term term = 0;
    Configuration configuration;
  };
  // One write to the disk, which does them in order.
  struct Op {
    enum class Kind { kState, kTruncate, kAppend, kSnapshot, kInstall };
    Kind kind = Kind::kState;
    HardState state = {};
    LogIndex from = 0;
    std::vector<Entry> entries = {};
    uint64_t ticket = 0;
    Snapshot snapshot = {};
    NodeId sender = kNobody;
  };
  struct Disk {
    HardState state;
    Snapshot base;
    std::vector<Entry> log;  // behind the base
    LogIndex lost_up_to = 0;

    void Carry(const Op& op) {
      switch (op.kind) {
        case Op::Kind::kState: state = op.state; break;
        case Op::Kind::kTruncate: log.resize(op.from - base.index - 1); break;
        case Op::Kind::kAppend: log.insert(log.end(), op.entries.begin(), op.entries.end()); break;
        case Op::Kind::kSnapshot:
          log.erase(log.begin(), log.begin() + static_cast<std::ptrdiff_t>(op.snapshot.index - base.index));
          base = op.snapshot;
          break;
        case Op::Kind::kInstall:
          log.clear();
          base = op.snapshot;
          break;
      }
    }
  };

  NodeId id = kNobody;
  bool up = false;
  uint64_t life = 0;
  Micros paused_until = 0;
  Disk disk;
  std::deque<Op> queue;
  bool disk_busy = false;
  Micros slow_until = 0;
  double drift = 1;
  Micros tick = 0;  // how often its driver looks at the clock
  Micros jumped = 0;

  std::unique_ptr<Raft> core;
  Snapshot base;           // what the log in memory begins behind
  std::vector<Entry> log;  // durable or not
  LogIndex applied = 0;
  bool snapshotting = false;
  // For the checks.
  LogIndex commit_seen = 0;
  Term term_seen = 0;

  const Entry& EntryAt(LogIndex index) const { return log[index - base.index - 1]; }
  LogIndex last() const { return base.index + log.size(); }
};

}  // namespace tusk::coordination::raft
