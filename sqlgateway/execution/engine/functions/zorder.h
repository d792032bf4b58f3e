// Z-order sorts rows so that those in one file or row group are close to each other in several columns at once.
//
// Each value is replaced by its rank among bounds that divide a sample evenly, and the bits of the ranks are interleaved. So
// every column has the same weight, whatever its type and distribution. The sample affects only how well rows are clustered.
//
// Thread: pure functions; AddZOrderFunction on the thread that opens the database.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace duckdb {
class DatabaseInstance;
}

namespace tusk::sql::engine {

// The ranks of this many columns fit into 64 bits.
inline constexpr size_t kMaxZOrderColumns = 6;
inline constexpr size_t kZOrderSampleRows = 16'384;

// Returns SQL for the text that stands for a value of the column in a sample.
std::string ZOrderSampleSql(const std::string& column);

struct ZOrderColumn {
  std::string name{};
  std::vector<std::string> sample{};
};
// Returns the list of expressions by which rows are sorted.
std::string ZOrderSql(std::vector<ZOrderColumn> columns);

// Adds tusk_spread_bits(number, stride), which moves bit i of a rank to the position i * stride.
void AddZOrderFunction(duckdb::DatabaseInstance& database);

}  // namespace tusk::sql::engine
