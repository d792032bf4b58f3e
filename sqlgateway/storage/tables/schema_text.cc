#include "sqlgateway/storage/tables/schema_text.h"

#include <boost/json.hpp>

#include "common/base/json_writer.h"
#include "common/base/try.h"

namespace tusk::sql::tables {

namespace {

const boost::json::string* TextIn(const boost::json::object& object, std::string_view key) {
  const boost::json::value* value = object.if_contains(key);
  return value == nullptr ? nullptr : value->if_string();
}

Result<Field> ParseField(const boost::json::value& value) {
  const boost::json::object* object = value.if_object();
  const boost::json::string* name = object == nullptr ? nullptr : TextIn(*object, "name");
  const boost::json::value* type = object == nullptr ? nullptr : object->if_contains("type");
  if (name == nullptr || type == nullptr) return Corruption("a column of the schema has no name or no type");
  Field field{.name = std::string(*name), .type = ""};
  if (const boost::json::string* primitive = type->if_string()) {
    field.type = std::string(*primitive);
    if (primitive->find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_(), ") != primitive->npos || primitive->empty()) {
      return Corruption("the column " + field.name + " has a type that cannot be, \"" + field.type + "\"");
    }
  } else if (type->is_object()) {
    field.type = boost::json::serialize(*type);
  } else {
    return Corruption("the type of column " + field.name + " is neither a name nor an object");
  }
  if (const boost::json::value* nullable = object->if_contains("nullable"); nullable != nullptr && nullable->is_bool()) {
    field.nullable = nullable->get_bool();
  }
  if (const boost::json::value* metadata = object->if_contains("metadata"); metadata != nullptr && metadata->is_object()) {
    for (const auto& member : metadata->get_object()) {
      field.metadata.emplace(std::string(member.key()), boost::json::serialize(member.value()));
    }
  }
  return field;
}

}  // namespace

Result<std::vector<Field>> ParseSchema(std::string_view text) {
  boost::json::error_code error;
  const boost::json::value value = boost::json::parse(text, error, {}, {.max_depth = kMaxJsonDepth});
  if (error) return Corruption("the schema is no JSON: " + error.message());
  const boost::json::object* object = value.if_object();
  const boost::json::value* fields = object == nullptr ? nullptr : object->if_contains("fields");
  if (fields == nullptr || !fields->is_array()) return Corruption("the schema is no struct with a list of fields");
  std::vector<Field> columns;
  columns.reserve(fields->get_array().size());
  for (const boost::json::value& field : fields->get_array()) {
    TUSK_ASSIGN(columns.emplace_back(), ParseField(field));
  }
  return columns;
}

std::string SchemaText(const std::vector<Field>& fields) {
  std::string text;
  JsonWriter json(&text);
  json.Object([&] {
    json.Add("type", "struct");
    json.Array("fields", fields, [&](const Field& field) {
      json.Object([&] {
        json.Add("name", field.name);
        if (field.type.starts_with('{')) {
          json.Add("type", RawJson{field.type});
        } else {
          json.Add("type", field.type);
        }
        json.Add("nullable", field.nullable);
        json.Object("metadata", [&] {
          for (const auto& [key, value] : field.metadata) json.Add(key, RawJson{value});
        });
      });
    });
  });
  return text;
}

std::string FieldText(const Field& field, const std::string& key) {
  const auto found = field.metadata.find(key);
  if (found == field.metadata.end()) return "";
  boost::json::error_code error;
  const boost::json::value value = boost::json::parse(found->second, error);
  return !error && value.is_string() ? std::string(value.get_string()) : "";
}

std::string PhysicalName(const Field& field) {
  std::string name = FieldText(field, "delta.columnMapping.physicalName");
  return name.empty() ? field.name : name;
}

}  // namespace tusk::sql::tables
