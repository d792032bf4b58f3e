#include "sqlgateway/execution/engine/functions/range_function.h"

#include <string_view>

#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"

namespace tusk::sql::engine {
namespace {

void FindRangeOfKey(duckdb::DataChunk& in, duckdb::ExpressionState&, duckdb::Vector& out) {
  duckdb::RecursiveUnifiedVectorFormat lists;
  duckdb::Vector::RecursiveToUnifiedFormat(in.data[1], lists);
  const duckdb::UnifiedVectorFormat& elements = lists.children[0].unified;
  MapRows(in, out, [&](std::string_view key, duckdb::list_entry_t bounds) {
    uint32_t low = 0, high = static_cast<uint32_t>(bounds.length);
    while (low < high) {
      const uint32_t middle = low + (high - low) / 2;
      const size_t index = elements.sel->get_index(bounds.offset + middle);
      const auto& bound = duckdb::UnifiedVectorFormat::GetData<duckdb::string_t>(elements)[index];
      if (elements.validity.RowIsValid(index) && std::string_view(bound.GetData(), bound.GetSize()) <= key) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  });
}

}  // namespace

std::string SortKeySql(const std::vector<std::string>& terms) {
  // Without a term of variable length, a short key would be a BIGINT.
  return FormatSql("create_sort_key({}, '', 'ASC NULLS LAST')", RawSql(text::Join(terms)));
}

std::string AscendingTerm(const std::string& value) { return FormatSql("{}, 'ASC NULLS LAST'", RawSql(value)); }

void AddRangeFunction(duckdb::DatabaseInstance& database) {
  using duckdb::LogicalType;
  ScalarFunctions(database).Add("tusk_range", {LogicalType::BLOB, LogicalType::LIST(LogicalType::BLOB)}, LogicalType::UINTEGER,
                                FindRangeOfKey);
}

}  // namespace tusk::sql::engine
