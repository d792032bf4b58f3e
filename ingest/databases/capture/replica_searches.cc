// The part of Replica that answers a source's questions about the stored rows.
#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "ingest/databases/capture/replica.h"
#include "sqlgateway/execution/warehouse/files/data_files.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"

namespace tusk::databases::capture {
namespace {

constexpr size_t kMaxFoundKeys = 500'000;

// Returns a temporary table whose columns k0, k1 ... have the types of these columns.
Result<std::string> LoadTuples(Workspace& workspace, const warehouse::Target& table, const std::vector<size_t>& columns,
                               const Tuples& tuples) {
  std::vector<tables::Field> fields;
  for (const size_t column : columns) {
    const tables::Field& field = table.snapshot->metadata.fields[column];
    fields.push_back({"k" + std::to_string(fields.size()), field.type, true, field.metadata});
  }
  std::string lines, kept;
  for (const std::vector<std::string>& tuple : tuples) lines += LineOfTuple(tuple) + "\n";
  TUSK_TRY(workspace.WithTextRows(WithFields(table, std::move(fields)), lines, [&](const std::string& select) -> Status {
    TUSK_ASSIGN(kept, workspace.Keep("wanted", select));
    return OkStatus();
  }));
  return kept;
}

std::string KeyAsText(const tables::Field& field) {
  const Sql name = SqlName(field.name);
  return field.type == "binary" ? FormatSql("concat(chr(92), 'x', lower(hex({})))", name)
                                : FormatSql("CAST({} AS VARCHAR)", name);
}

}  // namespace

Result<bool> Replica::HasOnly(size_t column, Row values) {
  TUSK_ASSIGN(const warehouse::Target table, Open(false));
  warehouse::Context& context = workspace_.context();
  TUSK_ASSIGN(
      const auto rows,
      warehouse::ReadAllRows(context, FormatSql("SELECT DISTINCT {} FROM {} LIMIT {}", SqlName(source_.columns[column].name),
                                                RawSql(warehouse::RowSource(context, table)), values.size() + 1)));
  std::set<engine::Cell> allowed;
  for (const Value& value : values) allowed.insert(value.kind == Value::Kind::kNull ? engine::Cell() : engine::Cell(value.text));
  return std::ranges::all_of(rows, [&allowed](const auto& row) { return allowed.contains(row.at(0)); });
}

Result<std::optional<Tuples>> Replica::FindKeys(const std::vector<size_t>& columns, const Tuples& wanted) {
  TUSK_ASSIGN(const warehouse::Target table, Open(false));
  TUSK_ASSIGN(const std::string probes, LoadTuples(workspace_, table, columns, wanted));
  std::vector<sql::warehouse::LookupKey> lookup;
  std::string condition = "true", texts;
  for (const size_t column : columns) {
    const Sql name = SqlName(source_.columns[column].name);
    condition += FormatSql(" AND r.{} = w.k{}", name, lookup.size());
    lookup.push_back({name.sql(), "k" + std::to_string(lookup.size())});
  }
  for (const size_t column : source_.key) texts += ", " + KeyAsText(table.snapshot->metadata.fields[column]);
  sql::warehouse::TemporaryTables queries(workspace_.context());
  TUSK_ASSIGN(const std::string candidates, workspace_.indexes().Candidates(queries, table, std::move(lookup), probes));
  TUSK_ASSIGN(
      const std::string found,
      workspace_.Keep("found", FormatSql("SELECT tusk_file{} FROM {} AS r SEMI JOIN {} AS w ON {} LIMIT {}", RawSql(texts),
                                         RawSql(candidates), RawSql(probes), RawSql(condition), kMaxFoundKeys)));
  TUSK_TRY(workspace_.indexes().NoteFoundRows(workspace_.context(), table, found));
  TUSK_ASSIGN(const auto rows, warehouse::ReadAllRows(workspace_.context(), "SELECT * EXCLUDE (tusk_file) FROM " + found));
  if (rows.size() == kMaxFoundKeys) return std::optional<Tuples>();
  Tuples keys;
  for (const auto& row : rows) {
    std::vector<std::string>& key = keys.emplace_back();
    for (const engine::Cell& cell : row) key.push_back(cell.value_or(""));
  }
  return std::optional(std::move(keys));
}

}  // namespace tusk::databases::capture
