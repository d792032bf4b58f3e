// Parameters as clients send them, in the text or binary form of their type.
#include <algorithm>

#include "sqlgateway/execution/engine/codecs/codecs.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"
#include "sqlgateway/execution/engine/types.h"
#include "sqlgateway/values/types/array_text.h"

namespace tusk::sql::engine {

std::optional<types::Type> ParameterType(const Parameter& parameter) {
  std::optional<types::Type> type = types::TypeOfOid(parameter.type);
  if (!type || !type->is_array() || !parameter.value) return type;
  const std::string& value = *parameter.value;
  const size_t dimensions = parameter.binary ? types::BinaryArrayDimensions(value) : types::ArrayDimensions(value);
  type->dimensions = static_cast<int>(std::clamp<size_t>(dimensions, 1, types::kMaxArrayDimensions));
  return type;
}

duckdb::Value ReadParameter(duckdb::ClientContext& context, const Parameter& parameter) {
  const std::optional<types::Type> type = ParameterType(parameter);
  if (!type && !parameter.value) return duckdb::Value();
  const CodecContext session(&context);
  const std::unique_ptr<Codec> codec = MakeCodec(type.value_or(types::Type{types::oid::kText}), session);
  if (!parameter.value) return duckdb::Value(codec->EngineType());
  return ValueOrRaise(ReadConstant(*codec, *parameter.value, parameter.binary));
}

}  // namespace tusk::sql::engine
