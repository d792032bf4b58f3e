// The two forms of bpchar in the engine. A value of char(n) has no trailing spaces, and its type says how it is padded. A value
// without a length has its own trailing spaces, and the engine type TUSK_BPCHAR, whose collation ignores them.
//
// Thread: pure functions.
#pragma once

#include <span>

#include "sqlgateway/language/analyzer/value.h"

namespace tusk::sql::analyzer {

// Whether the type is bpchar without a length, or an array of it.
bool HasOwnPadding(const types::Type& type);
// Whether the type is char(n), or an array of it.
bool HasPaddingByType(const types::Type& type);
// Converts char(n) to bpchar without a length. Other values stay as they are.
Value Padded(Value value);
// Converts bpchar without a length to the form of char(n), with a length of 0. Other values stay as they are.
Value Unpadded(Value value);
// Gives values of bpchar with different lengths the form without a length.
void UnifyPaddings(std::span<Value* const> values);

}  // namespace tusk::sql::analyzer
