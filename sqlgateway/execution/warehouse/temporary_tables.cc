#include "sqlgateway/execution/warehouse/temporary_tables.h"

#include <atomic>
#include <cstdlib>

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/rows/write_rows.h"

namespace tusk::sql::warehouse {

TemporaryTables::~TemporaryTables() {
  // If this fails, the engine is of no further use.
  for (const std::string& table : tables_) (void)context_.engine.Execute("DROP TABLE IF EXISTS " + table).ok();
}

Result<std::string> TemporaryTables::Keep(const std::string& select) {
  static std::atomic<uint64_t> number = 0;
  const std::string table = "temp.main.tusk_kept_rows_" + std::to_string(++number);
  TUSK_TRY(context_.engine.Execute("CREATE TEMP TABLE " + table + " AS " + select));
  tables_.push_back(table);
  return table;
}

Result<uint64_t> TemporaryTables::CountRows(const std::string& from) {
  TUSK_ASSIGN(const std::vector<uint64_t> counts, Numbers("count(*)", from));
  return counts.front();
}

Result<std::vector<uint64_t>> TemporaryTables::Numbers(const std::string& aggregates, const std::string& from) {
  TUSK_ASSIGN(const auto rows, ReadAllRows(context_, "SELECT " + aggregates + " FROM " + from));
  std::vector<uint64_t> numbers;
  for (const engine::Cell& cell : rows.at(0)) numbers.push_back(std::strtoull(cell.value_or("0").c_str(), nullptr, 10));
  return numbers;
}

}  // namespace tusk::sql::warehouse
