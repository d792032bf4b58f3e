#include <algorithm>

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/names/analysis.h"
#include "sqlgateway/execution/warehouse/privileges/initial_privileges.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/operations/dependents.h"
#include "sqlgateway/server/worker/operations/grant.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/operations/time_literals.h"
#include "sqlgateway/server/worker/settings.h"
#include "sqlgateway/server/worker/system/view_columns.h"

namespace tusk::sql::worker {
namespace {

Status ReplaceView(Work& work, const catalog::Relation& view, catalog::Definition definition) {
  const std::vector<catalog::DefinedColumn>& old = view.definition->columns;
  std::vector<std::string> before, after;
  for (const catalog::DefinedColumn& column : old) before.push_back(column.name);
  for (catalog::DefinedColumn& column : definition.columns) {
    after.push_back(column.name);
    if (const auto same = std::ranges::find(old, column.name, &catalog::DefinedColumn::name); same != old.end())
      column.comment = same->comment;
  }
  definition.comment = view.definition->comment;
  const bool keeps_columns = before.size() <= after.size() && std::equal(before.begin(), before.end(), after.begin());
  if (!keeps_columns &&
      !warehouse::DependentsOf(work.names, {warehouse::ObjectId::Kind::kRelation, {view.schema, view.name}}).empty())
    return Refuse(sqlstate::kInvalidTableDefinition, "cannot drop or rename columns of a view on which other objects depend");
  ReplaceDefinition(work, view, definition);
  return keeps_columns ? FollowColumns(work, view, before, after) : OkStatus();
}

}  // namespace

Result<Outcome> Run(Work& work, const dialect::CreateView& create) {
  TUSK_TRY(catalog::CheckName(create.name.name));
  const std::string text = warehouse::QualifyNames(work.names, {.text = create.text}, false);
  const bool reads_temporary = std::ranges::any_of(dialect::ReferencesIn(text), [](const dialect::Reference& reference) {
    return reference.kind == dialect::Reference::Kind::kRelation && reference.name.schema == catalog::kTemporary;
  });
  if (reads_temporary && !create.temporary) work.Notice("view \"" + create.name.name + "\" will be a temporary view");
  TUSK_ASSIGN(const std::string schema, work.names.SchemaForNew(create.name, create.temporary || reads_temporary));
  TUSK_ASSIGN(const std::vector<types::Field> source, warehouse::ColumnsOfView(work, create.text));
  TUSK_ASSIGN(const auto existing, work.names.FindEvenUnreadable({schema, create.name.name}));
  const bool is_view = existing && existing->definition && existing->definition->kind == catalog::Definition::Kind::kView;
  if (existing && !(create.replace && is_view))
    return Refuse(sqlstate::kDuplicateTable, "relation \"" + create.name.name + "\" already exists");
  if (existing) TUSK_TRY(RequireOwner(work, *existing));
  if (create.columns.size() > source.size())
    return Refuse(sqlstate::kSyntaxError, "CREATE VIEW specifies more column names than columns");
  TUSK_ASSIGN(const std::string frozen, FreezeTimeLiteralsOfQuery(work, text));
  catalog::Definition definition{
      .kind = catalog::Definition::Kind::kView, .text = frozen, .search_path = SettingOf(work.state, "search_path").value_or("")};
  for (size_t i = 0; i < source.size(); ++i) {
    const std::string& name = i < create.columns.size() ? create.columns[i] : source[i].name;
    for (const auto& other : definition.columns) {
      if (other.name == name) return Refuse(sqlstate::kDuplicateColumn, "column \"" + name + "\" specified more than once");
    }
    AddViewColumn(name, source[i].type, &definition);
  }
  if (!existing)
    work.transaction.Add({warehouse::NameChange::Kind::kDefine, schema, create.name.name, "", "", catalog::ToJson(definition)});
  TUSK_TRY(existing ? ReplaceView(work, *existing, std::move(definition))
                    : warehouse::SetInitialPrivileges(work, {schema, create.name.name}));
  return Outcome{"CREATE VIEW"};
}

Result<Outcome> Run(Work& work, const dialect::CreateSchema& written) {
  dialect::CreateSchema create = written;
  // CREATE SCHEMA AUTHORIZATION CURRENT_USER names the schema after the user.
  if (create.name == create.owner && (create.owner == "current_user" || create.owner == "session_user"))
    create.name = work.state.user;
  TUSK_ASSIGN(const bool exists, work.names.SchemaExists(create.name));
  if (exists && create.if_not_exists) {
    work.Notice("schema \"" + create.name + "\" already exists, skipping");
  } else if (exists) {
    return Refuse(sqlstate::kDuplicateSchema, "schema \"" + create.name + "\" already exists");
  } else {
    TUSK_TRY(catalog::CheckName(create.name));
    if (create.name.starts_with("pg_"))
      return ToStatus(
          {"42939", "unacceptable schema name \"" + create.name + "\"", "The prefix \"pg_\" is reserved for system schemas."});
    work.transaction.Add({warehouse::NameChange::Kind::kCreateSchema, create.name, ""});
    if (!create.owner.empty()) TUSK_TRY(ChangeOwnerLater(work, create.name, nullptr, create.owner));
    TUSK_ASSIGN(const std::string owner, ResolveUserName(work, create.owner.empty() ? "current_user" : create.owner));
    TUSK_TRY(warehouse::SetInitialPrivilegesOfSchema(work, create.name, owner));
  }
  return Outcome{"CREATE SCHEMA"};
}

}  // namespace tusk::sql::worker
