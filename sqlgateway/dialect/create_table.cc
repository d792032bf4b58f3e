#include <algorithm>
#include <utility>

#include "sqlgateway/dialect/indexes.h"
#include "sqlgateway/dialect/statements.h"

namespace tusk::sql::dialect {
namespace {

std::vector<std::string> ColumnNames(Nodes list) { return StringsOf(list); }

std::string OnCommitOf(PgQuery__OnCommitAction action) {
  return action == PG_QUERY__ON_COMMIT_ACTION__ONCOMMIT_DROP          ? "drop"
         : action == PG_QUERY__ON_COMMIT_ACTION__ONCOMMIT_DELETE_ROWS ? "delete rows"
                                                                      : "";
}

void AddConstraint(const PgQuery__Constraint& constraint, const std::string& column, CreateTable* table,
                   TranslationContext* context) {
  switch (constraint.contype) {
    case PG_QUERY__CONSTR_TYPE__CONSTR_CHECK: table->checks.push_back(CheckOf(constraint, context)); return;
    case PG_QUERY__CONSTR_TYPE__CONSTR_PRIMARY:
    case PG_QUERY__CONSTR_TYPE__CONSTR_UNIQUE: {
      if (constraint.deferrable) context->RefuseFeature("DEFERRABLE keys are not supported", constraint.location);
      KeyConstraint key = KeyOf(constraint);
      if (key.columns.empty() && !column.empty()) key.columns.push_back(column);
      table->keys.push_back(std::move(key));
      return;
    }
    case PG_QUERY__CONSTR_TYPE__CONSTR_EXCLUSION:
      return context->RefuseFeature("EXCLUDE constraints are not supported; check the rows before they are stored",
                                    constraint.location);
    case PG_QUERY__CONSTR_TYPE__CONSTR_FOREIGN:
      table->foreign_keys.push_back(ForeignKeyOf(constraint, context));
      if (!column.empty()) table->foreign_keys.back().columns = {column};
      return;
    case PG_QUERY__CONSTR_TYPE__CONSTR_ATTR_DEFERRED:
    case PG_QUERY__CONSTR_TYPE__CONSTR_ATTR_DEFERRABLE:
      if (table->foreign_keys.empty() || table->foreign_keys.back().columns != std::vector{column})
        return context->RefuseFeature("DEFERRABLE keys are not supported", constraint.location);
      table->foreign_keys.back().deferrable = true;
      table->foreign_keys.back().initially_deferred |= constraint.contype == PG_QUERY__CONSTR_TYPE__CONSTR_ATTR_DEFERRED;
      return;
    default: return;
  }
}

void ReadCreateTable(const PgQuery__CreateStmt& statement, CreateTable* table, TranslationContext* context) {
  table->name = NameOf(*statement.relation);
  table->if_not_exists = statement.if_not_exists;
  table->temporary = std::string_view(statement.relation->relpersistence) == "t";
  table->on_commit = OnCommitOf(statement.oncommit);
  for (const Node* element : List(statement.n_table_elts, statement.table_elts)) {
    if (element->node_case == PG_QUERY__NODE__NODE_COLUMN_DEF) {
      table->columns.push_back(ColumnOf(*element->column_def, table, context));
    } else if (element->node_case == PG_QUERY__NODE__NODE_TABLE_LIKE_CLAUSE) {
      table->like.push_back({NameOf(*element->table_like_clause->relation)});
    } else if (element->node_case == PG_QUERY__NODE__NODE_CONSTRAINT) {
      AddConstraint(*element->constraint, "", table, context);
    }
  }
  // Key columns have no NULL in PostgreSQL.
  for (const KeyConstraint& key : table->keys) {
    for (ColumnDefinition& column : table->columns) {
      if (key.primary && std::find(key.columns.begin(), key.columns.end(), column.name) != key.columns.end())
        column.not_null = true;
    }
  }
  if (statement.n_inh_relations > 0)
    context->RefuseFeature("INHERITS and PARTITION OF are not supported; a table with PARTITION BY makes its partitions itself");
  if (statement.of_typename != nullptr) context->RefuseFeature("tables of a type are not supported; list the columns");
  if (const PgQuery__PartitionSpec* const partition = statement.partspec; partition != nullptr) {
    if (std::string_view(partition->strategy) == "hash") {
      context->RefuseFeature("PARTITION BY HASH is not supported; partition by the values of a column with PARTITION BY LIST",
                             partition->location);
    }
    for (const Node* part : List(partition->n_part_params, partition->part_params)) {
      if (part->partition_elem->name[0] == '\0') {
        context->RefuseFeature("only columns can partition a table; add a column with the value of the expression",
                               partition->location);
      }
      table->partition_by.emplace_back(part->partition_elem->name);
    }
  }
  table->options = OptionsOf(List(statement.n_options, statement.options));
  if (statement.access_method[0] != '\0') table->options.emplace_back("format", statement.access_method);
}

}  // namespace

CheckConstraint CheckOf(const PgQuery__Constraint& constraint, TranslationContext* context) {
  return {constraint.conname, "", PostgresExpression(*constraint.raw_expr, context)};
}

KeyConstraint KeyOf(const PgQuery__Constraint& constraint) {
  return {constraint.conname, ColumnNames(List(constraint.n_keys, constraint.keys)),
          constraint.contype == PG_QUERY__CONSTR_TYPE__CONSTR_PRIMARY,
          ColumnNames(List(constraint.n_including, constraint.including)), constraint.nulls_not_distinct != 0};
}

ColumnDefinition ColumnOf(const PgQuery__ColumnDef& definition, CreateTable* table, TranslationContext* context) {
  ColumnDefinition column{.name = definition.colname, .not_null = definition.is_not_null != 0};
  // CREATE TABLE ... (a WITH OPTIONS ...) has columns without a type.
  if (definition.type_name != nullptr) column.declared = PostgresType(*definition.type_name);
  if (column.declared.starts_with("serial") || column.declared == "bigserial" || column.declared == "smallserial") {
    column.not_null = true;
    column.numbers.emplace();
  }
  for (const Node* node : List(definition.n_constraints, definition.constraints)) {
    const PgQuery__Constraint& constraint = *node->constraint;
    switch (constraint.contype) {
      case PG_QUERY__CONSTR_TYPE__CONSTR_NOTNULL: column.not_null = true; break;
      case PG_QUERY__CONSTR_TYPE__CONSTR_DEFAULT: column.default_text = PostgresExpression(*constraint.raw_expr, context); break;
      case PG_QUERY__CONSTR_TYPE__CONSTR_IDENTITY:
        column.not_null = true;
        column.numbers = OptionsOf(List(constraint.n_options, constraint.options));
        break;
      case PG_QUERY__CONSTR_TYPE__CONSTR_GENERATED:
        context->RefuseFeature("GENERATED columns are not supported; compute the value in a view or while inserting",
                               constraint.location);
        break;
      case PG_QUERY__CONSTR_TYPE__CONSTR_PRIMARY: column.not_null = true; [[fallthrough]];
      default:
        if (table != nullptr) AddConstraint(constraint, column.name, table, context);
    }
  }
  return column;
}

TranslatedStatement CreateTableStatement(const PgQuery__CreateStmt& statement, TranslationContext* context) {
  CreateTable table;
  ReadCreateTable(statement, &table, context);
  return {"CREATE TABLE", std::move(table)};
}

TranslatedStatement CreateForeignTableStatement(const PgQuery__CreateForeignTableStmt& statement, TranslationContext* context) {
  const std::string server = statement.servername;
  CreateTable table;
  ReadCreateTable(*statement.base_stmt, &table, context);
  for (auto& option : OptionsOf(List(statement.n_options, statement.options))) table.options.push_back(std::move(option));
  // There are no foreign servers, so the table must name its files.
  if (std::ranges::count(table.options, "location", &Options::value_type::first) == 0) {
    context->Refuse(sqlstate::kUndefinedObject, "server \"" + server + "\" does not exist", -1,
                    "For files of the DFS, write CREATE TABLE ... WITH (format = ..., location = ...).");
  }
  table.options.emplace_back("server", server);
  return {"CREATE FOREIGN TABLE", std::move(table)};
}

TranslatedStatement CreateTableAsStatement(const PgQuery__CreateTableAsStmt& statement, TranslationContext* context) {
  const PgQuery__IntoClause& into = *statement.into;
  if (statement.objtype == PG_QUERY__OBJECT_TYPE__OBJECT_MATVIEW) {
    context->RefuseFeature("materialized views are not supported", -1, "Use CREATE TABLE AS, and INSERT what is new.");
    return {};
  }
  CreateTable table{.name = NameOf(*into.rel),
                    .if_not_exists = statement.if_not_exists != 0,
                    .temporary = std::string_view(into.rel->relpersistence) == "t"};
  table.options = OptionsOf(List(into.n_options, into.options));
  if (into.access_method[0] != '\0') table.options.emplace_back("format", into.access_method);
  if (statement.query->node_case == PG_QUERY__NODE__NODE_EXECUTE_STMT) {
    context->RefuseFeature("CREATE TABLE AS EXECUTE is not supported; write the query itself");
    return {};
  }
  table.source = QueryOf(*statement.query);
  table.source_columns = StringsOf(List(into.n_col_names, into.col_names));
  table.with_data = !into.skip_data;
  table.on_commit = OnCommitOf(into.on_commit);
  return {"SELECT", std::move(table)};
}

}  // namespace tusk::sql::dialect
