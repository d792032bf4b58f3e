// Where two tables are joined by keys in whose order their files are, or one is grouped by such a key, tasks can share them out by ranges of it: each has all
// that belongs together, and nothing is sent. Tables are read as they lie in the DFS; whether that is worth it the files' statistics tell.
//
// Errors: DuckDB's exceptions; files that tell nothing are not divided so. Thread: the connection's.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <duckdb.hpp>
#include "sqlgateway/execution/jobs/key_ranges.h"
#include "sqlgateway/execution/jobs/plan_keys.h"
#include "sqlgateway/execution/jobs/plan_sizes.h"

namespace tusk::sql::jobs {

// Of the tables that the tasks of a fragment share out.
struct TablePartitioning {
  std::map<uint64_t, std::string> tables{};  // with the key by whose ranges they do; empty: in any way
  std::vector<int64_t> bounds{};             // of the ranges, as in a Fragment
  bool is_settled = false;                   // others send rows by these ranges
  // The scans that read `tables` here. The optimizer's copy of a scan has the same table number, but may be in another fragment.
  std::set<const duckdb::LogicalOperator*> scans{};
};

class TableKeys {
 public:
  // All must live as long.
  TableKeys(duckdb::ClientContext& context, const std::map<uint64_t, engine::TableData>& tables, const FragmenterOptions& options,
            const PlanSizes& sizes)
      : context_(context), tables_(tables), options_(options), sizes_(sizes) {}

  // So that rows with the same `key`, an expression over what `op` makes, are in one task. Nothing: it cannot be, or reads too much.
  std::optional<TablePartitioning> ByKey(const TablePartitioning& partitioning, const duckdb::Expression& key,
                                         duckdb::LogicalOperator& op);
  // So that rows of both sides with the same key are. Each side is as for ByKey.
  struct Side {
    const TablePartitioning& partitioning;
    const duckdb::Expression& key;
    duckdb::LogicalOperator& op;
  };
  std::optional<TablePartitioning> Colocate(const Side& left, const Side& right);

  // The hashes of those values of `keys`, expressions over what `op` makes, that too many rows have; none unless these are computed from one table.
  std::vector<uint64_t> Hot(const Expressions& keys, duckdb::LogicalOperator& op) const;

 private:
  // With the key of its tables; no bounds yet, unless they were there.
  std::optional<TablePartitioning> WithKey(const TablePartitioning& partitioning, const duckdb::Expression& key,
                                           duckdb::LogicalOperator& op) const;
  std::optional<TablePartitioning> Settled(TablePartitioning partitioning);
  const KeyExtents* ExtentsOf(uint64_t table, const std::string& key);

  duckdb::ClientContext& context_;
  const std::map<uint64_t, engine::TableData>& tables_;
  const FragmenterOptions& options_;
  const PlanSizes& sizes_;
  std::map<std::pair<uint64_t, std::string>, KeyExtents> extents_;  // by table and key; none: not known
};

}  // namespace tusk::sql::jobs
