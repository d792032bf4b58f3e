#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/files/foreign_tables.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/rows/upsert.h"
#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/execution/warehouse/transactions/row_locks.h"
#include "sqlgateway/language/analyzer/value.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/operations/conflict_keys.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/remote_databases.h"
#include "sqlgateway/server/worker/row_changes.h"
#include "sqlgateway/server/worker/run_query.h"
#include "sqlgateway/server/worker/table_parts.h"

namespace tusk::sql::worker {
namespace {

// NOT NULL and CHECK apply to each proposed row, even if a conflict keeps it from being inserted.
Status CheckProposedRows(Work& work, const warehouse::Target& target) {
  std::vector<std::string> values;
  for (const tables::Field& field : target.snapshot->metadata.fields)
    values.push_back(FormatSql("excluded.{}", SqlName(field.name)));
  TUSK_ASSIGN(const std::string checked, warehouse::CheckedRows(work, target,
                                                                "SELECT " + warehouse::FittedColumns(target, values) + " FROM " +
                                                                    std::string(kExcluded) + " AS excluded"));
  // The engine evaluates only the columns that are used.
  return warehouse::ReadAllRows(work, "SELECT max(hash(COLUMNS(*))) FROM (" + checked + ")").status();
}

// A proposed row has no effect if it fails the WHERE clause of DO UPDATE, unless an earlier one has updated the same row.
Status DropRowsWithoutEffect(Work& work, const warehouse::Target& target, const dialect::Merge& merge, const std::string& where) {
  const Sql alias = SqlName(merge.alias);
  const std::string matches = FormatSql(
      "SELECT excluded.tusk_position, bool_or(({}) IS TRUE) OVER (PARTITION BY {} ORDER BY "
      "excluded.tusk_position) AS is_updated FROM {} AS {} JOIN {} ON {}",
      RawSql(where), RawSql(RowIdentityOf(target, alias.sql())), RawSql(warehouse::RowSource(work, target)), alias,
      RawSql(merge.source), RawSql(merge.condition));
  return warehouse::ReadAllRows(work, "DELETE FROM " + std::string(kExcluded) +
                                          " WHERE tusk_position IN (SELECT tusk_position FROM (" + matches +
                                          ") GROUP BY tusk_position HAVING NOT bool_or(is_updated))")
      .status();
}

// ON CONFLICT, as a MERGE of the new rows in kExcluded.
Result<uint64_t> MergeNewRows(Work& work, const warehouse::Target& target, const dialect::Insert& insert,
                              const std::string& name) {
  const dialect::Conflict& conflict = *insert.conflict;
  TUSK_ASSIGN(const ConflictKeys keys, ConflictKeysOf(work, target, conflict));
  TUSK_ASSIGN(bool has_repeated_key, conflict.update ? HasRepeatedKey(work, keys) : false);
  if (has_repeated_key && conflict.where.empty()) TUSK_TRY(DropRowsAfterRepeatedKey(work, keys));
  TUSK_TRY(CheckProposedRows(work, target));
  const std::string table(kExcluded);
  dialect::Merge merge{.table = insert.table, .alias = name, .source = table + " AS excluded", .condition = "false"};
  using Kind = dialect::MergeAction::Kind;
  if (conflict.update) {
    TUSK_ASSIGN(merge.condition, HaveAKeyInCommon(work, target.snapshot->metadata, keys, name));
    if (has_repeated_key && !conflict.where.empty() && !analyzer::IsVolatile({conflict.where})) {
      TUSK_TRY(DropRowsWithoutEffect(work, target, merge, conflict.where));
      TUSK_ASSIGN(has_repeated_key, HasRepeatedKey(work, keys));
    }
    if (has_repeated_key) {
      return Refuse(sqlstate::kCardinality, "ON CONFLICT DO UPDATE command cannot affect row a second time",
                    "Ensure that no rows proposed for insertion within the same command have duplicate constrained values.");
    }
    // PostgreSQL also locks the rows that fail the condition.
    if (!conflict.where.empty() && !work.is_alone) TUSK_TRY(warehouse::LockRows(work, insert.table));
    merge.actions.push_back({true, conflict.where, Kind::kUpdate, conflict.assignments});
  } else {
    TUSK_TRY(DropConflictingRows(work, target, keys));
  }
  dialect::MergeAction& added = merge.actions.emplace_back();
  added.kind = Kind::kInsert;
  for (const tables::Field& field : target.snapshot->metadata.fields)
    added.assignments.push_back({field.name, FormatSql("excluded.{}", SqlName(field.name))});
  // Another's new row with the same key makes a difference.
  return MergeInto(work, target, merge, true);
}

}  // namespace

Result<Outcome> Run(Work& work, const dialect::Insert& insert) {
  Result<warehouse::Target> opened = OpenForChange(work, insert);
  if (!opened.ok()) {
    const auto found = work.names.Find(insert.table);
    return found.ok() && *found && warehouse::IsForeignTable(**found) ? work.remote->Insert(work, **found, insert)
                                                                      : opened.status();
  }
  const warehouse::Target& target = *opened;
  TUSK_ASSIGN(std::vector<size_t> places, warehouse::PlacesOf(target, insert.columns));
  const auto& fields = target.snapshot->metadata.fields;
  std::vector<std::string> values(fields.size());
  std::string from;
  if (!insert.sql.empty()) {
    std::string names;
    for (size_t i = 0; i < places.size(); ++i) {
      names += (i == 0 ? "c" : ", c") + std::to_string(i);
      values[places[i]] = "s.c" + std::to_string(i);
    }
    from = " FROM (" + insert.sql + ") AS s(" + names + ")";
  }
  const bool numbered = warehouse::FillNumbers(work, target, &values);
  const std::string name = insert.alias.empty() ? insert.table.name : insert.alias;
  if (insert.returning.empty() && !insert.conflict) {
    TUSK_ASSIGN(
        warehouse::Written written,
        warehouse::WriteRows(work, target, "SELECT " + warehouse::FittedColumns(target, values) + from, "", ClusterRunner(work)));
    const uint64_t rows = written.rows;
    warehouse::AddChange(work, target, std::move(written), {}, "WRITE", numbered);
    return Outcome{"INSERT 0", nullptr, true, rows};
  }
  std::string list;
  for (size_t i = 0; i < fields.size(); ++i)
    list += ", " + AsColumn(fields[i], values[i].empty() ? warehouse::DefaultOf(fields[i]) : values[i]);
  if (insert.conflict) {
    TUSK_TRY(warehouse::CheckUpsertableColumns(target));
    TUSK_TRY(warehouse::ReadAllRows(
                 work, "CREATE OR REPLACE TEMP TABLE tusk_excluded AS SELECT row_number() OVER () AS tusk_position" + list + from)
                 .status());
    TUSK_ASSIGN(const uint64_t changed, MergeNewRows(work, target, insert, name));
    return Returning(work, target, insert.returning, name, "INSERT 0", changed);
  }
  const warehouse::ChangeColumns change = warehouse::ChangeColumnsOf(target);
  TUSK_ASSIGN(const auto made,
              warehouse::ReadAllRows(work, "CREATE OR REPLACE TEMP TABLE tusk_changes AS SELECT NULL::VARCHAR AS " + change.file +
                                               ", NULL::BIGINT AS " + change.row + ", 'i' AS " + change.kind + list + from));
  TUSK_ASSIGN(const uint64_t count, ApplyChanges(work, target, "WRITE"));
  return Returning(work, target, insert.returning, name, "INSERT 0", count);
}

}  // namespace tusk::sql::worker
