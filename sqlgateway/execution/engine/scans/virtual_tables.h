// Tables and functions that the gateway itself answers, for DuckDB. Thread: those of queries.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include <duckdb/main/client_context.hpp>
#include <duckdb/planner/operator/logical_get.hpp>
#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/execution/engine/scans/virtual_scan.h"

namespace tusk::sql::engine {

void AddVirtualTable(duckdb::ClientContext& context, VirtualTable table);
void AddVirtualFunction(duckdb::ClientContext& context, VirtualFunction function);

using VirtualRows = std::vector<std::vector<Cell>>;

// A scan of a virtual table in a plan.
struct VirtualBind final : duckdb::TableFunctionData {
  std::shared_ptr<const VirtualRows> Read(const duckdb::vector<duckdb::column_t>& columns) const;
  duckdb::unique_ptr<duckdb::FunctionData> Copy() const override { return duckdb::make_uniq<VirtualBind>(*this); }
  bool SupportStatementCache() const override { return false; }

  std::shared_ptr<const VirtualTable> table;
  std::map<std::string, VirtualScan::Values> values;
  // The rows, if they were read while the query was planned.
  std::shared_ptr<const VirtualRows> rows;
};

// Returns null if the operator scans something else.
VirtualBind* VirtualBindOf(duckdb::LogicalGet& get);

}  // namespace tusk::sql::engine
