#include <utility>

#include "sqlgateway/language/dialect/indexes.h"
#include "sqlgateway/language/dialect/statements.h"
#include "sqlgateway/language/dialect/unsupported.h"
#include "sqlgateway/language/dialect/user_objects.h"

namespace tusk::sql::dialect {

namespace {

// Statements about these are in object_statements.h.
bool IsNamedByObjectName(ObjectKind kind) {
  return kind == ObjectKind::kIndex || kind == ObjectKind::kType || kind == ObjectKind::kDomain || kind == ObjectKind::kFunction;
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
    if (name != "security_barrier" && name != "security_invoker" && name != "check_option")
      context->Refuse(sqlstate::kInvalidParameter, "unrecognized parameter \"" + name + "\"");
    if (value != "false" && value != "off") Unsupported("the view option " + name, context);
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
  const std::string tag = "DROP " + KeywordsOf(statement.remove_type);
  DropObjects drop{KindOfObject(statement.remove_type),
                   {},
                   statement.missing_ok != 0,
                   statement.behavior == PG_QUERY__DROP_BEHAVIOR__DROP_CASCADE};
  if (drop.kind == ObjectKind::kOther) return Unsupported(tag, context);
  for (const Node* object : List(statement.n_objects, statement.objects)) drop.objects.push_back(ObjectNameOf(object));
  if (IsNamedByObjectName(drop.kind)) return ObjectStatementOf(tag, std::move(drop));
  Drop relations{drop.kind, {}, drop.if_exists, drop.cascade};
  for (const ObjectName& object : drop.objects) relations.names.push_back(object.name);
  return {tag, std::move(relations)};
}

TranslatedStatement CommentStatement(const PgQuery__CommentStmt& statement, TranslationContext* context) {
  const ObjectKind kind = KindOfObject(statement.objtype);
  // Dumps have these, and nothing depends on them.
  if (kind == ObjectKind::kDatabase || statement.objtype == PG_QUERY__OBJECT_TYPE__OBJECT_EXTENSION)
    return {"COMMENT", Nothing{"COMMENT ON " + KeywordsOf(statement.objtype) + " is not stored"}};
  if (kind == ObjectKind::kOther) return Unsupported("COMMENT ON " + KeywordsOf(statement.objtype), context);
  const ObjectName object = ObjectNameOf(statement.object);
  if (IsNamedByObjectName(kind))
    return ObjectStatementOf("COMMENT", AlterObject{kind, object, AlterObject::Change::kComment, statement.comment});
  Comment comment{kind, object.name};
  if (kind == ObjectKind::kColumn || kind == ObjectKind::kConstraint) {
    const PgQuery__List& names = *statement.object->list;
    if (names.n_items < 2) context->Refuse(sqlstate::kSyntaxError, "column name must be qualified");
    comment.column = StringOf(names.items[names.n_items - 1]);
    comment.name = NameOf(List(names.n_items - 1, names.items));
  }
  // The message has no difference between IS NULL and IS '': both take the comment away, as in PostgreSQL.
  if (statement.comment[0] != '\0') comment.text = statement.comment;
  return {"COMMENT", std::move(comment)};
}

TranslatedStatement LabelStatement(const PgQuery__SecLabelStmt& statement, TranslationContext* context) {
  const ObjectKind kind = KindOfObject(statement.objtype);
  if (std::string_view(statement.provider) != "tusk" || (kind != ObjectKind::kSchema && kind != ObjectKind::kView))
    return Unsupported("SECURITY LABEL", context);
  return {"SECURITY LABEL",
          Comment{.kind = kind, .name = ObjectNameOf(statement.object).name, .text = statement.label, .is_label = true}};
}

TranslatedStatement GrantStatement(const PgQuery__GrantStmt& statement, TranslationContext* context) {
  Grant grant{.grant = statement.is_grant != 0, .kind = KindOfObject(statement.objtype)};
  if (grant.kind != ObjectKind::kTable && grant.kind != ObjectKind::kSequence && grant.kind != ObjectKind::kSchema) {
    return Unsupported((statement.is_grant ? "GRANT ON " : "REVOKE ON ") + KeywordsOf(statement.objtype), context,
                       "Privileges are granted on tables, views, sequences, schemas, servers and wrappers.");
  }
  if (statement.grantor != nullptr)
    context->RefuseFeature("GRANTED BY is not supported; the owner is the grantor of every privilege");
  grant.all_in_schema = statement.targtype == PG_QUERY__GRANT_TARGET_TYPE__ACL_TARGET_ALL_IN_SCHEMA;
  bool is_select_on_columns = true;
  for (const Node* node : List(statement.n_privileges, statement.privileges)) {
    const PgQuery__AccessPriv& privilege = *node->access_priv;
    // `privileges` are those on whole objects, and `columns` get SELECT.
    if (privilege.n_cols == 0) grant.privileges.emplace_back(privilege.priv_name);
    is_select_on_columns &= privilege.n_cols == 0 || std::string_view(privilege.priv_name) == "select";
    for (std::string& column : StringsOf(List(privilege.n_cols, privilege.cols))) grant.columns.push_back(std::move(column));
  }
  for (const Node* object : List(statement.n_objects, statement.objects)) grant.names.push_back(ObjectNameOf(object).name);
  for (const Node* user : List(statement.n_grantees, statement.grantees)) grant.users.push_back(RoleName(*user->role_spec));
  if (statement.grant_option)
    context->RefuseFeature("WITH GRANT OPTION is not supported; whoever owns an object grants rights on it");
  if (grant.kind != ObjectKind::kTable && !grant.columns.empty())
    context->Refuse("0LP01", "column privileges are only valid for relations");
  else if (!is_select_on_columns && statement.targtype != PG_QUERY__GRANT_TARGET_TYPE__ACL_TARGET_DEFAULTS)
    context->RefuseFeature("single columns can be read or not: only SELECT is granted on them");
  return {statement.is_grant ? "GRANT" : "REVOKE", std::move(grant)};
}

TranslatedStatement DefaultPrivilegesStatement(const PgQuery__AlterDefaultPrivilegesStmt& statement,
                                               TranslationContext* context) {
  const PgQuery__ObjectType type = statement.action->objtype;
  if (type == PG_QUERY__OBJECT_TYPE__OBJECT_FUNCTION || type == PG_QUERY__OBJECT_TYPE__OBJECT_TYPE) {
    return Unsupported("ALTER DEFAULT PRIVILEGES ON " + KeywordsOf(type) + "S", context,
                       "Everybody may use all functions and types.");
  }
  TranslatedStatement action = GrantStatement(*statement.action, context);
  const Grant* const grant = std::get_if<Grant>(&action.body);
  if (grant == nullptr) return action;
  if (!grant->columns.empty()) context->Refuse("0LP01", "default privileges cannot be set for columns");
  AlterDefaultPrivileges alter{.grant = *grant};
  for (const Node* node : List(statement.n_options, statement.options)) {
    const bool are_roles = std::string_view(node->def_elem->defname) == "roles";
    std::vector<std::string>& names = are_roles ? alter.roles : alter.schemas;
    if (!names.empty()) context->Refuse("42601", "conflicting or redundant options");
    const PgQuery__List& list = *node->def_elem->arg->list;
    for (const Node* item : List(list.n_items, list.items))
      names.push_back(are_roles ? RoleName(*item->role_spec) : std::string(StringOf(item)));
  }
  return ObjectStatementOf("ALTER DEFAULT PRIVILEGES", std::move(alter));
}

}  // namespace tusk::sql::dialect
