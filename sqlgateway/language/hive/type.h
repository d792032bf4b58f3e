// Hive's types: their names in Hive, in the engine and in PostgreSQL, and the rules that combine them.
//
// Source: the Hive language manual, "Data Types", and the answers of Hive 4.1 in tests/system/sql/hive.
// Thread: values and pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tusk::sql::hive {

inline constexpr int kMaxPrecision = 38;

// The numeric kinds are in the order of their implicit conversions. kOther is a type of PostgreSQL that Hive lacks.
enum class TypeKind {
  kNull,
  kBoolean,
  kTinyint,
  kSmallint,
  kInt,
  kBigint,
  kDecimal,
  kFloat,
  kDouble,
  kString,
  kVarchar,
  kChar,
  kBinary,
  kDate,
  kTimestamp,
  kMonthInterval,
  kDayInterval,
  kArray,
  kMap,
  kStruct,
  kOther
};
using enum TypeKind;

struct Type {
  TypeKind kind = TypeKind::kNull;
  // The precision is also the length of a varchar or a char.
  int precision = 0, scale = 0;
  // These are the element of an array, the key and the value of a map, or the fields of a struct.
  std::vector<Type> children{};
  // These are the names of a struct's fields. For kOther, it is the engine's name of the type.
  std::vector<std::string> names{};

  bool operator==(const Type&) const = default;
  bool Is(TypeKind other) const { return kind == other; }
  bool IsInteger() const { return kind >= TypeKind::kTinyint && kind <= TypeKind::kBigint; }
  bool IsFloating() const { return kind == TypeKind::kFloat || kind == TypeKind::kDouble; }
  bool IsNumber() const { return kind >= TypeKind::kTinyint && kind <= TypeKind::kDouble; }
  bool IsText() const { return kind >= TypeKind::kString && kind <= TypeKind::kChar; }
  bool IsTime() const { return kind == TypeKind::kDate || kind == TypeKind::kTimestamp; }
  bool IsInterval() const { return kind == TypeKind::kMonthInterval || kind == TypeKind::kDayInterval; }
  bool IsComplex() const { return kind >= TypeKind::kArray && kind <= TypeKind::kStruct; }
};

inline Type ArrayOf(Type element) { return {TypeKind::kArray, 0, 0, {std::move(element)}}; }
// Returns the primitive type with this name in lower case, without its length or precision.
std::optional<TypeKind> KindNamed(std::string_view name);

// For example, array<int>.
std::string HiveName(const Type& type);
// For example, INTEGER[].
std::string EngineName(const Type& type);
// Returns the type as a column definition of PostgreSQL's dialect names it, or an empty text if PostgreSQL lacks it.
std::string PostgresName(const Type& type);
// Reads a name that the engine has written. An unknown one gives kOther.
Type FromEngineName(std::string_view name);

// Returns the narrowest decimal type that holds all values of an integer or decimal type.
Type AsDecimal(const Type& type);
// Returns the type of `left OPERATOR right` for two decimal types and one of + - * / %.
Type DecimalResult(char operation, const Type& left, const Type& right);
// Returns the type that the branches of CASE and UNION are converted to, or nothing if there is none.
std::optional<Type> CommonType(const Type& left, const Type& right);
// Returns the type in which two values are compared, or nothing if they cannot be.
std::optional<Type> ComparisonType(const Type& left, const Type& right);

// Whether a stored column can get another type without any of its values being rounded, cut or written differently.
bool KeepsAllValues(const Type& from, const Type& to);

}  // namespace tusk::sql::hive
