#include <algorithm>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/row_changes.h"

namespace tusk::sql::worker {
namespace {

using MergeKind = dialect::MergeAction::Kind;

char ChangeKindOf(const dialect::MergeAction& action) {
  switch (action.kind) {
    case MergeKind::kUpdate: return kUpdated;
    case MergeKind::kDelete: return kDeleted;
    case MergeKind::kInsert: return kInserted;
    default: return kKept;
  }
}

// Returns a struct with the kind of the change, and the columns after it as v0, v1 ... `alias` is that of the old row.
std::string RowAfterAction(const std::vector<tables::Field>& fields, const dialect::MergeAction& action,
                           const std::string& alias) {
  std::string list = FormatSql("kind := {}", SqlString(std::string(1, ChangeKindOf(action))));
  for (size_t i = 0; i < fields.size(); ++i) {
    std::string value = action.matched ? FormatSql("{}.{}", RawSql(alias), SqlName(fields[i].name)) : "NULL";
    if (action.kind == MergeKind::kInsert) value = warehouse::DefaultOf(fields[i]);
    const auto assigned = std::ranges::find(action.assignments, fields[i].name, &dialect::Assignment::column);
    if (assigned != action.assignments.end()) value = assigned->sql;
    list += FormatSql(", v{} := {}", i, RawSql(warehouse::AsTypeOfColumn(fields[i], FormatSql("({})", RawSql(value)))));
  }
  return FormatSql("struct_pack({})", RawSql(list));
}

// The first action whose condition holds decides. It yields the whole row, so that a volatile condition is evaluated once.
std::string ChooseRow(const std::vector<tables::Field>& fields, const std::vector<dialect::MergeAction>& actions, bool matched,
                      const std::string& alias) {
  std::string branches, otherwise = RowAfterAction(fields, {matched, "", MergeKind::kNothing, {}}, alias);
  for (const dialect::MergeAction& action : actions) {
    if (action.matched != matched) continue;
    const std::string row = RowAfterAction(fields, action, alias);
    branches += FormatSql(" WHEN ({}) THEN {}", RawSql(action.condition.empty() ? "true" : action.condition), RawSql(row));
  }
  return branches.empty() ? otherwise : FormatSql("CASE{} ELSE {} END", RawSql(branches), RawSql(otherwise));
}

Result<std::string> QueryOfMerge(Work& work, const warehouse::Target& target, const dialect::Merge& merge) {
  const auto& fields = target.snapshot->metadata.fields;
  const std::string alias = text::QuoteSqlName(merge.alias.empty() ? merge.table.name : merge.alias);
  std::vector<dialect::MergeAction> actions = merge.actions;
  for (dialect::MergeAction& action : actions) {
    std::vector<std::string> columns;
    for (size_t i = 0; i < action.assignments.size(); ++i) {
      // INSERT VALUES without names means all columns, in order.
      if (action.assignments[i].column.empty() && i < fields.size()) action.assignments[i].column = fields[i].name;
      columns.push_back(action.assignments[i].column);
    }
    if (!columns.empty()) TUSK_TRY(warehouse::PlacesOf(target, columns).status());
  }
  const Sql rows = RawSql(warehouse::RowSource(work, target) + " AS " + alias);
  const Sql source = RawSql(merge.source), condition = RawSql(merge.condition);
  std::string chosen = FormatSql("SELECT {}, {} AS chosen FROM {} JOIN {} ON {}", RawSql(PlaceOf(target, alias)),
                                 RawSql(ChooseRow(fields, actions, true, alias)), rows, source, condition);
  if (!std::ranges::all_of(actions, &dialect::MergeAction::matched)) {
    chosen += FormatSql(" UNION ALL SELECT NULL, NULL, {} FROM {} WHERE NOT EXISTS (SELECT 1 FROM {} WHERE {})",
                        RawSql(ChooseRow(fields, actions, false, alias)), source, rows, condition);
  }
  const warehouse::ChangeColumns change = warehouse::ChangeColumnsOf(target);
  std::string list = FormatSql("{}, {}, struct_extract(q.chosen, 'kind') AS {}", SqlName(change.file), SqlName(change.row),
                               SqlName(change.kind));
  for (size_t i = 0; i < fields.size(); ++i)
    list += ", " + AsColumn(fields[i], FormatSql("struct_extract(q.chosen, {})", SqlString("v" + std::to_string(i))));
  return FormatSql("{} SELECT {} FROM ({}) AS q", RawSql(merge.with), RawSql(list), RawSql(chosen));
}

}  // namespace

Result<uint64_t> MergeInto(Work& work, const warehouse::Target& target, const dialect::Merge& merge, bool depends_on_all_rows) {
  TUSK_ASSIGN(const std::string select, QueryOfMerge(work, target, merge));
  return ChangeRows(work, target, select, {"MERGE", depends_on_all_rows, true, true});
}

Result<Outcome> Run(Work& work, const dialect::Merge& merge) {
  TUSK_ASSIGN(const warehouse::Target target, OpenForChange(work, merge));
  TUSK_ASSIGN(const std::string select, QueryOfMerge(work, target, merge));
  TUSK_ASSIGN(const uint64_t count, ChangeRows(work, target, select, {.operation = "MERGE", .may_repeat_rows = true}));
  return Returning(work, target, "", merge.table.name, "MERGE", count);
}

}  // namespace tusk::sql::worker
