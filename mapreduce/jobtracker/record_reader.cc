#include "mapreduce/jobtracker/record_reader.h"

#include <algorithm>
#include <iterator>

#include "common/base/try.h"
#include "mapreduce/history/record_json.h"

namespace tusk::mr::jobtracker {
namespace {

constexpr size_t kTasksPerRecordSlice = 2000;

}  // namespace

Status RecordReader::Unknown() const {
  return NotFound("no job " + job_ + " is known; `tusk job list --all` shows those that are");
}

std::vector<history::TaskRecord> RecordReader::TakeSlice(const Job& job) {
  const size_t end = std::min(tasks_, next_task_ + kTasksPerRecordSlice);
  return TaskRecordsOf(engine_(), job, sizes_, std::exchange(next_task_, end), end);
}

Result<history::JobRecord> RecordReader::Begin() {
  return loop_.CallBlocking([this]() -> Result<history::JobRecord> {
    const Job* job = engine_().table().Find(job_);
    if (job == nullptr) return Unknown();
    sizes_ = PartitionSizesOf(*job);
    next_task_ = 0;
    tasks_ = job->maps.size() + job->reduces.size();
    return history::JobRecord{SummaryOf(engine_(), *job), TakeSlice(*job)};
  });
}

Result<std::vector<history::TaskRecord>> RecordReader::Next() {
  if (next_task_ == tasks_) return std::vector<history::TaskRecord>();
  return loop_.CallBlocking([this]() -> Result<std::vector<history::TaskRecord>> {
    const Job* job = engine_().table().Find(job_);
    if (job == nullptr) return Unknown();
    return TakeSlice(*job);
  });
}

Result<history::JobRecord> RecordReader::ReadToShow() {
  TUSK_ASSIGN(history::JobRecord record, Begin());
  if (history::HasTooManyTasksToShow(record.job)) return history::JobRecord{std::move(record.job), {}};
  while (next_task_ < tasks_) {
    TUSK_ASSIGN(auto slice, Next());
    std::ranges::move(slice, std::back_inserter(record.tasks));
  }
  return record;
}

}  // namespace tusk::mr::jobtracker
