#include "sqlgateway/views/row_difference.h"

#include <utility>

#include "common/base/try.h"
#include "sqlgateway/warehouse/changed_rows.h"
#include "sqlgateway/warehouse/data_files.h"

namespace tusk::sql::views {
namespace {

constexpr const char* kViewOperation = "STREAMING UPDATE";

// Returns a query for the places of as many stored copies of each row as `gone` has.
Result<std::string> PlacesOfRows(warehouse::Context& context, const warehouse::Target& table, const std::string& gone) {
  std::vector<MatchedColumn> columns;
  for (const tables::Field& field : table.snapshot->metadata.fields) columns.push_back({field.name, field.type.starts_with('{')});
  TUSK_ASSIGN(const auto null_counts, warehouse::ReadAllRows(context, "SELECT " + NullCounts(columns) + " FROM " + gone));
  const std::string list = warehouse::ColumnList(table.snapshot->metadata);
  const std::string counted = "SELECT " + list + ", count(*) AS tusk_copies FROM " + gone + " GROUP BY " + list;
  return "SELECT a.tusk_file, a.file_row_number FROM " + warehouse::StoredRows(context, table, table.snapshot->files) +
         " AS a JOIN (SELECT *, row_number() OVER () AS tusk_value FROM (" + counted + ")) AS b ON " +
         MatchCondition(columns, null_counts.at(0)) + " QUALIFY row_number() OVER (PARTITION BY b.tusk_value) <= b.tusk_copies";
}

}  // namespace

Status AppendRows(warehouse::Context& context, const warehouse::Target& table, const std::string& select) {
  TUSK_ASSIGN(warehouse::Written written, warehouse::WriteRows(context, table, select));
  warehouse::AddChange(context, table, std::move(written), {}, kViewOperation);
  return OkStatus();
}

Status ReplaceRows(warehouse::Context& context, const warehouse::Target& table, const std::string& select) {
  TUSK_ASSIGN(warehouse::Written written, warehouse::WriteRows(context, table, select));
  std::vector<std::string> removed;
  for (const tables::DataFile& file : table.snapshot->files) removed.push_back(file.path);
  warehouse::AddChange(context, table, std::move(written), std::move(removed), "REFRESH");
  return OkStatus();
}

Status ApplyDifference(ViewQueries& queries, const warehouse::Target& table, const std::string& added,
                       const std::string& removed) {
  warehouse::Context& context = queries.context();
  TUSK_ASSIGN(const std::string plus, queries.Keep(added));
  TUSK_ASSIGN(const std::string minus, queries.Keep(removed));
  const std::string fresh = "SELECT * FROM " + plus + " EXCEPT ALL SELECT * FROM " + minus;
  TUSK_ASSIGN(const std::string gone, queries.Keep("SELECT * FROM " + minus + " EXCEPT ALL SELECT * FROM " + plus));
  TUSK_ASSIGN(const uint64_t wanted, queries.CountRows(gone));
  if (wanted == 0) {
    TUSK_ASSIGN(const std::string appended, queries.Keep(fresh));
    TUSK_ASSIGN(const uint64_t count, queries.CountRows(appended));
    return count == 0 ? OkStatus() : AppendRows(context, table, "SELECT * FROM " + appended);
  }
  TUSK_ASSIGN(const std::string query, PlacesOfRows(context, table, gone));
  TUSK_ASSIGN(const std::string places, queries.Keep(query));
  TUSK_ASSIGN(const uint64_t found, queries.CountRows(places));
  if (found != wanted) {
    return Refuse(sqlstate::kDataCorrupted,
                  table.relation.folder + " lacks " + std::to_string(wanted - found) + " rows that the view has to remove",
                  "Run REFRESH MATERIALIZED VIEW.");
  }
  const std::string file(warehouse::kOldFileColumn), row(warehouse::kOldRowColumn), kind(warehouse::kKindColumn);
  std::string nulls;
  for (size_t i = 0; i < table.snapshot->metadata.fields.size(); ++i) nulls += ", NULL";
  TUSK_ASSIGN(
      const std::string changes,
      queries.Keep("SELECT CAST(NULL AS VARCHAR) AS " + file + ", CAST(NULL AS BIGINT) AS " + row + ", 'i' AS " + kind +
                   ", * FROM (" + fresh + ") UNION ALL SELECT tusk_file, file_row_number, 'd'" + nulls + " FROM " + places));
  return warehouse::StoreChangedRows(context, table, {.rows = changes, .operation = kViewOperation}).status();
}

std::string NullCounts(const std::vector<MatchedColumn>& columns) {
  std::vector<std::string> counts;
  for (const MatchedColumn& column : columns) counts.push_back("count(*) - count(" + engine::QuoteName(column.name) + ")");
  return CommaList(counts);
}

// With =, the engine skips the row groups of `a` that lie outside the range of `b`.
std::string MatchCondition(const std::vector<MatchedColumn>& columns, const std::vector<engine::Cell>& null_counts) {
  std::string condition;
  for (size_t i = 0; i < columns.size(); ++i) {
    const std::string name = engine::QuoteName(columns[i].name);
    const bool may_have_nulls = columns[i].is_nested || null_counts.at(i) != "0";
    condition += (i == 0 ? "a." : " AND a.") + name + (may_have_nulls ? " IS NOT DISTINCT FROM b." : " = b.") + name;
  }
  return condition;
}

}  // namespace tusk::sql::views
