#include "sqlgateway/worker/catalog_tables.h"

#include <boost/json.hpp>
#include <stdexcept>
#include <string>

#include "common/base/byte_codec.h"
#include "sqlgateway/protocol/worker_link.h"
#include "sqlgateway/worker/settings.h"
#include "sqlgateway/worker/system/built_in_objects.h"
#include "sqlgateway/worker/system/catalog_registry.h"

namespace tusk::sql::worker {
namespace {

using engine::Cell;

CatalogRows UserRows(SystemCatalog& catalog, const engine::VirtualScan& scan) {
  std::vector<std::string> users;
  if (const engine::VirtualScan::Values* const oids = scan.ValuesOf("oid")) {
    for (const std::string& oid : *oids) {
      if (auto name = catalog.UserName(ParseOid(oid))) users.push_back(std::move(*name));
    }
  } else {
    users = catalog.Users();
  }
  CatalogRows rows;
  for (const std::string& user : users)
    rows.push_back(MakeRow(catalog.UserOid(user), user, catalog.UserOid(user) == kSuperuserOid));
  return rows;
}

CatalogRows SettingRows(SystemCatalog& catalog, const engine::VirtualScan&) {
  CatalogRows rows;
  for (const SessionSetting& setting : KnownSettings()) {
    const std::string name(setting.name);
    rows.push_back(MakeRow(name, SettingOf(catalog.state(), name), setting.help, setting.fixed ? "internal" : "user",
                           setting.type, setting.value, catalog.state().settings.contains(name) ? "session" : "default"));
  }
  return rows;
}

// The gateway sends the sessions as JSON objects whose keys are the names of the columns.
CatalogRows ActivityRows(SystemCatalog& catalog, Control& control) {
  boost::system::error_code error;
  const auto json = boost::json::parse(control.Ask(link::kAskActivity, ""), error);
  CatalogRows rows;
  if (error || !json.is_array()) return rows;
  for (const auto& session : json.get_array()) {
    const auto member = [&session](std::string_view name) {
      const auto* value = session.is_object() ? session.get_object().if_contains(name) : nullptr;
      if (value == nullptr || value->is_null()) return Cell();
      return Cell(value->is_string() ? std::string(value->get_string()) : boost::json::serialize(*value));
    };
    Cells& row = rows.emplace_back(MakeRow(catalog.UserOid(member("user_name").value_or(""))));
    for (const char* const name : {"user_name", "database", "application_name", "client_addr", "state", "query"})
      row.push_back(member(name));
    for (const char* const name :
         {"pid", "client_port", "backend_start", "xact_start", "query_start", "state_change", "progress", "rows"})
      row.push_back(UnlessEmpty(member(name).value_or("")));
  }
  return rows;
}

void AddSessionFunctions(engine::Engine& engine, SessionState& state, Control& control) {
  const auto function = [&](std::string name, std::vector<std::string> arguments, std::string result,
                            std::function<Cell(const Cells&)> call, bool each_time = false) {
    engine.Add(engine::VirtualFunction{std::move(name), std::move(arguments), std::move(result), std::move(call), each_time});
  };
  function("tusk_session_user", {}, "VARCHAR", [&state](const auto&) { return Cell(state.user); });
  function("tusk_database", {}, "VARCHAR", [&state](const auto&) { return Cell(state.database); });
  function("tusk_process", {}, "INTEGER", [&state](const auto&) { return ToCell(state.process); });
  function("tusk_setting", {"VARCHAR"}, "VARCHAR",
           [&state](const auto& arguments) { return arguments[0] ? SettingOf(state, *arguments[0]) : Cell(); });
  // The second argument says whether an unknown setting is NULL.
  function("tusk_current_setting", {"VARCHAR", "BOOLEAN"}, "VARCHAR", [&state](const Cells& arguments) {
    const Cell value = arguments[0] ? SettingOf(state, *arguments[0]) : Cell();
    if (value || !arguments[0] || arguments[1] != "false") return value;
    throw std::runtime_error(EncodeSqlError(
        {std::string(sqlstate::kUndefinedObject), "unrecognized configuration parameter \"" + *arguments[0] + "\""}));
  });
  // The functions with effects must not be called while a query is planned.
  const auto set_config = [&state](const Cells& arguments) {
    if (!arguments[0]) return Cell();
    const Status changed = ChangeSetting(*arguments[0], arguments[1], &state);
    if (!changed.ok()) throw std::runtime_error(EncodeSqlError(FromStatus(changed)));
    return SettingOf(state, *arguments[0]);
  };
  function("tusk_set_config", {"VARCHAR", "VARCHAR", "BOOLEAN"}, "VARCHAR", set_config, true);
  const auto cancel = [&control](const Cells& arguments) {
    if (!arguments[0]) return Cell();
    ByteWriter body;
    body.Number(std::strtoull(arguments[0]->c_str(), nullptr, 10));
    body.Number(arguments[1] == "true" ? 1 : 0);
    return ToCell(control.Ask(link::kAskCancel, body.view()) == "t");
  };
  function("tusk_cancel", {"INTEGER", "BOOLEAN"}, "BOOLEAN", cancel, true);
}

}  // namespace

void AddCatalogTables(engine::Engine& engine, catalog::Catalog& catalog, warehouse::NameResolver& names, SessionState& state,
                      Control& control, warehouse::FilesOfUser connect) {
  const auto system = std::make_shared<SystemCatalog>(catalog, names, state);
  CatalogRegistry registry(engine, system);
  AddRelationTables(registry);
  AddConstraintTables(registry);
  AddPartitionTables(registry);
  AddTypeTables(registry);
  AddDependencyTables(registry);
  AddObjectFunctions(registry);
  AddPrivilegeFunctions(registry, *system, std::move(connect));
  AddSessionFunctions(engine, state, control);
  registry.AddTable("tusk_users", "oid UINTEGER, name VARCHAR, superuser BOOLEAN", {}, UserRows);
  registry.AddTable(
      "tusk_settings",
      "name VARCHAR, setting VARCHAR, short_desc VARCHAR, context VARCHAR, vartype VARCHAR, boot_val VARCHAR, source VARCHAR", {},
      SettingRows);
  registry.AddTable(
      "tusk_activity",
      "user_oid UINTEGER, user_name VARCHAR, database VARCHAR, application_name VARCHAR, client_addr VARCHAR, state VARCHAR, "
      "query VARCHAR, pid INTEGER, client_port INTEGER, backend_start TIMESTAMPTZ, xact_start TIMESTAMPTZ, "
      "query_start TIMESTAMPTZ, state_change TIMESTAMPTZ, progress DOUBLE, rows BIGINT",
      {}, [&control](SystemCatalog& objects, const engine::VirtualScan&) { return ActivityRows(objects, control); });
  registry.AddFunction("tusk_current_schemas", {"BOOLEAN"}, "VARCHAR[]",
                       [](SystemCatalog& objects, const std::vector<std::string>& given) {
                         return ToCell(objects.SearchedSchemas(given[0] == "true"));
                       });
  registry.AddFunction("tusk_is_dumping", {}, "BOOLEAN",
                       [](SystemCatalog& objects, const auto&) { return ToCell(objects.IsDumping()); });
}

}  // namespace tusk::sql::worker
