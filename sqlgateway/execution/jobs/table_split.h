// The split of a table that one task reads: whole files, a range of rows of one file if there are fewer files than tasks, or a
// range of keys. Text files are split into ranges of bytes.
//
// Thread: values, pure functions.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/execution/jobs/batch_plan.h"

namespace tusk::sql::jobs {

struct TableSplit {
  std::vector<tables::DataFile> files{};
  uint64_t bytes = 0;       // of what is its own, about
  std::string condition{};  // SQL: of their rows, those that are its own; empty: all
};

uint64_t BytesOf(const engine::TableData& table);
engine::TableData WithFiles(engine::TableData table, std::vector<tables::DataFile> files);

// More tasks than this would share groups of rows, which Parquet can only read whole.
uint64_t MaxSplits(const engine::TableData& table);

// Returns a split for each task. All have about the same number of bytes.
std::vector<TableSplit> SplitBySize(const engine::TableData& table, uint32_t tasks);
// Returns a split for each range (key_ranges.h) of `key`, a column of integers.
std::vector<TableSplit> SplitByKeyRanges(const engine::TableData& table, const std::string& key,
                                         const std::vector<int64_t>& bounds);

// One task's splits of the tables that its fragment divides, by their numbers.
using TaskSplits = std::map<uint64_t, TableSplit>;
// The splits by fragment and task.
using PlanSplits = std::vector<std::vector<TaskSplits>>;
PlanSplits SplitTables(const BatchPlan& plan);

// What the table's log knows of such a column.
struct FileKeys {
  std::optional<int64_t> low{}, high{};  // no key lies beyond
  bool may_be_null = true;
};
FileKeys KeysOfFile(const engine::TableData& table, size_t file, const std::string& key);

// Returns the FROM item with which a fragment reads the table of this number, as DuckDB writes it.
std::string ScanText(uint64_t number);
// A fragment's SQL, in which the table with this number stands for the rows that meet the condition. kInternal: the table is not in it.
Result<std::string> ReadingRows(std::string sql, uint64_t number, const std::string& condition);

}  // namespace tusk::sql::jobs
