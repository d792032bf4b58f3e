// The tasks of a stream as its driver sees them: all run a batch together, or none has.
//
// After an error the tasks are somewhere in the middle: Restore begins anew from what is committed.
// Errors: those of task.h; kUnavailable: a task is gone.
// Thread: the driver's.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "mapreduce/datastream/checkpoint/operator_names.h"
#include "mapreduce/datastream/checkpoint/progress_log.h"
#include "mapreduce/datastream/runtime/task.h"
#include "mapreduce/datastream/source.h"

namespace tusk::stream {

struct GroupResult {
  uint64_t records = 0;
  bool ended = false, waiting = false;
  std::vector<BatchResult> results{};  // of each task
  std::vector<TaskReport> reports{};   // if the limits asked for them
};

// Parts of several tasks for one output follow each other.
std::vector<OutputPart> JoinOutputs(std::vector<BatchResult>* results);

class TaskGroup {
 public:
  virtual ~TaskGroup() = default;
  virtual Status Restore(const RestorePoint& from) = 0;
  virtual Result<GroupResult> Run(const Batch& batch, const ReadLimits& limits) = 0;
  // Each task writes its whole state, as of the last batch, into files beginning with `path`, while later batches run. Empty: not done yet.
  virtual Status BeginSnapshot(const std::string& path) = 0;
  virtual Result<std::vector<std::string>> EndedSnapshot() = 0;
  // Of the program; known from the start.
  virtual const std::vector<OperatorName>& operators() const = 0;
  virtual const std::vector<OutputOf>& outputs() const = 0;
};

}  // namespace tusk::stream
