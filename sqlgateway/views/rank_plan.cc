// Plans deduplication and top-N: DISTINCT ON, LIMIT, and a filter on a rank. The state has the first rows of each key, with
// the keys k0, k1 ..., the sort keys s0, s1 ... and the selected columns v0, v1 ....
#include <algorithm>
#include <set>
#include <utility>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/language/dialect/writer.h"
#include "sqlgateway/language/functions/signature.h"
#include "sqlgateway/views/stage_plans.h"

namespace tusk::sql::views {
namespace {

struct Ranking {
  std::vector<const Node*> keys{};
  // The expressions of ORDER BY, each with its direction.
  std::vector<std::pair<const Node*, std::string>> order{};
  int64_t limit = 1, offset = 0;
  std::string function = "row_number";
  // The call of that function and the name of its column, if there is one.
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
  select.limit_count = nullptr;
  select.limit_offset = nullptr;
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
Status CheckNumbersFinalRows(const Select& select, const Node* row_number) {
  std::set<std::string> selected, in_window;
  if (row_number != nullptr) AddSetReturningCalls(*row_number, &in_window);
  for (const Node* target : dialect::List(select.n_target_list, select.target_list))
    AddSetReturningCalls(*target->res_target->val, &selected);
  if (selected == in_window) return OkStatus();
  return CannotMaintain("it selects a set-returning function beside a rank or LIMIT");
}

// All rows outside the old state follow its last row. So if enough rows are left before that one, they are the first of all.
void PlanSurvivors(const Relation& rows, const std::vector<std::string>& order, int64_t limit, KeyedPlan* plan) {
  const auto has_exact_equality = [](const analyzer::RelationColumn& column) {
    return LookupKeyOf(column, column) || column.type.Is(types::oid::kNumeric);
  };
  if (order.empty() || !std::ranges::all_of(rows.columns, has_exact_equality)) return;
  const std::string keys = text::Join(NumberedColumns(order.size(), "s")), in_order = " ORDER BY " + text::Join(order);
  const std::string last = "SELECT " + keys + ", true FROM " + kStateName + in_order + " OFFSET " + std::to_string(limit - 1);
  // A row with 1.50 is not a copy of one with 1.5.
  std::vector<std::string> names;
  std::string select = "SELECT *";
  for (const analyzer::RelationColumn& column : rows.columns) {
    names.push_back(column.name);
    if (column.type.Is(types::oid::kNumeric) && column.type.modifier < 0) select += ", scale(" + column.name + ")";
  }
  plan->survivors = "SELECT " + text::Join(names) + " FROM (" + select + " FROM " + kStatesName + " EXCEPT ALL " + select +
                    " FROM tusk_removed) AS survivors";
  plan->has_enough_survivors = "SELECT CAST(count(*) = 0 AS integer) FROM (SELECT " + keys + ", false AS is_last FROM " +
                               kStatesName + " UNION ALL (" + last + ")" + in_order + ", is_last LIMIT " + std::to_string(limit) +
                               ") AS first WHERE is_last";
}

Status AddOrder(const Select& select, Ranking* ranking) {
  for (const Node* item : dialect::List(select.n_sort_clause, select.sort_clause)) {
    TUSK_ASSIGN(const Node* const expression, OutputExpression(select, *item->sort_by->node));
    TUSK_ASSIGN(const std::string direction, DirectionOf(*item->sort_by));
    ranking->order.emplace_back(expression, direction);
  }
  return OkStatus();
}

Result<Stage> PlanRanking(ViewQueries& queries, const Select& select, const Ranking& ranking) {
  if (select.n_target_list == 0) return CannotMaintain("a subquery has no columns");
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
  if (ranking.offset > 0) merged.emplace_back("place AS n");
  stage.rows = FormatSql("SELECT *{} FROM ({}) AS selected({})", RawSql(ranking.offset > 0 ? ", CAST(0 AS bigint) AS n" : ""),
                         RawSql(UnrankedText(select, ranking, leading)), RawSql(text::Join(names)));
  stage.keyed.partial = std::string("SELECT * FROM ") + kRowsName;
  stage.keyed.merge = "SELECT " + text::Join(merged) + " FROM (SELECT *, " + ranking.function + "() OVER (" +
                      (ranking.keys.empty() ? "" : "PARTITION BY " + text::Join(stage.keyed.keys)) +
                      (order.empty() ? "" : " ORDER BY " + text::Join(order)) + ") AS place FROM " + kStatesName +
                      ") AS ranked WHERE place <= " + std::to_string(ranking.limit);
  stage.keyed.result = "SELECT " + text::Join(outputs) + " FROM " + kStateName;
  if (ranking.offset > 0) {
    stage.keyed.result += " WHERE n > " + std::to_string(ranking.offset);
  } else if (ranking.keys.empty() && ranking.call == nullptr && ranking.function == "row_number") {
    TUSK_ASSIGN(const Relation rows, queries.Analyze(stage.rows));
    PlanSurvivors(rows, order, ranking.limit, &stage.keyed);
  }
  return stage;
}

}  // namespace

std::optional<int64_t> UpperBoundOf(const Node* condition, const std::string& column) {
  for (const Node* conjunct : ConjunctsOf(condition)) {
    if (conjunct->node_case != PG_QUERY__NODE__NODE_A_EXPR) continue;
    const PgQuery__AExpr& comparison = *conjunct->a_expr;
    const std::optional<int64_t> bound = IntegerIn(comparison.rexpr);
    if (comparison.kind != PG_QUERY__A__EXPR__KIND__AEXPR_OP || comparison.lexpr == nullptr ||
        ColumnNameIn(*comparison.lexpr) != column || !bound)
      continue;
    const std::string_view name = dialect::StringOf(comparison.name[comparison.n_name - 1]);
    if (name == "=" || name == "<=" || name == "<") return *bound - (name == "<" ? 1 : 0);
  }
  return std::nullopt;
}

Result<Stage> PlanDistinctOn(ViewQueries& queries, const Select& select) {
  Ranking ranking;
  for (const Node* item : dialect::List(select.n_distinct_clause, select.distinct_clause)) {
    TUSK_ASSIGN(ranking.keys.emplace_back(), OutputExpression(select, *item));
  }
  TUSK_TRY(AddOrder(select, &ranking));
  return PlanRanking(queries, select, ranking);
}

Result<Stage> PlanLimit(ViewQueries& queries, const Select& select) {
  const int64_t count = IntegerIn(select.limit_count).value_or(0);
  const int64_t offset = select.limit_offset == nullptr ? 0 : IntegerIn(select.limit_offset).value_or(-1);
  const bool has_ties = select.limit_option == PG_QUERY__LIMIT_OPTION__LIMIT_OPTION_WITH_TIES;
  if (count <= 0 || offset < 0 || (has_ties && offset > 0)) return CannotMaintain("its LIMIT or OFFSET is not a plain number");
  TUSK_TRY(CheckNumbersFinalRows(select, nullptr));
  Ranking ranking{.limit = count + offset, .offset = offset, .function = has_ties ? "rank" : "row_number"};
  TUSK_TRY(AddOrder(select, &ranking));
  return PlanRanking(queries, select, ranking);
}

Result<Stage> PlanTopRows(ViewQueries& queries, const Select& select, const Clauses& clauses, const Select* parent) {
  const Status refusal = CannotMaintain("its window function is not a filtered rank");
  if (clauses.window_functions.size() != 1 || select.n_window_clause > 0 || parent == nullptr) return refusal;
  Ranking ranking{.call = clauses.window_functions.front()};
  for (const Node* target : dialect::List(select.n_target_list, select.target_list)) {
    if (target->res_target->val == ranking.call) ranking.column = target->res_target->name;
  }
  const PgQuery__FuncCall& call = *ranking.call->func_call;
  ranking.function = FunctionNameOf(call);
  if (ranking.column.empty() ||
      (ranking.function != "row_number" && ranking.function != "rank" && ranking.function != "dense_rank"))
    return refusal;
  const PgQuery__Alias* const alias = parent->from_clause[0]->range_subselect->alias;
  const std::optional<int64_t> limit = UpperBoundOf(parent->where_clause, ranking.column);
  if (!limit || (alias != nullptr && alias->n_colnames > 0)) return refusal;
  TUSK_TRY(CheckNumbersFinalRows(select, ranking.call));
  ranking.limit = *limit;
  for (const Node* key : dialect::List(call.over->n_partition_clause, call.over->partition_clause)) ranking.keys.push_back(key);
  for (const Node* item : dialect::List(call.over->n_order_clause, call.over->order_clause)) {
    TUSK_ASSIGN(const std::string direction, DirectionOf(*item->sort_by));
    ranking.order.emplace_back(item->sort_by->node, direction);
  }
  return PlanRanking(queries, select, ranking);
}

}  // namespace tusk::sql::views
