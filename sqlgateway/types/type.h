// PostgreSQL's types, and the engine type that holds the values of each.
//
// Thread: values and pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace tusk::sql::types {

// The oids of pg_type.
namespace oid {
inline constexpr uint32_t kBool = 16, kBytea = 17, kChar = 18, kName = 19, kInt8 = 20, kInt2 = 21, kInt2Vector = 22, kInt4 = 23,
                          kRegProc = 24, kText = 25, kOid = 26, kOidVector = 30, kJson = 114, kFloat4 = 700, kFloat8 = 701,
                          kUnknown = 705, kBpchar = 1042, kVarchar = 1043, kDate = 1082, kTime = 1083, kTimestamp = 1114,
                          kTimestampTz = 1184, kInterval = 1186, kTimeTz = 1266, kNumeric = 1700, kRegClass = 2205,
                          kRegType = 2206, kRecord = 2249, kVoid = 2278, kUuid = 2950, kJsonb = 3802;
// A type that only the engine has, such as a map or a struct of a Parquet file.
inline constexpr uint32_t kEngine = 1;
}  // namespace oid

struct BuiltInType {
  uint32_t oid;
  uint32_t array_oid;
  // The name in pg_type, such as int4.
  std::string_view name;
  // The name in messages, such as integer.
  std::string_view display_name;
  std::string_view engine_type;
};
std::span<const BuiltInType> BuiltInTypes();
// These return null for an unknown type.
const BuiltInType* FindBuiltInType(uint32_t oid);
const BuiltInType* FindBuiltInType(std::string_view name);

struct Type {
  // The built-in type of the value, or of an array's elements.
  uint32_t oid = oid::kUnknown;
  // PostgreSQL's typmod, as clients receive it: the length plus 4 for varchar(n), and so on. It is -1 if there is none.
  int32_t modifier = -1;
  // The number of an array's dimensions, or 0. Each is one level of lists in the engine.
  int dimensions = 0;
  // The engine type of an element, if it is not the usual one: TINYINT for an int2 of a file, and always for oid::kEngine.
  std::string engine_type{};

  bool is_array() const { return dimensions > 0; }
};

// Returns the type that a client means by an oid, which may be that of an array.
std::optional<Type> TypeOfOid(uint32_t oid);
// Returns the oid that a client is told.
uint32_t ClientOid(const Type& type);

constexpr int32_t LengthModifier(int length) { return length + 4; }
constexpr int32_t NumericModifier(int precision, int scale) { return (precision << 16 | (scale & 0x7FF)) + 4; }
constexpr int NumericPrecision(int32_t modifier) { return (modifier - 4) >> 16; }
constexpr int NumericScale(int32_t modifier) { return (((modifier - 4) & 0x7FF) ^ 0x400) - 0x400; }

// Returns the name as format_type writes it, such as character varying(10)[]. Messages leave the modifier out.
std::string DisplayName(const Type& type, bool with_modifier = false);

// Returns the type that clients see for an engine type. What PostgreSQL does not have gets oid::kEngine.
Type FromEngineType(std::string_view engine_type);

// Reads a name of pg_type with its modifier, such as int4, numeric(10,2), bpchar(3) or jsonb[].
std::optional<Type> ParseTypeText(std::string_view text);

}  // namespace tusk::sql::types
