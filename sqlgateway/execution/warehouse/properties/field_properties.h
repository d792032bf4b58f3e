// Properties of a column that PostgreSQL has and Delta Lake lacks. They are stored in the field's metadata, which other readers
// ignore.
//
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>

#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/storage/tables/snapshot.h"
#include "sqlgateway/values/types/type.h"

namespace tusk::sql::warehouse {

namespace field_property {
inline constexpr std::string_view kComment = "comment";          // Spark's key
inline constexpr std::string_view kType = "tusk.type";           // DuckDB's type that users see, if it is not that of the files
inline constexpr std::string_view kTypeName = "tusk.type_name";  // PostgreSQL's name: varchar(10)
inline constexpr std::string_view kDefault = "tusk.default";     // an expression in DuckDB's dialect
inline constexpr std::string_view kSequence =
    "tusk.sequence";  // numbers the rows; in the table's schema, and dropped with the column
inline constexpr std::string_view kKeepsScale = "tusk.keeps_scale";  // see numeric_scales.h
}  // namespace field_property

std::string FieldProperty(const tables::Field& field, std::string_view key);  // "": none
void SetFieldProperty(std::string_view key, std::string_view text, tables::Field* field);
std::string ShownType(const tables::Field& field);
std::string TypeName(const tables::Field& field);  // as PostgreSQL writes it in full; "" where the type says all
// Returns the type of the column. An enum or a domain appears as its base type.
types::Type ColumnType(const tables::Field& field);
// Returns the engine's expression that converts `value` to the type, and applies its modifier as an assignment does.
std::string FitCall(const std::string& value, const types::Type& type);
// Digits behind the seconds of timestamp(N); 6: all.
int SecondDigits(const tables::Field& field);
// Longest text of varchar(N) and char(N); 0: any.
size_t MaxCharacters(const tables::Field& field);

}  // namespace tusk::sql::warehouse
