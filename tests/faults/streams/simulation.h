// A stream whose drivers, tasks and files fail as a seed decides, in one thread: real driver, log, outputs and operators.
//
// Faults, between any two calls: a driver ends, and what it had not synced is there in part; it pauses while others take the stream over, and comes back; a
// task is gone, before a batch or with its answer; bytes were written, or a sink has taken them, and the driver never learns it. Each driver may have
// another number of tasks, and a clock that goes back.
// What must hold: what readers saw stays; at the end each record has been given out and counted once. The same seed gives the same run.
// Thread: one.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace tusk::stream {

struct SimulationFigures {
  uint64_t drivers = 0, batches = 0, crashes = 0, pauses = 0, lost_tasks = 0, lost_answers = 0;
};

// What went wrong, if anything did.
std::optional<std::string> Simulate(uint64_t seed, SimulationFigures* figures);

}  // namespace tusk::stream
