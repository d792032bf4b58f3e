#include "sqlgateway/server/worker/remote/foreign_tables.h"

#include <cstdlib>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/files/file_tables.h"
#include "sqlgateway/execution/warehouse/files/foreign_tables.h"
#include "sqlgateway/execution/warehouse/names/analysis.h"
#include "sqlgateway/execution/warehouse/privileges/initial_privileges.h"
#include "sqlgateway/execution/warehouse/properties/delta_properties.h"
#include "sqlgateway/server/worker/remote/statements.h"
#include "sqlgateway/storage/files/file_options.h"
#include "sqlgateway/storage/remote/sorted_table.h"

namespace tusk::sql::worker {
namespace {

const std::string kServerLocation = "server://", kOwnOptionPrefix = "tusk.", kColumnNamePrefix = "tusk.column_name.";

struct ForeignColumn {
  std::string name, type;
  std::optional<std::string> remote_name{};
};

// Each wrapper calls these options as its namesake for PostgreSQL does.
std::string SchemaOptionOf(const remote::Server& server) {
  return server.wrapper == remote::kMysqlWrapper ? "dbname" : server.wrapper == remote::kOdbcWrapper ? "schema" : "schema_name";
}
std::string TableOptionOf(const remote::Server& server) {
  return server.wrapper == remote::kOdbcWrapper ? "table" : "table_name";
}

remote::ForeignTableName RemoteNameOf(const remote::Server& server, const catalog::Relation& table) {
  remote::ForeignTableName name{server.wrapper == remote::kOdbcWrapper ? "" : table.schema, table.name};
  if (const std::string* const database = remote::FindOption(server.options, "dbname");
      database && server.wrapper == remote::kMysqlWrapper)
    name.schema = *database;
  if (const std::string* const schema = remote::FindOption(table.definition->options, SchemaOptionOf(server)))
    name.schema = *schema;
  if (const std::string* const given = remote::FindOption(table.definition->options, TableOptionOf(server))) name.name = *given;
  return name;
}

Status InvalidForeignOption(const std::string& name, const std::string& valid) {
  return Refuse("HV00D", "invalid option \"" + name + "\"", "Valid options in this context are: " + valid);
}

Status CheckSortedTableOptions(const remote::OptionList& options) {
  for (const auto& [name, value] : options) {
    if (name != "table_name" && name != "layout") return InvalidForeignOption(name, "table_name, layout");
  }
  return remote::LayoutOf(options).status();
}

Status CheckForeignTableOptions(Work& work, const remote::Server& server, const remote::OptionList& options) {
  if (server.wrapper == remote::kTabletsWrapper) return CheckSortedTableOptions(options);
  for (const auto& [name, value] : options) {
    if (remote::IsTuningOption(name)) {
      work.Notice(remote::NoEffectNotice(name));
    } else if (name != SchemaOptionOf(server) && name != TableOptionOf(server) && name != "updatable") {
      return InvalidForeignOption(name, SchemaOptionOf(server) + ", " + TableOptionOf(server) + ", updatable");
    }
  }
  return IsUpdatable(options).status();
}

// NOT NULL only describes the source's data, as it does in PostgreSQL.
Status CheckOnlyNamesColumns(const dialect::CreateTable& table) {
  const auto has_default = [](const auto& column) { return column.numbers || !column.default_text.empty(); };
  const char* const clause = std::ranges::any_of(table.columns, has_default) ? "a default"
                             : !table.checks.empty()                         ? "CHECK"
                             : !table.keys.empty()                           ? "a key"
                             : !table.foreign_keys.empty()                   ? "REFERENCES"
                             : !table.like.empty()                           ? "LIKE"
                             : table.partition_of                            ? "PARTITION OF"
                                                                             : nullptr;
  if (clause == nullptr) return OkStatus();
  return Refuse(sqlstate::kNotSupported, std::string(clause) + " is not supported for a table of another database",
                "That database applies its own defaults and constraints.");
}

Result<std::vector<ForeignColumn>> DeclaredForeignColumns(const PgQuery__CreateStmt& statement,
                                                          const dialect::CreateTable& table) {
  std::vector<ForeignColumn> columns;
  for (const dialect::Node* element : dialect::List(statement.n_table_elts, statement.table_elts)) {
    if (element->node_case != PG_QUERY__NODE__NODE_COLUMN_DEF) continue;
    const dialect::ColumnDefinition& column = table.columns.at(columns.size());
    columns.push_back({column.name, column.declared});
    remote::OptionList options;
    TUSK_TRY(ChangeOptions(dialect::List(element->column_def->n_fdwoptions, element->column_def->fdwoptions), &options));
    for (const auto& [name, value] : options) {
      if (name != "column_name") return InvalidForeignOption(name, "column_name");
      columns.back().remote_name = value;
    }
  }
  return columns;
}

Status DefineForeignTable(Work& work, const remote::Server& server, const dialect::Name& name, bool if_not_exists,
                          const std::vector<ForeignColumn>& columns, remote::OptionList options) {
  TUSK_TRY(catalog::CheckName(name.name));
  TUSK_ASSIGN(const std::string schema, work.names.SchemaForNew(name));
  TUSK_ASSIGN(const auto existing, work.names.FindEvenUnreadable({schema, name.name}));
  if (existing)
    return SkipOrRefuse(work, if_not_exists, sqlstate::kDuplicateTable, "relation \"" + name.name + "\" already exists");
  if (columns.empty()) return Refuse(sqlstate::kNotSupported, "a table without columns is not supported");
  catalog::Definition definition{.kind = catalog::Definition::Kind::kFiles,
                                 .location = kServerLocation + std::to_string(server.oid),
                                 .format = warehouse::kForeignTableFormat,
                                 .options = std::move(options)};
  std::vector<std::string> names;
  for (const ForeignColumn& column : columns) {
    TUSK_ASSIGN(const types::Type type, warehouse::ResolveTypeName(work, column.type));
    if (type.user || type.oid == types::oid::kRecord || !type.engine_type.empty()) {
      return Refuse(sqlstate::kNotSupported,
                    "the type of column \"" + column.name + "\" is not supported for a table of another database",
                    "Use one of PostgreSQL's built-in types, such as text.");
    }
    if (server.wrapper == remote::kTabletsWrapper) {
      TUSK_ASSIGN(const remote::SortedLayout layout, remote::LayoutOf(definition.options));
      TUSK_TRY(remote::ParseSortedColumn(layout, column.remote_name.value_or(column.name), types::DisplayName(type, true)));
    }
    names.push_back(column.name);
    definition.columns.push_back({column.name, types::EngineTypeOf(type)});
    definition.options.emplace_back(std::string(files::kColumnTypePrefix) + column.name, types::TypeText(type));
    if (column.remote_name) definition.options.emplace_back(kColumnNamePrefix + column.name, *column.remote_name);
  }
  TUSK_TRY(warehouse::CheckColumnNames(names));
  work.transaction.Add({warehouse::NameChange::Kind::kDefine, schema, name.name, "", "", catalog::ToJson(definition), false});
  return warehouse::SetInitialPrivileges(work, {schema, name.name});
}

Status CheckImportOptions(Work& work, dialect::Nodes definitions) {
  remote::OptionList options;
  TUSK_TRY(ChangeOptions(definitions, &options));
  for (const auto& [name, value] : options) {
    if (name != "import_collate" && name != "import_default" && name != "import_generated" && name != "import_not_null")
      return InvalidForeignOption(name, "import_collate, import_default, import_generated, import_not_null");
    TUSK_ASSIGN(const bool imports, BooleanOption(name, value));
    if (imports) work.Notice(remote::NoEffectNotice(name));
  }
  return OkStatus();
}

}  // namespace

std::optional<uint32_t> ServerOidOf(const catalog::Relation& relation) {
  if (!warehouse::IsForeignTable(relation) || !relation.definition->location.starts_with(kServerLocation)) return std::nullopt;
  return static_cast<uint32_t>(std::strtoul(relation.definition->location.c_str() + kServerLocation.size(), nullptr, 10));
}

remote::OptionList OptionsOfForeignTable(const catalog::Definition& table) {
  remote::OptionList options = table.options;
  std::erase_if(options, [](const auto& option) { return option.first.starts_with(kOwnOptionPrefix); });
  return options;
}

const std::string* RemoteColumnNameOption(const catalog::Definition& table, const std::string& column) {
  return remote::FindOption(table.options, kColumnNamePrefix + column);
}

Result<OpenedForeignTable> OpenForeignTable(const RemoteContext& context, const catalog::Relation& table,
                                            const std::string& user) {
  TUSK_ASSIGN(const remote::RemoteCatalog stored, context.Load());
  const auto server = std::ranges::find(stored.servers, ServerOidOf(table).value_or(0), &remote::Server::oid);
  if (server == stored.servers.end())
    return Refuse(sqlstate::kUndefinedObject, "the server of foreign table \"" + table.name + "\" has been dropped",
                  "Drop the table.");
  // Anybody can write such a definition with a DFS client, so the check of CREATE FOREIGN TABLE is repeated.
  constexpr uint16_t kWrittenByOthers = 022;
  const bool is_owners = context.names.IsChangedHere({table.schema, table.name}) ||
                         ((table.permission & kWrittenByOthers) == 0 && context.catalog.IsSigned(table));
  TUSK_TRY(context.RequireUsage(*server, is_owners ? table.owner : user));
  remote::ForeignLogin login;
  if (server->wrapper != remote::kTabletsWrapper) {
    TUSK_ASSIGN(login, context.LoginOf(*server, user));
  }
  OpenedForeignTable opened{*server, {.login = std::move(login), .table = RemoteNameOf(*server, table)}, {}};
  for (const catalog::DefinedColumn& column : table.definition->columns) {
    const std::string* const remote_name = RemoteColumnNameOption(*table.definition, column.name);
    opened.types.push_back(warehouse::TypeOfDefinedColumn(*table.definition, column));
    opened.request.columns.emplace_back(remote_name != nullptr ? *remote_name : column.name,
                                        types::DisplayName(opened.types.back(), true));
  }
  return opened;
}

engine::CopySource SourceOfColumns(const catalog::Relation& table, const OpenedForeignTable& opened,
                                   const std::vector<size_t>& columns) {
  engine::CopySource source{.table = table.name, .is_foreign = true};
  for (const size_t column : columns) {
    source.types.push_back(opened.types.at(column));
    source.format.columns.push_back({table.definition->columns[column].name});
  }
  return source;
}

Status RefuseForSortedTables(const remote::Server& server, const std::string& what, const std::string& hint) {
  if (server.wrapper != remote::kTabletsWrapper) return OkStatus();
  return Refuse(sqlstate::kNotSupported, what + " is not supported by tablets_fdw", hint);
}

Status CreateForeignTable(RemoteChange& change, const PgQuery__CreateForeignTableStmt& statement,
                          const dialect::CreateTable& table) {
  TUSK_ASSIGN(const remote::Server* const server, GetServer(change.catalog, statement.servername));
  TUSK_TRY(change.context.RequireUsage(*server, change.work.user));
  TUSK_TRY(CheckOnlyNamesColumns(table));
  remote::OptionList options;
  TUSK_TRY(ChangeOptions(dialect::List(statement.n_options, statement.options), &options));
  TUSK_TRY(CheckForeignTableOptions(change.work, *server, options));
  TUSK_ASSIGN(const std::vector<ForeignColumn> columns, DeclaredForeignColumns(*statement.base_stmt, table));
  return DefineForeignTable(change.work, *server, table.name, table.if_not_exists, columns, std::move(options));
}

Status ImportForeignSchema(RemoteChange& change, const PgQuery__ImportForeignSchemaStmt& statement) {
  using Action = remote::ForeignRequest::Action;
  Work& work = change.work;
  TUSK_ASSIGN(const remote::Server* const server, GetServer(change.catalog, statement.server_name));
  TUSK_TRY(change.context.RequireUsage(*server, work.user));
  TUSK_TRY(RefuseForSortedTables(*server, "IMPORT FOREIGN SCHEMA", "Name the columns with CREATE FOREIGN TABLE."));
  TUSK_TRY(work.names.SchemaForNew({statement.local_schema, ""}).status());
  TUSK_TRY(CheckImportOptions(work, dialect::List(statement.n_options, statement.options)));
  const bool is_limited = statement.list_type == PG_QUERY__IMPORT_FOREIGN_SCHEMA_TYPE__FDW_IMPORT_SCHEMA_LIMIT_TO;
  remote::ForeignRequest request{.action = is_limited ? Action::kDescribeOnly : Action::kDescribeExcept,
                                 .table = {statement.remote_schema, ""}};
  TUSK_ASSIGN(request.login, change.context.LoginOf(*server, work.user));
  for (const dialect::Node* table : dialect::List(statement.n_table_list, statement.table_list))
    request.tables.push_back({statement.remote_schema, table->range_var->relname});
  TUSK_ASSIGN(const std::vector<std::string> descriptions, change.context.Ask(request));
  for (const std::string& description : descriptions) {
    TUSK_ASSIGN(const std::vector<std::string> texts, remote::DecodeTexts(description));
    const std::string& name = texts.at(0);
    std::vector<ForeignColumn> columns;
    for (size_t i = 1; i + 1 < texts.size(); i += 2) columns.push_back({texts[i], texts[i + 1], texts[i]});
    std::erase_if(request.tables, [&name](const remote::ForeignTableName& table) { return table.name == name; });
    const Status defined =
        DefineForeignTable(work, *server, {statement.local_schema, name}, false, columns,
                           {{SchemaOptionOf(*server), statement.remote_schema}, {TableOptionOf(*server), name}});
    if (defined.ok()) continue;
    SqlError error = FromStatus(defined);
    error.detail = "importing foreign table \"" + name + "\"";
    if (error.hint.empty()) error.hint = "Leave the table out with EXCEPT, or define it with CREATE FOREIGN TABLE.";
    error.position = 0;
    return ToStatus(error);
  }
  if (!is_limited) return OkStatus();
  for (const remote::ForeignTableName& table : request.tables)
    work.Notice("the server has no table \"" + table.name + "\", skipping");
  return OkStatus();
}

}  // namespace tusk::sql::worker
