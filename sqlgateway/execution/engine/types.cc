#include "sqlgateway/execution/engine/types.h"

#include <boost/json.hpp>
#include <string>

#include <duckdb/common/string_util.hpp>
#include <duckdb/parser/parser.hpp>
#include "sqlgateway/execution/engine/codecs/codecs.h"
#include "sqlgateway/execution/engine/functions/numeric_vectors.h"

namespace tusk::sql::engine {
namespace {

using duckdb::LogicalType;
using duckdb::LogicalTypeId;

LogicalType FromDeltaJson(const boost::json::value& type);

LogicalType FromDeltaName(std::string_view name) {
  struct Pair {
    std::string_view delta;
    LogicalType type;
  };
  static const Pair kPairs[] = {{"string", LogicalType::VARCHAR},
                                {"long", LogicalType::BIGINT},
                                {"integer", LogicalType::INTEGER},
                                {"short", LogicalType::SMALLINT},
                                {"byte", LogicalType::TINYINT},
                                {"float", LogicalType::FLOAT},
                                {"double", LogicalType::DOUBLE},
                                {"boolean", LogicalType::BOOLEAN},
                                {"binary", LogicalType::BLOB},
                                {"date", LogicalType::DATE},
                                {"timestamp", LogicalType::TIMESTAMP_TZ},
                                {"timestamp_ntz", LogicalType::TIMESTAMP},
                                {"void", LogicalType::SQLNULL}};
  for (const Pair& pair : kPairs) {
    if (pair.delta == name) return pair.type;
  }
  int width = 10, scale = 0;
  if (std::sscanf(std::string(name).c_str(), "decimal(%d,%d)", &width, &scale) >= 1 && width >= 1 && width <= 38 && scale >= 0 &&
      scale <= width) {
    return LogicalType::DECIMAL(static_cast<uint8_t>(width), static_cast<uint8_t>(scale));
  }
  return LogicalType::INVALID;
}

LogicalType FromDeltaJson(const boost::json::value& type) {
  if (type.is_string()) return FromDeltaName(type.get_string());
  const auto* object = type.if_object();
  if (object == nullptr || !object->contains("type")) return LogicalType::INVALID;
  const auto& kind = object->at("type");
  if (kind == "array") return LogicalType::LIST(FromDeltaJson(object->at("elementType")));
  if (kind == "map") return LogicalType::MAP(FromDeltaJson(object->at("keyType")), FromDeltaJson(object->at("valueType")));
  if (kind != "struct") return LogicalType::INVALID;
  duckdb::child_list_t<LogicalType> children;
  for (const auto& field : object->at("fields").as_array()) {
    children.emplace_back(duckdb::Identifier(std::string(field.at("name").as_string())), FromDeltaJson(field.at("type")));
  }
  return LogicalType::STRUCT(std::move(children));
}

boost::json::value ToDeltaJson(const LogicalType& type) {
  switch (type.id()) {
    case LogicalTypeId::BOOLEAN: return "boolean";
    case LogicalTypeId::TINYINT: return "byte";
    case LogicalTypeId::SMALLINT:
    case LogicalTypeId::UTINYINT: return "short";
    case LogicalTypeId::INTEGER:
    case LogicalTypeId::USMALLINT: return "integer";
    case LogicalTypeId::BIGINT:
    case LogicalTypeId::UINTEGER: return "long";
    case LogicalTypeId::UBIGINT: return "decimal(20,0)";
    case LogicalTypeId::HUGEINT:
    case LogicalTypeId::UHUGEINT: return "decimal(38,0)";
    case LogicalTypeId::FLOAT: return "float";
    case LogicalTypeId::DOUBLE: return "double";
    case LogicalTypeId::DECIMAL:
      return boost::json::value(("decimal(" + std::to_string(duckdb::DecimalType::GetWidth(type)) + "," +
                                 std::to_string(duckdb::DecimalType::GetScale(type)) + ")")
                                    .c_str());
    case LogicalTypeId::VARCHAR:
    case LogicalTypeId::ENUM:
    case LogicalTypeId::UUID:
    case LogicalTypeId::INTERVAL:
    case LogicalTypeId::TIME:
    case LogicalTypeId::TIME_TZ:
    case LogicalTypeId::SQLNULL:
    case LogicalTypeId::STRING_LITERAL: return "string";
    case LogicalTypeId::BLOB: return IsUnboundedNumeric(type) ? "string" : "binary";
    case LogicalTypeId::DATE: return "date";
    case LogicalTypeId::TIMESTAMP:
    case LogicalTypeId::TIMESTAMP_SEC:
    case LogicalTypeId::TIMESTAMP_MS:
    case LogicalTypeId::TIMESTAMP_NS: return "timestamp_ntz";
    case LogicalTypeId::TIMESTAMP_TZ:
    case LogicalTypeId::TIMESTAMP_TZ_NS: return "timestamp";
    case LogicalTypeId::LIST:
    case LogicalTypeId::ARRAY: {
      const auto& element =
          type.id() == LogicalTypeId::LIST ? duckdb::ListType::GetChildType(type) : duckdb::ArrayType::GetChildType(type);
      return {{"type", "array"}, {"elementType", ToDeltaJson(element)}, {"containsNull", true}};
    }
    case LogicalTypeId::MAP:
      return {{"type", "map"},
              {"keyType", ToDeltaJson(duckdb::MapType::KeyType(type))},
              {"valueType", ToDeltaJson(duckdb::MapType::ValueType(type))},
              {"valueContainsNull", true}};
    case LogicalTypeId::STRUCT: {
      boost::json::array fields;
      for (const auto& [name, child] : duckdb::StructType::GetChildTypes(type)) {
        fields.push_back({{"name", name.GetIdentifierName()},
                          {"type", ToDeltaJson(child)},
                          {"nullable", true},
                          {"metadata", boost::json::object()}});
      }
      return {{"type", "struct"}, {"fields", std::move(fields)}};
    }
    default: return nullptr;
  }
}

bool HasNull(const boost::json::value& type) {
  if (type.is_null()) return true;
  if (const auto* object = type.if_object()) {
    for (const auto& member : *object) {
      if (HasNull(member.value())) return true;
    }
  }
  if (const auto* array = type.if_array()) {
    for (const auto& member : *array) {
      if (HasNull(member)) return true;
    }
  }
  return false;
}

}  // namespace

Type ClientTypeOf(const types::Type& type) { return {types::ClientOid(type), types::ClientLength(type), type.modifier}; }

Type ClientTypeOf(const LogicalType& type) { return ClientTypeOf(TypeOfEngine(type)); }

LogicalType FromDelta(const std::string& delta_type) {
  if (!delta_type.starts_with('{')) return FromDeltaName(delta_type);
  boost::system::error_code error;
  const auto parsed = boost::json::parse(delta_type, error);
  return error ? LogicalType(LogicalType::INVALID) : FromDeltaJson(parsed);
}

std::optional<std::string> ToDelta(const LogicalType& type) {
  const boost::json::value json = ToDeltaJson(type);
  if (HasNull(json)) return std::nullopt;
  return json.is_string() ? std::string(json.get_string()) : boost::json::serialize(json);
}

// Types may be the catalogue's, so DuckDB wants a transaction, which a query at work has.
LogicalType ParseType(duckdb::ClientContext& context, const std::string& text) {
  if (context.transaction.HasActiveTransaction()) return duckdb::TransformStringToLogicalType(text, context);
  LogicalType type;
  context.RunFunctionInTransaction([&] { type = duckdb::TransformStringToLogicalType(text, context); });
  return type;
}

}  // namespace tusk::sql::engine
