#include "sqlgateway/worker/row_changes.h"

#include <algorithm>
#include <memory>
#include <set>

#include "common/base/try.h"
#include "sqlgateway/warehouse/field_properties.h"

namespace tusk::sql::worker {
namespace {

constexpr std::string_view kScheme = "dfs://";

std::string ColumnList(const tables::Metadata& metadata) {
  std::string list;
  for (const tables::Field& field : metadata.fields) list += (list.empty() ? "" : ", ") + engine::QuoteName(field.name);
  return list;
}

std::string UrlOf(const warehouse::Target& target, const tables::DataFile& file) {
  return std::string(kScheme) + (file.path.starts_with('/') ? file.path : target.relation.folder + "/" + file.path);
}

std::string GatheredTable(size_t number) { return "temp.main.tusk_gathered_" + std::to_string(number); }

// Answers how many rows these are.
Result<uint64_t> Gather(Work& work, const warehouse::Target& target, const char* operation, bool depends_on_all_rows) {
  const std::string changes(kChanges), file(kFile), row(kRow),
      rows = "SELECT * FROM " + changes + " WHERE " + std::string(kKind) + " <> 'n'";
  auto& tables = work.gathered->tables;
  const auto same = [&](const PendingChanges::OfTable& one) { return one.target.relation.folder == target.relation.folder; };
  const auto found = std::find_if(tables.begin(), tables.end(), same);
  if (found == tables.end()) {
    tables.push_back({target, GatheredTable(tables.size()), operation, depends_on_all_rows});
    TUSK_TRY(warehouse::ReadAllRows(work, "CREATE OR REPLACE TEMP TABLE " + tables.back().rows + " AS " + rows).status());
  } else {
    TUSK_TRY(warehouse::ReadAllRows(work, "DELETE FROM " + changes + " AS later USING " + found->rows + " AS first WHERE later." +
                                              file + " = first." + file + " AND later." + row + " = first." + row)
                 .status());
    TUSK_TRY(warehouse::ReadAllRows(work, "INSERT INTO " + found->rows + " " + rows).status());
    found->depends_on_all_rows |= depends_on_all_rows;
  }
  TUSK_ASSIGN(const auto counted, warehouse::ReadAllRows(work, "SELECT count(*) FROM (" + rows + ")"));
  return std::strtoull(counted.at(0).at(0).value_or("0").c_str(), nullptr, 10);
}

}  // namespace

std::string PlaceOf(const std::string& alias) {
  return alias + ".tusk_file AS " + std::string(kFile) + ", " + alias + ".file_row_number AS " + std::string(kRow);
}

std::string AsColumn(const tables::Field& field, const std::string& value) {
  const std::string shown = warehouse::FieldProperty(field, warehouse::field_property::kType);
  return "CAST(" + value + " AS " + (shown.empty() ? engine::EngineType(field.type) : shown) + ") AS " +
         engine::QuoteName(field.name);
}

Result<uint64_t> ApplyChanges(Work& work, const warehouse::Target& target, const char* operation, bool depends_on_all_rows) {
  if (work.gathered != nullptr) return Gather(work, target, operation, depends_on_all_rows);
  const std::string changes(kChanges), file(kFile), row(kRow), kind(kKind);
  TUSK_ASSIGN(const auto counted, warehouse::ReadAllRows(work, "SELECT count(*) FROM " + changes + " WHERE " + kind + " <> 'n'"));
  const uint64_t count = std::strtoull(counted.at(0).at(0).value_or("0").c_str(), nullptr, 10);
  if (count == 0) return 0;
  TUSK_ASSIGN(const auto touched, warehouse::ReadAllRows(work, "SELECT DISTINCT " + file + " FROM " + changes + " WHERE " + file +
                                                                   " IS NOT NULL AND " + kind + " <> 'n'"));
  std::set<std::string> urls;
  for (const auto& cells : touched) urls.insert(cells[0].value_or(""));
  std::vector<tables::DataFile> old;
  std::vector<std::string> removed;
  for (const tables::DataFile& data : target.snapshot->files) {
    if (!urls.contains(UrlOf(target, data))) continue;
    old.push_back(data);
    removed.push_back(data.path);
  }
  const std::string columns = ColumnList(target.snapshot->metadata);
  std::string rows = "SELECT " + columns + " FROM " + changes + " WHERE " + kind + " IN ('u', 'i')";
  if (!old.empty()) {
    rows += " UNION ALL SELECT " + columns + " FROM " + warehouse::RowSource(work, target, &old) +
            " AS old ANTI JOIN (SELECT * FROM " + changes + " WHERE " + kind + " <> 'n') AS new ON old.tusk_file = new." + file +
            " AND old.file_row_number = new." + row;
  }
  std::vector<std::string> values;
  for (const tables::Field& field : target.snapshot->metadata.fields) values.push_back("r." + engine::QuoteName(field.name));
  TUSK_ASSIGN(
      warehouse::Written written,
      warehouse::WriteRows(work, target, "SELECT " + warehouse::FittedColumns(target, values) + " FROM (" + rows + ") AS r"));
  warehouse::AddChange(work, target, std::move(written), std::move(removed), operation, depends_on_all_rows);
  return count;
}

Status ApplyPendingChanges(Work& work, const PendingChanges& gathered) {
  for (const PendingChanges::OfTable& table : gathered.tables) {
    TUSK_TRY(warehouse::ReadAllRows(work, "CREATE OR REPLACE TEMP TABLE tusk_changes AS SELECT * FROM " + table.rows).status());
    TUSK_TRY(ApplyChanges(work, table.target, table.operation.c_str(), table.depends_on_all_rows).status());
  }
  return OkStatus();
}

Status KeepForSteps(Work& work, const std::string& query) {
  std::string names;
  for (const std::string& name : work.step->columns) names += (names.empty() ? "(" : ", ") + engine::QuoteName(name);
  const std::string rows = names.empty() ? query : "SELECT * FROM (" + query + ") AS step" + names + ")";
  return warehouse::ReadAllRows(work, "CREATE OR REPLACE TEMP TABLE " + work.step->rows + " AS " + rows).status();
}

Result<Outcome> Returning(Work& work, const std::string& list, const std::string& alias, const char* tag, uint64_t count) {
  Outcome outcome{tag, nullptr, true, count};
  if (list.empty()) return outcome;
  // "*" means the table's columns, not the place of the old row.
  const std::string rows = "(SELECT * EXCLUDE (" + std::string(kFile) + ", " + std::string(kRow) + ", " + std::string(kKind) +
                           ") FROM " + std::string(kChanges) + " WHERE " + std::string(kKind) + " <> 'n')";
  const std::string query = "SELECT " + list + " FROM " + rows + " AS " + engine::QuoteName(alias);
  if (work.step != nullptr && !work.step->rows.empty()) {
    TUSK_TRY(KeepForSteps(work, query));
    return outcome;
  }
  // All of them now: an error in the list undoes the change.
  TUSK_ASSIGN(outcome.rows, work.engine.RunToEnd(query, work.parameters));
  return outcome;
}

void ForgetChanges(engine::Engine& engine, size_t steps) {
  std::vector<std::string> tables{std::string(kChanges), std::string(kExcluded)};
  for (size_t i = 0; i < steps; ++i) tables.insert(tables.end(), {dialect::StepRows(i), GatheredTable(i)});
  for (const std::string& table : tables) (void)engine.Execute("DROP TABLE IF EXISTS " + table);
}

}  // namespace tusk::sql::worker
