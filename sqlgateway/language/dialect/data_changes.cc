#include <utility>

#include "sqlgateway/language/dialect/statements.h"

namespace tusk::sql::dialect {

TranslatedStatement TranslateTopLevelStatement(const Node& statement, TranslationContext* context) {
  TranslatedStatement translated = TranslateStatement(statement, context);
  const PgQuery__WithClause* const with = WithClauseOf(statement);
  for (const Node* node : with != nullptr ? List(with->n_ctes, with->ctes) : Nodes()) {
    if (node->common_table_expr->ctequery->node_case == PG_QUERY__NODE__NODE_SELECT_STMT) continue;
    if (const auto* query = std::get_if<Query>(&translated.body); query != nullptr && query->into)
      context->RefuseFeature("SELECT INTO with a WITH query that changes data is not supported", -1,
                             "Use INSERT INTO ... SELECT.");
    translated.body = Steps();
  }
  return translated;
}

TranslatedStatement CopyStatement(const PgQuery__CopyStmt& statement, TranslationContext* context) {
  Copy copy{.from = statement.is_from != 0, .location = statement.filename};
  if (statement.is_program) context->RefuseFeature("COPY with PROGRAM is not supported; name a file");
  if (statement.relation != nullptr) copy.table = NameOf(*statement.relation);
  copy.columns = StringsOf(List(statement.n_attlist, statement.attlist));
  copy.options = OptionsOf(List(statement.n_options, statement.options));
  return {"COPY", std::move(copy)};
}

}  // namespace tusk::sql::dialect
