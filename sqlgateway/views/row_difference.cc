#include "sqlgateway/views/row_difference.h"

#include <utility>
#include <vector>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/files/data_files.h"
#include "sqlgateway/execution/warehouse/properties/numeric_scales.h"
#include "sqlgateway/execution/warehouse/rows/changed_rows.h"
#include "sqlgateway/views/query_text.h"

namespace tusk::sql::views {
namespace {

constexpr const char* kViewOperation = "STREAMING UPDATE";

// 0 equals -0, and 1.5 equals 1.50, but a row with one is not a copy of a row with the other. These keys tell them apart.
std::vector<LookupKey> FormsOfValues(const tables::Metadata& table) {
  std::vector<LookupKey> forms;
  for (const tables::Field& field : table.fields) {
    const Sql column = SqlName(field.name);
    std::string form;
    if (field.type == "float" || field.type == "double") form = FormatSql("signbit({})", column);
    if (warehouse::KeepsScale(field)) form = warehouse::ScaleCodeOf(field, column.sql());
    if (!form.empty()) forms.push_back({form, form, field.type.starts_with('{')});
  }
  return forms;
}

// Returns a FROM item with the places of as many stored copies of each row as the change removes.
Result<std::string> PlacesOfRows(ViewQueries& queries, RowLookup& lookup, const warehouse::Target& table,
                                 const NetChange& change) {
  std::vector<LookupKey> keys;
  for (const tables::Field& field : table.snapshot->metadata.fields) {
    const Sql column = SqlName(field.name);
    const std::string stored = FormatSql("CAST({} AS {})", column, RawSql(engine::EngineType(field.type)));
    keys.push_back({warehouse::KeepsScale(field) ? stored : column.sql(), stored, field.type.starts_with('{')});
  }
  for (const LookupKey& form : FormsOfValues(table.snapshot->metadata)) keys.push_back(form);
  const std::string copies = kCopiesColumn;
  // Numbering the rows would take all of them through one task, so a job tells them apart by their values.
  const std::string number = queries.runner() ? "" : ", row_number() OVER () AS number";
  const std::string identity = queries.runner() ? text::Join(NumberedColumns(keys.size(), "b.p")) : "b.number";
  TUSK_ASSIGN(const Probes probes, ProbesOf(queries, std::move(keys), change.counted + " WHERE " + copies + " < 0",
                                            ", -" + copies + " AS copies" + number));
  TUSK_ASSIGN(const std::string candidates, lookup.Candidates(queries, table, table.snapshot->files, probes));
  std::string matches = candidates + " AS a JOIN " + probes.values + " AS b ON " + probes.Condition();
  if (!queries.runner()) {
    TUSK_ASSIGN(matches, queries.Keep("SELECT a.tusk_file, a.file_row_number, b.number, b.copies FROM " + matches));
    TUSK_ASSIGN(const std::vector<uint64_t> counts, queries.Numbers("count(*), count(DISTINCT number)", matches));
    // Usually each row has one copy, and then there is nothing to choose.
    if (counts[0] == counts[1] && counts[0] == change.removed_count) return matches;
    matches += " AS b";
  }
  TUSK_ASSIGN(const KeptRows chosen, queries.Store("SELECT tusk_file, file_row_number FROM " + matches +
                                                   " QUALIFY row_number() OVER (PARTITION BY " + identity + ") <= b.copies"));
  TUSK_ASSIGN(const uint64_t found, queries.CountRows(chosen.from));
  if (found == change.removed_count) return chosen.from;
  return Refuse(
      sqlstate::kDataCorrupted,
      table.relation.folder + " lacks " + std::to_string(change.removed_count - found) + " rows that the view has to remove",
      "Run REFRESH MATERIALIZED VIEW.");
}

}  // namespace

Status AppendRows(warehouse::Context& context, const warehouse::Target& table, const std::string& select,
                  const warehouse::WriteRunner& runner) {
  TUSK_ASSIGN(warehouse::Written written, warehouse::WriteRows(context, table, select, warehouse::kLoadOptions, runner));
  warehouse::AddChange(context, table, std::move(written), {}, kViewOperation);
  return OkStatus();
}

Status ReplaceRows(warehouse::Context& context, const warehouse::Target& table, const std::string& select,
                   const warehouse::WriteRunner& runner) {
  TUSK_ASSIGN(warehouse::Written written, warehouse::WriteRows(context, table, select, warehouse::kLoadOptions, runner));
  std::vector<std::string> removed;
  for (const tables::DataFile& file : table.snapshot->files) removed.push_back(file.path);
  warehouse::AddChange(context, table, std::move(written), std::move(removed), "REFRESH");
  return OkStatus();
}

Status ExchangeRows(warehouse::Context& context, const warehouse::Target& table, const std::string& places,
                    const std::string& select, const warehouse::WriteRunner& runner) {
  const auto [file, row, kind] = warehouse::ChangeColumnsOf(table);
  std::string nulls;
  for (const tables::Field& field : table.snapshot->metadata.fields)
    nulls += FormatSql(", CAST(NULL AS {}) AS {}", RawSql(warehouse::LosslessType(field)), SqlName(field.name));
  std::string changes =
      "SELECT tusk_file AS " + file + ", file_row_number AS " + row + ", 'd' AS " + kind + nulls + " FROM (" + places + ")";
  if (!select.empty()) changes += " UNION ALL SELECT NULL, NULL, 'i', * FROM (" + select + ")";
  return warehouse::StoreChangedRows(context, table, {.rows = "(" + changes + ")", .operation = kViewOperation, .runner = runner})
      .status();
}

Result<NetChange> ApplyDifference(ViewQueries& queries, RowLookup& lookup, const warehouse::Target& table,
                                  const std::string& added, const std::string& removed) {
  TUSK_ASSIGN(const NetChange change, NetChangeOf(queries, table.snapshot->metadata, "(" + added + ")", "(" + removed + ")"));
  const std::string fresh = change.added.empty() ? "" : "SELECT * FROM " + change.added;
  if (!change.removed.empty()) {
    TUSK_ASSIGN(const std::string places, PlacesOfRows(queries, lookup, table, change));
    TUSK_TRY(ExchangeRows(queries.context(), table, "SELECT * FROM " + places, fresh, queries.runner()));
  } else if (!fresh.empty()) {
    TUSK_TRY(AppendRows(queries.context(), table, fresh, queries.runner()));
  }
  return change;
}

Result<NetChange> ChangeRowsTo(ViewQueries& queries, RowLookup& lookup, const warehouse::Target& table,
                               const std::string& select) {
  return ApplyDifference(queries, lookup, table, select,
                         "SELECT * FROM " + warehouse::StoredRows(queries.context(), table, table.snapshot->files));
}

Result<NetChange> NetChangeOf(ViewQueries& queries, const tables::Metadata& table, const std::string& added,
                              const std::string& removed) {
  const std::string columns = warehouse::ColumnList(table), copies = kCopiesColumn;
  std::string groups = columns;
  for (const LookupKey& form : FormsOfValues(table)) groups += ", " + form.value;
  TUSK_ASSIGN(const KeptRows kept,
              queries.Store("SELECT * FROM (SELECT " + columns + ", CAST(sum(" + copies + ") AS BIGINT) AS " + copies +
                            " FROM (SELECT " + columns + ", 1 AS " + copies + " FROM " + added + " UNION ALL SELECT " + columns +
                            ", -1 FROM " + removed + ") GROUP BY " + groups + ") WHERE " + copies + " <> 0"));
  NetChange change{.counted = kept.from, .bytes = kept.bytes};
  TUSK_ASSIGN(const std::vector<uint64_t> counts, queries.Numbers("max(greatest(" + copies + ", 0)), max(greatest(-" + copies +
                                                                      ", 0)), sum(greatest(-" + copies + ", 0))",
                                                                  change.counted));
  const auto rows = [&](const std::string& signed_copies, uint64_t most_copies) -> std::string {
    const std::string from = " FROM " + change.counted + " WHERE " + signed_copies + " > 0)";
    if (most_copies <= 1) return most_copies == 0 ? "" : "(SELECT " + columns + from;
    return "(SELECT " + columns + " FROM (SELECT " + columns + ", unnest(range(" + signed_copies + "))" + from + ")";
  };
  change.added = rows(copies, counts[0]);
  change.removed = rows("-" + copies, counts[1]);
  change.removed_count = counts[2];
  return change;
}

}  // namespace tusk::sql::views
