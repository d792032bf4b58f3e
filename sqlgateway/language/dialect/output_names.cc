#include "sqlgateway/language/dialect/output_names.h"

#include "sqlgateway/language/dialect/limits.h"
#include "sqlgateway/language/dialect/query_extensions.h"
#include "sqlgateway/language/dialect/syntax_tree.h"
#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::dialect {
namespace {

std::optional<std::vector<std::string>> NamesInSelectList(const PgQuery__SelectStmt* select) {
  while (select->larg != nullptr) select = select->larg;
  if (select->n_target_list == 0) return std::nullopt;
  std::vector<std::string> names;
  for (const Node* item : List(select->n_target_list, select->target_list)) {
    const PgQuery__ResTarget& target = *item->res_target;
    const PgQuery__ColumnRef* const column =
        target.val->node_case == PG_QUERY__NODE__NODE_COLUMN_REF ? target.val->column_ref : nullptr;
    if (column != nullptr && column->fields[column->n_fields - 1]->node_case == PG_QUERY__NODE__NODE_A_STAR) return std::nullopt;
    names.push_back(target.name[0] != '\0' ? std::string(target.name) : ColumnNameOf(*target.val));
  }
  return names;
}

}  // namespace

std::optional<std::vector<std::string>> OutputNamesOf(const std::string& query) {
  const Result<size_t> depth = DepthOf(query);
  std::optional<std::vector<std::string>> names;
  const auto read = [&] {
    const Result<SyntaxTree> tree = ParseExtendedQuery(query);
    const Node* const statement = tree.ok() && tree->statements().size() == 1 ? tree->statements()[0]->stmt : nullptr;
    if (statement != nullptr && statement->node_case == PG_QUERY__NODE__NODE_SELECT_STMT)
      names = NamesInSelectList(statement->select_stmt);
  };
  return depth.ok() && RunWithStackFor(*depth, read) ? names : std::nullopt;
}

}  // namespace tusk::sql::dialect
