// GROUP BY. The engine matches its items with the other expressions by their texts, and refuses columns that are not grouped.
#include <algorithm>
#include <unordered_set>
#include <utility>

#include "common/text/delimited.h"
#include "sqlgateway/language/analyzer/ordering.h"

namespace tusk::sql::analyzer {
namespace {

// Parentheses around several items only group them, although the parser makes a row of them.
bool IsItemList(const Node& node) {
  return Is(&node, PG_QUERY__NODE__NODE_ROW_EXPR) && node.row_expr->row_format == PG_QUERY__COERCION_FORM__COERCE_IMPLICIT_CAST;
}

Status AddGroupItems(Scope& scope, Nodes nodes, std::vector<Column>* targets, bool is_in_set, Grouping* grouping,
                     std::vector<size_t>* named) {
  for (const Node* node : nodes) {
    if (!IsItemList(*node) && !Is(node, PG_QUERY__NODE__NODE_GROUPING_SET)) {
      TUSK_ASSIGN(const SortKey key, AnalyzeKey(scope, *node, targets, "GROUP BY"));
      if (key.target) named->push_back(*key.target);
      grouping->items.push_back(key.target && key.value.is_constant ? std::to_string(*key.target + 1) : key.value.sql);
    } else if (IsItemList(*node)) {
      Grouping inner;
      TUSK_TRY(AddGroupItems(scope, List(node->row_expr->n_args, node->row_expr->args), targets, false,
                             is_in_set ? &inner : grouping, named));
      if (is_in_set) grouping->items.push_back("(" + text::Join(inner.items) + ")");
    } else {
      const PgQuery__GroupingSet& set = *node->grouping_set;
      Grouping inner;
      TUSK_TRY(AddGroupItems(scope, List(set.n_content, set.content), targets, true, &inner, named));
      const char* const word = set.kind == PG_QUERY__GROUPING_SET_KIND__GROUPING_SET_ROLLUP ? "ROLLUP ("
                               : set.kind == PG_QUERY__GROUPING_SET_KIND__GROUPING_SET_CUBE ? "CUBE ("
                               : set.kind == PG_QUERY__GROUPING_SET_KIND__GROUPING_SET_SETS ? "GROUPING SETS ("
                                                                                            : "(";
      grouping->items.push_back(word + text::Join(inner.items) + ")");
      grouping->has_sets = true;
    }
  }
  return OkStatus();
}

// In PostgreSQL, two names for one expression are two keys of grouping sets. The engine takes them for one.
Status CheckRepeatedKeys(Scope& scope, const std::vector<Column>& targets, const std::vector<size_t>& named) {
  for (const size_t a : named) {
    for (const size_t b : named) {
      if (a < b && targets[a].value.sql == targets[b].value.sql && !targets[a].value.is_constant)
        return Unsupported(scope,
                           "grouping sets over \"" + targets[a].name + "\" and \"" + targets[b].name +
                               "\", which are the same expression, are not supported",
                           -1, "Compute both columns in a subquery.");
    }
  }
  return OkStatus();
}

}  // namespace

Result<Grouping> AnalyzeGrouping(Scope& scope, const PgQuery__SelectStmt& select, std::vector<Column>* targets) {
  Grouping grouping;
  std::vector<size_t> named;
  TUSK_TRY(AddGroupItems(scope, List(select.n_group_clause, select.group_clause), targets, false, &grouping, &named));
  if (grouping.has_sets) TUSK_TRY(CheckRepeatedKeys(scope, *targets, named));
  if (select.group_distinct && grouping.has_sets)
    return Unsupported(scope, "GROUP BY DISTINCT is not supported", -1, "List each grouping set once.");
  return grouping;
}

void AddDependentColumns(const Scope& scope, Grouping* grouping) {
  if (!scope.uses) return;
  std::unordered_set<size_t> grouped;
  for (const std::string& item : grouping->items) grouped.insert(std::hash<std::string>()(item));
  const auto is_grouped = [&](const std::string& sql) { return grouped.contains(std::hash<std::string>()(sql)); };
  std::vector<std::string> used = scope.uses->columns;
  for (const ColumnUses::Expression& expression : scope.uses->expressions) {
    for (size_t i = expression.begin; i < expression.end && grouped.contains(expression.hash); ++i) used[i].clear();
  }
  for (const Range& range : scope.ranges) {
    const auto is_grouped_name = [&](const std::string& name) {
      const auto column = std::ranges::find(range.columns, name, &Column::name);
      return column != range.columns.end() && is_grouped(column->value.sql);
    };
    if (range.primary_key.empty() || !std::ranges::all_of(range.primary_key, is_grouped_name)) continue;
    for (const Column& column : range.columns) {
      if (!is_grouped(column.value.sql) && std::ranges::count(used, column.value.sql) > 0)
        grouping->items.push_back(column.value.sql);
    }
    if (!range.mark.empty()) grouping->items.push_back(range.mark);
  }
}

}  // namespace tusk::sql::analyzer
