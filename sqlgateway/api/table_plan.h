// What a job does with tables, found out by its client: which share of a table each map reads, and which version the new rows stand on.
//
// Errors: kInvalidArgument: a name or a column does not fit the job.
// Thread: the client's.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "mapreduce/api/job.h"
#include "sqlgateway/api/table_job.h"
#include "sqlgateway/execution/warehouse/warehouse.h"

namespace tusk::sql {

// Arguments of the job, for its tasks.
namespace table_argument {
inline constexpr std::string_view kWarehouse = "tusk.table.warehouse", kSchema = "tusk.table.schema", kName = "tusk.table.name",
                                  kVersion = "tusk.table.version", kCommit = "tusk.table.commit";
// A grantee's job has these instead of the version and the commit: sql.address, and the directory in which its rows wait.
inline constexpr std::string_view kGateway = "tusk.table.gateway", kStaging = "tusk.table.staging";
}  // namespace table_argument

// A file of a table, or rows of it that lie together.
struct TablePiece {
  size_t file = 0;                   // of the snapshot
  uint64_t first_row = 0, rows = 0;  // rows 0: all
  uint64_t bytes = 0;
  std::vector<std::string> hosts{};  // best first
  bool operator==(const TablePiece&) const = default;
};
// Pieces for a map each: small files of one host together, up to `max_bytes`.
std::vector<std::vector<TablePiece>> ShareOut(std::vector<TablePiece> pieces, uint64_t max_bytes);

// The shares of a table, written to `plan`, as splits.
Result<std::vector<mr::InputSplit>> PlanTable(warehouse::Warehouse& warehouse, const std::string& name,
                                              const std::vector<RowField>& fields, uint64_t split_bytes, const std::string& plan);

}  // namespace tusk::sql
