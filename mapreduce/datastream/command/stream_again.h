// Runs the program that a stream was submitted with again, from any machine: `tusk stream restart` and `tusk stream replay`.
//
// Both answer the exit code. Thread: main; they block.
#pragma once

#include <cstdint>
#include <string>

#include "common/config/config.h"
#include "mapreduce/datastream/command/streams.h"

namespace tusk::mr {

struct RunAgain {
  std::string binary{};  // local; empty: the one that was submitted
  bool json = false;
  uint32_t tasks = 0;  // of a restart; 0: as many as before
  uint64_t batch = 0;  // of a replay
  bool gdb = false;
};

// Stops the stream first, if it runs.
int RestartStream(Streams& streams, const StreamFacts& facts, const RunAgain& how, const config::Config& config);
// One batch, which gives nothing out (replay_batch.h).
int ReplayStream(Streams& streams, const StreamFacts& facts, const RunAgain& how, const config::Config& config);

}  // namespace tusk::mr
