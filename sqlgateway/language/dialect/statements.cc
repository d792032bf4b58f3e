#include "sqlgateway/language/dialect/statements.h"

#include <utility>

#include "common/text/ascii.h"
#include "sqlgateway/language/dialect/indexes.h"
#include "sqlgateway/language/dialect/remote_statements.h"
#include "sqlgateway/language/dialect/unsupported.h"
#include "sqlgateway/language/dialect/user_objects.h"

namespace tusk::sql::dialect {

std::string PostgresExpression(const Node& expression, TranslationContext* context) {
  Writer writer(context);
  writer.Expression(expression);
  return writer.Take();
}

std::string PostgresText(const Node& query, TranslationContext* context) {
  Writer writer(context);
  writer.Query(query);
  return writer.Take();
}

Query QueryOf(const Node& query) { return {.syntax = &query}; }

std::string OptionValue(const Node* value) {
  if (value == nullptr) return "true";
  switch (value->node_case) {
    case PG_QUERY__NODE__NODE_STRING: return value->string->sval;
    case PG_QUERY__NODE__NODE_INTEGER: return std::to_string(value->integer->ival);
    case PG_QUERY__NODE__NODE_FLOAT: return value->float_->fval;
    case PG_QUERY__NODE__NODE_BOOLEAN: return value->boolean->boolval ? "true" : "false";
    case PG_QUERY__NODE__NODE_A_CONST:
      switch (value->a_const->val_case) {
        case PG_QUERY__A__CONST__VAL_IVAL: return std::to_string(value->a_const->ival->ival);
        case PG_QUERY__A__CONST__VAL_FVAL: return value->a_const->fval->fval;
        case PG_QUERY__A__CONST__VAL_BOOLVAL: return value->a_const->boolval->boolval ? "true" : "false";
        case PG_QUERY__A__CONST__VAL_SVAL: return value->a_const->sval->sval;
        default: return "";
      }
    case PG_QUERY__NODE__NODE_TYPE_NAME:
      return std::string(SystemNameOf(List(value->type_name->n_names, value->type_name->names)).name);
    case PG_QUERY__NODE__NODE_TYPE_CAST:  // Only SET TIME ZONE INTERVAL '...' has a cast.
      return "INTERVAL '" + OptionValue(value->type_cast->arg) + "'";
    case PG_QUERY__NODE__NODE_A_STAR: return "*";
    case PG_QUERY__NODE__NODE_LIST: {
      std::string lines;
      for (const Node* item : List(value->list->n_items, value->list->items))
        lines += (lines.empty() ? "" : "\n") + OptionValue(item);
      return lines;
    }
    default: return "";
  }
}

Options OptionsOf(Nodes definitions) {
  Options options;
  for (const Node* node : definitions) {
    std::string name = node->def_elem->defname;
    if (std::string_view(node->def_elem->defnamespace) == "delta") name.insert(0, "delta.");
    options.emplace_back(text::ToLower(name), OptionValue(node->def_elem->arg));
  }
  return options;
}

std::string RoleName(const PgQuery__RoleSpec& role) {
  switch (role.roletype) {
    case PG_QUERY__ROLE_SPEC_TYPE__ROLESPEC_CSTRING: return role.rolename;
    case PG_QUERY__ROLE_SPEC_TYPE__ROLESPEC_PUBLIC: return "public";
    case PG_QUERY__ROLE_SPEC_TYPE__ROLESPEC_SESSION_USER: return "session_user";
    default: return "current_user";
  }
}

TranslatedStatement TranslateStatement(const Node& node, TranslationContext* context) {
  const auto nothing = [](std::string tag, std::string notice = {}) {
    return TranslatedStatement{std::move(tag), Nothing{std::move(notice)}};
  };
  if (std::string tag = RemoteStatementTag(node); !tag.empty()) return ObjectStatementOf(std::move(tag), RemoteStatement{&node});
  switch (node.node_case) {
    case PG_QUERY__NODE__NODE_SELECT_STMT: {
      Query query = QueryOf(node);
      const PgQuery__SelectStmt* select = node.select_stmt;
      while (select->larg != nullptr) select = select->larg;
      if (select->into_clause == nullptr) return {"SELECT", std::move(query)};
      query.into = NameOf(*select->into_clause->rel);
      query.into_temporary = std::string_view(select->into_clause->rel->relpersistence) == "t";
      return {"SELECT", std::move(query)};
    }
    case PG_QUERY__NODE__NODE_INSERT_STMT: return {"INSERT", Insert{.table = NameOf(*node.insert_stmt->relation)}};
    case PG_QUERY__NODE__NODE_UPDATE_STMT: return {"UPDATE", Update{.table = NameOf(*node.update_stmt->relation)}};
    case PG_QUERY__NODE__NODE_DELETE_STMT: return {"DELETE", Delete{.table = NameOf(*node.delete_stmt->relation)}};
    case PG_QUERY__NODE__NODE_MERGE_STMT: return {"MERGE", Merge{.table = NameOf(*node.merge_stmt->relation)}};
    case PG_QUERY__NODE__NODE_COPY_STMT: return CopyStatement(*node.copy_stmt, context);
    case PG_QUERY__NODE__NODE_TRUNCATE_STMT: {
      Truncate truncate{.restart = node.truncate_stmt->restart_seqs != 0,
                        .cascade = node.truncate_stmt->behavior == PG_QUERY__DROP_BEHAVIOR__DROP_CASCADE};
      for (const Node* table : List(node.truncate_stmt->n_relations, node.truncate_stmt->relations))
        truncate.tables.push_back(NameOf(*table->range_var));
      return {"TRUNCATE TABLE", std::move(truncate)};
    }

    case PG_QUERY__NODE__NODE_CREATE_STMT: return CreateTableStatement(*node.create_stmt, context);
    case PG_QUERY__NODE__NODE_CREATE_FOREIGN_TABLE_STMT: return CreateForeignTableStatement(node, context);
    case PG_QUERY__NODE__NODE_CREATE_TABLE_AS_STMT: return CreateTableAsStatement(*node.create_table_as_stmt, context);
    case PG_QUERY__NODE__NODE_VIEW_STMT: return CreateViewStatement(*node.view_stmt, context);
    case PG_QUERY__NODE__NODE_CREATE_SEQ_STMT: {
      const PgQuery__CreateSeqStmt& create = *node.create_seq_stmt;
      return {"CREATE SEQUENCE", CreateSequence{NameOf(*create.sequence), create.if_not_exists != 0,
                                                std::string_view(create.sequence->relpersistence) == "t",
                                                OptionsOf(List(create.n_options, create.options))}};
    }
    case PG_QUERY__NODE__NODE_ALTER_SEQ_STMT: {
      const PgQuery__AlterSeqStmt& alter = *node.alter_seq_stmt;
      return {"ALTER SEQUENCE",
              AlterSequence{NameOf(*alter.sequence), alter.missing_ok != 0, OptionsOf(List(alter.n_options, alter.options))}};
    }
    case PG_QUERY__NODE__NODE_CREATE_SCHEMA_STMT: return CreateSchemaStatement(*node.create_schema_stmt, context);
    case PG_QUERY__NODE__NODE_DROP_STMT: return DropStatement(*node.drop_stmt, context);
    case PG_QUERY__NODE__NODE_ALTER_TABLE_STMT: return AlterTableStatement(*node.alter_table_stmt, context);
    case PG_QUERY__NODE__NODE_RENAME_STMT: return RenameStatement(*node.rename_stmt, context);
    case PG_QUERY__NODE__NODE_ALTER_OBJECT_SCHEMA_STMT: return SetSchemaStatement(*node.alter_object_schema_stmt, context);
    case PG_QUERY__NODE__NODE_ALTER_OWNER_STMT: return OwnerStatement(*node.alter_owner_stmt, context);
    case PG_QUERY__NODE__NODE_SEC_LABEL_STMT: return LabelStatement(*node.sec_label_stmt, context);
    case PG_QUERY__NODE__NODE_COMMENT_STMT: return CommentStatement(*node.comment_stmt, context);
    case PG_QUERY__NODE__NODE_ALTER_DEFAULT_PRIVILEGES_STMT:
      return DefaultPrivilegesStatement(*node.alter_default_privileges_stmt, context);
    case PG_QUERY__NODE__NODE_GRANT_STMT: return GrantStatement(*node.grant_stmt, context);

    case PG_QUERY__NODE__NODE_TRANSACTION_STMT: return TransactionStatement(*node.transaction_stmt, context);
    case PG_QUERY__NODE__NODE_VARIABLE_SET_STMT: return SetStatement(*node.variable_set_stmt, context);
    case PG_QUERY__NODE__NODE_VARIABLE_SHOW_STMT: return ShowStatement(*node.variable_show_stmt);
    case PG_QUERY__NODE__NODE_PREPARE_STMT: return PrepareStatement(*node.prepare_stmt, context);
    case PG_QUERY__NODE__NODE_EXECUTE_STMT: return ExecuteStatement(*node.execute_stmt, context);
    case PG_QUERY__NODE__NODE_DEALLOCATE_STMT: {
      const std::string name = node.deallocate_stmt->name;
      return {name.empty() ? "DEALLOCATE ALL" : "DEALLOCATE", Deallocate{name}};
    }
    case PG_QUERY__NODE__NODE_DECLARE_CURSOR_STMT: return DeclareCursorStatement(*node.declare_cursor_stmt, context);
    case PG_QUERY__NODE__NODE_FETCH_STMT: return FetchStatement(*node.fetch_stmt, context);
    case PG_QUERY__NODE__NODE_CLOSE_PORTAL_STMT: {
      const std::string name = node.close_portal_stmt->portalname;
      return {name.empty() ? "CLOSE CURSOR ALL" : "CLOSE CURSOR", CloseCursor{name}};
    }
    case PG_QUERY__NODE__NODE_EXPLAIN_STMT: return ExplainStatement(*node.explain_stmt, context);
    case PG_QUERY__NODE__NODE_VACUUM_STMT: return VacuumStatement(*node.vacuum_stmt, context);
    case PG_QUERY__NODE__NODE_DISCARD_STMT:
      switch (node.discard_stmt->target) {
        case PG_QUERY__DISCARD_MODE__DISCARD_ALL: return {"DISCARD ALL", Discard{}};
        case PG_QUERY__DISCARD_MODE__DISCARD_PLANS: return nothing("DISCARD PLANS");
        case PG_QUERY__DISCARD_MODE__DISCARD_SEQUENCES: return {"DISCARD SEQUENCES", Discard{Discard::What::kSequences}};
        default: return {"DISCARD TEMP", Discard{Discard::What::kTemporary}};
      }

    case PG_QUERY__NODE__NODE_LOCK_STMT: return LockStatement(*node.lock_stmt, context);
    case PG_QUERY__NODE__NODE_INDEX_STMT: return CreateIndexStatement(*node.index_stmt, context);
    case PG_QUERY__NODE__NODE_REFRESH_MAT_VIEW_STMT: {
      const PgQuery__RefreshMatViewStmt& refresh = *node.refresh_mat_view_stmt;
      return ObjectStatementOf(
          "REFRESH MATERIALIZED VIEW",
          RefreshMaterializedView{NameOf(*refresh.relation), refresh.skip_data == 0, refresh.concurrent != 0});
    }
    case PG_QUERY__NODE__NODE_CREATE_ENUM_STMT: return CreateEnumStatement(*node.create_enum_stmt);
    case PG_QUERY__NODE__NODE_ALTER_ENUM_STMT: return AlterEnumStatement(*node.alter_enum_stmt, context);
    case PG_QUERY__NODE__NODE_CREATE_DOMAIN_STMT: return CreateDomainStatement(*node.create_domain_stmt, context);
    case PG_QUERY__NODE__NODE_ALTER_DOMAIN_STMT: return AlterDomainStatement(*node.alter_domain_stmt, context);
    case PG_QUERY__NODE__NODE_CREATE_FUNCTION_STMT: return CreateFunctionStatement(*node.create_function_stmt, context);

    // Nobody listens, commits are on disk, no constraint that is checked can be deferred, and indexes have no data.
    case PG_QUERY__NODE__NODE_UNLISTEN_STMT: return nothing("UNLISTEN");
    case PG_QUERY__NODE__NODE_CHECK_POINT_STMT: return nothing("CHECKPOINT");
    case PG_QUERY__NODE__NODE_CONSTRAINTS_SET_STMT: return nothing("SET CONSTRAINTS");
    case PG_QUERY__NODE__NODE_REINDEX_STMT: return nothing("REINDEX");
    default: return UnsupportedStatement(node, context);
  }
}

}  // namespace tusk::sql::dialect
