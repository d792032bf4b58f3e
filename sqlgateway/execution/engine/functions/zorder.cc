#include "sqlgateway/execution/engine/functions/zorder.h"

#include <glog/logging.h>

#include <algorithm>
#include <cstdint>

#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/engine/functions/range_function.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"

namespace tusk::sql::engine {
namespace {

constexpr uint32_t kZOrderRankBits = 10;
constexpr size_t kZOrderRanks = size_t{1} << kZOrderRankBits;
constexpr int kZOrderBoundBytes = 48;

std::string ZOrderKeySql(const std::string& column) { return SortKeySql({AscendingTerm(SqlName(column).sql())}); }

// Equal bounds are kept, so that the ranks of a column with few values also differ in their highest bits.
std::string ZOrderRankSql(ZOrderColumn& column) {
  // Hex digits sort as their bytes do.
  std::ranges::sort(column.sample);
  std::vector<std::string> bounds;
  for (size_t rank = 1; rank < kZOrderRanks; ++rank)
    bounds.push_back(FormatSql("unhex({})", SqlString(column.sample[rank * column.sample.size() / kZOrderRanks])));
  return FormatSql("tusk_range({}, [{}])", RawSql(ZOrderKeySql(column.name)), RawSql(text::Join(bounds)));
}

Result<uint64_t> SpreadRankBits(uint32_t rank, int32_t stride) {
  if (rank >= kZOrderRanks || stride < 1 || static_cast<size_t>(stride) > kMaxZOrderColumns)
    return Refuse(sqlstate::kInvalidParameter, "tusk_spread_bits takes a rank below 1024 and a stride from 1 to 6");
  uint64_t spread = 0;
  for (uint32_t bit = 0; bit < kZOrderRankBits; ++bit)
    spread |= uint64_t{(rank >> bit) & 1} << (bit * static_cast<uint32_t>(stride));
  return spread;
}

}  // namespace

std::string ZOrderSampleSql(const std::string& column) {
  return FormatSql("hex(array_slice({}, 1, {}))", RawSql(ZOrderKeySql(column)), kZOrderBoundBytes);
}

std::string ZOrderSql(std::vector<ZOrderColumn> columns) {
  CHECK(!columns.empty() && columns.size() <= kMaxZOrderColumns);
  std::vector<std::string> names;
  for (const ZOrderColumn& column : columns) names.push_back(column.name);
  if (columns.size() == 1 || columns[0].sample.empty()) return SqlNameList(names).sql();
  std::vector<std::string> bits;
  for (size_t i = 0; i < columns.size(); ++i) {
    bits.push_back(
        FormatSql("(tusk_spread_bits({}, {}) << {})", RawSql(ZOrderRankSql(columns[i])), columns.size(), columns.size() - 1 - i));
  }
  // Rows with equal ranks are sorted by their values, which matters if a partition has only a few ranks.
  return FormatSql("{}, {}", RawSql(text::Join(bits, " | ")), SqlNameList(names));
}

void AddZOrderFunction(duckdb::DatabaseInstance& database) {
  using duckdb::LogicalType;
  ScalarFunctions(database).AddStrict("tusk_spread_bits", {LogicalType::UINTEGER, LogicalType::INTEGER}, LogicalType::UBIGINT,
                                      SpreadRankBits);
}

}  // namespace tusk::sql::engine
