// sum, avg, the variances and the standard deviations of exact numbers. All are computed exactly, and rounded once.
#include <algorithm>
#include <cstring>
#include <optional>
#include <utility>

#include <duckdb/function/aggregate_function.hpp>
#include "sqlgateway/execution/engine/functions/aggregates.h"
#include "sqlgateway/execution/engine/functions/number_functions.h"
#include "sqlgateway/execution/engine/functions/numeric_vectors.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"
#include "sqlgateway/values/types/numeric_bytes.h"
#include "sqlgateway/values/types/numeric_math.h"

namespace tusk::sql::engine {
namespace {

using duckdb::AggregateFunction;
using duckdb::hugeint_t;
using duckdb::LogicalType;
using types::Numeric;

enum class ExactStatistic { kSum, kAverage, kSampleVariance, kPopulationVariance, kSampleDeviation, kPopulationDeviation };

constexpr bool NeedsSquares(ExactStatistic statistic) { return statistic > ExactStatistic::kAverage; }

// A sum of integers, or of the digits of DECIMALs, that cannot overflow: 2^64 values of 64 bits fit.
struct IntegerTotal {
  static constexpr const char* STATE_NAMES[] = {"digits"};
  using STATE_TYPE = duckdb::StructStateType<hugeint_t>;

  void Add(types::Int128 value, duckdb::ArenaAllocator&) { digits = ToHugeint(ToInt128(digits) + value); }
  void Add(const IntegerTotal& other, duckdb::ArenaAllocator& arena) { Add(ToInt128(other.digits), arena); }
  Numeric Get(int scale) const { return Numeric(ToInt128(digits), scale); }

  hugeint_t digits;
};

// A sum of any values. It is the sum of two parts: one of 128 bits, and a packed value that takes over when that is not enough.
struct UnboundedTotal {
  static constexpr const char* STATE_NAMES[] = {"digits", "spilled", "scale", "is_approximate"};
  using STATE_TYPE = duckdb::StructStateType<hugeint_t, duckdb::StateString<duckdb::StateReturnType>, int32_t, int32_t>;

  void Add(const Numeric& value, duckdb::ArenaAllocator& arena) {
    is_approximate |= value.is_approximate() ? 1 : 0;
    const Numeric sum = types::Add(Numeric(ToInt128(digits), scale), value);
    digits = ToHugeint(sum.is_small() ? sum.unscaled() : 0);
    scale = sum.scale();
    if (!sum.is_small()) Spill(sum, arena);
  }
  void Add(const UnboundedTotal& other, duckdb::ArenaAllocator& arena) { Add(other.Get(0), arena); }
  Numeric Get(int /*scale*/) const {
    return types::Add(Numeric(ToInt128(digits), scale), Spilled()).MarkApproximate(is_approximate != 0);
  }

  Numeric Spilled() const { return spilled.GetSize() == 0 ? Numeric() : UnpackOrRaise(spilled); }
  // The buffer is reused, and never shrinks, because the arena frees nothing before the query ends.
  void Spill(const Numeric& value, duckdb::ArenaAllocator& arena) {
    const Numeric sum = types::Add(Spilled(), value);
    RaiseIfError(types::CheckRange(sum));
    const std::string bytes = types::PackNumeric(sum);
    if (bytes.size() > spilled.GetSize()) {
      const auto size = static_cast<uint32_t>(2 * bytes.size());
      spilled = duckdb::string_t(static_cast<char*>(std::memset(arena.Allocate(size), 0, size)), size);
    }
    std::ranges::copy(bytes, spilled.GetDataWriteable());
    spilled.Finalize();
  }

  hugeint_t digits;
  duckdb::string_t spilled;
  int32_t scale, is_approximate;
};

template <class Total>
struct FirstMoment {
  static constexpr const char* STATE_NAMES[] = {"count", "sum"};
  using STATE_TYPE = duckdb::StructStateType<uint64_t, Total>;
  uint64_t count;
  Total sum;
};

template <class Total>
struct SecondMoment {
  static constexpr const char* STATE_NAMES[] = {"count", "sum", "squares"};
  using STATE_TYPE = duckdb::StructStateType<uint64_t, Total, Total>;
  uint64_t count;
  Total sum, squares;
};

struct CollectMoments {
  template <class Input, class State, class Self>
  static void Operation(State& state, const Input& input, duckdb::AggregateUnaryInput& call) {
    ++state.count;
    if constexpr (std::is_integral_v<Input>) {
      state.sum.Add(input, call.input.allocator);
      if constexpr (requires { state.squares; }) state.squares.Add(types::Int128{input} * input, call.input.allocator);
    } else {
      const Numeric value = UnpackOrRaise(input);
      state.sum.Add(value, call.input.allocator);
      if constexpr (requires { state.squares; }) state.squares.Add(types::Multiply(value, value), call.input.allocator);
    }
  }
  template <class Input, class State, class Self>
  static void ConstantOperation(State& state, const Input& input, duckdb::AggregateUnaryInput& call, duckdb::idx_t count) {
    for (; count > 0; --count) Operation<Input, State, Self>(state, input, call);
  }
  template <class State, class Self>
  static void Combine(const State& source, State& target, duckdb::AggregateInputData& call) {
    target.count += source.count;
    target.sum.Add(source.sum, call.allocator);
    if constexpr (requires { source.squares; }) target.squares.Add(source.squares, call.allocator);
  }
  static bool IgnoreNull() { return true; }
};

std::optional<Numeric> SpreadOfMoments(ExactStatistic statistic, uint64_t count, const Numeric& sum, const Numeric& squares) {
  const bool is_sample = statistic == ExactStatistic::kSampleVariance || statistic == ExactStatistic::kSampleDeviation;
  if (is_sample && count == 1) return std::nullopt;
  if (!sum.is_finite()) return Numeric(Numeric::Kind::kNan);
  const Numeric spread = types::Subtract(types::Multiply(Numeric(count), squares), types::Multiply(sum, sum));
  if (spread.sign() <= 0) return Numeric();
  const Numeric variance = *types::Divide(spread, Numeric(types::Int128{count} * (is_sample ? count - 1 : count)));
  return statistic >= ExactStatistic::kSampleDeviation ? types::SquareRootToScale(variance, variance.scale()) : variance;
}

template <ExactStatistic kStatistic>
struct ExactStatisticOf : CollectMoments {
  template <class Target, class State>
  static void Finalize(State& state, Target& target, duckdb::AggregateFinalizeData& call) {
    if (state.count == 0) return call.ReturnNull();
    const LogicalType& type = call.input.function.GetArguments()[0];
    const int scale = type.id() == duckdb::LogicalTypeId::DECIMAL ? duckdb::DecimalType::GetScale(type) : 0;
    std::optional<Numeric> value = state.sum.Get(scale);
    if constexpr (kStatistic == ExactStatistic::kAverage) value = *types::Divide(*value, Numeric(state.count));
    if constexpr (NeedsSquares(kStatistic))
      value = SpreadOfMoments(kStatistic, state.count, *value, state.squares.Get(2 * scale));
    if (!value) return call.ReturnNull();
    if (char bytes[types::kShortNumericBytes]; types::PackShortNumeric(*value, bytes)) {
      target = duckdb::string_t(bytes, sizeof bytes);
      return;
    }
    RaiseIfError(types::CheckRange(*value));
    target = duckdb::StringVector::AddStringOrBlob(call.result, types::PackNumeric(*value));
  }
};

template <ExactStatistic kStatistic, class Input>
AggregateFunction ExactAggregate(const LogicalType& type) {
  using Summed = std::conditional_t<std::is_integral_v<Input>, IntegerTotal, UnboundedTotal>;
  using State = std::conditional_t<NeedsSquares(kStatistic), SecondMoment<Summed>, FirstMoment<Summed>>;
  // The statistics that have the same state share the code that collects it.
  using Shared = ExactStatisticOf<NeedsSquares(kStatistic) ? ExactStatistic::kSampleVariance : ExactStatistic::kAverage>;
  auto function = AggregateFunction::UnaryAggregate<State, Input, duckdb::string_t, Shared>(type, UnboundedNumeric());
  function.SetStateFinalizeCallback(AggregateFunction::StateFinalize<State, duckdb::string_t, ExactStatisticOf<kStatistic>>);
  function.SetOrderDependent(duckdb::AggregateOrderDependent::NOT_ORDER_DEPENDENT);
  function.SetFallible();
  return function;
}

template <ExactStatistic kStatistic>
AggregateFunction ExactAggregateFor(const LogicalType& type) {
  const duckdb::PhysicalType physical = NumericReader::Reads(type) ? type.InternalType() : duckdb::PhysicalType::INVALID;
  if (physical == duckdb::PhysicalType::INT16) return ExactAggregate<kStatistic, int16_t>(type);
  if (physical == duckdb::PhysicalType::INT32) return ExactAggregate<kStatistic, int32_t>(type);
  // The squares of 64 bits could overflow their total.
  if constexpr (!NeedsSquares(kStatistic)) {
    if (physical == duckdb::PhysicalType::INT64) return ExactAggregate<kStatistic, int64_t>(type);
  }
  return ExactAggregate<kStatistic, duckdb::string_t>(UnboundedNumeric());
}

template <ExactStatistic kStatistic>
duckdb::unique_ptr<duckdb::FunctionData> BindExactAggregate(duckdb::BindAggregateFunctionInput& input) {
  auto& function = input.GetBoundFunction();
  AggregateFunction chosen = ExactAggregateFor<kStatistic>(input.GetArguments()[0]->GetReturnType());
  NameAggregate(function.GetName().GetIdentifierName(), &chosen);
  function.ReplaceImplementation(chosen);
  return nullptr;
}

template <ExactStatistic kStatistic>
void AddExactAggregate(duckdb::DatabaseInstance& database, const std::string& name) {
  AggregateFunction function = ExactAggregate<kStatistic, duckdb::string_t>(LogicalType::ANY);
  function.SetBindCallback(BindExactAggregate<kStatistic>);
  AddAggregate(database, name, std::move(function));
}

}  // namespace

void AddNumericAggregates(duckdb::DatabaseInstance& database) {
  AddAggregate(database, "sum", ExactAggregate<ExactStatistic::kSum, duckdb::string_t>(UnboundedNumeric()));
  AddExactAggregate<ExactStatistic::kAverage>(database, "tusk_numeric_avg");
  AddExactAggregate<ExactStatistic::kSampleVariance>(database, "tusk_numeric_var_samp");
  AddExactAggregate<ExactStatistic::kPopulationVariance>(database, "tusk_numeric_var_pop");
  AddExactAggregate<ExactStatistic::kSampleDeviation>(database, "tusk_numeric_stddev_samp");
  AddExactAggregate<ExactStatistic::kPopulationDeviation>(database, "tusk_numeric_stddev_pop");
}

}  // namespace tusk::sql::engine
