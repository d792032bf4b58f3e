#include "sqlgateway/server/worker/row_changes.h"

#include <algorithm>
#include <cstdlib>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/files/data_files.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/server/worker/operations/foreign_keys.h"
#include "sqlgateway/server/worker/run_query.h"
#include "sqlgateway/server/worker/staged_changes.h"
#include "sqlgateway/storage/tables/added_columns.h"

namespace tusk::sql::worker {
namespace {

std::string GatheredTable(size_t number) { return "temp.main.tusk_gathered_" + std::to_string(number); }

// Returns a query for the changes that have an effect.
std::string QueryOfChanges(const warehouse::Target& target) {
  return FormatSql("SELECT * FROM {} WHERE {} <> 'n'", RawSql(std::string(kChanges)),
                   SqlName(warehouse::ChangeColumnsOf(target).kind));
}

// Answers how many rows these are.
Result<uint64_t> Gather(Work& work, const warehouse::Target& target, const char* operation, bool depends_on_all_rows) {
  const warehouse::ChangeColumns change = warehouse::ChangeColumnsOf(target);
  const std::string changes(kChanges), file = change.file, row = change.row, rows = QueryOfChanges(target);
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

Result<uint64_t> CarryOutChanges(Work& work, const warehouse::Target& target, const warehouse::ChangedRows& changes) {
  TUSK_ASSIGN(const uint64_t count, warehouse::StoreChangedRows(work, target, changes));
  if (count > 0) TUSK_TRY(CarryOutReferentialActions(work, target, changes.rows));
  return count;
}

Status RefuseRepeatedRows(Work& work, const warehouse::Target& target, const std::string& rows, bool may_run_as_job) {
  const warehouse::ChangeColumns change = warehouse::ChangeColumnsOf(target);
  const std::string query = FormatSql("SELECT 1 FROM {} WHERE {} IN ('u', 'd') GROUP BY {}, {} HAVING count(*) > 1 LIMIT 1",
                                      RawSql(rows), SqlName(change.kind), SqlName(change.file), SqlName(change.row));
  std::unique_ptr<engine::Rows> repeated;
  if (may_run_as_job) {
    TUSK_ASSIGN(Running running, RunQuery(work, query));
    repeated = std::move(running.rows);
  } else {
    TUSK_ASSIGN(repeated, work.engine.Run(query));
  }
  TUSK_ASSIGN(const size_t count, repeated->Next());
  if (count == 0) return OkStatus();
  return Refuse(sqlstate::kCardinality, "MERGE command cannot affect row a second time",
                "Ensure that not more than one source row matches any one target row.");
}

Result<uint64_t> ChangeRowsInJobs(Work& work, const warehouse::Target& target, const std::string& select,
                                  const RowChangeOptions& options) {
  StagedChanges staged(work);
  TUSK_ASSIGN(const std::string rows, staged.Stage(target, select));
  if (options.may_repeat_rows) TUSK_TRY(RefuseRepeatedRows(work, target, rows, true));
  return CarryOutChanges(work, target, {rows, options.operation, options.depends_on_all_rows, ClusterRunner(work)});
}

}  // namespace

std::string RowIdentityOf(const warehouse::Target& target, const std::string& alias) {
  const tables::PlaceColumns place = tables::PlaceColumnsOf(target.snapshot->metadata);
  return FormatSql("{}.{}, {}.{}", RawSql(alias), SqlName(place.file), RawSql(alias), SqlName(place.row));
}

std::string PlaceOf(const warehouse::Target& target, const std::string& alias) {
  const tables::PlaceColumns place = tables::PlaceColumnsOf(target.snapshot->metadata);
  const warehouse::ChangeColumns change = warehouse::ChangeColumnsOf(target);
  return FormatSql("{}.{} AS {}, {}.{} AS {}", RawSql(alias), SqlName(place.file), SqlName(change.file), RawSql(alias),
                   SqlName(place.row), SqlName(change.row));
}

std::string AsColumn(const tables::Field& field, const std::string& value) {
  return FormatSql("{} AS {}", RawSql(warehouse::AsTypeOfColumn(field, value)), SqlName(field.name));
}

Result<uint64_t> ApplyChanges(Work& work, const warehouse::Target& target, const char* operation, bool depends_on_all_rows) {
  if (work.gathered != nullptr) return Gather(work, target, operation, depends_on_all_rows);
  const std::string rows = FormatSql("({})", RawSql(QueryOfChanges(target)));
  return CarryOutChanges(work, target, {rows, operation, depends_on_all_rows});
}

Result<uint64_t> ChangeRows(Work& work, const warehouse::Target& target, const std::string& select,
                            const RowChangeOptions& options) {
  const bool may_use_jobs = work.stages != nullptr && work.gathered == nullptr && !options.needs_this_worker;
  // The engine learns the sizes of the tables when it binds the query. An error is reported when the query runs.
  if (may_use_jobs && work.engine.Describe(select).ok() && ChooseExecutionMode(work, select) == ExecutionMode::kStages)
    return ChangeRowsInJobs(work, target, select, options);
  const Status found = warehouse::ReadAllRows(work, "CREATE OR REPLACE TEMP TABLE tusk_changes AS " + select).status();
  if (!found.ok()) return may_use_jobs && MayRetryAsStages(work, found) ? ChangeRowsInJobs(work, target, select, options) : found;
  if (options.may_repeat_rows) TUSK_TRY(RefuseRepeatedRows(work, target, std::string(kChanges), false));
  return ApplyChanges(work, target, options.operation, options.depends_on_all_rows);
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
  for (const std::string& name : work.step->columns) names += (names.empty() ? "(" : ", ") + text::QuoteSqlName(name);
  const std::string rows = names.empty() ? query : "SELECT * FROM (" + query + ") AS step" + names + ")";
  return warehouse::ReadAllRows(work, "CREATE OR REPLACE TEMP TABLE " + work.step->rows + " AS " + rows).status();
}

Result<Outcome> Returning(Work& work, const warehouse::Target& target, const std::string& list, const std::string& alias,
                          const char* tag, uint64_t count) {
  Outcome outcome{tag, nullptr, true, count};
  if (list.empty()) return outcome;
  // "*" means the table's columns, not the place of the old row.
  const std::string rows = FormatSql("(SELECT {} FROM ({}))", RawSql(warehouse::ColumnList(target.snapshot->metadata)),
                                     RawSql(QueryOfChanges(target)));
  const std::string query = FormatSql("SELECT {} FROM {} AS {}", RawSql(list), RawSql(rows), SqlName(alias));
  if (work.step != nullptr && !work.step->rows.empty()) {
    TUSK_TRY(KeepForSteps(work, query));
    return outcome;
  }
  // All of them now: an error in the list undoes the change.
  TUSK_ASSIGN(outcome.rows, work.engine.RunToEnd(query, work.parameters));
  return outcome;
}

void ForgetChanges(engine::Engine& engine, size_t steps) {
  ForgetReferentialActions(engine);
  std::vector<std::string> tables{std::string(kChanges), std::string(kExcluded)};
  for (size_t i = 0; i < steps; ++i) tables.insert(tables.end(), {dialect::StepRows(i), GatheredTable(i)});
  for (const std::string& table : tables) (void)engine.Execute("DROP TABLE IF EXISTS " + table);
}

}  // namespace tusk::sql::worker
