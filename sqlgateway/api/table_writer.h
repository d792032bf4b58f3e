// Rows on their way into a table: lines of CSV from the job's code, which a COPY on a thread of its own turns into data files that no log names yet. So
// defaults, NOT NULL and checks are those of any other COPY.
//
// Errors: of the COPY: the next Drain, or Finish, answers them. Thread: the task's, beside its own.
#pragma once

#include <condition_variable>
#include <deque>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "mapreduce/records/out.h"
#include "sqlgateway/execution/warehouse/warehouse.h"

namespace tusk::sql {

class TableWriter final : public mr::RecordSink {
 public:
  // `id` is new for each attempt: its files are called by it.
  TableWriter(warehouse::Warehouse& warehouse, const dialect::Name& table, std::vector<std::string> columns, std::string id);
  ~TableWriter() override;  // without Finish: the rows are dropped
  Status Drain(std::span<const char> staged, uint64_t records) override;
  Result<std::vector<tables::DataFile>> Finish();

 private:
  std::string Next();  // for the COPY
  void Copy(const dialect::Name& table, const std::vector<std::string>& columns, std::string id);
  void End(bool complete);

  warehouse::Warehouse& warehouse_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<std::string> waiting_;
  bool ended_ = false, complete_ = false;  // by the job
  bool stopped_ = false;                   // by the COPY
  Status status_;
  std::vector<tables::DataFile> files_;
  std::thread thread_;
};

}  // namespace tusk::sql
