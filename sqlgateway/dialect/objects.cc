#include <utility>

#include "sqlgateway/dialect/indexes.h"
#include "sqlgateway/dialect/statements.h"

namespace tusk::sql::dialect {
namespace {

ObjectKind KindOfObject(PgQuery__ObjectType type) {
  switch (type) {
    case PG_QUERY__OBJECT_TYPE__OBJECT_TABLE:
    case PG_QUERY__OBJECT_TYPE__OBJECT_FOREIGN_TABLE: return ObjectKind::kTable;
    case PG_QUERY__OBJECT_TYPE__OBJECT_VIEW: return ObjectKind::kView;
    case PG_QUERY__OBJECT_TYPE__OBJECT_SEQUENCE: return ObjectKind::kSequence;
    case PG_QUERY__OBJECT_TYPE__OBJECT_SCHEMA: return ObjectKind::kSchema;
    case PG_QUERY__OBJECT_TYPE__OBJECT_COLUMN: return ObjectKind::kColumn;
    case PG_QUERY__OBJECT_TYPE__OBJECT_DATABASE: return ObjectKind::kDatabase;
    default: return ObjectKind::kOther;
  }
}

// As pg_command's tags are: what DROP names.
std::string DropTag(PgQuery__ObjectType type) {
  switch (type) {
    case PG_QUERY__OBJECT_TYPE__OBJECT_TABLE: return "DROP TABLE";
    case PG_QUERY__OBJECT_TYPE__OBJECT_FOREIGN_TABLE: return "DROP FOREIGN TABLE";
    case PG_QUERY__OBJECT_TYPE__OBJECT_VIEW: return "DROP VIEW";
    case PG_QUERY__OBJECT_TYPE__OBJECT_MATVIEW: return "DROP MATERIALIZED VIEW";
    case PG_QUERY__OBJECT_TYPE__OBJECT_SCHEMA: return "DROP SCHEMA";
    case PG_QUERY__OBJECT_TYPE__OBJECT_INDEX: return "DROP INDEX";
    case PG_QUERY__OBJECT_TYPE__OBJECT_SEQUENCE: return "DROP SEQUENCE";
    case PG_QUERY__OBJECT_TYPE__OBJECT_FUNCTION: return "DROP FUNCTION";
    case PG_QUERY__OBJECT_TYPE__OBJECT_TYPE: return "DROP TYPE";
    case PG_QUERY__OBJECT_TYPE__OBJECT_EXTENSION: return "DROP EXTENSION";
    case PG_QUERY__OBJECT_TYPE__OBJECT_TRIGGER: return "DROP TRIGGER";
    default: return "DROP";
  }
}

// A list of strings, a single one, or a RangeVar.
Name NameOfObject(const Node* node) {
  if (node == nullptr) return {};
  if (node->node_case == PG_QUERY__NODE__NODE_LIST) return NameOf(List(node->list->n_items, node->list->items));
  if (node->node_case == PG_QUERY__NODE__NODE_RANGE_VAR) return NameOf(*node->range_var);
  return {"", std::string(StringOf(node))};
}

}  // namespace

TranslatedStatement CreateViewStatement(const PgQuery__ViewStmt& statement, TranslationContext* context) {
  CreateView view{.name = NameOf(*statement.view),
                  .replace = statement.replace != 0,
                  .temporary = std::string_view(statement.view->relpersistence) == "t"};
  view.columns = StringsOf(List(statement.n_aliases, statement.aliases));
  view.text = PostgresText(*statement.query, context);
  if (statement.with_check_option > PG_QUERY__VIEW_CHECK_OPTION__NO_CHECK_OPTION)
    context->RefuseFeature("WITH CHECK OPTION is not supported: views are for reading");
  for (const auto& [name, value] : OptionsOf(List(statement.n_options, statement.options))) {
    if (name.starts_with("security_") && value != "false" && value != "off")
      context->RefuseFeature("the view option " + name + " is not supported");
  }
  return {"CREATE VIEW", std::move(view)};
}

TranslatedStatement CreateSchemaStatement(const PgQuery__CreateSchemaStmt& statement, TranslationContext* context) {
  if (statement.n_schema_elts > 0)
    context->RefuseFeature("CREATE SCHEMA with tables in it is not supported; create them with statements of their own");
  std::string name = statement.schemaname;
  if (name.empty() && statement.authrole != nullptr) name = RoleName(*statement.authrole);
  return {"CREATE SCHEMA", CreateSchema{std::move(name), statement.if_not_exists != 0,
                                        statement.authrole == nullptr ? "" : RoleName(*statement.authrole)}};
}

TranslatedStatement DropStatement(const PgQuery__DropStmt& statement, TranslationContext* context) {
  if (statement.remove_type == PG_QUERY__OBJECT_TYPE__OBJECT_POLICY)
    context->RefuseFeature("DROP POLICY is not supported: there is no row-level security");
  Drop drop{.kind = KindOfObject(statement.remove_type), .if_exists = statement.missing_ok != 0};
  drop.cascade = statement.behavior == PG_QUERY__DROP_BEHAVIOR__DROP_CASCADE;
  for (const Node* object : List(statement.n_objects, statement.objects)) drop.names.push_back(NameOfObject(object));
  if (statement.remove_type != PG_QUERY__OBJECT_TYPE__OBJECT_INDEX) return {DropTag(statement.remove_type), std::move(drop)};
  DropObjects indexes{.if_exists = drop.if_exists, .cascade = drop.cascade};
  for (const Name& name : drop.names) indexes.objects.push_back({name});
  return ObjectStatementOf("DROP INDEX", std::move(indexes));
}

TranslatedStatement CommentStatement(const PgQuery__CommentStmt& statement, TranslationContext*) {
  Comment comment{.kind = KindOfObject(statement.objtype), .name = NameOfObject(statement.object)};
  if (comment.kind == ObjectKind::kColumn) {
    const PgQuery__List& names = *statement.object->list;
    comment.column = StringOf(names.items[names.n_items - 1]);
    comment.name = NameOf(List(names.n_items - 1, names.items));
  }
  // The message has no difference between IS NULL and IS '': both take the comment away, as in PostgreSQL.
  if (statement.comment[0] != '\0') comment.text = statement.comment;
  return {"COMMENT", std::move(comment)};
}

TranslatedStatement GrantStatement(const PgQuery__GrantStmt& statement, TranslationContext* context) {
  Grant grant{.grant = statement.is_grant != 0, .kind = KindOfObject(statement.objtype)};
  if (grant.kind != ObjectKind::kTable && grant.kind != ObjectKind::kSequence && grant.kind != ObjectKind::kSchema) {
    context->RefuseFeature(std::string(statement.is_grant ? "GRANT" : "REVOKE") +
                           " is supported only on tables, views, sequences and schemas");
    return {};
  }
  if (statement.grantor != nullptr)
    context->RefuseFeature("GRANTED BY is not supported; the owner is the grantor of every privilege");
  grant.all_in_schema = statement.targtype == PG_QUERY__GRANT_TARGET_TYPE__ACL_TARGET_ALL_IN_SCHEMA;
  for (const Node* node : List(statement.n_privileges, statement.privileges)) {
    const PgQuery__AccessPriv& privilege = *node->access_priv;
    if (privilege.priv_name[0] != '\0') grant.privileges.emplace_back(privilege.priv_name);
    for (std::string& column : StringsOf(List(privilege.n_cols, privilege.cols))) grant.columns.push_back(std::move(column));
  }
  for (const Node* object : List(statement.n_objects, statement.objects)) grant.names.push_back(NameOfObject(object));
  for (const Node* user : List(statement.n_grantees, statement.grantees)) grant.users.push_back(RoleName(*user->role_spec));
  if (statement.grant_option)
    context->RefuseFeature("WITH GRANT OPTION is not supported; whoever owns an object grants rights on it");
  if (grant.kind != ObjectKind::kTable && !grant.columns.empty())
    context->Refuse("0LP01", "column privileges are only valid for relations");
  return {statement.is_grant ? "GRANT" : "REVOKE", std::move(grant)};
}

}  // namespace tusk::sql::dialect
