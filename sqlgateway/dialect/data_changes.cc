#include <utility>

#include "sqlgateway/dialect/statements.h"

namespace tusk::sql::dialect {
namespace {

std::string DuckWith(const PgQuery__WithClause* with, TranslationContext* context) {
  Writer writer(Dialect::kDuck, context);
  writer.With(with);
  std::string text = writer.Take();
  if (!text.empty()) text.pop_back();
  return text;
}

std::string DuckTargets(Nodes targets, TranslationContext* context) {
  Writer writer(Dialect::kDuck, context);
  writer.Targets(targets);
  return writer.Take();
}

std::string DuckFrom(Nodes items, TranslationContext* context) {
  Writer writer(Dialect::kDuck, context);
  writer.From(items);
  return writer.Take();
}

std::string DuckCondition(const Node* condition, TranslationContext* context) {
  return condition == nullptr ? "" : DuckExpression(*condition, context);
}

std::string AliasOf(const PgQuery__RangeVar& relation) { return relation.alias == nullptr ? "" : relation.alias->aliasname; }

void RefuseParts(const PgQuery__ResTarget& target, TranslationContext* context) {
  if (target.n_indirection > 0)
    context->RefuseFeature("setting a part of a column is not supported; set the whole value", target.location);
}

// (a, b) = (SELECT x, y ...): DuckDB has subqueries with one column, so each gets its own.
std::string OneColumnOf(const PgQuery__MultiAssignRef& several, TranslationContext* context) {
  std::string names;
  for (int column = 1; column <= several.ncolumns; ++column) names += (column == 1 ? "k_" : ", k_") + std::to_string(column);
  return "(SELECT k_" + std::to_string(several.colno) + " FROM (" + DuckQuery(*several.source->sub_link->subselect, context) +
         ") AS k_row(" + names + "))";
}

// SET a = 1, b = DEFAULT, (c, d) = ROW(2, 3). The number of a DEFAULT is the assignment's.
std::vector<Assignment> AssignmentsOf(Nodes targets, TranslationContext* context) {
  std::vector<Assignment> assignments;
  for (const Node* node : targets) {
    const PgQuery__ResTarget& target = *node->res_target;
    RefuseParts(target, context);
    const Node* value = target.val;
    if (value->node_case == PG_QUERY__NODE__NODE_MULTI_ASSIGN_REF) {
      const PgQuery__MultiAssignRef& several = *value->multi_assign_ref;
      if (several.source->node_case == PG_QUERY__NODE__NODE_SUB_LINK) {
        assignments.push_back({target.name, OneColumnOf(several, context)});
        continue;
      }
      if (several.source->node_case != PG_QUERY__NODE__NODE_ROW_EXPR ||
          several.source->row_expr->n_args != static_cast<size_t>(several.ncolumns)) {
        context->RefuseFeature("SET (a, b) = takes a row or a subquery", target.location);
        return {};
      }
      value = several.source->row_expr->args[several.colno - 1];
    }
    std::string sql = value->node_case == PG_QUERY__NODE__NODE_SET_TO_DEFAULT
                          ? "\"" + context->DefaultMark() + std::to_string(assignments.size()) + "\""
                          : DuckExpression(*value, context);
    assignments.push_back({target.name, std::move(sql)});
  }
  return assignments;
}

Conflict ConflictOf(const PgQuery__OnConflictClause& clause, TranslationContext* context) {
  Conflict conflict{.update = clause.action == PG_QUERY__ON_CONFLICT_ACTION__ONCONFLICT_UPDATE};
  if (clause.infer != nullptr) {
    conflict.constraint = clause.infer->conname;
    for (const Node* element : List(clause.infer->n_index_elems, clause.infer->index_elems)) {
      if (element->index_elem->name[0] == '\0')
        context->RefuseFeature("ON CONFLICT takes columns, not expressions", clause.location);
      conflict.columns.emplace_back(element->index_elem->name);
    }
    if (clause.infer->where_clause != nullptr)
      context->RefuseFeature("ON CONFLICT with a condition on the key is not supported: keys are those of all rows",
                             clause.location);
  }
  conflict.assignments = AssignmentsOf(List(clause.n_target_list, clause.target_list), context);
  conflict.where = DuckCondition(clause.where_clause, context);
  return conflict;
}

}  // namespace

TranslatedStatement InsertStatement(const PgQuery__InsertStmt& statement, TranslationContext* context) {
  Insert insert{.table = NameOf(*statement.relation), .alias = AliasOf(*statement.relation)};
  for (const Node* node : List(statement.n_cols, statement.cols)) {
    RefuseParts(*node->res_target, context);
    insert.columns.emplace_back(node->res_target->name);
  }
  if (statement.on_conflict_clause != nullptr) insert.conflict = ConflictOf(*statement.on_conflict_clause, context);
  if (statement.select_stmt != nullptr) {
    Writer writer(Dialect::kDuck, context);
    writer.With(statement.with_clause);
    writer.InsertedRows(*statement.select_stmt);
    insert.sql = writer.Take();
  }
  insert.returning = DuckTargets(List(statement.n_returning_list, statement.returning_list), context);
  insert.returned = ReturnedColumnsOf(*statement.relation, List(statement.n_returning_list, statement.returning_list));
  insert.default_mark = context->default_mark;
  return {"INSERT", std::move(insert)};
}

TranslatedStatement UpdateStatement(const PgQuery__UpdateStmt& statement, TranslationContext* context) {
  Update update{.with = DuckWith(statement.with_clause, context),
                .table = NameOf(*statement.relation),
                .alias = AliasOf(*statement.relation)};
  update.assignments = AssignmentsOf(List(statement.n_target_list, statement.target_list), context);
  update.from = DuckFrom(List(statement.n_from_clause, statement.from_clause), context);
  update.where = DuckCondition(statement.where_clause, context);
  update.returning = DuckTargets(List(statement.n_returning_list, statement.returning_list), context);
  update.returned = ReturnedColumnsOf(*statement.relation, List(statement.n_returning_list, statement.returning_list));
  update.default_mark = context->default_mark;
  return {"UPDATE", std::move(update)};
}

TranslatedStatement DeleteStatement(const PgQuery__DeleteStmt& statement, TranslationContext* context) {
  Delete removal{.with = DuckWith(statement.with_clause, context),
                 .table = NameOf(*statement.relation),
                 .alias = AliasOf(*statement.relation)};
  removal.using_tables = DuckFrom(List(statement.n_using_clause, statement.using_clause), context);
  removal.where = DuckCondition(statement.where_clause, context);
  removal.returning = DuckTargets(List(statement.n_returning_list, statement.returning_list), context);
  removal.returned = ReturnedColumnsOf(*statement.relation, List(statement.n_returning_list, statement.returning_list));
  return {"DELETE", std::move(removal)};
}

TranslatedStatement MergeStatement(const PgQuery__MergeStmt& statement, TranslationContext* context) {
  Merge merge{.with = DuckWith(statement.with_clause, context),
              .table = NameOf(*statement.relation),
              .alias = AliasOf(*statement.relation)};
  const Node* const source = statement.source_relation;
  merge.source = DuckFrom({&source, 1}, context);
  merge.condition = DuckCondition(statement.join_condition, context);
  for (const Node* node : List(statement.n_merge_when_clauses, statement.merge_when_clauses)) {
    const PgQuery__MergeWhenClause& when = *node->merge_when_clause;
    MergeAction& action = merge.actions.emplace_back();
    action.matched = when.matched;
    action.condition = DuckCondition(when.condition, context);
    const Nodes targets = List(when.n_target_list, when.target_list);
    switch (when.command_type) {
      case PG_QUERY__CMD_TYPE__CMD_UPDATE:
        action.kind = MergeAction::Kind::kUpdate;
        action.assignments = AssignmentsOf(targets, context);
        break;
      case PG_QUERY__CMD_TYPE__CMD_DELETE: action.kind = MergeAction::Kind::kDelete; break;
      case PG_QUERY__CMD_TYPE__CMD_INSERT: {
        action.kind = MergeAction::Kind::kInsert;
        if (!targets.empty() && targets.size() != when.n_values) {
          context->Refuse(sqlstate::kSyntaxError, "INSERT has " + std::to_string(targets.size()) + " columns but " +
                                                      std::to_string(when.n_values) + " values");
          return {};
        }
        for (size_t i = 0; i < when.n_values; ++i) {
          const Node& value = *when.values[i];
          action.assignments.push_back(
              {targets.empty() ? "" : targets[i]->res_target->name, value.node_case == PG_QUERY__NODE__NODE_SET_TO_DEFAULT
                                                                        ? "\"" + context->DefaultMark() + std::to_string(i) + "\""
                                                                        : DuckExpression(value, context)});
        }
        break;
      }
      default: action.kind = MergeAction::Kind::kNothing;
    }
  }
  merge.default_mark = context->default_mark;
  return {"MERGE", std::move(merge)};
}

TranslatedStatement CopyStatement(const PgQuery__CopyStmt& statement, TranslationContext* context) {
  Copy copy{.from = statement.is_from != 0, .location = statement.filename};
  if (statement.is_program) context->RefuseFeature("COPY with PROGRAM is not supported; name a file");
  if (statement.relation != nullptr) copy.table = NameOf(*statement.relation);
  if (statement.query != nullptr) copy.query = DuckQuery(*statement.query, context);
  copy.columns = StringsOf(List(statement.n_attlist, statement.attlist));
  copy.options = OptionsOf(List(statement.n_options, statement.options));
  copy.where = DuckCondition(statement.where_clause, context);
  return {"COPY", std::move(copy)};
}

}  // namespace tusk::sql::dialect
