#include <algorithm>
#include <utility>

#include "common/text/ascii.h"
#include "sqlgateway/language/dialect/duck_queries.h"
#include "sqlgateway/language/dialect/indexes.h"
#include "sqlgateway/language/dialect/statements.h"
#include "sqlgateway/language/dialect/unsupported.h"

namespace tusk::sql::dialect {
namespace {

std::string OnCommitOf(PgQuery__OnCommitAction action) {
  return action == PG_QUERY__ON_COMMIT_ACTION__ONCOMMIT_DROP          ? "drop"
         : action == PG_QUERY__ON_COMMIT_ACTION__ONCOMMIT_DELETE_ROWS ? "delete rows"
                                                                      : "";
}

}  // namespace

void AddConstraint(const PgQuery__Constraint& constraint, const std::string& column, CreateTable* table,
                   TranslationContext* context) {
  switch (constraint.contype) {
    case PG_QUERY__CONSTR_TYPE__CONSTR_CHECK: table->checks.push_back(CheckOf(constraint, context)); return;
    case PG_QUERY__CONSTR_TYPE__CONSTR_PRIMARY:
    case PG_QUERY__CONSTR_TYPE__CONSTR_UNIQUE: {
      if (constraint.deferrable) context->RefuseFeature("DEFERRABLE keys are not supported", constraint.location);
      CheckTablespace(constraint.indexspace, context);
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
    // The others are NULL, NOT DEFERRABLE and INITIALLY IMMEDIATE, which say what holds anyway.
    default: return;
  }
}

PartitionBound BoundOf(const PgQuery__PartitionBoundSpec& written, TranslationContext* context) {
  PartitionBound bound;
  if (written.is_default) return bound;
  if (written.strategy[0] == 'h') Unsupported("FOR VALUES WITH (MODULUS ...)", context);
  if (written.n_lowerdatums > 1 || written.n_upperdatums > 1) Unsupported("a partition bound of several columns", context);
  const auto limit = [context](const Node& value) {
    const std::string text = PostgresExpression(value, context);
    return text == "minvalue" || text == "maxvalue" ? text::ToUpper(text) : text;
  };
  for (const Node* value : List(written.n_listdatums, written.listdatums))
    bound.listed.push_back(PostgresExpression(*value, context));
  if (written.n_lowerdatums > 0) bound.from = limit(*written.lowerdatums[0]);
  if (written.n_upperdatums > 0) bound.to = limit(*written.upperdatums[0]);
  return bound;
}

namespace {

bool IsSerialType(std::string_view type) {
  return type == "serial" || type == "bigserial" || type == "smallserial" || type == "serial2" || type == "serial4" ||
         type == "serial8";
}

LikeClause LikeOf(const PgQuery__TableLikeClause& clause, size_t position) {
  // The bits of the grammar's options. Tables have no compression, generated columns, statistics or storage to copy.
  constexpr uint32_t kComments = 1 << 0, kConstraints = 1 << 2, kDefaults = 1 << 3, kIdentity = 1 << 5, kIndexes = 1 << 6;
  const auto has = [&clause](uint32_t option) { return (clause.options & option) != 0; };
  return {NameOf(*clause.relation), position, has(kComments), has(kConstraints), has(kDefaults), has(kIdentity), has(kIndexes)};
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
      table->like.push_back(LikeOf(*element->table_like_clause, table->columns.size()));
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
  CheckTablespace(statement.tablespacename, context);
  if (statement.partbound != nullptr) {
    table->partition_of = NameOf(*statement.inh_relations[0]->range_var);
    table->bound = BoundOf(*statement.partbound, context);
    if (!table->columns.empty()) Unsupported("PARTITION OF with options for columns", context, "Use ALTER TABLE afterwards.");
  } else if (statement.n_inh_relations > 0) {
    Unsupported("INHERITS", context, "LIKE copies the columns of another table.");
  }
  if (statement.of_typename != nullptr) context->RefuseFeature("CREATE TABLE ... OF a type is not supported; list the columns");
  if (const PgQuery__PartitionSpec* const partition = statement.partspec; partition != nullptr) {
    const std::string strategy = partition->strategy;
    table->is_partitioned_by_range = strategy == "range";
    if (strategy == "hash") {
      context->RefuseFeature("PARTITION BY HASH is not supported; partition by the values of a column with PARTITION BY LIST",
                             partition->location);
    } else if (strategy != "range" && strategy != "list") {
      context->Refuse(sqlstate::kInvalidParameter, "unrecognized partitioning strategy \"" + strategy + "\"");
    }
    for (const Node* part : List(partition->n_part_params, partition->part_params)) {
      if (part->partition_elem->name[0] == '\0') {
        context->RefuseFeature("only columns can partition a table; add a column with the value of the expression",
                               partition->location);
      }
      CheckCollation(List(part->partition_elem->n_collation, part->partition_elem->collation), context);
      if (part->partition_elem->n_opclass > 0) Unsupported("an operator class in a partition key", context);
      table->partition_by.emplace_back(part->partition_elem->name);
    }
  }
  table->options = OptionsOf(List(statement.n_options, statement.options));
  if (statement.access_method[0] != '\0') table->options.emplace_back("format", statement.access_method);
}

}  // namespace

CheckConstraint CheckOf(const PgQuery__Constraint& constraint, TranslationContext* context) {
  return {constraint.conname, PostgresExpression(*constraint.raw_expr, context)};
}

KeyConstraint KeyOf(const PgQuery__Constraint& constraint) {
  return {constraint.conname,
          StringsOf(List(constraint.n_keys, constraint.keys)),
          constraint.contype == PG_QUERY__CONSTR_TYPE__CONSTR_PRIMARY,
          StringsOf(List(constraint.n_including, constraint.including)),
          constraint.nulls_not_distinct != 0,
          constraint.indexname};
}

ColumnDefinition ColumnOf(const PgQuery__ColumnDef& definition, CreateTable* table, TranslationContext* context) {
  ColumnDefinition column{.name = definition.colname, .not_null = definition.is_not_null != 0};
  // CREATE TABLE ... (a WITH OPTIONS ...) has columns without a type.
  if (definition.type_name != nullptr) column.declared = PostgresType(*definition.type_name);
  if (const size_t bounds = column.declared.find('[');
      bounds != std::string::npos && IsSerialType(column.declared.substr(0, bounds)))
    Unsupported("an array of serial", context);
  if (IsSerialType(column.declared)) {
    column.not_null = true;
    column.numbers.emplace();
  }
  if (const auto* const collate = definition.coll_clause) CheckCollation(List(collate->n_collname, collate->collname), context);
  if (definition.n_fdwoptions > 0 && !context->allows_column_options) Unsupported("OPTIONS of a column", context);
  bool is_nullable = false;
  int defaults = column.numbers ? 1 : 0;
  for (const Node* node : List(definition.n_constraints, definition.constraints)) {
    const PgQuery__Constraint& constraint = *node->constraint;
    if (constraint.contype == PG_QUERY__CONSTR_TYPE__CONSTR_DEFAULT ||
        constraint.contype == PG_QUERY__CONSTR_TYPE__CONSTR_IDENTITY)
      ++defaults;
    switch (constraint.contype) {
      case PG_QUERY__CONSTR_TYPE__CONSTR_NULL: is_nullable = true; break;
      case PG_QUERY__CONSTR_TYPE__CONSTR_NOTNULL: column.not_null = true; break;
      case PG_QUERY__CONSTR_TYPE__CONSTR_DEFAULT: column.default_text = PostgresExpression(*constraint.raw_expr, context); break;
      case PG_QUERY__CONSTR_TYPE__CONSTR_IDENTITY:
        column.not_null = true;
        column.numbers = OptionsOf(List(constraint.n_options, constraint.options));
        column.identity = constraint.generated_when[0];
        break;
      case PG_QUERY__CONSTR_TYPE__CONSTR_GENERATED:
        context->RefuseFeature("GENERATED columns are not supported; compute the value in a view or while inserting",
                               constraint.location);
        break;
      default: AddConstraint(constraint, column.name, table, context);
    }
  }
  if (is_nullable && column.not_null)
    context->Refuse(sqlstate::kSyntaxError, "conflicting NULL/NOT NULL declarations for column \"" + column.name + "\"");
  if (defaults > 1)
    context->Refuse(sqlstate::kSyntaxError, "multiple default values specified for column \"" + column.name + "\"");
  return column;
}

TranslatedStatement CreateTableStatement(const PgQuery__CreateStmt& statement, TranslationContext* context) {
  CreateTable table;
  ReadCreateTable(statement, &table, context);
  return {"CREATE TABLE", std::move(table)};
}

TranslatedStatement CreateForeignTableStatement(const Node& node, TranslationContext* context) {
  const PgQuery__CreateForeignTableStmt& statement = *node.create_foreign_table_stmt;
  const bool is_remote = std::string_view(statement.servername) != "dfs";
  context->allows_column_options = is_remote;
  CreateTable table;
  ReadCreateTable(*statement.base_stmt, &table, context);
  if (is_remote) return ObjectStatementOf("CREATE FOREIGN TABLE", RemoteStatement{&node, std::move(table)});
  for (auto& option : OptionsOf(List(statement.n_options, statement.options))) table.options.push_back(std::move(option));
  if (std::ranges::count(table.options, "location", &Options::value_type::first) == 0)
    context->Refuse(sqlstate::kInvalidTableDefinition, "a foreign table needs OPTIONS (location 'dfs:///path')");
  return {"CREATE FOREIGN TABLE", std::move(table)};
}

TranslatedStatement CreateTableAsStatement(const PgQuery__CreateTableAsStmt& statement, TranslationContext* context) {
  const PgQuery__IntoClause& into = *statement.into;
  CheckTablespace(into.table_space_name, context);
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
  if (statement.objtype == PG_QUERY__OBJECT_TYPE__OBJECT_MATVIEW) {
    table.view_text = PostgresText(*statement.query, context);
    if (HighestParameter(table.view_text) > 0) Unsupported("a materialized view with parameters", context);
  }
  return {"SELECT", std::move(table)};
}

}  // namespace tusk::sql::dialect
