#include "sqlgateway/storage/tables/column_mapping.h"

#include <algorithm>
#include <boost/json.hpp>
#include <cstdio>
#include <cstdlib>
#include <functional>

#include "common/text/hex.h"
#include "sqlgateway/storage/tables/schema_text.h"
#include "sqlgateway/storage/tables/uuid.h"

namespace tusk::sql::tables {
namespace {

constexpr const char *kColumnIdKey = "delta.columnMapping.id", *kPhysicalNameKey = "delta.columnMapping.physicalName",
                     *kMaxColumnIdProperty = "delta.columnMapping.maxColumnId", *kTypeChangesKey = "delta.typeChanges";

boost::json::value ParseSchemaJson(const std::string& json) {
  boost::json::error_code error;
  return boost::json::parse(json, error, {}, {.max_depth = kMaxJsonDepth});
}

// Returns null if there is no such member.
const boost::json::value& SchemaMember(const boost::json::value& object, std::string_view key) {
  static const boost::json::value kMissing;
  const auto* member = object.is_object() ? object.get_object().if_contains(key) : nullptr;
  return member == nullptr ? kMissing : *member;
}

std::string SchemaString(const boost::json::value& value) { return value.is_string() ? std::string(value.get_string()) : ""; }

std::optional<int32_t> ColumnIdOf(const boost::json::value& id) {
  boost::json::error_code error;
  const auto number = id.to_number<int32_t>(error);
  return error ? std::nullopt : std::optional(number);
}

void AddMappedChildren(const boost::json::value& type, MappedColumn* column) {
  const auto add = [column](MappedColumn child, const boost::json::value& its_type) {
    if (child.physical_name.empty()) child.physical_name = child.name;
    AddMappedChildren(its_type, &column->children.emplace_back(std::move(child)));
  };
  const std::string kind = SchemaString(SchemaMember(type, "type"));
  if (kind == "array") {
    column->kind = MappedColumn::Kind::kArray;
    add({.name = "element"}, SchemaMember(type, "elementType"));
  } else if (kind == "map") {
    column->kind = MappedColumn::Kind::kMap;
    add({.name = "key"}, SchemaMember(type, "keyType"));
    add({.name = "value"}, SchemaMember(type, "valueType"));
  } else if (const auto* fields = SchemaMember(type, "fields").if_array()) {
    column->kind = MappedColumn::Kind::kStruct;
    for (const boost::json::value& field : *fields) {
      const boost::json::value& metadata = SchemaMember(field, "metadata");
      add({.name = SchemaString(SchemaMember(field, "name")),
           .physical_name = SchemaString(SchemaMember(metadata, kPhysicalNameKey)),
           .id = ColumnIdOf(SchemaMember(metadata, kColumnIdKey))},
          SchemaMember(field, "type"));
    }
  }
}

using FieldVisitor = std::function<void(const std::string& name, boost::json::object& metadata)>;

void VisitFieldsOfType(boost::json::value& type, const FieldVisitor& visit) {
  if (!type.is_object()) return;
  for (auto& member : type.get_object()) {
    if (member.key() != "fields" || !member.value().is_array()) {
      VisitFieldsOfType(member.value(), visit);
      continue;
    }
    for (boost::json::value& field : member.value().get_array()) {
      if (!field.is_object()) continue;
      boost::json::value& metadata = field.get_object()["metadata"];
      visit(SchemaString(SchemaMember(field, "name")), metadata.is_object() ? metadata.get_object() : metadata.emplace_object());
      VisitFieldsOfType(field.get_object()["type"], visit);
    }
  }
}

// Calls `visit` for each column and each field of a struct, and returns the columns as it has left them.
std::vector<Field> VisitAllFields(const std::vector<Field>& columns, const FieldVisitor& visit) {
  boost::json::value schema = ParseSchemaJson(SchemaText(columns));
  VisitFieldsOfType(schema, visit);
  auto visited = ParseSchema(boost::json::serialize(schema));
  return visited.ok() ? *std::move(visited) : columns;
}

std::string MappingModeOf(const Metadata& metadata) {
  const auto mode = metadata.configuration.find(kColumnMappingProperty);
  return mode == metadata.configuration.end() ? "none" : mode->second;
}

// Source: the Delta transaction log protocol, "Type Widening".
bool IsWidening(const std::string& from, const std::string& to) {
  const auto rank = [](const std::string& type) {
    return type == "byte" ? 1 : type == "short" ? 2 : type == "integer" ? 3 : type == "long" ? 4 : 0;
  };
  if (rank(to) > 0) return rank(from) > 0 && rank(from) <= rank(to);
  if (to == "double") return from == "float" || (rank(from) > 0 && from != "long");
  if (to == "timestamp_ntz") return from == "date";
  int precision = from == "long" ? 20 : 10, scale = 0, new_precision = 0, new_scale = 0;
  if (std::sscanf(to.c_str(), "decimal(%2d,%2d)", &new_precision, &new_scale) != 2) return false;
  if (rank(from) == 0 && std::sscanf(from.c_str(), "decimal(%2d,%2d)", &precision, &scale) != 2) return false;
  return new_scale >= scale && new_precision - precision >= new_scale - scale;
}

}  // namespace

bool HasColumnMapping(const Metadata& metadata) { return MappingModeOf(metadata) != "none"; }
bool MapsColumnsById(const Metadata& metadata) { return MappingModeOf(metadata) == "id"; }

MappedColumn MappedColumnOf(const Field& field) {
  MappedColumn column{.name = field.name, .physical_name = PhysicalName(field)};
  if (const auto id = field.metadata.find(kColumnIdKey); id != field.metadata.end())
    column.id = ColumnIdOf(ParseSchemaJson(id->second));
  if (field.type.starts_with('{')) AddMappedChildren(ParseSchemaJson(field.type), &column);
  return column;
}

bool IsCompletelyMapped(const Metadata& metadata) {
  bool is_complete = true;
  VisitAllFields(metadata.fields, [&is_complete](const std::string&, boost::json::object& keys) {
    is_complete = is_complete && ColumnIdOf(keys[kColumnIdKey]) && keys[kPhysicalNameKey].is_string();
  });
  return is_complete;
}

void MapNewColumns(NewPhysicalNames names, Metadata* metadata) {
  if (IsCompletelyMapped(*metadata)) return;
  int64_t max_id = std::strtol(metadata->configuration[kMaxColumnIdProperty].c_str(), nullptr, 10);
  VisitAllFields(metadata->fields, [&max_id](const std::string&, boost::json::object& keys) {
    max_id = std::max<int64_t>(max_id, ColumnIdOf(keys[kColumnIdKey]).value_or(0));
  });
  metadata->fields = VisitAllFields(metadata->fields, [&](const std::string& name, boost::json::object& keys) {
    if (!keys.contains(kColumnIdKey)) keys[kColumnIdKey] = ++max_id;
    if (!keys.contains(kPhysicalNameKey))
      keys[kPhysicalNameKey] = names == NewPhysicalNames::kAsShown ? name : "col-" + text::UuidText(RandomUuid());
  });
  metadata->configuration[kMaxColumnIdProperty] = std::to_string(max_id);
}

void ForgetColumnMapping(Metadata* metadata) {
  metadata->fields = VisitAllFields(metadata->fields, [](const std::string&, boost::json::object& keys) {
    for (const char* key : {kColumnIdKey, kPhysicalNameKey}) keys.erase(key);
  });
}

std::optional<std::string> FindUnknownTypeChange(const Metadata& metadata) {
  std::optional<std::string> unknown;
  VisitAllFields(metadata.fields, [&unknown](const std::string&, boost::json::object& keys) {
    if (!keys[kTypeChangesKey].is_array()) return;
    for (const boost::json::value& change : keys[kTypeChangesKey].get_array()) {
      const std::string from = SchemaString(SchemaMember(change, "fromType")), to = SchemaString(SchemaMember(change, "toType"));
      if (!unknown && !IsWidening(from, to)) unknown = from + " to " + to;
    }
  });
  return unknown;
}

}  // namespace tusk::sql::tables
