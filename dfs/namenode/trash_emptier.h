// Makes checkpoints of everybody's trash and deletes those that are too old (dfs/protocol/trash.h says how a trash looks).
//
// Each step is an ordinary entry of the log, a rename or a delete, and one trash after another has its turn, so that requests run
// in between. As in HDFS, checkpoints are made when the clock passes a multiple of the checkpoint interval: what was deleted
// lives at least dfs.trash_interval, and at most that and two checkpoint intervals.
//
// Thread:   namespace loop.
// Recovery: all is in the names of the checkpoints; a NameNode that was away deletes what is due when it is back.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

#include "common/base/status.h"
#include "common/runtime/task.h"
#include "dfs/protocol/trash.h"

namespace tusk::dfs::namenode {

class Core;
struct Identity;

// Current becomes a checkpoint, if there is one. Fails only if the leader has changed meanwhile.
Task<Status> MakeCheckpoint(Core& core, std::string trash, Expunged& done);
// Deletes the checkpoints that are older than this moment, if this user may delete what lies in them: also what somebody else has
// moved there. The first refusal, after all others are gone.
Task<Status> DeleteCheckpoints(Core& core, const Identity& who, std::string trash, int64_t before_ms, Expunged& done);

class TrashEmptier {
 public:
  // 0 for the second: as the first, which is the most that makes sense.
  TrashEmptier(std::chrono::milliseconds interval, std::chrono::milliseconds checkpoint_interval);
  void SetIntervals(std::chrono::milliseconds interval, std::chrono::milliseconds checkpoint_interval);
  // To be called every few seconds; does what is due.
  Task<void> Step(Core& core);

 private:
  int64_t interval_ms_ = 0, checkpoint_ms_ = 0;
  std::optional<int64_t> period_;  // of the last pass; nothing: none yet
};

}  // namespace tusk::dfs::namenode
