// The ordered-set aggregates collect their values with DuckDB's list(), and then call these functions.
#include <algorithm>
#include <cmath>
#include <optional>
#include <vector>

#include <duckdb/common/value_operations/value_operations.hpp>
#include <duckdb/common/vector/list_vector.hpp>
#include <duckdb/main/extension/extension_loader.hpp>
#include "sqlgateway/execution/engine/functions/number_functions.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"
#include "sqlgateway/values/types/number_text.h"

namespace tusk::sql::engine {
namespace {

using duckdb::LogicalType;

void CheckPercentile(double fraction) {
  if (fraction >= 0 && fraction <= 1) return;
  std::string shown;
  types::AppendFloatText(fraction, -9, &shown);
  Raise(sqlstate::kNumberOutOfRange, "percentile value " + shown + " is not between 0 and 1");
}

// The position among `count` sorted values, from 0. It lies between two values unless it is a whole number.
double ContinuousPosition(double fraction, int64_t count) {
  CheckPercentile(fraction);
  return fraction * static_cast<double>(std::max<int64_t>(count - 1, 0));
}

// The values are not sorted, and may be NULL.
void ContinuousPercentile(duckdb::DataChunk& in, duckdb::ExpressionState&, duckdb::Vector& out) {
  in.data[0].Flatten();
  duckdb::UnifiedVectorFormat elements;
  duckdb::ListVector::GetChild(in.data[0]).ToUnifiedFormat(elements);
  std::vector<double> values;
  MapRows(in, out, [&](duckdb::list_entry_t list, double fraction, bool is_descending) -> std::optional<double> {
    values.clear();
    for (size_t i = list.offset; i < list.offset + list.length; ++i) {
      const size_t index = elements.sel->get_index(i);
      if (elements.validity.RowIsValid(index)) values.push_back(duckdb::UnifiedVectorFormat::GetData<double>(elements)[index]);
    }
    const double position = ContinuousPosition(fraction, static_cast<int64_t>(values.size())),
                 share = position - std::floor(position);
    if (values.empty()) return std::nullopt;
    const auto precedes = [is_descending](double a, double b) {
      if (is_descending) std::swap(a, b);
      return a < b || (std::isnan(b) && !std::isnan(a));
    };
    const auto lower = values.begin() + static_cast<ptrdiff_t>(position);
    std::nth_element(values.begin(), lower, values.end(), precedes);
    return share == 0 ? *lower : *lower + share * (*std::min_element(lower + 1, values.end(), precedes) - *lower);
  });
}

// Returns the subscript of the first longest run of equal values in a sorted list. NULLs do not count.
void SubscriptOfMode(duckdb::DataChunk& in, duckdb::ExpressionState&, duckdb::Vector& out) {
  in.data[0].Flatten();
  const duckdb::Vector& elements = duckdb::ListVector::GetChild(in.data[0]);
  MapRows(in, out, [&](duckdb::list_entry_t list) {
    std::optional<int64_t> best;
    size_t best_length = 0, length = 0;
    duckdb::Value previous;
    for (size_t i = 0; i < list.length; ++i) {
      duckdb::Value value = elements.GetValue(list.offset + i);
      if (value.IsNull()) continue;
      length = length > 0 && duckdb::ValueOperations::NotDistinctFrom(value, previous) ? length + 1 : 1;
      if (length > best_length) {
        best_length = length;
        best = static_cast<int64_t>(i + 2 - length);
      }
      previous = std::move(value);
    }
    return best;
  });
}

}  // namespace

void AddPercentiles(duckdb::DatabaseInstance& database) {
  ScalarFunctions functions(database);
  const LogicalType real = LogicalType::DOUBLE;
  functions.Add("tusk_percentile_cont", {LogicalType::LIST(real), real, LogicalType::BOOLEAN}, real, ContinuousPercentile);
  functions.AddStrict("tusk_percentile_position", {real, LogicalType::BIGINT}, real, ContinuousPosition);
  functions.AddStrict("tusk_percentile_subscript", {real, LogicalType::BIGINT}, LogicalType::BIGINT,
                      [](double fraction, int64_t count) {
                        CheckPercentile(fraction);
                        return std::max<int64_t>(static_cast<int64_t>(std::ceil(fraction * static_cast<double>(count))), 1);
                      });
  duckdb::ScalarFunction mode(duckdb::Identifier("tusk_mode_subscript"), {LogicalType::LIST(LogicalType::TEMPLATE("T"))},
                              LogicalType::BIGINT, SubscriptOfMode);
  mode.SetCollationHandling(duckdb::FunctionCollationHandling::PUSH_COMBINABLE_COLLATIONS);
  mode.SetNullHandling(duckdb::FunctionNullHandling::SPECIAL_HANDLING);
  duckdb::ExtensionLoader(database, "tusk").RegisterFunction(std::move(mode));
}

}  // namespace tusk::sql::engine
