// Commits lines of CSV to a table, together with a number that tells how far their writer has come.
//
// A stream does so itself if it can write the table's files. A grantee's stream sends the load to the gateway instead, as the data
// of COPY table FROM STDIN (FORMAT tusk_batches).
//
// Errors: SQL errors. 40001 means that nothing was committed, and that another attempt may succeed.
// Thread: that of the operation.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/execution/warehouse/rows/write_rows.h"

namespace tusk::sql::warehouse {

struct LoadedTable {
  dialect::Name name{};
  // With a key, the columns may include kChangeTypeColumn.
  std::vector<std::string> columns{}, upsert_key{};
};

// A check finds the same errors as a commit. The data files that it writes are left to VACUUM.
enum class LoadMode { kCommit, kCheckOnly };

struct BatchLoad {
  LoadedTable table{};
  std::string writer{};
  // The lines, by the numbers of their batches.
  std::map<int64_t, std::string> batches{};
  LoadMode mode = LoadMode::kCommit;
};

inline constexpr std::string_view kBatchLoadFormat = "tusk_batches";
inline constexpr size_t kMaxBatchLoadBytes = size_t{512} << 20;
// The name of the table is not encoded.
std::string EncodeBatchLoad(const BatchLoad& load);
Result<BatchLoad> DecodeBatchLoad(std::string_view bytes);

// Checks the privileges and the names of the columns, and returns the table.
Result<Target> OpenLoadedTable(Context& context, const LoadedTable& table);

// Returns the rows with their line ends.
std::vector<std::string_view> SplitCsvRows(std::string_view csv);

// Commits those of the batches that the writer has not committed before, and clears the transaction.
Status LoadBatches(Context& context, const BatchLoad& load);

}  // namespace tusk::sql::warehouse
