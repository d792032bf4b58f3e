// Chooses the column of Tusk for a column of PostgreSQL. Types that Tusk lacks become text.
//
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>

namespace tusk::databases {

struct Column {
  std::string name;
  // As format_type writes it, such as numeric(10,2) or integer[].
  std::string type;
};

std::string QuoteName(std::string_view name);
// Needs standard_conforming_strings.
std::string QuoteText(std::string_view text);

std::string MappedType(const std::string& source_type);

// Returns a condition for the source that holds for the values which the mapped column cannot store, or "false".
std::string MisfitCondition(const Column& mapped);

}  // namespace tusk::databases
