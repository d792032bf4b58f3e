// A column of numeric without a precision is a decimal(38,17) for all engines, which cannot tell 1.50 from 1.5. So a data file has a
// second column that the table's schema lacks. It holds the scale of each value that ends with a zero after the point, and else NULL.
//
// Invariant: the decimal alone decides the value. Whoever ignores the scales, or rewrites a file without them, loses only zeros.
// Thread: that of the NameResolver.
#pragma once

#include <string>
#include <string_view>

#include "sqlgateway/execution/warehouse/names/name_resolver.h"

namespace tusk::sql::warehouse {

// After a table's name, this asks for values with their scales. Only the analyzer's queries can compute with those exactly.
inline constexpr std::string_view kWithScales = "\001scales";
// In a file's statistics, this lists the columns of scales that are not all NULL.
inline constexpr std::string_view kScalesStatistic = "tuskScales";

bool KeepsScale(const tables::Field& field);
bool KeepsScales(const tables::Metadata& metadata);
// Returns the name of the second column in the files.
std::string ScaleColumnOf(const tables::Field& field);

// Returns the expression for the value that such a column gives back when it has stored `value`.
std::string WithKeptScale(const std::string& value);

// Like NameResolver::Mark, but a column whose files have scales comes in the engine's unbounded form.
std::string MarkWithScales(NameResolver& names, engine::TableData data);

}  // namespace tusk::sql::warehouse
