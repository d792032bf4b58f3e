#include "sqlgateway/language/dialect/indexes.h"

#include <algorithm>

#include "sqlgateway/language/dialect/unsupported.h"

namespace tusk::sql::dialect {

TranslatedStatement CreateIndexStatement(const PgQuery__IndexStmt& statement, TranslationContext* context) {
  CreateIndex index{.name = statement.idxname,
                    .table = NameOf(*statement.relation),
                    .method = statement.access_method,
                    .unique = statement.unique != 0,
                    .nulls_not_distinct = statement.nulls_not_distinct != 0,
                    .if_not_exists = statement.if_not_exists != 0};
  CheckTablespace(statement.table_space, context);
  constexpr std::string_view kMethods[] = {"brin", "btree", "gin", "gist", "hash", "spgist"};
  if (std::ranges::count(kMethods, index.method) == 0)
    context->Refuse(sqlstate::kUndefinedObject, "access method \"" + index.method + "\" does not exist");
  if (statement.where_clause != nullptr) index.predicate_text = PostgresExpression(*statement.where_clause, context);
  for (const Node* node : List(statement.n_index_params, statement.index_params)) {
    const PgQuery__IndexElem& part = *node->index_elem;
    IndexElement& element = index.elements.emplace_back(IndexElement{.column = part.name});
    if (part.expr != nullptr) element.text = PostgresExpression(*part.expr, context);
    if (part.ordering == PG_QUERY__SORT_BY_DIR__SORTBY_DESC) element.ordering = "DESC";
    if (part.nulls_ordering != PG_QUERY__SORT_BY_NULLS__SORTBY_NULLS_DEFAULT) {
      if (!element.ordering.empty()) element.ordering += ' ';
      element.ordering += part.nulls_ordering == PG_QUERY__SORT_BY_NULLS__SORTBY_NULLS_FIRST ? "NULLS FIRST" : "NULLS LAST";
    }
    if (index.unique) CheckCollation(List(part.n_collation, part.collation), context);
  }
  for (const Node* node : List(statement.n_index_including_params, statement.index_including_params))
    index.included.emplace_back(node->index_elem->name);
  return ObjectStatementOf("CREATE INDEX", std::move(index));
}

TranslatedStatement LockStatement(const PgQuery__LockStmt& statement, TranslationContext* context) {
  constexpr int kAccessShare = 1;
  if (statement.mode != kAccessShare) {
    context->RefuseFeature("LOCK TABLE is supported only IN ACCESS SHARE MODE", -1,
                           "Transactions take no locks. Retry those that fail with SQLSTATE 40001.");
  }
  LockTables lock;
  for (const Node* table : List(statement.n_relations, statement.relations)) lock.tables.push_back(NameOf(*table->range_var));
  return ObjectStatementOf("LOCK TABLE", std::move(lock));
}

ForeignKeyConstraint ForeignKeyOf(const PgQuery__Constraint& constraint, TranslationContext* context) {
  ForeignKeyConstraint key{constraint.conname,
                           StringsOf(List(constraint.n_fk_attrs, constraint.fk_attrs)),
                           NameOf(*constraint.pktable),
                           StringsOf(List(constraint.n_pk_attrs, constraint.pk_attrs)),
                           constraint.fk_upd_action[0],
                           constraint.fk_del_action[0],
                           constraint.fk_matchtype[0] == 'f',
                           constraint.deferrable != 0,
                           constraint.initdeferred != 0};
  if (constraint.n_fk_del_set_cols > 0) Unsupported("ON DELETE SET NULL or SET DEFAULT with a list of columns", context);
  return key;
}

}  // namespace tusk::sql::dialect
