// VALUES, UNION, INTERSECT and EXCEPT, whose parts get a common type for each column.
#include <algorithm>
#include <utility>

#include "sqlgateway/language/analyzer/casts.h"
#include "sqlgateway/language/analyzer/expressions.h"
#include "sqlgateway/language/analyzer/queries.h"

namespace tusk::sql::analyzer {
namespace {

std::string SetOperationName(const PgQuery__SelectStmt& select) {
  return select.op == PG_QUERY__SET_OPERATION__SETOP_INTERSECT ? "INTERSECT"
         : select.op == PG_QUERY__SET_OPERATION__SETOP_EXCEPT  ? "EXCEPT"
                                                               : "UNION";
}

bool ContinuesChain(const PgQuery__SelectStmt& part, const PgQuery__SelectStmt& whole) {
  return part.op == whole.op && part.all == whole.all && part.n_sort_clause == 0 && part.limit_count == nullptr &&
         part.limit_offset == nullptr && part.with_clause == nullptr && part.n_locking_clause == 0;
}

// The operation is applied from left to right.
Result<Select> CombineChain(Scope& scope, const PgQuery__SelectStmt& operation, std::vector<Select> parts) {
  const std::string name = SetOperationName(operation);
  const size_t width = parts[0].targets.size();
  for (Select& part : parts) {
    if (part.targets.size() != width)
      return Fail(scope, sqlstate::kSyntaxError, "each " + name + " query must have the same number of columns");
    Scope inner = scope.Nested();
    part = WithFreeTargets(inner, std::move(part));
  }
  std::vector<Column> columns;
  for (size_t i = 0; i < width; ++i) {
    std::vector<Value*> values;
    for (Select& part : parts) values.push_back(&part.targets[i].value);
    TUSK_ASSIGN(Value common, Unify(scope, values, name));
    columns.push_back({parts[0].targets[i].name, std::move(common)});
  }
  std::string rows;
  for (const Select& part : parts)
    rows += (rows.empty() ? "(" : " " + name + (operation.all ? " ALL (" : " (")) + Print(part) + ")";
  return SelectFrom(scope, rows, std::move(columns));
}

}  // namespace

Result<Select> AnalyzeValuesLists(Scope& scope, const PgQuery__SelectStmt& select) {
  std::vector<std::vector<Value>> rows;
  for (const Node* node : List(select.n_values_lists, select.values_lists)) {
    TUSK_ASSIGN(std::vector<Value> values, AnalyzeRowFields(scope, List(node->list->n_items, node->list->items)));
    if (!rows.empty() && values.size() != rows[0].size())
      return Fail(scope, sqlstate::kSyntaxError, "VALUES lists must all be the same length");
    rows.push_back(std::move(values));
  }
  std::vector<Column> columns;
  for (size_t i = 0; i < rows[0].size(); ++i) {
    std::vector<Value*> values;
    for (std::vector<Value>& row : rows) values.push_back(&row[i]);
    TUSK_ASSIGN(Value common, Unify(scope, values, "VALUES"));
    columns.push_back({"column" + std::to_string(i + 1), std::move(common)});
  }
  std::string text;
  for (const std::vector<Value>& row : rows) text += (text.empty() ? "VALUES (" : ", (") + Joined(row) + ")";
  return SelectFrom(scope, text, std::move(columns));
}

Result<Select> AnalyzeSetOperation(Scope& scope, const PgQuery__SelectStmt& select) {
  // A long chain is a deep tree, so it is not analyzed by recursion.
  std::vector<const PgQuery__SelectStmt*> chain{select.rarg};
  const PgQuery__SelectStmt* first = select.larg;
  for (; ContinuesChain(*first, select); first = first->larg) chain.push_back(first->rarg);
  chain.push_back(first);
  std::vector<Select> parts;
  for (auto part = chain.rbegin(); part != chain.rend(); ++part) {
    TUSK_ASSIGN(Select query, AnalyzeSelect(scope, **part, UnknownTypes::kKeep));
    parts.push_back(std::move(query));
  }
  return CombineChain(scope, select, std::move(parts));
}

Result<Select> CombineQueries(Scope& scope, const PgQuery__SelectStmt& operation, Select left, Select right) {
  return CombineChain(scope, operation, {std::move(left), std::move(right)});
}

}  // namespace tusk::sql::analyzer
