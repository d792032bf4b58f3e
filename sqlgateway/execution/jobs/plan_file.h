// The file through which the tasks of a job get their plan. Of a table that the tasks divide, each reads only the list of its
// own files, so the cost of starting a task does not grow with the table.
//
// The file is a list of records: the plan, and then the splits of each task of each fragment. It begins with the offset of each
// record and of the end, in 8 bytes each. Only the version of Tusk that has written it reads it.
//
// Errors: those of the DFS, and kCorruption. Thread: one.
#pragma once

#include <memory>
#include <string>
#include <utility>

#include "dfs/client/file_system.h"
#include "sqlgateway/execution/jobs/table_split.h"

namespace tusk::sql::jobs {

std::string EncodePlanFile(const BatchPlan& plan, const PlanSplits& splits);

// Returns the tables that a task of the fragment scans, with the files that it reads.
std::map<uint64_t, engine::TableData> TablesOfTask(const BatchPlan& plan, const Fragment& fragment, const TaskSplits& splits);

class PlanFile {
 public:
  static Result<PlanFile> Open(dfs::FileSystem& files, const std::string& path);

  // A table of this plan has no files unless some fragment reads all of it, so scans must use TablesOfTask.
  const BatchPlan& plan() const { return plan_; }
  Result<TaskSplits> ReadSplits(uint32_t fragment, uint32_t task) const;

 private:
  explicit PlanFile(std::unique_ptr<dfs::InputStream> file) : file_(std::move(file)) {}
  Result<std::string> ReadRecord(uint64_t number) const;
  Result<std::string> ReadBytes(uint64_t begin, uint64_t end) const;

  std::unique_ptr<dfs::InputStream> file_;
  BatchPlan plan_;
};

}  // namespace tusk::sql::jobs
