#include "sqlgateway/execution/warehouse/properties/field_properties.h"

#include <boost/json.hpp>
#include <cstdlib>

#include "common/text/sql_template.h"

namespace tusk::sql::warehouse {
namespace {

constexpr int kAllDigits = 6;

}  // namespace

std::string FieldProperty(const tables::Field& field, std::string_view key) {
  const auto found = field.metadata.find(std::string(key));
  if (found == field.metadata.end()) return {};
  boost::system::error_code error;
  const auto value = boost::json::parse(found->second, error);
  return !error && value.is_string() ? std::string(value.get_string()) : "";
}

void SetFieldProperty(std::string_view key, std::string_view text, tables::Field* field) {
  if (text.empty()) {
    field->metadata.erase(std::string(key));
  } else {
    field->metadata[std::string(key)] = boost::json::serialize(boost::json::string(text));
  }
}

std::string ShownType(const tables::Field& field) { return FieldProperty(field, field_property::kType); }

std::string TypeName(const tables::Field& field) {
  const std::string name = FieldProperty(field, field_property::kTypeName);
  if (name.starts_with("varchar")) return "character varying" + name.substr(7);
  if (name.starts_with("char(")) return "character" + name.substr(4);
  if (name.starts_with("timestamptz")) return "timestamp" + name.substr(11) + " with time zone";
  if (name.starts_with("timestamp")) return name + " without time zone";
  return name;
}

types::Type ColumnType(const tables::Field& field) {
  const std::string shown = ShownType(field);
  types::Type stored = types::FromEngineType(shown.empty() ? engine::EngineType(field.type) : shown);
  std::optional<types::Type> declared = types::ParseTypeText(FieldProperty(field, field_property::kTypeName));
  // The mark lets a view or a copy of a numeric of any length be stored in the same way.
  if (stored.Is(types::oid::kNumeric) && shown == types::EngineTypeOf({types::oid::kNumeric})) stored.engine_type = shown;
  if (!declared) return stored;
  declared->dimensions = stored.dimensions;
  return *declared;
}

std::string FitCall(const std::string& value, const types::Type& type) {
  return FormatSql("tusk_fit({}, {}, false)", RawSql(value), SqlString(types::TypeText(type)));
}

size_t MaxCharacters(const tables::Field& field) {
  const std::string name = FieldProperty(field, field_property::kTypeName);
  if (name.find("char") == name.npos || name.ends_with(']')) return 0;
  const size_t open = name.find('(');
  return open == name.npos ? 0 : std::strtoull(name.c_str() + open + 1, nullptr, 10);
}

int SecondDigits(const tables::Field& field) {
  const std::string name = FieldProperty(field, field_property::kTypeName);
  const size_t open = name.find('(');
  return name.starts_with("timestamp") && !name.ends_with(']') && open != name.npos ? std::atoi(name.c_str() + open + 1)
                                                                                    : kAllDigits;
}

}  // namespace tusk::sql::warehouse
