#include "sqlgateway/tools/pig/runtime/engine_functions.h"

#include <duckdb/planner/expression/bound_function_expression.hpp>
#include "sqlgateway/execution/engine/functions/scalar_functions.h"
#include "sqlgateway/execution/jobs/database.h"
#include "sqlgateway/tools/pig/functions/scalar_functions.h"
#include "sqlgateway/tools/pig/runtime/file_scan.h"
#include "sqlgateway/tools/pig/runtime/part_writer.h"
#include "sqlgateway/tools/pig/runtime/python_functions.h"
#include "sqlgateway/tools/pig/runtime/vectors.h"
#include "sqlgateway/tools/pig/runtime/warnings.h"

namespace tusk::sql::pig {
namespace {

using SqlTypeId = duckdb::LogicalTypeId;

void ResolveLikeSecond(duckdb::ResolveScalarFunctionTypesInput& input) {
  input.GetBoundFunction().SetReturnType(input.GetArguments()[1]->GetReturnType());
}

// The engine would call a function with constant arguments only once, although it may return a random number for each row.
void ResolvePythonCall(duckdb::ResolveScalarFunctionTypesInput& input) {
  ResolveLikeSecond(input);
  for (const auto& argument : input.GetArguments()) {
    if (!argument->IsFoldable()) return;
  }
  input.GetBoundFunction().SetStability(duckdb::FunctionStability::VOLATILE);
}

void BeginFlatResult(duckdb::DataChunk& in, duckdb::Vector& out) {
  in.data[0].Flatten();
  out.SetVectorType(duckdb::VectorType::FLAT_VECTOR);
  duckdb::FlatVector::SetSize(out, in.size());
}

void PrintValues(duckdb::DataChunk& in, duckdb::ExpressionState&, duckdb::Vector& out) {
  BeginFlatResult(in, out);
  const Field type = FieldOf(in.data[0].GetType());
  std::string shown;
  for (engine::ValueIn value(in.data[0]); value.row < in.size(); ++value.row) {
    shown.clear();
    AppendText(value, type, false, &shown);
    engine::ValueOut(out, value.row).SetBytes(shown);
    if (duckdb::FlatVector::IsNull(value.vector, value.row)) duckdb::FlatVector::SetNull(out, value.row, true);
  }
}

template <CastFrom kFrom>
void CastTexts(duckdb::DataChunk& in, duckdb::ExpressionState&, duckdb::Vector& out) {
  BeginFlatResult(in, out);
  const Field type = FieldOf(out.GetType());
  Losses losses;
  std::string first;
  engine::ValueOut result(out);
  for (engine::ValueIn value(in.data[0]); value.row < in.size(); result.row = ++value.row) {
    if (duckdb::FlatVector::IsNull(value.vector, value.row)) {
      duckdb::FlatVector::SetNull(out, value.row, true);
      continue;
    }
    WriteParsed(value.Bytes(), type, kFrom, result, &losses);
    if (losses.values > 0 && first.empty()) first = value.Bytes();
  }
  if (losses.values > 0) AddWarning({"became NULL in a cast to " + TypeWord(type), losses.values, first});
}

// Unsigned numbers wrap around as Java's do.
template <class Integer>
void AddJavaArithmetic(engine::ScalarFunctions& functions, SqlTypeId id) {
  using Bits = std::make_unsigned_t<Integer>;
  functions.AddStrict("pig_add", {id, id}, id, [](Integer a, Integer b) { return static_cast<Integer>(Bits(a) + Bits(b)); });
  functions.AddStrict("pig_subtract", {id, id}, id, [](Integer a, Integer b) { return static_cast<Integer>(Bits(a) - Bits(b)); });
  functions.AddStrict("pig_multiply", {id, id}, id, [](Integer a, Integer b) { return static_cast<Integer>(Bits(a) * Bits(b)); });
  for (const bool is_modulo : {false, true}) {
    const auto divide = [is_modulo](duckdb::DataChunk& in, duckdb::ExpressionState&, duckdb::Vector& out) {
      uint64_t zeros = 0;
      engine::MapRows(in, out, [&](Integer a, Integer b) -> std::optional<Integer> {
        if (b == 0) return ++zeros, std::nullopt;
        if (b == -1) return is_modulo ? 0 : static_cast<Integer>(Bits(0) - Bits(a));
        return is_modulo ? a % b : a / b;
      });
      if (zeros > 0) AddWarning({"became NULL in a division by zero", zeros});
    };
    functions.Add(is_modulo ? "pig_modulo" : "pig_divide", {id, id}, id, divide);
  }
}

template <class Integer>
void AddJavaNarrowing(engine::ScalarFunctions& functions, SqlTypeId id) {
  const engine::FunctionOptions options{.sees_nulls = true};
  functions.AddStrict(
      "pig_narrow", {SqlTypeId::HUGEINT, id}, id, [](duckdb::hugeint_t value) { return static_cast<Integer>(value.lower); },
      options);
  functions.AddStrict(
      "pig_narrow", {SqlTypeId::BIGINT, id}, id, [](int64_t value) { return static_cast<Integer>(value); }, options);
  functions.AddStrict(
      "pig_narrow", {SqlTypeId::FLOAT, id}, id, [](float value) { return Saturate<Integer>(value); }, options);
  functions.AddStrict(
      "pig_narrow", {SqlTypeId::DOUBLE, id}, id, [](double value) { return Saturate<Integer>(value); }, options);
}

}  // namespace

void AddEngineFunctions(jobs::Database& database) {
  engine::ScalarFunctions functions(database.instance());
  functions.Add("pig_text", {SqlTypeId::ANY}, SqlTypeId::VARCHAR, PrintValues);
  const engine::FunctionOptions like{.sees_nulls = true, .resolve = ResolveLikeSecond};
  functions.Add("pig_from_bytes", {SqlTypeId::VARCHAR, SqlTypeId::ANY}, SqlTypeId::ANY, CastTexts<CastFrom::kBytearray>, like);
  functions.Add("pig_from_chars", {SqlTypeId::VARCHAR, SqlTypeId::ANY}, SqlTypeId::ANY, CastTexts<CastFrom::kChararray>, like);
  functions.Add(
      "pig_python", {SqlTypeId::VARCHAR, SqlTypeId::ANY}, SqlTypeId::ANY, CallPython,
      {.sees_nulls = true, .variadic = SqlTypeId::ANY, .resolve = ResolvePythonCall, .init_local_state = MakePythonState});
  AddJavaArithmetic<int32_t>(functions, SqlTypeId::INTEGER);
  AddJavaArithmetic<int64_t>(functions, SqlTypeId::BIGINT);
  AddJavaNarrowing<int32_t>(functions, SqlTypeId::INTEGER);
  AddJavaNarrowing<int64_t>(functions, SqlTypeId::BIGINT);
  functions.AddStrict("pig_narrow", {SqlTypeId::DOUBLE, SqlTypeId::FLOAT}, SqlTypeId::FLOAT,
                      [](double value) { return static_cast<float>(value); }, {.sees_nulls = true});
  AddFileScan(database);
  AddPartWriter(database);
  AddPigScalarFunctions(database.instance());
}

}  // namespace tusk::sql::pig
