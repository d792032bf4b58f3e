// The engine has several representations of numeric, which are chosen when a query is bound. These functions print the
// expressions that depend on them.
//
// Thread: pure functions.
#pragma once

#include <span>
#include <string_view>

#include "sqlgateway/language/analyzer/value.h"

namespace tusk::sql::analyzer {

// Returns a numeric without a modifier. The engine checks the text.
Value NumericLiteral(std::string_view text);
// Returns the number of decimals that all values of the expression have, or -1.
int ScaleOf(const Value& value);
// The same for the result of an operator or a function.
int ScaleOfCall(std::string_view name, std::span<const Value> arguments);
// Gives numerics, or arrays of them, one representation in which none loses a digit. They are the alternatives of one result.
void UnifyNumerics(std::span<Value* const> values);
Value UnboundedNumeric(Value value);
// Returns a value as a column of numeric without a modifier stores it.
Value StoredNumeric(Value value);
// Gives a numeric the unbounded form if no DECIMAL can hold both it and the values with which it is compared.
void WidenIfIncomparable(Value* value, std::span<const Value> others);
// Returns a numeric as a DECIMAL, which the engine's own functions can read. The result's type tells the engine type.
Value NativeNumeric(Value value);

}  // namespace tusk::sql::analyzer
