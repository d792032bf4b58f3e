#include <utility>

#include "sqlgateway/language/dialect/indexes.h"
#include "sqlgateway/language/dialect/statements.h"
#include "sqlgateway/language/dialect/unsupported.h"
#include "sqlgateway/language/dialect/user_objects.h"

namespace tusk::sql::dialect {
namespace {

using ActionKind = AlterAction::Kind;

bool IsRelationKind(ObjectKind kind) {
  return kind == ObjectKind::kTable || kind == ObjectKind::kView || kind == ObjectKind::kSequence ||
         kind == ObjectKind::kMaterializedView;
}

bool IsUserObjectKind(ObjectKind kind) {
  return kind == ObjectKind::kType || kind == ObjectKind::kDomain || kind == ObjectKind::kFunction;
}

void AddConstraintActions(const CreateTable& constraints, std::vector<AlterAction>* actions) {
  for (const CheckConstraint& check : constraints.checks) actions->push_back({.kind = ActionKind::kAddCheck, .check = check});
  for (const KeyConstraint& key : constraints.keys) actions->push_back({.kind = ActionKind::kAddKey, .key = key});
  for (const ForeignKeyConstraint& key : constraints.foreign_keys)
    actions->push_back({.kind = ActionKind::kAddForeignKey, .foreign_key = key});
}

// The constraints of a new column become actions of their own.
void AddColumnActions(const PgQuery__AlterTableCmd& command, std::vector<AlterAction>* actions, TranslationContext* context) {
  CreateTable constraints;
  const ColumnDefinition column = ColumnOf(*command.def->column_def, &constraints, context);
  actions->push_back(
      {.kind = ActionKind::kAddColumn, .column = column.name, .added = column, .if_not_exists = command.missing_ok != 0});
  const size_t count = actions->size();
  AddConstraintActions(constraints, actions);
  if (command.missing_ok && actions->size() > count)
    Unsupported("ADD COLUMN IF NOT EXISTS with a constraint", context, "Add the constraint with another statement.");
}

AlterAction ActionOf(const PgQuery__AlterTableCmd& command, TranslationContext* context) {
  AlterAction action{.kind = ActionKind::kNothing,
                     .column = command.name,
                     .if_exists = command.missing_ok != 0,
                     .cascade = command.behavior == PG_QUERY__DROP_BEHAVIOR__DROP_CASCADE};
  const auto refuse = [&](const std::string& what, std::string hint = {}) {
    Unsupported(what, context, std::move(hint));
    return action;
  };
  const auto missing = [&](const std::string& what) {
    context->Refuse(sqlstate::kUndefinedObject, what + " \"" + action.column + "\" does not exist");
    return action;
  };
  switch (command.subtype) {
    case PG_QUERY__ALTER_TABLE_TYPE__AT_DropColumn: action.kind = ActionKind::kDropColumn; return action;
    case PG_QUERY__ALTER_TABLE_TYPE__AT_SetNotNull: action.kind = ActionKind::kSetNotNull; return action;
    case PG_QUERY__ALTER_TABLE_TYPE__AT_DropNotNull: action.kind = ActionKind::kDropNotNull; return action;
    case PG_QUERY__ALTER_TABLE_TYPE__AT_DropConstraint: action.kind = ActionKind::kDropConstraint; return action;
    case PG_QUERY__ALTER_TABLE_TYPE__AT_ColumnDefault:
      action.kind = command.def == nullptr ? ActionKind::kDropDefault : ActionKind::kSetDefault;
      if (command.def != nullptr) action.added.default_text = PostgresExpression(*command.def, context);
      return action;
    case PG_QUERY__ALTER_TABLE_TYPE__AT_AlterColumnType: {
      const PgQuery__ColumnDef& definition = *command.def->column_def;
      action.kind = ActionKind::kSetType;
      if (const auto* const collate = definition.coll_clause)
        CheckCollation(List(collate->n_collname, collate->collname), context);
      action.added.declared = PostgresType(*definition.type_name);
      if (definition.raw_default != nullptr) action.using_sql = PostgresExpression(*definition.raw_default, context);
      return action;
    }
    case PG_QUERY__ALTER_TABLE_TYPE__AT_ValidateConstraint: action.kind = ActionKind::kValidateConstraint; return action;
    case PG_QUERY__ALTER_TABLE_TYPE__AT_ChangeOwner:
      action.kind = ActionKind::kOwner;
      action.new_name = RoleName(*command.newowner);
      return action;
    case PG_QUERY__ALTER_TABLE_TYPE__AT_ResetRelOptions:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_SetRelOptions:
      action.kind = ActionKind::kSetOptions;
      action.options = OptionsOf(List(command.def->list->n_items, command.def->list->items));
      // Other engines read a table's properties, so their names stay as they were written.
      for (size_t i = 0; i < action.options.size(); ++i) {
        const PgQuery__DefElem& written = *command.def->list->items[i]->def_elem;
        const std::string prefix = written.defnamespace;
        action.options[i].first = (prefix.empty() || prefix == "tusk" ? "" : prefix + ".") + written.defname;
        if (command.subtype == PG_QUERY__ALTER_TABLE_TYPE__AT_ResetRelOptions) action.options[i].second.clear();
      }
      return action;
    case PG_QUERY__ALTER_TABLE_TYPE__AT_AttachPartition:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_DetachPartition: {
      const PgQuery__PartitionCmd& partition = *command.def->partition_cmd;
      action.kind = command.subtype == PG_QUERY__ALTER_TABLE_TYPE__AT_AttachPartition ? ActionKind::kAttachPartition
                                                                                      : ActionKind::kDetachPartition;
      action.partition = NameOf(*partition.name);
      if (partition.bound != nullptr) action.bound = BoundOf(*partition.bound, context);
      return action;
    }
    case PG_QUERY__ALTER_TABLE_TYPE__AT_AddIdentity:
      action.kind = ActionKind::kAddIdentity;
      action.added.identity = command.def->constraint->generated_when[0];
      action.options = OptionsOf(List(command.def->constraint->n_options, command.def->constraint->options));
      return action;
    case PG_QUERY__ALTER_TABLE_TYPE__AT_SetIdentity:
      action.kind = ActionKind::kSetIdentity;
      for (auto& option : OptionsOf(List(command.def->list->n_items, command.def->list->items))) {
        if (option.first == "generated") {
          action.added.identity = option.second == std::to_string(int{'a'}) ? 'a' : 'd';
        } else {
          action.options.push_back(std::move(option));
        }
      }
      return action;
    case PG_QUERY__ALTER_TABLE_TYPE__AT_DropIdentity: action.kind = ActionKind::kDropIdentity; return action;

    // These tune PostgreSQL's storage, planner or replication, or switch off what Tusk does not have. No result depends on them.
    case PG_QUERY__ALTER_TABLE_TYPE__AT_SetStatistics:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_SetOptions:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_ResetOptions:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_SetStorage:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_SetCompression: return action;
    case PG_QUERY__ALTER_TABLE_TYPE__AT_SetTableSpace: CheckTablespace(command.name, context); [[fallthrough]];
    case PG_QUERY__ALTER_TABLE_TYPE__AT_ClusterOn:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_DropCluster:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_SetLogged:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_SetUnLogged:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_DropOids:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_ReplicaIdentity:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_EnableTrigAll:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_DisableTrigAll:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_EnableTrigUser:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_DisableTrigUser:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_DisableRowSecurity:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_NoForceRowSecurity: return {.kind = ActionKind::kNothing};
    case PG_QUERY__ALTER_TABLE_TYPE__AT_SetAccessMethod:
      return action.column == "heap" ? AlterAction{.kind = ActionKind::kNothing} : refuse("SET ACCESS METHOD");
    case PG_QUERY__ALTER_TABLE_TYPE__AT_DropExpression:
      if (!command.missing_ok) context->Refuse("55000", "column \"" + action.column + "\" is not a stored generated column");
      return action;

    case PG_QUERY__ALTER_TABLE_TYPE__AT_EnableTrig:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_EnableAlwaysTrig:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_EnableReplicaTrig:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_DisableTrig: return missing("trigger");
    case PG_QUERY__ALTER_TABLE_TYPE__AT_EnableRule:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_EnableAlwaysRule:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_EnableReplicaRule:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_DisableRule: return missing("rule");
    case PG_QUERY__ALTER_TABLE_TYPE__AT_EnableRowSecurity:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_ForceRowSecurity:
      return refuse("ROW LEVEL SECURITY", "Grant SELECT on a view that has the permitted rows.");
    case PG_QUERY__ALTER_TABLE_TYPE__AT_GenericOptions:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_AlterColumnGenericOptions:
      return refuse("changing the OPTIONS of a foreign table", "Drop it and create it again. Its data stays.");
    case PG_QUERY__ALTER_TABLE_TYPE__AT_AddInherit:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_DropInherit: return refuse("INHERIT");
    case PG_QUERY__ALTER_TABLE_TYPE__AT_AddOf:
    case PG_QUERY__ALTER_TABLE_TYPE__AT_DropOf: return refuse("ALTER TABLE ... OF a type");
    case PG_QUERY__ALTER_TABLE_TYPE__AT_AlterConstraint:
      return refuse("ALTER CONSTRAINT", "Drop the constraint and add it again.");
    case PG_QUERY__ALTER_TABLE_TYPE__AT_DetachPartitionFinalize: return refuse("DETACH PARTITION ... FINALIZE");
    default: return refuse("this action of ALTER TABLE");
  }
}

// Translates RENAME TO, SET SCHEMA or OWNER TO. A relation or an index is named by `relation`, and anything else by `object`.
TranslatedStatement AlterNameOrOwner(PgQuery__ObjectType type, const PgQuery__RangeVar* relation, ObjectName object,
                                     AlterAction action, bool if_exists, TranslationContext* context) {
  const std::string tag = "ALTER " + KeywordsOf(type);
  const ObjectKind kind = KindOfObject(type);
  if (relation != nullptr) object.name = NameOf(*relation);
  if (IsRelationKind(kind) || kind == ObjectKind::kSchema)
    return {tag, AlterTable{kind, object.name, if_exists, {std::move(action)}}};
  if (!IsUserObjectKind(kind) && kind != ObjectKind::kIndex) return Unsupported(tag, context);
  using Change = AlterObject::Change;
  const Change change = action.kind == ActionKind::kRename  ? Change::kRename
                        : action.kind == ActionKind::kOwner ? Change::kOwner
                                                            : Change::kSetSchema;
  return ObjectStatementOf(tag, AlterObject{kind, std::move(object), change, action.new_name, if_exists});
}

}  // namespace

TranslatedStatement AlterTableStatement(const PgQuery__AlterTableStmt& statement, TranslationContext* context) {
  const std::string tag = "ALTER " + KeywordsOf(statement.objtype);
  AlterTable alter{KindOfObject(statement.objtype), NameOf(*statement.relation), statement.missing_ok != 0};
  if (!IsRelationKind(alter.kind) && alter.kind != ObjectKind::kIndex) return Unsupported(tag + " with attributes", context);
  for (const Node* node : List(statement.n_cmds, statement.cmds)) {
    const PgQuery__AlterTableCmd& command = *node->alter_table_cmd;
    if (command.subtype == PG_QUERY__ALTER_TABLE_TYPE__AT_AddColumn) {
      AddColumnActions(command, &alter.actions, context);
    } else if (command.subtype == PG_QUERY__ALTER_TABLE_TYPE__AT_AddConstraint) {
      CreateTable constraints;
      AddConstraint(*command.def->constraint, "", &constraints, context);
      AddConstraintActions(constraints, &alter.actions);
    } else {
      alter.actions.push_back(ActionOf(command, context));
    }
  }
  if (alter.kind != ObjectKind::kIndex) return {tag, std::move(alter)};
  // An index has no data, so its options, its owner and the index that it is attached to make no difference.
  for (const AlterAction& action : alter.actions) {
    if (action.kind != ActionKind::kNothing && action.kind != ActionKind::kSetOptions && action.kind != ActionKind::kOwner &&
        action.kind != ActionKind::kAttachPartition)
      context->Refuse(sqlstate::kWrongObjectType, "this action of ALTER TABLE cannot be performed on an index");
  }
  return ObjectStatementOf(tag, AlterObject{alter.kind, {alter.name}, AlterObject::Change::kNothing, "", alter.if_exists});
}

TranslatedStatement RenameStatement(const PgQuery__RenameStmt& statement, TranslationContext* context) {
  AlterAction action{.kind = ActionKind::kRename, .column = statement.subname, .new_name = statement.newname};
  PgQuery__ObjectType type = statement.rename_type;
  ObjectName object = ObjectNameOf(statement.object);
  switch (type) {
    case PG_QUERY__OBJECT_TYPE__OBJECT_SCHEMA: object.name.name = statement.subname; break;
    case PG_QUERY__OBJECT_TYPE__OBJECT_COLUMN:
      action.kind = ActionKind::kRenameColumn;
      type = statement.relation_type;
      break;
    case PG_QUERY__OBJECT_TYPE__OBJECT_TABCONSTRAINT:
      action.kind = ActionKind::kRenameConstraint;
      type = PG_QUERY__OBJECT_TYPE__OBJECT_TABLE;
      break;
    case PG_QUERY__OBJECT_TYPE__OBJECT_DOMCONSTRAINT:
      return ObjectStatementOf("ALTER DOMAIN",
                               AlterType{AlterType::Kind::kRenameCheck, object.name, action.column, action.new_name});
    default: break;
  }
  return AlterNameOrOwner(type, statement.relation, std::move(object), std::move(action), statement.missing_ok != 0, context);
}

TranslatedStatement SetSchemaStatement(const PgQuery__AlterObjectSchemaStmt& statement, TranslationContext* context) {
  return AlterNameOrOwner(statement.object_type, statement.relation, ObjectNameOf(statement.object),
                          {.kind = ActionKind::kSetSchema, .new_name = statement.newschema}, statement.missing_ok != 0, context);
}

TranslatedStatement OwnerStatement(const PgQuery__AlterOwnerStmt& statement, TranslationContext* context) {
  return AlterNameOrOwner(statement.object_type, statement.relation, ObjectNameOf(statement.object),
                          {.kind = ActionKind::kOwner, .new_name = RoleName(*statement.newowner)}, false, context);
}

}  // namespace tusk::sql::dialect
