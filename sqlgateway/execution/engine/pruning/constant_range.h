// Relates the engine's values and casts to the bounds in a table's log. Thread: pure functions.
#pragma once

#include <optional>

#include <duckdb/planner/expression.hpp>
#include "sqlgateway/storage/tables/file_bounds.h"

namespace tusk::sql::engine {

// The bounds that may stand for a value. They differ for decimals and floating-point numbers, whose bounds are inexact.
struct ConstantRange {
  tables::Bound low, high;
};
// Returns nothing for NULL, NaN, infinities, and types that have no bounds.
std::optional<ConstantRange> RangeOfConstant(const duckdb::Value& value);

// Removes the casts whose result, as a ConstantRange, contains their input.
const duckdb::Expression& WithoutWideningCasts(const duckdb::Expression& expression);

}  // namespace tusk::sql::engine
