// Converts values to other types (PostgreSQL's manual, sections 10.4 and 10.5), and resolves the names of types.
//
// Thread: that of the analysis.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "sqlgateway/language/analyzer/coercion.h"
#include "sqlgateway/language/analyzer/scope.h"

namespace tusk::sql::analyzer {

inline constexpr const char* kLooseTypesHint = "Add an explicit cast, or run SET tusk.loose_types = on.";

// Applies the target's modifier and domain constraints, too. Errors: 42846.
Result<Value> Coerce(Scope& scope, Value value, const types::Type& target, CastContext context = CastContext::kImplicit);
// Returns text for a literal or a parameter of unknown type, and any other value as it is.
Result<Value> Resolved(Scope& scope, Value value);
// Converts the argument of a construct such as WHERE or LIMIT. Errors: 42804.
Result<Value> CoerceArgument(Scope& scope, Value value, uint32_t type, std::string_view construct);
// Converts a value for a column of a table. Errors: 42804.
Result<Value> CoerceForColumn(Scope& scope, Value value, const types::Field& column);
// Converts the alternatives of a construct such as CASE or UNION to their common type, and returns a value of that type without a
// text. Errors: 42804.
Result<Value> Unify(Scope& scope, std::span<Value* const> values, std::string_view construct);
Result<Value> Unify(Scope& scope, std::vector<Value>* values, std::string_view construct);

// These are defined in literals.cc.
// Returns $number, which has the type unknown until it is declared or first converted.
Result<Value> ParameterOf(Scope& scope, int number, int location);
// Reads a literal, a NULL or a parameter of unknown type as `target`, which is no domain. The modifier may remain to be applied.
Result<Value> ReadUnknown(Scope& scope, const Value& value, const types::Type& target, CastContext context);
// Reads a text by the input function of `target`.
Value InputOf(const Value& text, const types::Type& target);

// These are defined in type_names.cc.
Result<types::Type> TypeOfName(Scope& scope, const PgQuery__TypeName& name);
// Returns nothing if neither PostgreSQL nor the engine has a type of this name.
std::optional<types::Type> BuiltInTypeNamed(std::string_view name);

}  // namespace tusk::sql::analyzer
