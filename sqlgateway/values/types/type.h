// PostgreSQL's types, and the engine type that holds the values of each.
//
// Thread: values and pure functions.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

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
  // The size of a value in bytes, or -1 if it varies.
  int16_t length;
  // The category in pg_type, and whether the type is the preferred one in it.
  char category;
  bool preferred = false;
};
std::span<const BuiltInType> BuiltInTypes();
// These return null for an unknown type.
const BuiltInType* FindBuiltInType(uint32_t oid);
const BuiltInType* FindBuiltInType(std::string_view name);

struct UserType;
struct Type;

// This is a template only so that a Type can contain a vector of its own fields.
template <class T>
struct Named {
  std::string name;
  T type;
};
using Field = Named<Type>;

struct Type {
  // The built-in type of the value, or of an array's elements. An enum is text, and a domain is its base type.
  uint32_t oid = oid::kUnknown;
  // PostgreSQL's typmod, as clients receive it: the length plus 4 for varchar(n), and so on. It is -1 if there is none.
  int32_t modifier = -1;
  // The number of an array's dimensions, or 0. Each is one level of lists in the engine.
  int dimensions = 0;
  // The fields of a record or of an engine struct, or the key and the value of a map.
  std::vector<Field> fields{};
  // The engine type of an element, if it is not the usual one: TINYINT for an int2 of a file, and always for oid::kEngine.
  std::string engine_type{};
  // Set for an enum, a domain, and arrays of them.
  std::shared_ptr<const UserType> user{};

  bool is_array() const { return dimensions > 0; }
  bool Is(uint32_t scalar_oid) const { return oid == scalar_oid && dimensions == 0; }
};

struct DomainCheck {
  std::string name;
  // An expression on VALUE, in PostgreSQL's dialect.
  std::string text;
};

// A type made by CREATE TYPE ... AS ENUM or CREATE DOMAIN.
struct UserType {
  enum class Kind { kEnum, kDomain };
  Kind kind = Kind::kEnum;
  std::string schema{};
  std::string name{};
  uint32_t oid = 0;
  uint32_t array_oid = 0;
  // An enum's labels, in their order.
  std::vector<std::string> labels{};
  // A domain's base type and constraints. The default is in PostgreSQL's dialect, and empty if there is none.
  Type base{};
  bool not_null = false;
  std::vector<DomainCheck> checks{};
  std::string default_text{};
};

Type TypeOf(std::shared_ptr<const UserType> user);
Type ArrayOf(Type element);
// Returns the type of an array's innermost elements.
Type ElementOf(Type array);
// Replaces domains by their base types. Enums stay.
Type BaseOf(Type type);
// Whether the type itself is a domain, not an array of one.
bool IsDomain(const Type& type);
// Returns the enum that the type or its elements are, also through domains, or null.
const UserType* EnumOf(const Type& type);
// Whether PostgreSQL takes the two for one type. Modifiers and the number of dimensions do not count.
bool IsSameType(const Type& a, const Type& b);

// Returns the type that a client means by an oid, which may be that of an array.
std::optional<Type> TypeOfOid(uint32_t oid);
// Returns the oid that a client is told. For a domain it is that of the base type.
uint32_t ClientOid(const Type& type);
int16_t ClientLength(const Type& type);

constexpr int32_t LengthModifier(int length) { return length + 4; }
constexpr int32_t NumericModifier(int precision, int scale) { return (precision << 16 | (scale & 0x7FF)) + 4; }
constexpr int NumericPrecision(int32_t modifier) { return (modifier - 4) >> 16; }
constexpr int NumericScale(int32_t modifier) { return (((modifier - 4) & 0x7FF) ^ 0x400) - 0x400; }
// `fields` is the bit mask of PostgreSQL's grammar. 0x7FFF stands for all fields, and 0xFFFF for the full precision.
constexpr int32_t IntervalModifier(int fields, int precision) { return (fields & 0x7FFF) << 16 | (precision & 0xFFFF); }

// Returns the name as format_type writes it, such as character varying(10)[]. Messages leave the modifier out.
std::string DisplayName(const Type& type, bool with_modifier = false);

// Returns the engine's name of the type, such as DECIMAL(10,2)[].
std::string EngineTypeOf(const Type& type);
// Returns the name of a record's field in the engine, which needs names that differ in more than their letter case.
std::string EngineFieldName(const std::vector<Field>& fields, size_t index);
// Returns the type that clients see for an engine type. What PostgreSQL does not have gets oid::kEngine.
Type FromEngineType(std::string_view engine_type);

// Returns a short text from which ParseTypeText restores the type, except that enums and domains become their base types:
// int4, numeric(10,2), bpchar(3), jsonb[], record(a int4,b text), engine(MAP(VARCHAR, INTEGER)).
std::string TypeText(const Type& type);
std::optional<Type> ParseTypeText(std::string_view text);

}  // namespace tusk::sql::types
