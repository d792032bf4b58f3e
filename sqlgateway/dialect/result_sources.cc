// What a query's FROM and select list say of its columns, see result_columns.h.
#include "sqlgateway/dialect/result_columns.h"
#include "sqlgateway/dialect/statements.h"

namespace tusk::sql::dialect {
namespace {

using QueriesByName = std::map<std::string, std::shared_ptr<const ResultColumns>, std::less<>>;

std::shared_ptr<const ResultColumns> ColumnsIn(const PgQuery__SelectStmt& select, QueriesByName named);

void NameSource(const PgQuery__Alias* alias, ResultSource* source) {
  if (alias == nullptr) return;
  source->alias = alias->aliasname;
  source->renamed = StringsOf(List(alias->n_colnames, alias->colnames));
}

// False: what * means here is not followed.
bool AddSources(const Node& item, const QueriesByName& named, std::vector<ResultSource>* sources) {
  ResultSource source;
  if (item.node_case == PG_QUERY__NODE__NODE_JOIN_EXPR) {
    const PgQuery__JoinExpr& join = *item.join_expr;
    const bool merges = join.is_natural || join.n_using_clause > 0;
    const bool keeps_left = join.jointype == PG_QUERY__JOIN_TYPE__JOIN_INNER || join.jointype == PG_QUERY__JOIN_TYPE__JOIN_LEFT;
    if (join.alias != nullptr || (merges && (!keeps_left || join.rarg->node_case == PG_QUERY__NODE__NODE_JOIN_EXPR)))
      return false;
    if (!AddSources(*join.larg, named, sources) || !AddSources(*join.rarg, named, sources)) return false;
    if (!merges) return true;
    sources->back().natural = join.is_natural != 0;
    sources->back().joined = StringsOf(List(join.n_using_clause, join.using_clause));
    return true;
  }
  if (item.node_case == PG_QUERY__NODE__NODE_RANGE_VAR) {
    const PgQuery__RangeVar& table = *item.range_var;
    source.alias = table.relname;
    const auto query = table.schemaname[0] == '\0' ? named.find(table.relname) : named.end();
    if (query != named.end()) {
      source.query = query->second;
    } else {
      source.relation = NameOf(table);
    }
    NameSource(table.alias, &source);
  } else if (item.node_case == PG_QUERY__NODE__NODE_RANGE_SUBSELECT) {
    source.query = ColumnsIn(*item.range_subselect->subquery->select_stmt, named);
    NameSource(item.range_subselect->alias, &source);
  }
  sources->push_back(std::move(source));
  return true;
}

std::vector<ResultTarget> TargetsOf(Nodes list) {
  std::vector<ResultTarget> targets;
  for (const Node* node : list) {
    const PgQuery__ResTarget& item = *node->res_target;
    ResultTarget& target = targets.emplace_back();
    if (item.val->node_case == PG_QUERY__NODE__NODE_COLUMN_REF) {
      const PgQuery__ColumnRef& column = *item.val->column_ref;
      const Node& last = *column.fields[column.n_fields - 1];
      target.all = last.node_case == PG_QUERY__NODE__NODE_A_STAR;
      target.column = StringOf(&last);
      if (column.n_fields > 1) target.source = StringOf(column.fields[column.n_fields - 2]);
    }
    target.name = item.name[0] != '\0' ? std::string(item.name) : target.all ? "" : ColumnNameOf(*item.val);
  }
  return targets;
}

// Null: all are computed, or nobody knows.
std::shared_ptr<const ResultColumns> ColumnsIn(const PgQuery__SelectStmt& select, QueriesByName named) {
  if (select.op != PG_QUERY__SET_OPERATION__SETOP_NONE || select.n_values_lists > 0) return nullptr;
  if (select.with_clause != nullptr) {
    for (const Node* node : List(select.with_clause->n_ctes, select.with_clause->ctes)) {
      const PgQuery__CommonTableExpr& table = *node->common_table_expr;
      std::shared_ptr<const ResultColumns> columns;
      if (table.ctequery->node_case == PG_QUERY__NODE__NODE_SELECT_STMT && table.n_aliascolnames == 0)
        columns = ColumnsIn(*table.ctequery->select_stmt, named);
      named[table.ctename] = std::move(columns);
    }
  }
  auto result = std::make_shared<ResultColumns>();
  for (const Node* item : List(select.n_from_clause, select.from_clause)) {
    if (!AddSources(*item, named, &result->sources)) return nullptr;
  }
  result->targets = TargetsOf(List(select.n_target_list, select.target_list));
  if (result->sources.size() == 2) result->first = result->sources[1].joined;
  return result;
}

}  // namespace

std::shared_ptr<const ResultColumns> ResultColumnsOf(const PgQuery__SelectStmt& select, const TranslationContext& context) {
  QueriesByName named;
  for (const auto& [name, step_results] : context.step_results) named[name] = nullptr;
  return ColumnsIn(select, std::move(named));
}

std::shared_ptr<const ResultColumns> ReturnedColumnsOf(const PgQuery__RangeVar& table, Nodes targets) {
  if (targets.empty()) return nullptr;
  auto result = std::make_shared<ResultColumns>();
  ResultSource& source = result->sources.emplace_back(ResultSource{.alias = table.relname, .relation = NameOf(table)});
  NameSource(table.alias, &source);
  result->targets = TargetsOf(targets);
  return result;
}

}  // namespace tusk::sql::dialect
