#include "sqlgateway/server/worker/catalog_tables.h"

#include <algorithm>
#include <boost/json.hpp>
#include <mutex>
#include <stdexcept>
#include <string>

#include "common/base/byte_codec.h"
#include "common/base/clock.h"
#include "common/base/try.h"
#include "common/text/ascii.h"
#include "sqlgateway/execution/warehouse/engine_calls.h"
#include "sqlgateway/server/worker/hive/dumped_labels.h"
#include "sqlgateway/server/worker/settings.h"
#include "sqlgateway/server/worker/system/built_in_objects.h"
#include "sqlgateway/server/worker/system/catalog_registry.h"
#include "sqlgateway/server/worker/system/lineage_tables.h"
#include "sqlgateway/server/worker/system/table_listings.h"
#include "sqlgateway/server/worker/system/table_sources.h"
#include "sqlgateway/values/protocol/worker_link.h"
#include "sqlgateway/values/times/zone_database.h"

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

CatalogRows TimeZoneRows(SystemCatalog&, const engine::VirtualScan&) {
  const int64_t now_s = Clock::System().WallMillis() / 1000;
  CatalogRows rows;
  for (const times::ZonePtr& zone : times::ListZones()) {
    const times::Zone::Period& period = zone->At(now_s);
    rows.push_back(MakeRow(zone->name(), period.abbreviation, period.offset_s, period.is_daylight));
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

// Changes a setting as SET or SET LOCAL does, so that the end of the transaction can undo it.
Status SetConfig(const std::string& name, const Cell& value, bool is_local, SessionState* state,
                 std::vector<warehouse::SettingChange>* changes) {
  const Cell shown = SettingOf(*state, name);
  const auto stored = state->settings.find(name);
  warehouse::SettingChange change{name, stored == state->settings.end() ? Cell() : Cell(stored->second), is_local};
  TUSK_TRY(ChangeSetting(name, value, state));
  // A query may call this for each of its rows.
  const auto last = std::find_if(changes->rbegin(), changes->rend(), [&name](const auto& other) { return other.name == name; });
  if (last == changes->rend() || last->is_local != is_local || !state->savepoints.empty()) changes->push_back(std::move(change));
  if (SettingOf(*state, name) == shown) return OkStatus();
  if (name == "transaction_isolation")
    return Refuse(sqlstate::kActiveTransaction, "SET TRANSACTION ISOLATION LEVEL must be called before any query");
  if (name == "transaction_read_only" && shown == "on")
    return Refuse(sqlstate::kActiveTransaction, "transaction read-write mode must be set before any query");
  return OkStatus();
}

// A read-only transaction may change only temporary sequences.
Status CheckMayChangeSequence(warehouse::NameResolver& names, const SessionState& state, const std::string& function,
                              const std::string& sequence) {
  if (SettingOf(state, "transaction_read_only") != "on") return OkStatus();
  const auto found = names.Get(warehouse::ParseQualifiedName(sequence));
  if (found.ok() && found->schema == catalog::kTemporary) return OkStatus();
  return Refuse(sqlstate::kReadOnly, "cannot execute " + function + "() in a read-only transaction");
}

void AddSessionFunctions(engine::Engine& engine, warehouse::NameResolver& names, SessionState& state,
                         warehouse::Transaction& transaction, Control& control) {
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
  const auto mutex = std::make_shared<std::mutex>();
  const auto set_config = [&state, &transaction, mutex](const Cells& arguments) {
    if (!arguments[0]) return Cell();
    const std::lock_guard lock(*mutex);
    const Status changed =
        SetConfig(text::ToLower(*arguments[0]), arguments[1], arguments[2] == "true", &state, &transaction.state().settings);
    if (!changed.ok()) throw std::runtime_error(EncodeSqlError(FromStatus(changed)));
    return SettingOf(state, *arguments[0]);
  };
  function("tusk_set_config", {"VARCHAR", "VARCHAR", "BOOLEAN"}, "VARCHAR", set_config, true);
  // It takes the names of a function and of a sequence, and returns the latter.
  const auto writable_sequence = [&names, &state, mutex](const Cells& arguments) {
    if (!arguments[0] || !arguments[1]) return Cell();
    const std::lock_guard lock(*mutex);
    const Status allowed = CheckMayChangeSequence(names, state, *arguments[0], *arguments[1]);
    if (!allowed.ok()) throw std::runtime_error(EncodeSqlError(FromStatus(allowed)));
    return arguments[1];
  };
  function("tusk_writable_sequence", {"VARCHAR", "VARCHAR"}, "VARCHAR", writable_sequence, true);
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
                      warehouse::Transaction& transaction, Control& control, warehouse::FilesOfUser connect,
                      RemoteDatabases& remote) {
  const auto system = std::make_shared<SystemCatalog>(catalog, names, state);
  CatalogRegistry registry(engine, system);
  AddRelationTables(registry);
  AddConstraintTables(registry);
  AddPartitionTables(registry);
  AddTypeTables(registry);
  AddDependencyTables(registry);
  AddLabelTable(registry);
  AddContinuousViewTable(registry);
  AddModelList(registry);
  AddLineageTables(registry);
  AddTableSources(registry);
  AddTableListings(registry);
  remote.AddCatalogTables(registry);
  AddObjectFunctions(registry);
  AddPrivilegeFunctions(registry, *system, std::move(connect));
  AddSessionFunctions(engine, names, state, transaction, control);
  registry.AddTable("tusk_time_zones", "name VARCHAR, abbrev VARCHAR, offset_s INTEGER, is_dst BOOLEAN", {}, TimeZoneRows);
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
