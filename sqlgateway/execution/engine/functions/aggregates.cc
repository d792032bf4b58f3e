#include "sqlgateway/execution/engine/functions/aggregates.h"

#include <cmath>
#include <utility>

#include <duckdb.hpp>
#include <duckdb/catalog/catalog.hpp>
#include <duckdb/catalog/catalog_entry/aggregate_function_catalog_entry.hpp>
#include <duckdb/common/types/decimal.hpp>
#include <duckdb/common/types/interval.hpp>
#include <duckdb/main/extension/extension_loader.hpp>
#include "sqlgateway/execution/engine/exact_numbers.h"
#include "sqlgateway/execution/engine/functions/float_sum.h"
#include "sqlgateway/execution/engine/functions/numeric_vectors.h"

namespace tusk::sql::engine {
namespace {

using duckdb::DecimalType;
using duckdb::hugeint_t;
using duckdb::Identifier;
using duckdb::LogicalType;
using duckdb::LogicalTypeId;

struct Total {
  static constexpr const char* STATE_NAMES[] = {"count", "sum"};
  using STATE_TYPE = duckdb::StructStateType<uint64_t, hugeint_t>;
  uint64_t count;
  hugeint_t sum;
};

struct Totals {
  template <class Input, class State, class Operation_>
  static void Operation(State& state, const Input& input, duckdb::AggregateUnaryInput&) {
    ++state.count;
    if constexpr (std::is_integral_v<Input>) {
      state.sum = ToHugeint(ToInt128(state.sum) + input);  // cannot overflow, and is much faster than the checked sum
    } else {
      state.sum += input;
    }
  }
  template <class Input, class State, class Operation_>
  static void ConstantOperation(State& state, const Input& input, duckdb::AggregateUnaryInput&, duckdb::idx_t count) {
    state.count += count;
    state.sum += hugeint_t(input) * hugeint_t(static_cast<int64_t>(count));
  }
  template <class State, class Operation_>
  static void Combine(const State& source, State& target, duckdb::AggregateInputData&) {
    target.count += source.count;
    target.sum += source.sum;
  }
  static bool IgnoreNull() { return true; }
};

struct Average : Totals {
  template <class Result, class State>
  static void Finalize(State& state, Result& target, duckdb::AggregateFinalizeData& data) {
    if (state.count == 0) return data.ReturnNull();
    uint8_t width = 0, scale = 0;
    data.input.function.GetArguments()[0].GetDecimalProperties(width, scale);
    target =
        Quotient(Native(state.sum), DecimalType::GetScale(data.result.GetType()) - scale, static_cast<__int128>(state.count));
  }
};

struct Sum : Totals {
  template <class Result, class State>
  static void Finalize(State& state, Result& target, duckdb::AggregateFinalizeData& data) {
    if (state.count == 0) return data.ReturnNull();
    if constexpr (std::is_same_v<Result, int64_t>) {
      if (!duckdb::Hugeint::TryCast(state.sum, target)) throw duckdb::OutOfRangeException("bigint out of range");
    } else {
      target = state.sum;
    }
  }
};

struct Spans {
  static constexpr const char* STATE_NAMES[] = {"count", "sum"};
  using STATE_TYPE = duckdb::StructStateType<uint64_t, duckdb::interval_t>;
  uint64_t count;
  duckdb::interval_t sum;
};

struct SumOfSpans {
  static void Add(duckdb::interval_t* sum, const duckdb::interval_t& span, int64_t times) {
    sum->months += static_cast<int32_t>(span.months * times);
    sum->days += static_cast<int32_t>(span.days * times);
    sum->micros += span.micros * times;
  }
  template <class Input, class State, class Operation_>
  static void Operation(State& state, const Input& input, duckdb::AggregateUnaryInput&) {
    ++state.count;
    Add(&state.sum, input, 1);
  }
  template <class Input, class State, class Operation_>
  static void ConstantOperation(State& state, const Input& input, duckdb::AggregateUnaryInput&, duckdb::idx_t count) {
    state.count += count;
    Add(&state.sum, input, static_cast<int64_t>(count));
  }
  template <class State, class Operation_>
  static void Combine(const State& source, State& target, duckdb::AggregateInputData&) {
    target.count += source.count;
    Add(&target.sum, source.sum, 1);
  }
  template <class Result, class State>
  static void Finalize(State& state, Result& target, duckdb::AggregateFinalizeData& data) {
    if (state.count == 0) return data.ReturnNull();
    target = state.sum;
  }
  static bool IgnoreNull() { return true; }
};

struct Floats : FloatSum {
  static constexpr const char* STATE_NAMES[] = {"count", "beyond", "place", "high", "middle", "low"};
  using STATE_TYPE = duckdb::StructStateType<uint64_t, double, int64_t, hugeint_t, hugeint_t, hugeint_t>;
};

template <bool kIsAverage>
struct SumOfFloats {
  template <class Input, class State, class Operation_>
  static void Operation(State& state, const Input& input, duckdb::AggregateUnaryInput&) {
    state.Add(input);
  }
  template <class Input, class State, class Operation_>
  static void ConstantOperation(State& state, const Input& input, duckdb::AggregateUnaryInput&, duckdb::idx_t count) {
    for (; count > 0; --count) state.Add(input);
  }
  template <class State, class Operation_>
  static void Combine(const State& source, State& target, duckdb::AggregateInputData&) {
    target.Add(source);
  }
  template <class Result, class State>
  static void Finalize(State& state, Result& target, duckdb::AggregateFinalizeData& data) {
    if (state.count == 0) return data.ReturnNull();
    target = state.Total();
    if (std::isinf(target) && std::isfinite(state.beyond)) throw duckdb::OutOfRangeException("value out of range: overflow");
    if (kIsAverage) target /= static_cast<double>(state.count);
  }
  static bool IgnoreNull() { return true; }
};

template <class Input>
duckdb::AggregateFunction AverageOf(const LogicalType& type) {
  auto average = duckdb::AggregateFunction::UnaryAggregate<Total, Input, hugeint_t, Average>(
      type, QuotientType(type.id() == LogicalTypeId::BIGINT ? 19 : 10));
  NameAggregate("avg", &average);
  return average;
}

duckdb::unique_ptr<duckdb::FunctionData> BindAverage(duckdb::BindAggregateFunctionInput& input) {
  const LogicalType type = AsDecimal(input.GetArguments()[0]->GetReturnType());
  auto& function = input.GetBoundFunction();
  switch (type.InternalType()) {
    case duckdb::PhysicalType::INT16: function.ReplaceImplementation(AverageOf<int16_t>(type)); break;
    case duckdb::PhysicalType::INT32: function.ReplaceImplementation(AverageOf<int32_t>(type)); break;
    case duckdb::PhysicalType::INT64: function.ReplaceImplementation(AverageOf<int64_t>(type)); break;
    default: function.ReplaceImplementation(AverageOf<hugeint_t>(type)); break;
  }
  function.GetArguments()[0] = type;
  function.SetReturnType(QuotientType(DecimalType::GetWidth(type) - DecimalType::GetScale(type)));
  return nullptr;
}

}  // namespace

void NameAggregate(const std::string& name, duckdb::AggregateFunction* function) {
  function->SetName(Identifier(name));
  function->SetCatalogName(Identifier::SystemCatalog());
  function->SetSchemaName(Identifier::DefaultSchema());
}

void AddAggregate(duckdb::DatabaseInstance& database, const std::string& name, duckdb::AggregateFunction function) {
  NameAggregate(name, &function);
  auto transaction = duckdb::CatalogTransaction::GetSystemTransaction(database);
  auto entry = duckdb::Catalog::GetSystemCatalog(database)
                   .GetSchema(transaction, Identifier::DefaultSchema())
                   .GetEntry(transaction, duckdb::CatalogType::AGGREGATE_FUNCTION_ENTRY, Identifier(name));
  if (!entry) return duckdb::ExtensionLoader(database, "tusk").RegisterFunction(std::move(function));
  duckdb::AggregateFunctionSet overload((Identifier(name)));
  overload.AddFunction(std::move(function));
  entry->Cast<duckdb::AggregateFunctionCatalogEntry>().functions.MergeFunctionSet(overload, true);
}

void AddAggregates(duckdb::DatabaseInstance& database) {
  using duckdb::AggregateFunction;
  const auto add = [&database](const char* name, AggregateFunction function) {
    function.SetOrderDependent(duckdb::AggregateOrderDependent::NOT_ORDER_DEPENDENT);
    function.SetFallible();
    AddAggregate(database, name, std::move(function));
  };
  add("avg", AverageOf<int16_t>(LogicalType::SMALLINT));
  add("avg", AverageOf<int32_t>(LogicalType::INTEGER));
  add("avg", AverageOf<int64_t>(LogicalType::BIGINT));
  add("avg", AverageOf<hugeint_t>(LogicalType::HUGEINT));
  AggregateFunction exact = AverageOf<hugeint_t>(LogicalTypeId::DECIMAL);
  exact.SetReturnType(LogicalTypeId::DECIMAL);
  exact.SetBindCallback(BindAverage);
  add("avg", std::move(exact));
  add("avg",
      AggregateFunction::UnaryAggregate<Floats, double, double, SumOfFloats<true>>(LogicalType::DOUBLE, LogicalType::DOUBLE));
  const LogicalType whole = LogicalType::DECIMAL(kExactWidth, 0);
  add("sum", AggregateFunction::UnaryAggregate<Total, int16_t, int64_t, Sum>(LogicalType::SMALLINT, LogicalType::BIGINT));
  add("sum", AggregateFunction::UnaryAggregate<Total, int32_t, int64_t, Sum>(LogicalType::INTEGER, LogicalType::BIGINT));
  add("sum", AggregateFunction::UnaryAggregate<Total, int64_t, hugeint_t, Sum>(LogicalType::BIGINT, whole));
  add("sum", AggregateFunction::UnaryAggregate<Spans, duckdb::interval_t, duckdb::interval_t, SumOfSpans>(LogicalType::INTERVAL,
                                                                                                          LogicalType::INTERVAL));
  add("sum",
      AggregateFunction::UnaryAggregate<Floats, double, double, SumOfFloats<false>>(LogicalType::DOUBLE, LogicalType::DOUBLE));
}

}  // namespace tusk::sql::engine
