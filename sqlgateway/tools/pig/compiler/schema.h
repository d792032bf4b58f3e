// Pig's types: their names in Pig and in SQL, the search for a field, and the merging of schemas.
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/tools/pig/compiler/plan.h"

namespace tusk::sql::pig {

// Returns the fields of a tuple or of a bag's tuples, which are none if they are unknown.
const Schema& InnerFields(const Field& field);
// Returns the type of a map's values.
Field MapValue(const Field& map);

Field Atom(TypeKind type, std::string name = {});
Field TupleOf(Schema fields);
Field BagOf(Schema fields);
Field MapOf(Field value);
Field Named(Field field, std::string name);

bool IsNumber(TypeKind type);
bool IsText(TypeKind type);  // bytearray or chararray
bool IsComplex(TypeKind type);
// Returns whether the field or any of its parts passes the test.
bool Contains(const Field& field, bool (*test)(TypeKind));
// Ignores names.
bool SameType(const Field& a, const Field& b);

// Finds the field of this name, or else the one whose name ends in "::" and this name. Refuses a name that fits several.
Result<std::optional<size_t>> FindField(const Schema& schema, const std::string& name, const Position& at);
Status CheckUniqueNames(const Schema& schema, const Position& at);

// Returns the type to which UNION, keys and conditionals cast both, with the first name that there is.
std::optional<Field> CommonType(const Field& a, const Field& b);
// Returns the type of a value after AS, which keeps what the declaration leaves open.
Field Redeclared(const Field& actual, const Field& declared);

// Returns the declared fields with bytearray wherever they name no type. Refuses biginteger, bigdecimal and repeated names.
Result<Schema> DeclaredSchema(const std::vector<Field>& declared);

// Returns DuckDB's type (plan.h).
std::string SqlType(const Field& field);
// Returns the type as DESCRIBE prints it.
std::string TypeText(const Field& field);
// Returns what DESCRIBE prints between the outer braces.
std::string SchemaText(const Schema& schema);

}  // namespace tusk::sql::pig
