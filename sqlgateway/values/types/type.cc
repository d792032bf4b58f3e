#include "sqlgateway/values/types/type.h"

#include <algorithm>
#include <array>
#include <utility>

#include "sqlgateway/values/types/tsvector_text.h"

namespace tusk::sql::types {
namespace {

constexpr auto kBuiltInTypes = std::to_array<BuiltInType>({
    {oid::kText, 1009, "text", "text", "VARCHAR", -1, 'S', true},
    {oid::kInt4, 1007, "int4", "integer", "INTEGER", 4, 'N'},
    {oid::kInt8, 1016, "int8", "bigint", "BIGINT", 8, 'N'},
    {oid::kBool, 1000, "bool", "boolean", "BOOLEAN", 1, 'B', true},
    {oid::kNumeric, 1231, "numeric", "numeric", "TUSK_NUMERIC", -1, 'N'},
    {oid::kFloat8, 1022, "float8", "double precision", "DOUBLE", 8, 'N', true},
    {oid::kFloat4, 1021, "float4", "real", "FLOAT", 4, 'N'},
    {oid::kInt2, 1005, "int2", "smallint", "SMALLINT", 2, 'N'},
    {oid::kUnknown, 0, "unknown", "unknown", "VARCHAR", -2, 'X'},
    {oid::kVarchar, 1015, "varchar", "character varying", "VARCHAR", -1, 'S'},
    {oid::kBpchar, 1014, "bpchar", "character", "TUSK_BPCHAR", -1, 'S'},
    {oid::kName, 1003, "name", "name", "VARCHAR", 64, 'S'},
    {oid::kChar, 1002, "char", "\"char\"", "VARCHAR", 1, 'Z'},
    {oid::kBytea, 1001, "bytea", "bytea", "BLOB", -1, 'U'},
    {oid::kDate, 1182, "date", "date", "DATE", 4, 'D'},
    {oid::kTime, 1183, "time", "time without time zone", "TIME", 8, 'D'},
    {oid::kTimeTz, 1270, "timetz", "time with time zone", "TIME WITH TIME ZONE", 12, 'D'},
    {oid::kTimestamp, 1115, "timestamp", "timestamp without time zone", "TIMESTAMP", 8, 'D'},
    {oid::kTimestampTz, 1185, "timestamptz", "timestamp with time zone", "TIMESTAMP WITH TIME ZONE", 8, 'D', true},
    {oid::kInterval, 1187, "interval", "interval", "INTERVAL", 16, 'T', true},
    {oid::kUuid, 2951, "uuid", "uuid", "UUID", 16, 'U'},
    {oid::kJson, 199, "json", "json", "JSON", -1, 'U'},
    {oid::kJsonb, 3807, "jsonb", "jsonb", "JSONB", -1, 'U'},
    {kTsVectorOid, 3643, "tsvector", "tsvector", "VARCHAR", -1, 'U'},
    {oid::kOid, 1028, "oid", "oid", "UINTEGER", 4, 'N', true},
    {oid::kRecord, 2287, "record", "record", "", -1, 'P'},
    {oid::kVoid, 0, "void", "void", "VARCHAR", 4, 'P'},
    // These occur only in the system catalog.
    {oid::kRegClass, 2210, "regclass", "regclass", "UINTEGER", 4, 'N'},
    {oid::kRegType, 2211, "regtype", "regtype", "UINTEGER", 4, 'N'},
    {oid::kRegProc, 1008, "regproc", "regproc", "UINTEGER", 4, 'N'},
    {2202, 2207, "regprocedure", "regprocedure", "UINTEGER", 4, 'N'},
    {2203, 2208, "regoper", "regoper", "UINTEGER", 4, 'N'},
    {2204, 2209, "regoperator", "regoperator", "UINTEGER", 4, 'N'},
    {4089, 4090, "regnamespace", "regnamespace", "UINTEGER", 4, 'N'},
    {4096, 4097, "regrole", "regrole", "UINTEGER", 4, 'N'},
    {4191, 4192, "regcollation", "regcollation", "UINTEGER", 4, 'N'},
    {28, 1011, "xid", "xid", "UINTEGER", 4, 'U'},
    {29, 1012, "cid", "cid", "UINTEGER", 4, 'U'},
    {5069, 271, "xid8", "xid8", "UBIGINT", 8, 'U'},
    {oid::kInt2Vector, 1006, "int2vector", "int2vector", "SMALLINT[]", -1, 'A'},
    {oid::kOidVector, 1013, "oidvector", "oidvector", "UINTEGER[]", -1, 'A'},
    {1033, 1034, "aclitem", "aclitem", "VARCHAR", 12, 'U'},
    {194, 0, "pg_node_tree", "pg_node_tree", "VARCHAR", -1, 'Z'},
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

Type TypeOf(std::shared_ptr<const UserType> user) {
  Type type = user->kind == UserType::Kind::kEnum ? Type{oid::kText} : user->base;
  type.user = std::move(user);
  return type;
}

Type ArrayOf(Type element) {
  ++element.dimensions;
  return element;
}

Type ElementOf(Type array) {
  while (array.user && array.user->base.is_array()) array.user = array.user->base.user;
  array.dimensions = 0;
  return array;
}

Type BaseOf(Type type) {
  while (type.user && type.user->kind == UserType::Kind::kDomain) type.user = type.user->base.user;
  return type;
}

bool IsDomain(const Type& type) {
  return type.user && type.user->kind == UserType::Kind::kDomain && type.is_array() == type.user->base.is_array();
}

const UserType* EnumOf(const Type& type) {
  const UserType* user = type.user.get();
  while (user != nullptr && user->kind == UserType::Kind::kDomain) user = user->base.user.get();
  return user;
}

bool IsSameType(const Type& a, const Type& b) {
  if (a.oid != b.oid || a.is_array() != b.is_array() || !a.user != !b.user) return false;
  if (a.user) return a.user->schema == b.user->schema && a.user->name == b.user->name;
  return a.oid != oid::kEngine || a.engine_type == b.engine_type;
}

std::optional<Type> TypeOfOid(uint32_t oid) {
  for (const BuiltInType& type : kBuiltInTypes) {
    if (type.oid == oid) return Type{oid};
    if (type.array_oid == oid && oid != 0) return Type{type.oid, -1, 1};
  }
  return std::nullopt;
}

uint32_t ClientOid(const Type& type) {
  if (const UserType* const enumeration = EnumOf(type); enumeration != nullptr && enumeration->oid != 0)
    return type.is_array() ? enumeration->array_oid : enumeration->oid;
  if (const BuiltInType* const found = FindBuiltInType(type.oid)) return type.is_array() ? found->array_oid : found->oid;
  const std::string& name = type.engine_type;
  const bool is_json = name.starts_with("MAP") || name.starts_with("UNION") || name.starts_with("VARIANT");
  const bool is_record = name.starts_with("STRUCT") || name.starts_with("TUPLE");
  return ClientOid({is_json ? oid::kJson : is_record && !type.is_array() ? oid::kRecord : oid::kText, -1, type.dimensions});
}

int16_t ClientLength(const Type& type) {
  const BuiltInType* const found = FindBuiltInType(type.oid);
  if (found == nullptr || type.is_array()) return -1;
  return EnumOf(type) != nullptr ? int16_t{4} : found->length;
}

std::string DisplayName(const Type& type, bool with_modifier) {
  if (type.user) return type.user->name + (type.is_array() && !IsDomain(type) ? "[]" : "");
  const BuiltInType* const found = FindBuiltInType(type.oid);
  std::string name = found != nullptr ? std::string(found->display_name) : type.engine_type;
  if (with_modifier && type.modifier >= 0) name.insert(std::min(name.find(" with"), name.size()), ModifierText(type));
  // "character" alone would be read as character(1).
  if (with_modifier && type.modifier < 0 && type.oid == oid::kBpchar) name = "bpchar";
  return type.is_array() ? name + "[]" : name;
}

}  // namespace tusk::sql::types
