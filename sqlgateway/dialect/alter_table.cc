#include <utility>

#include "sqlgateway/dialect/indexes.h"
#include "sqlgateway/dialect/statements.h"

namespace tusk::sql::dialect {
namespace {

using Kind = AlterAction::Kind;

ObjectKind AlteredKind(PgQuery__ObjectType type) {
  switch (type) {
    case PG_QUERY__OBJECT_TYPE__OBJECT_TABLE:
    case PG_QUERY__OBJECT_TYPE__OBJECT_FOREIGN_TABLE: return ObjectKind::kTable;
    case PG_QUERY__OBJECT_TYPE__OBJECT_VIEW: return ObjectKind::kView;
    case PG_QUERY__OBJECT_TYPE__OBJECT_SCHEMA: return ObjectKind::kSchema;
    default: return ObjectKind::kOther;
  }
}

std::string AlterTag(ObjectKind kind) {
  if (kind == ObjectKind::kSequence) return "ALTER SEQUENCE";
  return kind == ObjectKind::kView ? "ALTER VIEW" : kind == ObjectKind::kSchema ? "ALTER SCHEMA" : "ALTER TABLE";
}

AlterAction ActionOf(const PgQuery__AlterTableCmd& command, TranslationContext* context) {
  AlterAction action{.kind = Kind::kNothing, .column = command.name, .if_exists = command.missing_ok != 0};
  switch (command.subtype) {
    case PG_QUERY__ALTER_TABLE_TYPE__AT_AddColumn: {
      CreateTable constraints;  // of the column; a new one can have a check, which is an action of its own
      action.kind = Kind::kAddColumn;
      action.added = ColumnOf(*command.def->column_def, &constraints, context);
      action.column = action.added.name;
      action.if_exists = false;
      action.if_not_exists = command.missing_ok;
      if (!constraints.checks.empty() || !constraints.keys.empty() || !constraints.foreign_keys.empty())
        context->RefuseFeature(
            "a new column with CHECK, PRIMARY KEY, UNIQUE or REFERENCES is not supported; add the constraint with another ADD");
      return action;
    }
    case PG_QUERY__ALTER_TABLE_TYPE__AT_DropColumn: action.kind = Kind::kDropColumn; return action;
    case PG_QUERY__ALTER_TABLE_TYPE__AT_SetNotNull: action.kind = Kind::kSetNotNull; return action;
    case PG_QUERY__ALTER_TABLE_TYPE__AT_DropNotNull: action.kind = Kind::kDropNotNull; return action;
    case PG_QUERY__ALTER_TABLE_TYPE__AT_DropConstraint: action.kind = Kind::kDropConstraint; return action;
    case PG_QUERY__ALTER_TABLE_TYPE__AT_ColumnDefault:
      action.kind = command.def == nullptr ? Kind::kDropDefault : Kind::kSetDefault;
      if (command.def != nullptr) action.added.default_text = PostgresExpression(*command.def, context);
      return action;
    case PG_QUERY__ALTER_TABLE_TYPE__AT_AlterColumnType: {
      const PgQuery__ColumnDef& definition = *command.def->column_def;
      action.kind = Kind::kSetType;
      action.added.declared = PostgresType(*definition.type_name);
      if (definition.raw_default != nullptr) action.using_sql = PostgresExpression(*definition.raw_default, context);
      return action;
    }
    case PG_QUERY__ALTER_TABLE_TYPE__AT_AddConstraint: {
      const PgQuery__Constraint& constraint = *command.def->constraint;
      action.column = constraint.conname;
      if (constraint.contype == PG_QUERY__CONSTR_TYPE__CONSTR_CHECK) {
        action.kind = Kind::kAddCheck;
        action.check = CheckOf(constraint, context);
      } else if (constraint.contype == PG_QUERY__CONSTR_TYPE__CONSTR_PRIMARY ||
                 constraint.contype == PG_QUERY__CONSTR_TYPE__CONSTR_UNIQUE) {
        action.kind = Kind::kAddKey;
        action.key = KeyOf(constraint);
        if (constraint.deferrable || action.key.columns.empty())
          context->RefuseFeature("DEFERRABLE keys and USING INDEX are not supported", constraint.location);
      } else if (constraint.contype == PG_QUERY__CONSTR_TYPE__CONSTR_FOREIGN) {
        action.kind = Kind::kAddForeignKey;
        action.foreign_key = ForeignKeyOf(constraint, context);
      } else {
        context->RefuseFeature("EXCLUDE constraints are not supported", constraint.location);
      }
      return action;
    }
    case PG_QUERY__ALTER_TABLE_TYPE__AT_ChangeOwner:
      action.kind = Kind::kOwner;
      action.new_name = RoleName(*command.newowner);
      return action;
    case PG_QUERY__ALTER_TABLE_TYPE__AT_ResetRelOptions:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_SetRelOptions:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_GenericOptions:
      action.kind = Kind::kSetOptions;
      action.options = OptionsOf(List(command.def->list->n_items, command.def->list->items));
      if (command.subtype == PG_QUERY__ALTER_TABLE_TYPE__AT_ResetRelOptions) {
        for (auto& [name, value] : action.options) value.clear();
      }
      return action;
    case PG_QUERY__ALTER_TABLE_TYPE__AT_AttachPartition:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_DetachPartition:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_AddInherit:
      context->RefuseFeature("partitions are not attached by hand; a table with PARTITION BY makes them itself");
      return action;
    case PG_QUERY__ALTER_TABLE_TYPE__AT_EnableRowSecurity:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_ForceRowSecurity:
      context->RefuseFeature("ROW LEVEL SECURITY is not supported", -1, "Grant SELECT on a view that has the permitted rows.");
      return action;
    case PG_QUERY__ALTER_TABLE_TYPE__AT_AddIdentity:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_SetIdentity:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_DropIdentity:
      context->RefuseFeature("adding, changing or dropping the IDENTITY of a column is not supported");
      return action;
    case PG_QUERY__ALTER_TABLE_TYPE__AT_ValidateConstraint:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_AlterConstraint:
      context->RefuseFeature("VALIDATE CONSTRAINT and ALTER CONSTRAINT are not supported");
      return action;
    // The others tune PostgreSQL's storage, or switch triggers and rules, of which there are none.
    default: return action;
  }
}

AlterTable OneAction(ObjectKind kind, Name name, bool if_exists, AlterAction action) {
  AlterTable alter{.kind = kind, .name = std::move(name), .if_exists = if_exists};
  alter.actions.push_back(std::move(action));
  return alter;
}

}  // namespace

TranslatedStatement AlterTableStatement(const PgQuery__AlterTableStmt& statement, TranslationContext* context) {
  AlterTable alter{
      .kind = AlteredKind(statement.objtype), .name = NameOf(*statement.relation), .if_exists = statement.missing_ok != 0};
  if (statement.objtype == PG_QUERY__OBJECT_TYPE__OBJECT_SEQUENCE) alter.kind = ObjectKind::kSequence;
  if (alter.kind == ObjectKind::kOther) {
    context->RefuseFeature("ALTER INDEX supports only RENAME, and ALTER TYPE and ALTER MATERIALIZED VIEW are not supported");
    return {};
  }
  for (const Node* command : List(statement.n_cmds, statement.cmds))
    alter.actions.push_back(ActionOf(*command->alter_table_cmd, context));
  return {AlterTag(alter.kind), std::move(alter)};
}

TranslatedStatement RenameStatement(const PgQuery__RenameStmt& statement, TranslationContext* context) {
  if (statement.rename_type == PG_QUERY__OBJECT_TYPE__OBJECT_SCHEMA) {
    return {"ALTER SCHEMA", OneAction(ObjectKind::kSchema, {"", statement.subname}, false,
                                      {.kind = Kind::kRename, .new_name = statement.newname})};
  }
  if (statement.rename_type == PG_QUERY__OBJECT_TYPE__OBJECT_INDEX) {
    return ObjectStatementOf(
        "ALTER INDEX",
        AlterObject{.object = {NameOf(*statement.relation)}, .value = statement.newname, .if_exists = statement.missing_ok != 0});
  }
  const bool column = statement.rename_type == PG_QUERY__OBJECT_TYPE__OBJECT_COLUMN;
  const ObjectKind kind = AlteredKind(column ? statement.relation_type : statement.rename_type);
  if (kind == ObjectKind::kOther || statement.relation == nullptr) {
    context->RefuseFeature("only tables, views, schemas and columns can be renamed");
    return {};
  }
  AlterAction action{.kind = column ? Kind::kRenameColumn : Kind::kRename,
                     .column = column ? statement.subname : "",
                     .new_name = statement.newname};
  return {AlterTag(kind), OneAction(kind, NameOf(*statement.relation), statement.missing_ok, std::move(action))};
}

TranslatedStatement SetSchemaStatement(const PgQuery__AlterObjectSchemaStmt& statement, TranslationContext* context) {
  const ObjectKind kind = AlteredKind(statement.object_type);
  if (kind == ObjectKind::kOther || statement.relation == nullptr) {
    context->RefuseFeature("only tables and views can move to another schema");
    return {};
  }
  return {AlterTag(kind), OneAction(kind, NameOf(*statement.relation), statement.missing_ok,
                                    {.kind = Kind::kSetSchema, .new_name = statement.newschema})};
}

TranslatedStatement OwnerStatement(const PgQuery__AlterOwnerStmt& statement, TranslationContext* context) {
  const AlterAction action{.kind = Kind::kOwner, .new_name = RoleName(*statement.newowner)};
  if (statement.object_type == PG_QUERY__OBJECT_TYPE__OBJECT_SCHEMA) {
    return {"ALTER SCHEMA", OneAction(ObjectKind::kSchema, {"", std::string(StringOf(statement.object))}, false, action)};
  }
  context->RefuseFeature("only tables, views and schemas have owners");
  return {};
}

}  // namespace tusk::sql::dialect
