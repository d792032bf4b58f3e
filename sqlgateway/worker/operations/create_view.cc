#include "common/base/try.h"
#include "sqlgateway/warehouse/analysis.h"
#include "sqlgateway/worker/authorize.h"
#include "sqlgateway/worker/operations/operations.h"
#include "sqlgateway/worker/settings.h"

namespace tusk::sql::worker {

Result<Outcome> Run(Work& work, const dialect::CreateView& create) {
  TUSK_TRY(catalog::CheckName(create.name.name));
  TUSK_ASSIGN(const std::string schema, work.names.SchemaForNew(create.name, create.temporary));
  TUSK_ASSIGN(const auto existing, work.names.Find({schema, create.name.name}));
  const bool is_view = existing && existing->definition && existing->definition->kind == catalog::Definition::Kind::kView;
  if (existing && !(create.replace && is_view))
    return Refuse(sqlstate::kDuplicateTable, "relation \"" + create.name.name + "\" already exists");
  if (existing) TUSK_TRY(RequireOwner(work, *existing));
  TUSK_ASSIGN(const std::vector<types::Field> source, warehouse::ColumnsOfView(work, create.text));
  if (create.columns.size() > source.size())
    return Refuse(sqlstate::kSyntaxError, "CREATE VIEW specifies more column names than columns");
  catalog::Definition definition{.kind = catalog::Definition::Kind::kView,
                                 .text = create.text,
                                 .search_path = SettingOf(work.state, "search_path").value_or("")};
  for (size_t i = 0; i < source.size(); ++i) {
    const std::string& name = i < create.columns.size() ? create.columns[i] : source[i].name;
    for (const auto& other : definition.columns) {
      if (other.name == name) return Refuse(sqlstate::kDuplicateColumn, "column \"" + name + "\" specified more than once");
    }
    definition.columns.push_back({name, types::EngineTypeOf(source[i].type)});
  }
  work.transaction.Add({warehouse::NameChange::Kind::kDefine, schema, create.name.name, "", "", catalog::ToJson(definition),
                        existing.has_value()});
  if (!existing) TUSK_TRY(RestrictNewRelation(work, schema, create.name.name, catalog::ObjectType::kDefinition));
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
  }
  return Outcome{"CREATE SCHEMA"};
}

}  // namespace tusk::sql::worker
