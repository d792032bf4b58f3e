// The engine has several representations of numeric, which are chosen when a query is bound. These functions print the
// expressions that depend on them.
//
// Thread: pure functions.
#pragma once

#include <span>
#include <string_view>

#include "sqlgateway/analyzer/value.h"

namespace tusk::sql::analyzer {

// Returns a numeric without a modifier. The text has not been checked.
Value NumericLiteral(std::string_view text);
// Returns a parameter or another constant without a modifier in its narrowest representation.
Value NarrowedNumeric(Value value);
// Gives numerics, or arrays of them, one representation in which none loses a digit. They are the alternatives of one result.
void UnifyNumerics(std::span<Value* const> values);
// Returns a value as a column of numeric without a modifier stores it.
Value StoredNumeric(Value value);
// Returns a value as the engine's own functions can read it.
Value NativeNumeric(Value value);

}  // namespace tusk::sql::analyzer
