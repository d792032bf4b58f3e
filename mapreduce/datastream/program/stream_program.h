// A stream as a job of the JobTracker: maps that never end, of which the first drives the others. So the cluster starts, places, restarts and ends them as it
// does all tasks.
//
// Thread: as JobProgram.
#pragma once

#include "mapreduce/datastream/program/serve.h"
#include "mapreduce/datastream/status/stream_arguments.h"
#include "mapreduce/task/job_program.h"

namespace tusk::stream {

// What is done about records over which the program fails, and about state that it no longer has.
Status TakeStateOptions(const mr::Context& arguments, ServeOptions* options);

class StreamProgram final : public mr::JobProgram {
 public:
  explicit StreamProgram(Define define) : define_(std::move(define)) {}
  mr::ProgramTraits traits() const override;
  Status RunMap(mr::MapRun& run) const override;
  Status RunReduce(mr::ReduceRun&) const override { return OkStatus(); }  // there are none

 private:
  const Define define_;
};

}  // namespace tusk::stream
