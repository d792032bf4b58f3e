// Gives equal values one text, although databases write them differently: 1.50 and 1.5, or 03:04:05.500 and 03:04:05.5+00.
//
// Invariant: only the spelling changes. Values that differ keep different texts, however many digits they have.
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>

namespace tusk::databases {

enum class ValueForm { kExact, kDecimal, kDecimalArray, kReal, kDouble, kTime };

// `type` is spelled as format_type does.
ValueForm ValueFormOf(const std::string& type);

void AppendCanonicalValue(ValueForm form, std::string_view value, std::string& out);

}  // namespace tusk::databases
