// The variances, covariances and regression aggregates of floating-point numbers. Unlike DuckDB's, they give NaN for infinities.
//
// Source: Youngs and Cramer, "Some Results Relevant to Choice of Sum and Sum-of-Product Algorithms", 1971, which PostgreSQL also uses.
#include <cmath>
#include <optional>
#include <utility>

#include <duckdb/function/aggregate_function.hpp>
#include "sqlgateway/execution/engine/errors.h"
#include "sqlgateway/execution/engine/functions/aggregates.h"
#include "sqlgateway/execution/engine/functions/number_functions.h"
#include "sqlgateway/values/types/float_math.h"

namespace tusk::sql::engine {
namespace {

using duckdb::AggregateFunction;
using duckdb::LogicalType;

// The sums of the values, and those of the squares and products of their distances from the means.
struct FloatMoments {
  static constexpr const char* STATE_NAMES[] = {"n", "x", "y", "xx", "yy", "xy"};
  using STATE_TYPE = duckdb::StructStateType<double, double, double, double, double, double>;
  double n, x, y, xx, yy, xy;
};

// Adds `increase` to a sum of squares or products. `are_finite` says whether the values so far are finite.
void AddToMoment(double increase, bool are_finite, double* moment) {
  *moment = are_finite ? *moment + increase : std::nan("");
  if (std::isinf(*moment)) Raise(types::FloatOverflow());
}

// Returns whether the sum is finite.
bool AddToFloatSum(double value, double* sum) {
  const bool are_finite = std::isfinite(*sum) && std::isfinite(value);
  *sum += value;
  if (are_finite && std::isinf(*sum)) Raise(types::FloatOverflow());
  return are_finite;
}

struct CollectFloatMoments {
  template <class Input, class State, class Self>
  static void Operation(State& state, const Input& x, duckdb::AggregateUnaryInput&) {
    const double before = state.n++;
    const bool is_finite = AddToFloatSum(x, &state.x);
    const double distance = x * state.n - state.x;
    AddToMoment(before == 0 ? 0 : distance * distance / (state.n * before), is_finite, &state.xx);
  }
  template <class Input, class State, class Self>
  static void ConstantOperation(State& state, const Input& x, duckdb::AggregateUnaryInput& call, duckdb::idx_t count) {
    for (; count > 0; --count) Operation<Input, State, Self>(state, x, call);
  }
  template <class First, class Second, class State, class Self>
  static void Operation(State& state, const First& y, const Second& x, duckdb::AggregateBinaryInput&) {
    const double before = state.n++, weight = before == 0 ? 0 : 1 / (state.n * before);
    const bool is_x_finite = AddToFloatSum(x, &state.x), is_y_finite = AddToFloatSum(y, &state.y);
    const double dx = x * state.n - state.x, dy = y * state.n - state.y;
    AddToMoment(dx * dx * weight, is_x_finite, &state.xx);
    AddToMoment(dy * dy * weight, is_y_finite, &state.yy);
    AddToMoment(dx * dy * weight, is_x_finite && is_y_finite, &state.xy);
  }
  template <class State, class Self>
  static void Combine(const State& source, State& target, duckdb::AggregateInputData&) {
    if (target.n == 0 || source.n == 0) {
      if (target.n == 0) target = source;
      return;
    }
    const double dx = target.x / target.n - source.x / source.n, dy = target.y / target.n - source.y / source.n;
    const double pairs = target.n * source.n;
    target.n += source.n;
    const bool is_x_finite = AddToFloatSum(source.x, &target.x), is_y_finite = AddToFloatSum(source.y, &target.y);
    AddToMoment(source.xx + pairs * dx * dx / target.n, is_x_finite, &target.xx);
    AddToMoment(source.yy + pairs * dy * dy / target.n, is_y_finite, &target.yy);
    AddToMoment(source.xy + pairs * dx * dy / target.n, is_x_finite && is_y_finite, &target.xy);
  }
  static bool IgnoreNull() { return true; }
};

using FloatStatistic = std::optional<double>;
FloatStatistic DefinedIf(bool is_defined, double value) { return is_defined ? FloatStatistic(value) : std::nullopt; }

struct FloatStatisticDefinition {
  const char* name;
  int arguments;
  FloatStatistic (*compute)(const FloatMoments&);
};

constexpr FloatStatisticDefinition kFloatStatistics[] = {
    {"var_samp", 1, [](const FloatMoments& m) { return DefinedIf(m.n > 1, m.xx / (m.n - 1)); }},
    {"var_pop", 1, [](const FloatMoments& m) { return FloatStatistic(m.xx / m.n); }},
    {"stddev_samp", 1, [](const FloatMoments& m) { return DefinedIf(m.n > 1, std::sqrt(m.xx / (m.n - 1))); }},
    {"stddev_pop", 1, [](const FloatMoments& m) { return FloatStatistic(std::sqrt(m.xx / m.n)); }},
    {"covar_samp", 2, [](const FloatMoments& m) { return DefinedIf(m.n > 1, m.xy / (m.n - 1)); }},
    {"covar_pop", 2, [](const FloatMoments& m) { return FloatStatistic(m.xy / m.n); }},
    {"corr", 2, [](const FloatMoments& m) { return DefinedIf(m.xx != 0 && m.yy != 0, m.xy / std::sqrt(m.xx * m.yy)); }},
    {"regr_avgx", 2, [](const FloatMoments& m) { return FloatStatistic(m.x / m.n); }},
    {"regr_avgy", 2, [](const FloatMoments& m) { return FloatStatistic(m.y / m.n); }},
    {"regr_sxx", 2, [](const FloatMoments& m) { return FloatStatistic(m.xx); }},
    {"regr_syy", 2, [](const FloatMoments& m) { return FloatStatistic(m.yy); }},
    {"regr_sxy", 2, [](const FloatMoments& m) { return FloatStatistic(m.xy); }},
    {"regr_slope", 2, [](const FloatMoments& m) { return DefinedIf(m.xx != 0, m.xy / m.xx); }},
    {"regr_intercept", 2, [](const FloatMoments& m) { return DefinedIf(m.xx != 0, (m.y - m.x * m.xy / m.xx) / m.n); }},
    {"regr_r2", 2, [](const FloatMoments& m) { return DefinedIf(m.xx != 0, m.yy == 0 ? 1 : m.xy * m.xy / (m.xx * m.yy)); }},
};

template <size_t kIndex>
struct FloatStatisticAt : CollectFloatMoments {
  template <class Target, class State>
  static void Finalize(State& state, Target& target, duckdb::AggregateFinalizeData& call) {
    const FloatStatistic value = state.n == 0 ? std::nullopt : kFloatStatistics[kIndex].compute(state);
    if (!value) return call.ReturnNull();
    target = *value;
  }
};

template <size_t... kIndexes>
void AddFloatStatisticsAt(duckdb::DatabaseInstance& database, std::index_sequence<kIndexes...>) {
  const LogicalType real = LogicalType::DOUBLE;
  const auto add = [&](const FloatStatisticDefinition& definition, duckdb::aggregate_finalize_t finalize) {
    AggregateFunction function =
        definition.arguments == 1
            ? AggregateFunction::UnaryAggregate<FloatMoments, double, double, FloatStatisticAt<0>>(real, real)
            : AggregateFunction::BinaryAggregate<FloatMoments, double, double, double, FloatStatisticAt<0>>(real, real, real);
    function.SetStateFinalizeCallback(finalize);
    function.SetFallible();
    AddAggregate(database, std::string("tusk_float_") + definition.name, std::move(function));
  };
  (add(kFloatStatistics[kIndexes], AggregateFunction::StateFinalize<FloatMoments, double, FloatStatisticAt<kIndexes>>), ...);
}

}  // namespace

void AddFloatStatistics(duckdb::DatabaseInstance& database) {
  AddFloatStatisticsAt(database, std::make_index_sequence<std::size(kFloatStatistics)>());
}

}  // namespace tusk::sql::engine
