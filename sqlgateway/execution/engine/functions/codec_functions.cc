#include "sqlgateway/execution/engine/functions/codec_functions.h"

#include <optional>
#include <utility>

#include <duckdb/main/extension/extension_loader.hpp>
#include <duckdb/planner/binder.hpp>
#include <duckdb/planner/expression/bound_constant_expression.hpp>
#include <duckdb/planner/expression/bound_function_expression.hpp>
#include "sqlgateway/execution/engine/codecs/codecs.h"
#include "sqlgateway/execution/engine/codecs/fitter.h"
#include "sqlgateway/execution/engine/formats/file_values.h"
#include "sqlgateway/execution/engine/functions/array_functions.h"
#include "sqlgateway/execution/engine/functions/hive_functions.h"
#include "sqlgateway/execution/engine/functions/model_functions.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"

namespace tusk::sql::engine {
namespace {

using duckdb::DataChunk;
using duckdb::ExpressionState;
using duckdb::FlatVector;
using duckdb::LogicalType;
using duckdb::LogicalTypeId;
using duckdb::Vector;

// The constant arguments of a call.
struct CodecCall final : duckdb::FunctionData {
  duckdb::unique_ptr<duckdb::FunctionData> Copy() const override { return duckdb::make_uniq<CodecCall>(*this); }
  bool Equals(const duckdb::FunctionData& other) const override {
    const auto& call = other.Cast<CodecCall>();
    return types::TypeText(type) == types::TypeText(call.type) && is_explicit == call.is_explicit;
  }

  types::Type type{};
  bool is_explicit = false;
  // Whether the call can be replaced by its first argument, once that has been cast.
  bool is_identity = false;
  // The result, if it is known when the query is bound.
  std::optional<duckdb::Value> constant{};
};

template <class Input>
CodecCall ReadCodecCall(const Input& input) {
  const std::string text = input.GetNonNullConstant(1).ToString();
  std::optional<types::Type> type = types::ParseTypeText(text);
  if (!type) Raise(sqlstate::kUndefinedObject, "type \"" + text + "\" does not exist");
  CodecCall call;
  call.type = std::move(*type);
  call.is_explicit = input.GetArguments().size() > 2 && input.GetNonNullConstant(2).template GetValue<bool>();
  return call;
}

// A parameter whose type is still open gets the type that the call names.
LogicalType CodecArgumentType(const duckdb::ResolveScalarFunctionTypesInput& input, const CodecCall& call,
                              const CodecContext& context) {
  const LogicalType& type = input.GetArguments()[0]->GetReturnType();
  return type.id() == LogicalTypeId::UNKNOWN ? MakeCodec(call.type, context)->EngineType() : type;
}

void ResolveCodecInput(duckdb::ResolveScalarFunctionTypesInput& input) {
  const CodecContext context(&input.GetClientContext());
  input.GetBoundFunction().SetReturnType(MakeCodec(ReadCodecCall(input).type, context)->EngineType());
}

duckdb::unique_ptr<duckdb::FunctionData> BindCodecInput(duckdb::BindScalarFunctionInput& input) {
  auto call = duckdb::make_uniq<CodecCall>(ReadCodecCall(input));
  const duckdb::Expression& text = *input.GetArguments()[0];
  if (text.GetExpressionClass() != duckdb::ExpressionClass::BOUND_CONSTANT) return call;
  const duckdb::Value& value = text.Cast<duckdb::BoundConstantExpression>().GetValue();
  if (value.IsNull()) return call;
  const CodecContext context(&input.GetClientContext());
  call->constant = ValueOrRaise(ReadConstant(*MakeCodec(call->type, context), value.ToString(), false));
  if (context.used_transaction_time() && input.HasBinder()) input.GetBinder().SetAlwaysRequireRebind();
  return call;
}

void ResolveCodecOutput(duckdb::ResolveScalarFunctionTypesInput& input) {
  const CodecContext context(&input.GetClientContext());
  const CodecCall call = ReadCodecCall(input);
  input.GetBoundFunction().GetArguments()[0] =
      MakeOutputCodec(call.type, CodecArgumentType(input, call, context), context).readable;
}

duckdb::unique_ptr<duckdb::FunctionData> BindCodecOutput(duckdb::BindScalarFunctionInput& input) {
  auto call = duckdb::make_uniq<CodecCall>(ReadCodecCall(input));
  call->is_identity = (call->type.Is(types::oid::kText) || call->type.Is(types::oid::kVarchar)) &&
                      input.GetBoundFunction().GetArguments()[0] == LogicalType::VARCHAR;
  return call;
}

void ResolveCodecFit(duckdb::ResolveScalarFunctionTypesInput& input) {
  const CodecContext context(&input.GetClientContext());
  const CodecCall call = ReadCodecCall(input);
  const Fitter fitter(call.type, CodecArgumentType(input, call, context), call.is_explicit, context);
  input.GetBoundFunction().GetArguments()[0] = fitter.source_type();
  input.GetBoundFunction().SetReturnType(fitter.result_type());
}

duckdb::unique_ptr<duckdb::FunctionData> BindCodecFit(duckdb::BindScalarFunctionInput& input) {
  const CodecContext context(&input.GetClientContext());
  auto call = duckdb::make_uniq<CodecCall>(ReadCodecCall(input));
  call->is_identity = Fitter(call->type, input.GetBoundFunction().GetArguments()[0], call->is_explicit, context).is_cast();
  return call;
}

duckdb::unique_ptr<duckdb::Expression> SimplifyCodecCall(duckdb::FunctionBindExpressionInput& input) {
  const auto& call = input.bind_data->Cast<CodecCall>();
  if (call.constant) return duckdb::make_uniq<duckdb::BoundConstantExpression>(*call.constant);
  return call.is_identity ? std::move(input.children[0]) : nullptr;
}

// Each thread has codecs of its own, which it makes when it first needs them.
struct CodecState final : duckdb::FunctionLocalState {
  CodecState(duckdb::ClientContext* client, CodecCall bound, bool forces_iso_dates)
      : context(client, forces_iso_dates), call(std::move(bound)) {}

  template <bool kForcesIsoDates>
  static duckdb::unique_ptr<duckdb::FunctionLocalState> Make(ExpressionState& state, const duckdb::BoundFunctionExpression&,
                                                             duckdb::FunctionData* bound) {
    return duckdb::make_uniq<CodecState>(state.HasContext() ? &state.GetContext() : nullptr, bound->Cast<CodecCall>(),
                                         kForcesIsoDates);
  }
  static CodecState& Of(ExpressionState& state) {
    return duckdb::ExecuteFunctionState::GetFunctionState(state)->Cast<CodecState>();
  }

  const CodecContext context;
  const CodecCall call;
  std::unique_ptr<Codec> codec{};
  std::optional<Fitter> fitter{};
};

// Calls `convert` with each value of the first argument that is not NULL, and the row of the result.
template <class Convert>
void ConvertCodecArgument(DataChunk& in, Vector& out, const Convert& convert) {
  FlattenAllLevels(in.data[0]);
  const duckdb::ValidityMask& validity = FlatVector::Validity(in.data[0]);
  const size_t count = in.size();
  out.SetVectorType(duckdb::VectorType::FLAT_VECTOR);
  FlatVector::SetSize(out, count);
  ValueIn value(in.data[0]);
  for (ValueOut result(out); value.row < count; ++value.row, ++result.row)
    validity.RowIsValid(value.row) ? convert(value, result) : FlatVector::SetNull(out, result.row, true);
}

void RunCodecInput(DataChunk& in, ExpressionState& expression, Vector& out) {
  CodecState& state = CodecState::Of(expression);
  if (!state.codec) state.codec = MakeCodec(state.call.type, state.context);
  ConvertCodecArgument(
      in, out, [&](const ValueIn& text, const ValueOut& result) { RaiseIfError(state.codec->Input(text.Bytes(), result)); });
}

template <void (Codec::*kWrite)(const ValueIn&, std::string*)>
void RunCodecOutput(DataChunk& in, ExpressionState& expression, Vector& out) {
  CodecState& state = CodecState::Of(expression);
  if (!state.codec) state.codec = MakeOutputCodec(state.call.type, in.data[0].GetType(), state.context).codec;
  std::string text;
  ConvertCodecArgument(in, out, [&](const ValueIn& value, const ValueOut& result) {
    text.clear();
    (*state.codec.*kWrite)(value, &text);
    result.SetBytes(text);
  });
}

void RunCodecFit(DataChunk& in, ExpressionState& expression, Vector& out) {
  CodecState& state = CodecState::Of(expression);
  if (!state.fitter) state.fitter.emplace(state.call.type, in.data[0].GetType(), state.call.is_explicit, state.context);
  ConvertCodecArgument(in, out,
                       [&](const ValueIn& value, const ValueOut& result) { RaiseIfError(state.fitter->Fit(value, result)); });
}

}  // namespace

void AddTypeFunctions(duckdb::DatabaseInstance& database) {
  AddNumberFunctions(database);
  AddTimeFunctions(database);
  AddStringFunctions(database);
  AddArrayFunctions(database);
  AddFileFunctions(database);
  AddHiveFunctions(database);
  AddHiveCollectionFunctions(database);
  AddModelFunctions(database);
  ScalarFunctions functions(database);
  const auto options = [](duckdb::resolve_scalar_types_t resolve, duckdb::bind_scalar_function_t bind) {
    // A NULL constant must get the type of the result, too.
    return FunctionOptions{.sees_nulls = true,
                           .resolve = resolve,
                           .bind = bind,
                           .init_local_state = CodecState::Make<false>,
                           .replace = SimplifyCodecCall};
  };
  const LogicalType text = LogicalType::VARCHAR, any = LogicalType::ANY;
  functions.Add("tusk_input", {text, text}, any, RunCodecInput, options(ResolveCodecInput, BindCodecInput));
  functions.Add("tusk_output", {any, text}, text, RunCodecOutput<&Codec::Output>, options(ResolveCodecOutput, BindCodecOutput));
  FunctionOptions iso_output = options(ResolveCodecOutput, BindCodecOutput);
  iso_output.init_local_state = CodecState::Make<true>;
  functions.Add("tusk_iso_output", {any, text}, text, RunCodecOutput<&Codec::Output>, iso_output);
  FunctionOptions send = options(ResolveCodecOutput, BindCodecOutput);
  send.replace = nullptr;
  functions.Add("tusk_send", {any, text}, LogicalType::BLOB, RunCodecOutput<&Codec::Send>, send);
  functions.Add("tusk_fit", {any, text, LogicalType::BOOLEAN}, any, RunCodecFit, options(ResolveCodecFit, BindCodecFit));
}

}  // namespace tusk::sql::engine
