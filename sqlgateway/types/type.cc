#include "sqlgateway/types/type.h"

#include <algorithm>
#include <array>
#include <utility>

namespace tusk::sql::types {
namespace {

constexpr auto kBuiltInTypes = std::to_array<BuiltInType>({
    {oid::kText, 1009, "text", "text", "VARCHAR"},
    {oid::kInt4, 1007, "int4", "integer", "INTEGER"},
    {oid::kInt8, 1016, "int8", "bigint", "BIGINT"},
    {oid::kBool, 1000, "bool", "boolean", "BOOLEAN"},
    {oid::kNumeric, 1231, "numeric", "numeric", "DECIMAL"},
    {oid::kFloat8, 1022, "float8", "double precision", "DOUBLE"},
    {oid::kFloat4, 1021, "float4", "real", "FLOAT"},
    {oid::kInt2, 1005, "int2", "smallint", "SMALLINT"},
    {oid::kUnknown, 0, "unknown", "unknown", "VARCHAR"},
    {oid::kVarchar, 1015, "varchar", "character varying", "VARCHAR"},
    {oid::kBpchar, 1014, "bpchar", "character", "VARCHAR"},
    {oid::kName, 1003, "name", "name", "VARCHAR"},
    {oid::kChar, 1002, "char", "\"char\"", "VARCHAR"},
    {oid::kBytea, 1001, "bytea", "bytea", "BLOB"},
    {oid::kDate, 1182, "date", "date", "DATE"},
    {oid::kTime, 1183, "time", "time without time zone", "TIME"},
    {oid::kTimeTz, 1270, "timetz", "time with time zone", "TIME WITH TIME ZONE"},
    {oid::kTimestamp, 1115, "timestamp", "timestamp without time zone", "TIMESTAMP"},
    {oid::kTimestampTz, 1185, "timestamptz", "timestamp with time zone", "TIMESTAMP WITH TIME ZONE"},
    {oid::kInterval, 1187, "interval", "interval", "INTERVAL"},
    {oid::kUuid, 2951, "uuid", "uuid", "UUID"},
    {oid::kJson, 199, "json", "json", "JSON"},
    {oid::kJsonb, 3807, "jsonb", "jsonb", "JSON"},
    {oid::kOid, 1028, "oid", "oid", "UINTEGER"},
    {oid::kRecord, 2287, "record", "record", ""},
    {oid::kVoid, 0, "void", "void", "VARCHAR"},
    // These occur only in the system catalog.
    {oid::kRegClass, 2210, "regclass", "regclass", "UINTEGER"},
    {oid::kRegType, 2211, "regtype", "regtype", "UINTEGER"},
    {oid::kRegProc, 1008, "regproc", "regproc", "UINTEGER"},
    {2202, 2207, "regprocedure", "regprocedure", "UINTEGER"},
    {2203, 2208, "regoper", "regoper", "UINTEGER"},
    {2204, 2209, "regoperator", "regoperator", "UINTEGER"},
    {4089, 4090, "regnamespace", "regnamespace", "UINTEGER"},
    {4096, 4097, "regrole", "regrole", "UINTEGER"},
    {4191, 4192, "regcollation", "regcollation", "UINTEGER"},
    {28, 1011, "xid", "xid", "UINTEGER"},
    {29, 1012, "cid", "cid", "UINTEGER"},
    {5069, 271, "xid8", "xid8", "UBIGINT"},
    {oid::kInt2Vector, 1006, "int2vector", "int2vector", "SMALLINT[]"},
    {oid::kOidVector, 1013, "oidvector", "oidvector", "UINTEGER[]"},
    {1033, 1034, "aclitem", "aclitem", "VARCHAR"},
    {194, 0, "pg_node_tree", "pg_node_tree", "VARCHAR"},
});

std::string IntervalModifierText(int32_t modifier) {
  // The bits of the fields, from the largest unit to the smallest.
  constexpr auto kFields = std::to_array<std::pair<int, std::string_view>>(
      {{1 << 2, "year"}, {1 << 1, "month"}, {1 << 3, "day"}, {1 << 10, "hour"}, {1 << 11, "minute"}, {1 << 12, "second"}});
  const int fields = modifier >> 16, precision = modifier & 0xFFFF;
  const std::string digits = precision == 0xFFFF ? "" : "(" + std::to_string(precision) + ")";
  if (fields == 0x7FFF) return digits;
  std::string_view first, last;
  for (const auto& [bit, name] : kFields) {
    if ((fields & bit) == 0) continue;
    if (first.empty()) first = name;
    last = name;
  }
  return " " + std::string(first) + (last == first ? "" : " to " + std::string(last)) + digits;
}

std::string ModifierText(const Type& type) {
  switch (type.oid) {
    case oid::kInterval: return IntervalModifierText(type.modifier);
    case oid::kNumeric:
      return "(" + std::to_string(NumericPrecision(type.modifier)) + "," + std::to_string(NumericScale(type.modifier)) + ")";
    case oid::kVarchar:
    case oid::kBpchar: return "(" + std::to_string(type.modifier - 4) + ")";
    default: return "(" + std::to_string(type.modifier) + ")";
  }
}

}  // namespace

std::span<const BuiltInType> BuiltInTypes() { return kBuiltInTypes; }

const BuiltInType* FindBuiltInType(uint32_t oid) {
  for (const BuiltInType& type : kBuiltInTypes) {
    if (type.oid == oid) return &type;
  }
  return nullptr;
}

const BuiltInType* FindBuiltInType(std::string_view name) {
  for (const BuiltInType& type : kBuiltInTypes) {
    if (type.name == name) return &type;
  }
  return nullptr;
}

std::optional<Type> TypeOfOid(uint32_t oid) {
  for (const BuiltInType& type : kBuiltInTypes) {
    if (type.oid == oid) return Type{oid};
    if (type.array_oid == oid && oid != 0) return Type{type.oid, -1, 1};
  }
  return std::nullopt;
}

uint32_t ClientOid(const Type& type) {
  if (const BuiltInType* const found = FindBuiltInType(type.oid)) return type.is_array() ? found->array_oid : found->oid;
  const std::string& name = type.engine_type;
  const bool is_json = name.starts_with("MAP") || name.starts_with("UNION") || name.starts_with("VARIANT");
  const bool is_record = name.starts_with("STRUCT") || name.starts_with("TUPLE");
  return ClientOid({is_json ? oid::kJson : is_record && !type.is_array() ? oid::kRecord : oid::kText, -1, type.dimensions});
}

std::string DisplayName(const Type& type, bool with_modifier) {
  const BuiltInType* const found = FindBuiltInType(type.oid);
  std::string name = found != nullptr ? std::string(found->display_name) : type.engine_type;
  if (with_modifier && type.modifier >= 0) name.insert(std::min(name.find(" with"), name.size()), ModifierText(type));
  // "character" alone would be read as character(1).
  if (with_modifier && type.modifier < 0 && type.oid == oid::kBpchar) name = "bpchar";
  return type.is_array() ? name + "[]" : name;
}

}  // namespace tusk::sql::types
