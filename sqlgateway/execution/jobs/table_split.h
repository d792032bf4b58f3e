// The split of a table that one task reads: whole files, a range of rows of one file if there are fewer files than tasks, or a
// range of keys. Text files are split into ranges of bytes.
//
// Thread: values, pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/execution/jobs/batch_plan.h"

namespace tusk::sql::jobs {

struct TableSplit {
  engine::TableData table{};  // with the files of this task
  uint64_t bytes = 0;         // of what is its own, about
  std::string condition{};    // SQL: of their rows, those that are its own; empty: all
};

uint64_t BytesOf(const engine::TableData& table);

// More tasks than this would share groups of rows, which Parquet can only read whole.
uint64_t MaxSplits(const engine::TableData& table);

// Of one of so many tasks: about as many bytes as the others.
TableSplit SplitOf(const engine::TableData& table, uint32_t task, uint32_t tasks);
// The files that may have rows whose `key`, a column of integers, is in the task's range (key_ranges.h).
TableSplit SplitOfKeyRange(const engine::TableData& table, const std::string& key, const std::vector<int64_t>& bounds,
                           uint32_t task);

// Of one of the tables that a fragment divides.
TableSplit SplitInFragment(const BatchPlan& plan, const Fragment& fragment, uint64_t table, uint32_t task);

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
