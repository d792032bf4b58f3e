#include "sqlgateway/execution/engine/functions/casts.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

#include <duckdb/common/vector/string_vector.hpp>
#include <duckdb/function/cast/cast_function_set.hpp>
#include <duckdb/function/cast_rules.hpp>
#include "common/base/try.h"
#include "sqlgateway/execution/engine/codecs/time_values.h"
#include "sqlgateway/execution/engine/errors.h"
#include "sqlgateway/execution/engine/functions/bytea_concat.h"
#include "sqlgateway/execution/engine/functions/numeric_vectors.h"
#include "sqlgateway/values/strings/binary_strings.h"
#include "sqlgateway/values/times/input.h"
#include "sqlgateway/values/times/output.h"
#include "sqlgateway/values/types/array_text.h"
#include "sqlgateway/values/types/number_text.h"

namespace tusk::sql::engine {
namespace {

using duckdb::CastParameters;
using duckdb::LogicalType;
using duckdb::LogicalTypeId;
using duckdb::string_t;
using duckdb::UnaryExecutor;
using duckdb::Vector;

template <class Value, void (*kAppend)(Value, std::string*)>
bool ToText(Vector& source, Vector& result, duckdb::idx_t count, CastParameters&) {
  UnaryExecutor::Execute<std::decay_t<Value>, string_t>(source, result, count, [&result](std::decay_t<Value> value) {
    std::string text;
    kAppend(value, &text);
    return duckdb::StringVector::AddString(result, text.data(), text.size());
  });
  return true;
}

template <class Float>
void AppendShortestFloat(Float value, std::string* out) {
  types::AppendFloatText(value, 1, out);
}

void AppendByteaText(const string_t& bytes, std::string* out) { strings::AppendBytea({bytes.GetData(), bytes.GetSize()}, out); }

void AppendStoredInterval(const duckdb::interval_t& value, std::string* out) {
  times::AppendText(FromEngine(value), TimeSettingsOf(nullptr), out);
}

void AppendStoredNumeric(const duckdb::hugeint_t& value, std::string* out) {
  static const NumericReader reader(StoredNumeric());
  types::AppendNumericText(reader.Read(duckdb::const_data_ptr_cast(&value), 0), out);
}

duckdb::BoundCastInfo DecimalToText(duckdb::BindCastInput& input, const LogicalType& source, const LogicalType& target) {
  return IsStoredNumeric(source) ? duckdb::BoundCastInfo(ToText<const duckdb::hugeint_t&, AppendStoredNumeric>)
                                 : duckdb::DefaultCasts::GetDefaultCastFunction(input, source, target);
}

// Rewrites PostgreSQL's {1,O'Neil,NULL} as DuckDB's ["1","O'Neil",NULL]. Any other text is left to DuckDB.
std::string WithBrackets(std::string_view text) {
  const Result<types::ArrayElements> array = types::ParseArrayText(text);
  if (!array.ok()) return std::string(text);
  if (array->elements.empty()) return "[]";
  const size_t dimensions = array->lengths.size();
  std::string list(dimensions, '[');
  for (size_t i = 0; i < array->elements.size(); ++i) {
    size_t ended = 0;
    for (size_t rest = i; rest > 0 && rest % array->lengths[dimensions - 1 - ended] == 0; ++ended)
      rest /= array->lengths[dimensions - 1 - ended];
    if (i > 0) list.append(ended, ']').append(",").append(ended, '[');
    const size_t begin = list.size();
    list += array->elements[i] ? " " + *array->elements[i] : "NULL";
    if (!array->elements[i]) continue;
    // The space makes sure that the element gets quotes.
    types::QuoteArrayElement(begin, &list);
    list.erase(begin + 1, 1);
  }
  return list.append(dimensions, ']');
}

struct ListCast final : duckdb::BoundCastData {
  explicit ListCast(duckdb::BoundCastInfo known) : cast(std::move(known)) {}
  duckdb::unique_ptr<duckdb::BoundCastData> Copy() const override { return duckdb::make_uniq<ListCast>(cast.Copy()); }
  const duckdb::BoundCastInfo cast;
};
bool TextToList(Vector& source, Vector& result, duckdb::idx_t count, CastParameters& parameters) {
  Vector lists(LogicalType::VARCHAR, count);
  UnaryExecutor::Execute<string_t, string_t>(source, lists, count, [&lists](string_t value) {
    const std::string list = WithBrackets({value.GetData(), value.GetSize()});
    return duckdb::StringVector::AddString(lists, list.data(), list.size());
  });
  const auto& cast = parameters.cast_data->Cast<ListCast>().cast;
  CastParameters inner(parameters, cast.GetCastData(), parameters.local_state);
  return cast.Cast(lists, result, count, inner);
}
duckdb::unique_ptr<duckdb::FunctionLocalState> InitTextToList(duckdb::CastLocalStateParameters& parameters) {
  const auto& cast = parameters.cast_data->Cast<ListCast>().cast;
  duckdb::CastLocalStateParameters inner(parameters.context, cast.GetCastData());
  return cast.InitLocalState(inner);
}
duckdb::BoundCastInfo BindTextToList(duckdb::BindCastInput& input, const LogicalType& source, const LogicalType& target) {
  auto known = duckdb::DefaultCasts::GetDefaultCastFunction(input, source, target);
  const auto init = known.HasInitLocalState() ? InitTextToList : nullptr;
  return {TextToList, duckdb::make_uniq<ListCast>(std::move(known)), init};
}

// Casts each text with `read`, which returns the value or an error.
template <class Value, class Read>
bool CastTexts(Vector& source, Vector& result, duckdb::idx_t count, CastParameters& parameters, const Read& read) {
  bool all = true;
  UnaryExecutor::Execute<string_t, Value>(source, result, count, [&](string_t text) -> duckdb::optional<Value> {
    const Result<Value> value = read(std::string_view(text.GetData(), text.GetSize()));
    if (value.ok()) return *value;
    if (parameters.error_message == nullptr) Raise(value.status());  // else it is a cast that may fail
    *parameters.error_message = FromStatus(value.status()).message;
    all = false;
    return duckdb::nullopt;
  });
  return all;
}

template <class Number>
bool ToInteger(Vector& source, Vector& result, duckdb::idx_t count, CastParameters& parameters) {
  return CastTexts<Number>(source, result, count, parameters, types::ParseInteger<Number>);
}

Result<duckdb::interval_t> ReadStoredInterval(std::string_view text) {
  // PostgreSQL writes the smallest time, but cannot read it. A table must.
  const bool is_smallest = text.ends_with("-2562047788:00:54.775808");
  TUSK_ASSIGN(times::Interval value, is_smallest ? times::ParseInterval(std::string(text.substr(0, text.size() - 1)) + "7")
                                                 : times::ParseInterval(text));
  value.micros -= is_smallest;
  return ToEngine(value);
}

bool TextToInterval(Vector& source, Vector& result, duckdb::idx_t count, CastParameters& parameters) {
  return CastTexts<duckdb::interval_t>(source, result, count, parameters, ReadStoredInterval);
}

bool TextToBytea(Vector& source, Vector& result, duckdb::idx_t count, CastParameters& parameters) {
  return CastTexts<string_t>(source, result, count, parameters, [&result](std::string_view text) -> Result<string_t> {
    const auto read = strings::ParseBytea(text);
    if (!read.ok()) return read.status();
    return duckdb::StringVector::AddStringOrBlob(result, read->data(), read->size());
  });
}

// DuckDB would rather round 1.5 beside a sum than have fewer digits in front of the point.
bool AreDecimals(const LogicalType& left, const LogicalType& right) {
  return left.id() == LogicalTypeId::DECIMAL && right.id() == LogicalTypeId::DECIMAL &&
         std::max(duckdb::DecimalType::GetWidth(left), duckdb::DecimalType::GetWidth(right)) == kMaxDecimalWidth;
}
bool KeepDecimals(duckdb::LogicalTypeResolver&, const LogicalType& left, const LogicalType& right, LogicalType& result) {
  result =
      LogicalType::DECIMAL(kMaxDecimalWidth, std::max(duckdb::DecimalType::GetScale(left), duckdb::DecimalType::GetScale(right)));
  return true;
}

}  // namespace

void AddCasts(duckdb::DatabaseInstance& database) {
  auto& casts = duckdb::CastFunctionSet::Get(database);
  casts.RegisterCombineTypesRule({AreDecimals, KeepDecimals});
  const auto add = [&casts](const LogicalType& source, const LogicalType& target, auto function) {
    casts.RegisterCastFunction(source, target, std::move(function), duckdb::CastRules::ImplicitCast(source, target));
  };
  const auto is = [](duckdb::cast_function_t function) { return duckdb::BoundCastInfo(function); };
  add(LogicalType::DOUBLE, LogicalType::VARCHAR, is(ToText<double, AppendShortestFloat<double>>));
  add(LogicalType::FLOAT, LogicalType::VARCHAR, is(ToText<float, AppendShortestFloat<float>>));
  add(LogicalType::INTERVAL, LogicalType::VARCHAR, is(ToText<const duckdb::interval_t&, AppendStoredInterval>));
  add(LogicalType::VARCHAR, LogicalType::INTERVAL, is(TextToInterval));
  add(LogicalType::BLOB, LogicalType::VARCHAR, is(ToText<const string_t&, AppendByteaText>));
  add(LogicalType::VARCHAR, LogicalType::BLOB, is(TextToBytea));
  add(LogicalTypeId::DECIMAL, LogicalType::VARCHAR, DecimalToText);
  add(LogicalType::VARCHAR, LogicalType::LIST(LogicalType::ANY), BindTextToList);
  add(LogicalType::VARCHAR, LogicalType::SMALLINT, is(ToInteger<int16_t>));
  add(LogicalType::VARCHAR, LogicalType::INTEGER, is(ToInteger<int32_t>));
  add(LogicalType::VARCHAR, LogicalType::BIGINT, is(ToInteger<int64_t>));
  AddByteaConcat(database);
}

}  // namespace tusk::sql::engine
