// Reads a job's record from another thread in slices, so that the JobTracker's loop keeps answering, and so that a large record
// need not be in memory all at once. The slices of a running job are from different moments.
//
// Errors: kNotFound: the job is not known, or was forgotten meanwhile.
// Thread: any but the loop. All methods block.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "common/runtime/loop_thread.h"
#include "mapreduce/jobtracker/job_record.h"

namespace tusk::mr::jobtracker {

class RecordReader {
 public:
  // `engine` is called on the loop.
  RecordReader(LoopThread& loop, std::function<const Engine&()> engine, std::string job)
      : loop_(loop), engine_(std::move(engine)), job_(std::move(job)) {}

  // Returns the summary, and the first slice of tasks.
  Result<history::JobRecord> Begin();
  // Returns the next slice, which is empty after the last one.
  Result<std::vector<history::TaskRecord>> Next();
  // Returns the whole record, or only the summary if history::HasTooManyTasksToShow.
  Result<history::JobRecord> ReadToShow();

 private:
  // Runs on the loop.
  std::vector<history::TaskRecord> TakeSlice(const Job& job);
  Status Unknown() const;

  LoopThread& loop_;
  const std::function<const Engine&()> engine_;
  const std::string job_;
  PartitionSizes sizes_;
  size_t next_task_ = 0, tasks_ = 0;
};

}  // namespace tusk::mr::jobtracker
