#include "sqlgateway/execution/engine/functions/model_functions.h"

#include <algorithm>
#include <cmath>
#include <memory>
#include <utility>

#include <duckdb/common/vector/list_vector.hpp>
#include <duckdb/common/vector/struct_vector.hpp>
#include <duckdb/execution/expression_executor_state.hpp>
#include <duckdb/main/connection.hpp>
#include "common/text/sql_template.h"
#include "sqlgateway/execution/engine/codecs/codecs.h"
#include "sqlgateway/execution/engine/engine_rows.h"
#include "sqlgateway/execution/engine/functions/aggregates.h"
#include "sqlgateway/execution/engine/functions/model_batches.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"
#include "sqlgateway/learning/training.h"

namespace tusk::sql::engine {
namespace model_functions {
namespace {

using duckdb::DataChunk;
using duckdb::ExpressionState;
using duckdb::FlatVector;
using duckdb::LogicalType;
using duckdb::Vector;

learning::Batch BatchOfInputs(const Vector& inputs, size_t rows) {
  if (inputs.GetType().id() != duckdb::LogicalTypeId::STRUCT)
    Raise(sqlstate::kDatatypeMismatch, "the inputs of a model must be a struct");
  inputs.Flatten();
  const auto& fields = duckdb::StructVector::GetEntries(inputs);
  return BatchOf({fields.data(), fields.size()}, rows);
}

learning::ColumnKind KindOfInput(const LogicalType& type) {
  using Kind = learning::ColumnKind;
  if (type.id() != duckdb::LogicalTypeId::LIST)
    return type.id() == duckdb::LogicalTypeId::DOUBLE ? Kind::kNumber : Kind::kCategory;
  return duckdb::ListType::GetChildType(type).id() == duckdb::LogicalTypeId::STRUCT ? Kind::kWeightedCategories
                                                                                    : Kind::kCategories;
}

// Anybody can call the functions, and the model relies on getting its own columns.
learning::Batch CheckedBatch(const DataChunk& in, const std::vector<learning::ColumnSpec>& columns) {
  learning::Batch batch = BatchOfInputs(in.data[2], in.size());
  const auto kind_of = [](const Vector& field) { return KindOfInput(field.GetType()); };
  if (!std::ranges::equal(duckdb::StructVector::GetEntries(in.data[2]), columns, {}, kind_of, &learning::ColumnSpec::kind))
    Raise(sqlstate::kDatatypeMismatch, "the inputs are not those of the model");
  return batch;
}

struct ModelState final : duckdb::FunctionLocalState {
  static duckdb::unique_ptr<duckdb::FunctionLocalState> Make(ExpressionState&, const duckdb::BoundFunctionExpression&,
                                                             duckdb::FunctionData*) {
    return duckdb::make_uniq<ModelState>();
  }

  static ModelState& Of(const DataChunk& in, ExpressionState& expression) {
    auto& state = duckdb::ExecuteFunctionState::GetFunctionState(expression)->Cast<ModelState>();
    if (!state.model) state.Load(expression.GetContext(), in.GetValue(0, 0), in.GetValue(1, 0));
    return state;
  }

  void Load(duckdb::ClientContext& context, const duckdb::Value& file, const duckdb::Value& id) {
    if (file.IsNull())
      Raise(sqlstate::kSerialization, "the model has been replaced while the statement began", "Run the statement again.");
    duckdb::Connection connection(*context.db);
    auto result = connection.Submit(FormatSql("SELECT parameters FROM read_parquet({}, hive_partitioning = false) WHERE id = {}",
                                              SqlString(file.ToString()), SqlString(id.ToString())));
    result->ThrowIfError();
    EngineRows rows(*connection.context, std::move(result), {});
    const auto chunk = rows.TakeChunk();
    if (chunk) chunk->Flatten();
    if (!chunk || chunk->data[0].GetType() != LogicalType::BLOB || FlatVector::IsNull(chunk->data[0], 0))
      Raise(sqlstate::kDataCorrupted, "the data file of the model does not have its parameters");
    model = ValueOrRaise(learning::Model::Read(ValueIn(chunk->data[0]).Bytes()));
  }

  void Predict(const DataChunk& in) { RaiseIfError(model->Predict(CheckedBatch(in, model->inputs()), predictions)); }

  std::shared_ptr<const learning::Model> model;
  learning::Predictions predictions;
};

void MakeFlat(Vector& out, size_t rows) {
  out.SetVectorType(duckdb::VectorType::FLAT_VECTOR);
  FlatVector::SetSize(out, rows);
}

void PredictValue(DataChunk& in, ExpressionState& expression, Vector& out) {
  ModelState& state = ModelState::Of(in, expression);
  state.Predict(in);
  MakeFlat(out, in.size());
  const size_t width = state.model->width(), rows = in.size();
  for (ValueOut result(out); result.row < rows; ++result.row) {
    const double value = state.predictions.values[result.row * width];
    std::isnan(value) ? FlatVector::SetNull(out, result.row, true) : result.Set(value);
  }
}

void PredictScores(DataChunk& in, ExpressionState& expression, Vector& out) {
  ModelState& state = ModelState::Of(in, expression);
  state.Predict(in);
  MakeFlat(out, in.size());
  const learning::Predictions& predictions = state.predictions;
  const size_t width = state.model->width(), rows = in.size();
  Vector& lists = duckdb::StructVector::GetEntries(out)[1];
  duckdb::ListVector::Reserve(lists, rows * width);
  duckdb::ListVector::SetListSize(lists, rows * width);
  std::copy_n(predictions.values.begin(), rows * width,
              FlatVector::GetDataMutable<double>(duckdb::ListVector::GetChildMutable(lists)));
  for (ValueOut choice(duckdb::StructVector::GetEntries(out)[0]), list(lists); list.row < rows; ++list.row, ++choice.row) {
    choice.Set(list.row < predictions.choices.size() ? int64_t{predictions.choices[list.row]} + 1 : int64_t{0});
    list.Set(duckdb::list_entry_t{list.row * width, width});
  }
}

void IsHeldOut(DataChunk& in, ExpressionState& expression, Vector& out) {
  const learning::Model& model = *ModelState::Of(in, expression).model;
  const std::vector<uint8_t> held_out = model.HeldOut(CheckedBatch(in, model.columns()));
  MakeFlat(out, in.size());
  for (ValueOut result(out); result.row < held_out.size(); ++result.row) result.Set(held_out[result.row] != 0);
}

void Describe(DataChunk& in, ExpressionState& expression, Vector& out) {
  const learning::Model& model = *ModelState::Of(in, expression).model;
  MakeFlat(out, in.size());
  for (size_t row = 0; row < in.size(); ++row) out.SetValue(row, DescribeModel(model, in.GetValue(2, row).ToString()));
}

// A value that equals a split point is in the bucket above it.
void Bucketize(DataChunk& in, ExpressionState&, Vector& out) {
  FlattenAllLevels(in.data[1]);
  const Vector& points = duckdb::ListVector::GetChild(in.data[1]);
  MapRows(in, out, [&](double value, duckdb::list_entry_t list, bool excludes_boundaries) -> std::optional<std::string> {
    const double* const all = FlatVector::GetData<double>(points);
    const size_t end = list.offset + list.length, skipped = excludes_boundaries ? 1 : 0;
    size_t bucket = 1;
    for (size_t i = list.offset; i < end; ++i) {
      if (FlatVector::IsNull(points, i) || !std::isfinite(all[i]) || (i > list.offset && all[i] < all[i - 1]))
        Raise(sqlstate::kInvalidParameter, "the split points of ML.BUCKETIZE must be finite numbers in ascending order");
      bucket += i >= list.offset + skipped && i + skipped < end && value >= all[i] ? 1 : 0;
    }
    if (std::isnan(value)) Raise(sqlstate::kInvalidParameter, "ML.BUCKETIZE has no bucket for NaN");
    return "bin_" + std::to_string(bucket);
  });
}

// The engine moves its states as bytes, so they own their accumulators through plain pointers.
struct PassState {
  learning::Accumulator* accumulator;
};

struct Accumulate {
  static void Update(Vector inputs[], duckdb::AggregateInputData&, duckdb::idx_t, Vector& states, duckdb::idx_t rows) {
    if (rows == 0) return;
    duckdb::UnifiedVectorFormat format;
    states.ToUnifiedFormat(format);
    PassState* const* const all = duckdb::UnifiedVectorFormat::GetDataUnsafe<PassState*>(format);
    PassState& state = *all[format.sel->get_index(0)];
    for (size_t row = 1; row < rows; ++row) {
      if (all[format.sel->get_index(row)] != &state) Raise(sqlstate::kNotSupported, "a pass of training cannot have groups");
    }
    if (state.accumulator == nullptr) {
      const duckdb::Value pass = inputs[0].GetValue(0);
      state.accumulator =
          ValueOrRaise(learning::Accumulator::Create(pass.IsNull() ? "" : duckdb::StringValue::Get(pass))).release();
    }
    RaiseIfError(state.accumulator->Add(BatchOfInputs(inputs[1], rows)));
  }
  template <class State>
  static void Initialize(State& state) {
    state.accumulator = nullptr;
  }
  template <class State, class Operation>
  static void Combine(const State& source, State& target, duckdb::AggregateInputData& input) {
    if (input.combine_type != duckdb::AggregateCombineType::ALLOW_DESTRUCTIVE)
      Raise(sqlstate::kNotSupported, "a pass of training is no window function");
    if (target.accumulator == nullptr) std::swap(target.accumulator, const_cast<State&>(source).accumulator);
    if (source.accumulator != nullptr) RaiseIfError(target.accumulator->Merge(source.accumulator->Serialize()));
  }
  template <class Bytes, class State>
  static void Finalize(State& state, Bytes& target, duckdb::AggregateFinalizeData& data) {
    if (state.accumulator == nullptr) return data.ReturnNull();
    target = duckdb::StringVector::AddStringOrBlob(data.result, state.accumulator->Serialize());
  }
  template <class State>
  static void Destroy(State& state, duckdb::AggregateInputData&) {
    const std::unique_ptr<learning::Accumulator> owned(std::exchange(state.accumulator, nullptr));
  }
  static bool IgnoreNull() { return false; }
};

void AddAccumulate(duckdb::DatabaseInstance& database) {
  using Function = duckdb::AggregateFunction;
  Function function(
      {LogicalType::BLOB, LogicalType::ANY}, LogicalType::BLOB, Function::StateSize<PassState>,
      Function::StateInitialize<PassState, Accumulate>, Accumulate::Update, Function::StateCombine<PassState, Accumulate>,
      Function::StateFinalize<PassState, duckdb::string_t, Accumulate>, duckdb::FunctionNullHandling::SPECIAL_HANDLING);
  function.SetStateDestructorCallback(Function::StateDestroy<PassState, Accumulate>);
  function.SetFallible();
  AddAggregate(database, "tusk_ml_accumulate", std::move(function));
}

}  // namespace
}  // namespace model_functions

void AddModelFunctions(duckdb::DatabaseInstance& database) {
  using duckdb::LogicalType;
  namespace own = model_functions;
  ScalarFunctions functions(database);
  const LogicalType text = LogicalType::VARCHAR, numbers = LogicalType::LIST(LogicalType::DOUBLE);
  const FunctionOptions with_model{.sees_nulls = true, .init_local_state = own::ModelState::Make};
  functions.Add("tusk_ml_value", {text, text, LogicalType::ANY}, LogicalType::DOUBLE, own::PredictValue, with_model);
  functions.Add("tusk_ml_scores", {text, text, LogicalType::ANY},
                LogicalType::STRUCT({{"choice", LogicalType::BIGINT}, {"scores", numbers}}), own::PredictScores, with_model);
  functions.Add("tusk_ml_held_out", {text, text, LogicalType::ANY}, LogicalType::BOOLEAN, own::IsHeldOut, with_model);
  functions.Add("tusk_ml_describe", {text, text, text}, ModelDescriptionType(), own::Describe, with_model);
  functions.Add("tusk_ml_bucketize", {LogicalType::DOUBLE, numbers, LogicalType::BOOLEAN}, text, own::Bucketize);
  own::AddAccumulate(database);
  AddBatchScan(database);
}

}  // namespace tusk::sql::engine
