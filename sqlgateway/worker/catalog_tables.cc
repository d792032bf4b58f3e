#include "sqlgateway/worker/catalog_tables.h"

#include <boost/json.hpp>
#include <set>
#include <stdexcept>
#include <string>

#include "common/base/byte_codec.h"
#include "sqlgateway/protocol/worker_link.h"
#include "sqlgateway/warehouse/column_grants.h"
#include "sqlgateway/warehouse/field_properties.h"
#include "sqlgateway/warehouse/sequences.h"
#include "sqlgateway/worker/privilege_functions.h"
#include "sqlgateway/worker/settings.h"
#include "sqlgateway/worker/table_parts.h"

namespace tusk::sql::worker {
namespace {

using engine::Cell;
using Table = std::vector<std::vector<Cell>>;

Cell Number(uint64_t number) { return std::to_string(number); }
Cell Truth(bool value) { return value ? "true" : "false"; }
Cell Maybe(const std::string& text) { return text.empty() ? Cell() : Cell(text); }

// Columns and constraints have no place of their own that could number them.
uint32_t PartOid(uint32_t relation, const std::string& name) {
  return 2'000'000'000u + (UserOid(name) ^ relation) % 2'000'000'000u;
}

uint64_t CountRows(const tables::Snapshot& snapshot, uint64_t* bytes) {
  uint64_t rows = 0;
  for (const tables::DataFile& file : snapshot.files) {
    *bytes += file.size;
    const size_t at = file.stats.find("\"numRecords\":");
    if (at != file.stats.npos) rows += std::strtoull(file.stats.c_str() + at + 13, nullptr, 10);
  }
  return rows;
}

Table Relations(warehouse::NameResolver& names) {
  std::map<std::string, uint32_t> schemas;
  for (const catalog::Schema& schema : names.Schemas()) schemas[schema.name] = schema.oid;
  Table table;
  for (const catalog::Relation& relation : names.All()) {
    std::string kind = "r", comment, location, text;
    uint64_t rows = 0, bytes = 0, columns = 0;
    bool known = false, partitioned = false;
    if (relation.is_table()) {
      const auto snapshot = names.Described(relation);
      if (!snapshot.ok()) continue;  // a folder of something else, or not this user's
      known = true;
      rows = CountRows(**snapshot, &bytes);
      columns = (*snapshot)->metadata.fields.size();
      partitioned = !(*snapshot)->metadata.partition_columns.empty();
      comment = (*snapshot)->metadata.description;
      location = relation.folder;
    } else {
      const catalog::Definition& definition = *relation.definition;
      kind = definition.kind == catalog::Definition::Kind::kView       ? "v"
             : definition.kind == catalog::Definition::Kind::kSequence ? "S"
                                                                       : "f";
      comment = definition.comment;
      location = definition.location;
      text = definition.text;
      columns = definition.columns.size();
    }
    table.push_back({Number(relation.oid), Number(schemas[relation.schema]), relation.schema, relation.name, kind,
                     Number(UserOid(relation.owner)), Maybe(comment), known ? Number(rows) : Cell("-1"), Number(bytes),
                     Number(columns), Truth(partitioned), Maybe(location), Maybe(text),
                     Truth(relation.schema == catalog::kTemporary)});
  }
  return table;
}

Table Columns(engine::Engine& engine, warehouse::NameResolver& names) {
  Table table;
  const auto add = [&](const catalog::Relation& relation, uint64_t number, const std::string& name, const engine::Type& type,
                       bool not_null, const std::string& value, const std::string& comment, bool partition,
                       const std::string& sequence = {}) {
    const bool array = type.length == -1 && type.oid != 25 && type.oid >= 1000 && type.oid <= 1300 && type.oid != 1042 &&
                       type.oid != 1043 && type.oid != 1082 && type.oid != 1083 && type.oid != 1114 && type.oid != 1184 &&
                       type.oid != 1186 && type.oid != 1266;
    table.push_back({Number(relation.oid), Number(number), name, Number(type.oid), std::to_string(type.modifier),
                     Number(array ? 1 : 0), Truth(not_null), Maybe(value), Maybe(comment), Truth(partition), Maybe(sequence)});
  };
  for (const catalog::Relation& relation : names.All()) {
    uint64_t number = 0;
    if (!relation.is_table()) {
      for (const catalog::DefinedColumn& column : relation.definition->columns) {
        const auto facts = engine.Facts(column.type);
        add(relation, ++number, column.name, facts.ok() ? facts->client : engine::Type(), false, "", column.comment, false);
      }
      continue;
    }
    const auto snapshot = names.Described(relation);
    if (!snapshot.ok()) continue;
    const tables::Metadata& metadata = (*snapshot)->metadata;
    const std::set<std::string> partition(metadata.partition_columns.begin(), metadata.partition_columns.end());
    for (const tables::Field& field : metadata.fields) {
      const std::string sequence = warehouse::FieldProperty(field, warehouse::field_property::kSequence);
      const std::string value = sequence.empty() ? warehouse::FieldProperty(field, warehouse::field_property::kDefault)
                                                 : "nextval(" + engine::QuoteText(sequence) + "::regclass)";
      add(relation, ++number, field.name, warehouse::ClientType(field, engine), !field.nullable, value,
          warehouse::FieldProperty(field, warehouse::field_property::kComment), partition.contains(field.name), sequence);
    }
  }
  return table;
}

Table SequenceFacts(catalog::Catalog& catalog, warehouse::NameResolver& names) {
  Table table;
  for (const catalog::Relation& relation : names.All()) {
    if (!relation.Is(catalog::Definition::Kind::kSequence)) continue;
    const auto rules = catalog::RulesOf(relation.definition->options);
    if (!rules.ok()) continue;
    const auto position = warehouse::PositionOf(catalog.files(), relation.definition->location);
    const uint64_t type = rules->type == "smallint" ? 21 : rules->type == "integer" ? 23 : 20;
    table.push_back({Number(relation.oid), Number(type), std::to_string(rules->start), std::to_string(rules->increment),
                     std::to_string(rules->highest), std::to_string(rules->lowest), Truth(rules->cycles),
                     position.ok() && position->given ? Cell(std::to_string(position->value)) : Cell()});
  }
  return table;
}

Table Constraints(warehouse::NameResolver& names) {
  Table table;
  for (const catalog::Relation& relation : names.All()) {
    if (!relation.is_table()) continue;
    const auto snapshot = names.Described(relation);
    if (!snapshot.ok()) continue;
    const tables::Metadata& metadata = (*snapshot)->metadata;
    for (const auto& [key, value] : metadata.configuration) {
      if (key.starts_with(kCheckPrefix)) {
        const std::string name = key.substr(kCheckPrefix.size());
        table.push_back({Number(PartOid(relation.oid, name)), Number(relation.oid), name, "c", "[]", value});
      } else if (key.starts_with(kKeyPrefix)) {
        const std::string name = key.substr(kKeyPrefix.size());
        boost::system::error_code error;
        const auto json = boost::json::parse(value, error);
        if (error || !json.is_object()) continue;
        std::string numbers;
        for (const auto& column : json.at("columns").as_array()) {
          for (size_t i = 0; i < metadata.fields.size(); ++i) {
            if (column == boost::json::string(metadata.fields[i].name))
              numbers += (numbers.empty() ? "" : ", ") + std::to_string(i + 1);
          }
        }
        table.push_back({Number(PartOid(relation.oid, name)), Number(relation.oid), name,
                         json.at("primary").as_bool() ? "p" : "u", "[" + numbers + "]", Cell()});
      }
    }
  }
  return table;
}

Table Grants(warehouse::NameResolver& names) {
  Table table;
  for (const catalog::Relation& relation : names.All()) {
    if (!relation.is_table()) continue;
    const auto snapshot = names.Described(relation);
    if (!snapshot.ok()) continue;
    for (const warehouse::ColumnGrant& grant : warehouse::ColumnGrantsOf((*snapshot)->metadata))
      table.push_back({Number(relation.oid), grant.user, grant.column});
  }
  return table;
}

Table Users(warehouse::NameResolver& names, const SessionState& state) {
  std::set<std::string> users{state.user};
  std::string superuser;  // who has made the warehouse
  for (const catalog::Schema& schema : names.Schemas()) {
    users.insert(schema.owner);
    if (schema.name == catalog::kPublic) superuser = schema.owner;
  }
  for (const catalog::Relation& relation : names.All()) users.insert(relation.owner);
  Table table;
  for (const std::string& user : users) table.push_back({Number(UserOid(user)), user, Truth(user == superuser)});
  return table;
}

Table Activity(Control& control, const std::vector<std::pair<std::string, std::string>>& columns) {
  boost::system::error_code error;
  const auto json = boost::json::parse(control.Ask(link::kAskActivity, ""), error);
  Table table;
  if (error || !json.is_array()) return table;
  for (const auto& session : json.get_array()) {
    auto& row = table.emplace_back();
    for (const auto& [name, type] : columns) {
      const auto* value = session.is_object() ? session.get_object().if_contains(name) : nullptr;
      if (name == "user_oid") {
        const auto* user = session.is_object() ? session.get_object().if_contains("user_name") : nullptr;
        row.push_back(user != nullptr && user->is_string() ? Number(UserOid(std::string(user->get_string()))) : Cell());
      } else if (value == nullptr || value->is_null() ||
                 (value->is_string() && value->get_string().empty() && type != "VARCHAR")) {
        row.emplace_back();
      } else {
        row.emplace_back(value->is_string() ? std::string(value->get_string()) : boost::json::serialize(*value));
      }
    }
  }
  return table;
}

// A list of DuckDB's from texts.
std::string ListText(const std::vector<std::string>& values) {
  std::string text = "[";
  for (const std::string& value : values) text += (text.size() == 1 ? "" : ", ") + engine::QuoteText(value);
  return text + "]";
}

}  // namespace

uint32_t UserOid(const std::string& name) {
  uint32_t hash = 2166136261u;
  for (const char c : name) hash = (hash ^ static_cast<uint8_t>(c)) * 16777619u;
  return 16'384 + hash % 1'000'000'000u;
}

void AddCatalogTables(engine::Engine& engine, catalog::Catalog& catalog, warehouse::NameResolver& names, SessionState& state,
                      Control& control, warehouse::FilesOfUser connect) {
  // The engine may ask from several threads at a time.
  const auto mutex = std::make_shared<std::mutex>();
  AddPrivilegeFunctions(engine, catalog, names, state, mutex, std::move(connect));
  const auto add = [&](std::string name, std::vector<std::pair<std::string, std::string>> columns, std::function<Table()> rows) {
    engine.Add(engine::VirtualTable{std::move(name), std::move(columns), [mutex, rows = std::move(rows)](const auto&) {
                                      const std::lock_guard lock(*mutex);
                                      return rows();
                                    }});
  };
  add("tusk_schemas", {{"oid", "UINTEGER"}, {"name", "VARCHAR"}, {"owner_oid", "UINTEGER"}, {"comment", "VARCHAR"}}, [&names] {
    Table table;
    for (const catalog::Schema& schema : names.Schemas())
      table.push_back({Number(schema.oid), schema.name, Number(UserOid(schema.owner)), Maybe(names.CommentOf(schema))});
    return table;
  });
  add("tusk_relations",
      {{"oid", "UINTEGER"},
       {"schema_oid", "UINTEGER"},
       {"schema_name", "VARCHAR"},
       {"name", "VARCHAR"},
       {"kind", "VARCHAR"},
       {"owner_oid", "UINTEGER"},
       {"comment", "VARCHAR"},
       {"row_estimate", "BIGINT"},
       {"bytes", "BIGINT"},
       {"column_count", "INTEGER"},
       {"partitioned", "BOOLEAN"},
       {"location", "VARCHAR"},
       {"definition", "VARCHAR"},
       {"temporary", "BOOLEAN"}},
      [&names] { return Relations(names); });
  add("tusk_columns",
      {{"relation_oid", "UINTEGER"},
       {"number", "INTEGER"},
       {"name", "VARCHAR"},
       {"type_oid", "UINTEGER"},
       {"type_modifier", "INTEGER"},
       {"dimensions", "INTEGER"},
       {"not_null", "BOOLEAN"},
       {"default_sql", "VARCHAR"},
       {"comment", "VARCHAR"},
       {"partition_key", "BOOLEAN"},
       {"sequence", "VARCHAR"}},
      [&engine, &names] { return Columns(engine, names); });
  add("tusk_sequences",
      {{"relation_oid", "UINTEGER"},
       {"type_oid", "UINTEGER"},
       {"start", "BIGINT"},
       {"increment", "BIGINT"},
       {"highest", "BIGINT"},
       {"lowest", "BIGINT"},
       {"cycles", "BOOLEAN"},
       {"last_value", "BIGINT"}},
      [&catalog, &names] { return SequenceFacts(catalog, names); });
  add("tusk_constraints",
      {{"oid", "UINTEGER"},
       {"relation_oid", "UINTEGER"},
       {"name", "VARCHAR"},
       {"kind", "VARCHAR"},
       {"column_numbers", "INTEGER[]"},
       {"expression", "VARCHAR"}},
      [&names] { return Constraints(names); });
  add("tusk_column_grants", {{"relation_oid", "UINTEGER"}, {"user_name", "VARCHAR"}, {"column_name", "VARCHAR"}},
      [&names] { return Grants(names); });
  add("tusk_users", {{"oid", "UINTEGER"}, {"name", "VARCHAR"}, {"superuser", "BOOLEAN"}},
      [&names, &state] { return Users(names, state); });
  add("tusk_settings",
      {{"name", "VARCHAR"},
       {"setting", "VARCHAR"},
       {"unit", "VARCHAR"},
       {"category", "VARCHAR"},
       {"short_desc", "VARCHAR"},
       {"context", "VARCHAR"},
       {"vartype", "VARCHAR"},
       {"boot_val", "VARCHAR"},
       {"reset_val", "VARCHAR"},
       {"source", "VARCHAR"}},
      [&state] {
        Table table;
        for (const SessionSetting& setting : KnownSettings()) {
          const std::string name(setting.name), initial(setting.value);
          table.push_back({name, SettingOf(state, name).value_or(""), Cell(), "Session", std::string(setting.help),
                           setting.fixed ? "internal" : "user", std::string(setting.type), initial, initial,
                           state.settings.contains(name) ? "session" : "default"});
        }
        return table;
      });
  const std::vector<std::pair<std::string, std::string>> activity = {{"pid", "INTEGER"},
                                                                     {"user_oid", "UINTEGER"},
                                                                     {"user_name", "VARCHAR"},
                                                                     {"database", "VARCHAR"},
                                                                     {"application_name", "VARCHAR"},
                                                                     {"client_addr", "VARCHAR"},
                                                                     {"client_port", "INTEGER"},
                                                                     {"backend_start", "TIMESTAMPTZ"},
                                                                     {"xact_start", "TIMESTAMPTZ"},
                                                                     {"query_start", "TIMESTAMPTZ"},
                                                                     {"state_change", "TIMESTAMPTZ"},
                                                                     {"state", "VARCHAR"},
                                                                     {"query", "VARCHAR"},
                                                                     {"progress", "DOUBLE"},
                                                                     {"rows", "BIGINT"}};
  add("tusk_activity", activity, [&control, activity] { return Activity(control, activity); });

  const auto function = [&](std::string name, std::vector<std::string> arguments, std::string result,
                            std::function<Cell(const std::vector<Cell>&)> call) {
    engine.Add(engine::VirtualFunction{std::move(name), std::move(arguments), std::move(result), std::move(call)});
  };
  function("tusk_session_user", {}, "VARCHAR", [&state](const auto&) { return Cell(state.user); });
  function("tusk_database", {}, "VARCHAR", [&state](const auto&) { return Cell(state.database); });
  function("tusk_process", {}, "INTEGER", [&state](const auto&) { return Cell(std::to_string(state.process)); });
  function("tusk_setting", {"VARCHAR"}, "VARCHAR",
           [&state](const auto& arguments) { return arguments[0] ? SettingOf(state, *arguments[0]) : Cell(); });
  // set_config(): SET within a query.
  function("tusk_set_config", {"VARCHAR", "VARCHAR", "BOOLEAN"}, "VARCHAR", [&state](const auto& arguments) {
    if (!arguments[0]) return Cell();
    const Status changed = ChangeSetting(*arguments[0], arguments[1], &state);
    if (!changed.ok()) throw std::runtime_error(FromStatus(changed).message);
    return SettingOf(state, *arguments[0]);
  });
  function("tusk_current_schemas", {"BOOLEAN"}, "VARCHAR[]", [&names, &state](const auto& arguments) {
    std::vector<std::string> schemas;
    const std::string temporary(catalog::kTemporary);
    if (arguments[0] == "true" && !state.temporary.empty()) schemas.push_back(temporary);
    if (arguments[0] == "true") schemas.emplace_back("pg_catalog");
    if (state.user.empty()) return Cell(ListText(schemas));  // the views are being made
    for (const std::string& schema : SearchPath(state)) {
      if (schema == temporary) continue;
      const auto exists = names.SchemaExists(schema);
      if (exists.ok() && *exists) schemas.push_back(schema);
    }
    return Cell(ListText(schemas));
  });
  function("tusk_cancel", {"INTEGER", "BOOLEAN"}, "BOOLEAN", [&control](const auto& arguments) {
    if (!arguments[0]) return Cell();
    ByteWriter body;
    body.Number(std::strtoull(arguments[0]->c_str(), nullptr, 10));
    body.Number(arguments[1] == "true" ? 1 : 0);
    return Cell(control.Ask(link::kAskCancel, body.view()) == "t" ? "true" : "false");
  });
}

}  // namespace tusk::sql::worker
