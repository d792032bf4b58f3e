// The conditions that rows must meet beyond the checks of their table: those of enum types, domains and partitions.
// They are translated when rows are written, so they hold for every way of writing, and are never out of date.
//
// Errors: those of the analyzer. Thread: that of the operation.
#pragma once

#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/rows/write_rows.h"

namespace tusk::sql::warehouse {

// Returns the type of the column, which may be an enum type or a domain.
Result<types::Type> DeclaredColumnType(Context& context, const tables::Field& field);
// Translates a boolean expression on the columns to the engine's dialect.
Result<std::string> AnalyzeCondition(Context& context, const std::string& text, const std::vector<types::Field>& columns);

// These return expressions of the engine that are true, or raise the error for a row that does not fit.
// The column must have an enum type or a domain.
Result<std::string> UserTypeCondition(Context& context, const tables::Field& field);
Result<std::vector<std::string>> RowConditionsOf(Context& context, const Target& target);

}  // namespace tusk::sql::warehouse
