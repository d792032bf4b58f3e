// Plans deduplication and top-N: DISTINCT ON, and Flink's filter on row_number(). The state has the first rows of each key, with
// the keys k0, k1 ..., the sort keys s0, s1 ... and the selected columns v0, v1 ....
#include <algorithm>
#include <set>
#include <utility>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/language/dialect/writer.h"
#include "sqlgateway/language/functions/signature.h"
#include "sqlgateway/views/query_shape.h"

namespace tusk::sql::views {
namespace {

struct Ranking {
  std::vector<const Node*> keys{};
  // The expressions of ORDER BY, each with its direction.
  std::vector<std::pair<const Node*, std::string>> order{};
  int64_t limit = 1;
  // The call of row_number() and the name of its column, if there is one.
  const Node* call = nullptr;
  std::string column{};
};

Result<std::string> DirectionOf(const PgQuery__SortBy& sort) {
  if (sort.sortby_dir == PG_QUERY__SORT_BY_DIR__SORTBY_USING)
    return CannotMaintain("it has ORDER BY ... USING", "Write ASC or DESC.");
  return std::string(sort.sortby_dir == PG_QUERY__SORT_BY_DIR__SORTBY_DESC ? " DESC" : "") +
         (sort.sortby_nulls == PG_QUERY__SORT_BY_NULLS__SORTBY_NULLS_FIRST  ? " NULLS FIRST"
          : sort.sortby_nulls == PG_QUERY__SORT_BY_NULLS__SORTBY_NULLS_LAST ? " NULLS LAST"
                                                                            : "");
}

// Returns the highest value of the column that the condition lets through, if one of its conjuncts says so.
std::optional<int64_t> UpperBoundOf(const Node* condition, const std::string& column) {
  if (condition == nullptr) return std::nullopt;
  if (condition->node_case == PG_QUERY__NODE__NODE_BOOL_EXPR &&
      condition->bool_expr->boolop == PG_QUERY__BOOL_EXPR_TYPE__AND_EXPR) {
    for (const Node* conjunct : dialect::List(condition->bool_expr->n_args, condition->bool_expr->args)) {
      if (const std::optional<int64_t> bound = UpperBoundOf(conjunct, column)) return bound;
    }
  }
  if (condition->node_case != PG_QUERY__NODE__NODE_A_EXPR) return std::nullopt;
  const PgQuery__AExpr& comparison = *condition->a_expr;
  if (comparison.kind != PG_QUERY__A__EXPR__KIND__AEXPR_OP || comparison.lexpr == nullptr ||
      ColumnNameIn(*comparison.lexpr) != column || comparison.rexpr->node_case != PG_QUERY__NODE__NODE_A_CONST ||
      comparison.rexpr->a_const->val_case != PG_QUERY__A__CONST__VAL_IVAL)
    return std::nullopt;
  const std::string_view name = dialect::StringOf(comparison.name[comparison.n_name - 1]);
  if (name != "=" && name != "<=" && name != "<") return std::nullopt;
  return int64_t{comparison.rexpr->a_const->ival->ival} - (name == "<" ? 1 : 0);
}

// Writes the query without its ranking, and with `leading` before its own columns.
std::string UnrankedText(Select select, const Ranking& ranking, const std::vector<const Node*>& leading) {
  char no_name[] = "";
  // A ranked query has at least one column, which serves as the pattern for the new ones.
  std::vector<Node> nodes(leading.size(), *select.target_list[0]);
  std::vector<PgQuery__ResTarget> columns(leading.size(), *select.target_list[0]->res_target);
  std::vector<Node*> targets;
  for (size_t i = 0; i < leading.size(); ++i) {
    columns[i].name = no_name;
    columns[i].val = const_cast<Node*>(leading[i]);
    nodes[i].res_target = &columns[i];
    targets.push_back(&nodes[i]);
  }
  for (size_t i = 0; i < select.n_target_list; ++i) targets.push_back(select.target_list[i]);
  select.target_list = targets.data();
  select.n_target_list = targets.size();
  select.n_distinct_clause = 0;
  select.n_sort_clause = 0;
  return TextOf(select, [&ranking](const Node& node) {
    return &node == ranking.call ? std::optional<std::string>("CAST(0 AS bigint)") : std::nullopt;
  });
}

void AddSetReturningCalls(const Node& expression, std::set<std::string>* calls) {
  TextOf(expression, [calls](const Node& node) -> std::optional<std::string> {
    if (node.node_case != PG_QUERY__NODE__NODE_FUNC_CALL) return std::nullopt;
    const auto name = dialect::SystemNameOf(dialect::List(node.func_call->n_funcname, node.func_call->funcname));
    if (std::ranges::count(functions::BuiltIns().Find(name.name), functions::Signature::Kind::kSet, &functions::Signature::kind) >
        0)
      calls->insert(TextOf(node));
    return std::nullopt;
  });
}

// Rows are numbered before such a function multiplies them, unless the window itself uses its values.
Status CheckNumbersFinalRows(const Select& select, const Node& row_number) {
  std::set<std::string> selected, in_window;
  AddSetReturningCalls(row_number, &in_window);
  for (const Node* target : dialect::List(select.n_target_list, select.target_list))
    AddSetReturningCalls(*target->res_target->val, &selected);
  if (selected == in_window) return OkStatus();
  return CannotMaintain("it selects a set-returning function beside row_number()", "Call that function in the outer query.");
}

Result<Stage> PlanRanking(ViewQueries& queries, const Select& select, const Ranking& ranking) {
  TUSK_ASSIGN(const Relation selected, queries.Analyze(UnrankedText(select, ranking, {})));
  if (ranking.call != nullptr && std::ranges::count(selected.columns, ranking.column, &analyzer::RelationColumn::name) != 1)
    return CannotMaintain("the column of row_number() has no name of its own", "Name it with AS.");

  Stage stage;
  std::vector<std::string> names, order, outputs;
  std::vector<const Node*> leading;
  for (const Node* key : ranking.keys) {
    names.push_back("k" + std::to_string(names.size()));
    leading.push_back(key);
  }
  stage.keyed.keys = names;
  // A removed row matters only if it is among the first ones.
  stage.keyed.staleness = "true";
  for (const auto& [expression, direction] : ranking.order) {
    names.push_back("s" + std::to_string(order.size()));
    order.push_back(names.back() + direction);
    stage.keyed.staleness += " AND a." + names.back() + " IS NOT DISTINCT FROM b." + names.back();
    leading.push_back(expression);
  }
  std::vector<std::string> merged = names;
  for (const analyzer::RelationColumn& column : selected.columns) {
    names.push_back("v" + std::to_string(outputs.size()));
    outputs.push_back(FormatSql("{} AS {}", RawSql(names.back()), dialect::ShortSqlName(column.name)));
    merged.push_back(ranking.call != nullptr && column.name == ranking.column ? "place AS " + names.back() : names.back());
  }
  stage.rows =
      FormatSql("SELECT * FROM ({}) AS selected({})", RawSql(UnrankedText(select, ranking, leading)), RawSql(text::Join(names)));
  stage.keyed.partial = std::string("SELECT * FROM ") + kRowsName;
  stage.keyed.merge = "SELECT " + text::Join(merged) + " FROM (SELECT *, row_number() OVER (" +
                      (ranking.keys.empty() ? "" : "PARTITION BY " + text::Join(stage.keyed.keys)) +
                      (order.empty() ? "" : " ORDER BY " + text::Join(order)) + ") AS place FROM " + kStatesName +
                      ") AS ranked WHERE place <= " + std::to_string(ranking.limit);
  stage.keyed.result = "SELECT " + text::Join(outputs) + " FROM " + kStateName;
  return stage;
}

}  // namespace

Result<Stage> PlanDistinctOn(ViewQueries& queries, const Select& select) {
  Ranking ranking;
  for (const Node* item : dialect::List(select.n_distinct_clause, select.distinct_clause)) {
    TUSK_ASSIGN(ranking.keys.emplace_back(), OutputExpression(select, *item));
  }
  for (const Node* item : dialect::List(select.n_sort_clause, select.sort_clause)) {
    TUSK_ASSIGN(const Node* const expression, OutputExpression(select, *item->sort_by->node));
    TUSK_ASSIGN(const std::string direction, DirectionOf(*item->sort_by));
    ranking.order.emplace_back(expression, direction);
  }
  return PlanRanking(queries, select, ranking);
}

Result<Stage> PlanRowNumber(ViewQueries& queries, const Select& select, const Calls& calls, const Select* parent) {
  const Status refusal = CannotMaintain(
      "a window function other than a filtered row_number() can change old rows of the result without bound",
      "Write SELECT ... FROM (SELECT ..., row_number() OVER (PARTITION BY ... ORDER BY ...) AS n FROM ...) AS t WHERE n <= 1.");
  Ranking ranking{.call = calls.window_functions.front()};
  for (const Node* target : dialect::List(select.n_target_list, select.target_list)) {
    if (target->res_target->val == ranking.call) ranking.column = target->res_target->name;
  }
  const PgQuery__FuncCall& call = *ranking.call->func_call;
  const bool is_row_number = dialect::SystemNameOf(dialect::List(call.n_funcname, call.funcname)).name == "row_number";
  if (calls.window_functions.size() > 1 || !is_row_number || ranking.column.empty() || select.n_window_clause > 0 ||
      parent == nullptr)
    return refusal;
  const PgQuery__Alias* const alias = parent->from_clause[0]->range_subselect->alias;
  const std::optional<int64_t> limit = UpperBoundOf(parent->where_clause, ranking.column);
  if (!limit || (alias != nullptr && alias->n_colnames > 0)) return refusal;
  TUSK_TRY(CheckNumbersFinalRows(select, *ranking.call));
  ranking.limit = *limit;
  for (const Node* key : dialect::List(call.over->n_partition_clause, call.over->partition_clause)) ranking.keys.push_back(key);
  for (const Node* item : dialect::List(call.over->n_order_clause, call.over->order_clause)) {
    TUSK_ASSIGN(const std::string direction, DirectionOf(*item->sort_by));
    ranking.order.emplace_back(item->sort_by->node, direction);
  }
  return PlanRanking(queries, select, ranking);
}

}  // namespace tusk::sql::views
