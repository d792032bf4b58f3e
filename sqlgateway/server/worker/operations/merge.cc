#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/row_changes.h"

namespace tusk::sql::worker {
namespace {

using MergeKind = dialect::MergeAction::Kind;

// The first action whose condition holds decides: CASE WHEN c1 THEN v1 WHEN c2 THEN v2 ... ELSE otherwise END.
std::string Choose(const std::vector<const dialect::MergeAction*>& actions,
                   const std::function<std::string(const dialect::MergeAction&)>& value, const std::string& otherwise) {
  std::string text = "CASE";
  for (const dialect::MergeAction* action : actions) {
    text += " WHEN " + (action->condition.empty() ? "true" : "(" + action->condition + ")") + " THEN " + value(*action);
  }
  return actions.empty() ? otherwise : text + " ELSE " + otherwise + " END";
}

Result<std::string> QueryOfMerge(Work& work, const warehouse::Target& target, const dialect::Merge& merge) {
  const auto& fields = target.snapshot->metadata.fields;
  const std::string alias = text::QuoteSqlName(merge.alias.empty() ? merge.table.name : merge.alias);
  std::vector<dialect::MergeAction> actions = merge.actions;
  std::vector<const dialect::MergeAction*> matched, unmatched;
  for (dialect::MergeAction& action : actions) {
    std::vector<std::string> columns;
    for (size_t i = 0; i < action.assignments.size(); ++i) {
      // INSERT VALUES without names means all columns, in order.
      if (action.assignments[i].column.empty() && i < fields.size()) action.assignments[i].column = fields[i].name;
      columns.push_back(action.assignments[i].column);
    }
    if (!columns.empty()) TUSK_TRY(warehouse::PlacesOf(target, columns).status());
    (action.matched ? matched : unmatched).push_back(&action);
  }
  const auto kind_of = [](const dialect::MergeAction& action) -> std::string {
    switch (action.kind) {
      case MergeKind::kUpdate: return "'u'";
      case MergeKind::kDelete: return "'d'";
      case MergeKind::kInsert: return "'i'";
      default: return "'n'";
    }
  };
  // A column's value after an action.
  const auto value_of = [&](const tables::Field& field, const std::string& otherwise) {
    return [&field, otherwise](const dialect::MergeAction& action) {
      for (const auto& [column, sql] : action.assignments) {
        if (column == field.name) return "(" + sql + ")";
      }
      return action.kind == MergeKind::kInsert ? "(" + warehouse::DefaultOf(field) + ")" : otherwise;
    };
  };
  std::string changed = PlaceOf(alias) + ", " + Choose(matched, kind_of, "'n'") + " AS " + std::string(kKind);
  std::string added = "NULL AS " + std::string(kFile) + ", NULL AS " + std::string(kRow) + ", " +
                      Choose(unmatched, kind_of, "'n'") + " AS " + std::string(kKind);
  for (const tables::Field& field : fields) {
    const std::string old = FormatSql("{}.{}", RawSql(alias), SqlName(field.name));
    changed += ", " + AsColumn(field, Choose(matched, value_of(field, old), old));
    added += ", " + AsColumn(field, Choose(unmatched, value_of(field, "NULL"), "NULL"));
  }
  const std::string rows = warehouse::RowSource(work, target) + " AS " + alias;
  std::string select = merge.with + " SELECT " + changed + " FROM " + rows + " JOIN " + merge.source + " ON " + merge.condition;
  if (!unmatched.empty())
    select += " UNION ALL SELECT " + added + " FROM " + merge.source + " WHERE NOT EXISTS (SELECT 1 FROM " + rows + " WHERE " +
              merge.condition + ")";
  return select;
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
  return Returning(work, "", merge.table.name, "MERGE", count);
}

}  // namespace tusk::sql::worker
