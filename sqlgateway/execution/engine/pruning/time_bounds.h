// Derives the bounds of expressions such as `seen::date` and `date_trunc('month', seen)` from those of their column.
//
// Thread: any.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include <duckdb/planner/expression.hpp>
#include "sqlgateway/storage/tables/file_bounds.h"

namespace tusk::sql::engine {

// Widening casts, conversions between dates, timestamps and time zones, and truncations that are applied to one input.
class BoundedChain {
 public:
  enum class End { kLow, kHigh };
  // Takes a bound of a function's argument in microseconds, and returns the same bound of its result if there is one.
  using Step = std::function<std::optional<int64_t>(int64_t micros, End end)>;

  // Takes as many such functions off the expression as there are, which may be none.
  BoundedChain(duckdb::ClientContext& context, const duckdb::Expression& expression);

  const duckdb::Expression& input() const { return *input_; }
  // Returns bounds that hold for the whole expression. They may be wider than its values.
  tables::ColumnBounds Apply(tables::ColumnBounds of_input) const;

 private:
  std::optional<tables::Bound> ApplyToEnd(const std::optional<tables::Bound>& bound, End end) const;

  const duckdb::Expression* input_;
  // The innermost function comes first.
  std::vector<Step> steps_;
};

}  // namespace tusk::sql::engine
