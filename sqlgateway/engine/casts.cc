#include "sqlgateway/engine/casts.h"

#include <algorithm>
#include <charconv>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

#include <duckdb/common/vector/string_vector.hpp>
#include <duckdb/function/cast/cast_function_set.hpp>
#include <duckdb/function/cast_rules.hpp>
#include "common/text/ascii.h"
#include "sqlgateway/engine/bytea_concat.h"
#include "sqlgateway/engine/errors.h"
#include "sqlgateway/engine/exact_numbers.h"
#include "sqlgateway/engine/text_input.h"
#include "sqlgateway/engine/value_text.h"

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

bool NumericToText(Vector& source, Vector& result, duckdb::idx_t count, CastParameters&) {
  const uint8_t scale = duckdb::DecimalType::GetScale(source.GetType());
  const bool plain = IsPlainNumeric(source.GetType());
  UnaryExecutor::Execute<duckdb::hugeint_t, string_t>(source, result, count, [&](duckdb::hugeint_t value) {
    std::string text;
    plain ? AppendPlainNumeric(value, &text) : AppendQuotient(value, scale, &text);
    return duckdb::StringVector::AddString(result, text.data(), text.size());
  });
  return true;
}
duckdb::BoundCastInfo DecimalToText(duckdb::BindCastInput& input, const LogicalType& source, const LogicalType& target) {
  return IsQuotient(source) || IsPlainNumeric(source) ? duckdb::BoundCastInfo(NumericToText)
                                                      : duckdb::DefaultCasts::GetDefaultCastFunction(input, source, target);
}

// PostgreSQL's {1,"a b",NULL} as DuckDB's [1,"a b",NULL].
std::string WithBrackets(std::string_view text) {
  std::string list(text);
  if (const size_t begin = text.find_first_not_of(' '); begin == text.npos || text[begin] != '{') return list;
  bool quoted = false;
  for (size_t i = 0; i < list.size(); ++i) {
    if (list[i] == '\\') {
      ++i;
    } else if (list[i] == '"') {
      quoted = !quoted;
    } else if (!quoted && (list[i] == '{' || list[i] == '}')) {
      list[i] = list[i] == '{' ? '[' : ']';
    }
  }
  return list;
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

template <class Number>
constexpr std::string_view kTypeOf = sizeof(Number) == 2   ? "smallint"
                                     : sizeof(Number) == 4 ? "integer"
                                                           : "bigint";

// The code of what is wrong with the text, or "".
template <class Number>
std::string_view ReadInteger(std::string_view text, Number* number) {
  text = text::Trim(text);
  if (text.starts_with('+') && !text.starts_with("+-")) text.remove_prefix(1);
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), *number);
  if (error == std::errc::invalid_argument || end != text.data() + text.size()) return sqlstate::kInvalidText;
  return error == std::errc::result_out_of_range ? sqlstate::kNumberOutOfRange : "";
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
  return CastTexts<Number>(source, result, count, parameters, [](std::string_view text) -> Result<Number> {
    Number number = 0;
    const std::string_view code = ReadInteger(text, &number);
    if (code.empty()) return number;
    const std::string quoted = "\"" + std::string(text.substr(0, 200)) + "\"", type(kTypeOf<Number>);
    return ToStatus({std::string(code), code == sqlstate::kInvalidText
                                            ? "invalid input syntax for type " + type + ": " + quoted
                                            : "value " + quoted + " is out of range for type " + type});
  });
}

bool TextToInterval(Vector& source, Vector& result, duckdb::idx_t count, CastParameters& parameters) {
  return CastTexts<duckdb::interval_t>(source, result, count, parameters, IntervalFromText);
}

bool TextToBytea(Vector& source, Vector& result, duckdb::idx_t count, CastParameters& parameters) {
  return CastTexts<string_t>(source, result, count, parameters, [&result](std::string_view text) -> Result<string_t> {
    const auto read = ByteaFromText(text);
    if (!read.ok()) return read.status();
    return duckdb::StringVector::AddStringOrBlob(result, read->data(), read->size());
  });
}

void AppendByteaText(const string_t& bytes, std::string* out) { AppendBytes({bytes.GetData(), bytes.GetSize()}, out); }

// DuckDB would rather round 1.5 beside a sum than have fewer digits in front of the point.
bool AreDecimals(const LogicalType& left, const LogicalType& right) {
  return left.id() == LogicalTypeId::DECIMAL && right.id() == LogicalTypeId::DECIMAL &&
         std::max(duckdb::DecimalType::GetWidth(left), duckdb::DecimalType::GetWidth(right)) == kExactWidth;
}
bool KeepDecimals(duckdb::LogicalTypeResolver&, const LogicalType& left, const LogicalType& right, LogicalType& result) {
  result = LogicalType::DECIMAL(kExactWidth, std::max(duckdb::DecimalType::GetScale(left), duckdb::DecimalType::GetScale(right)));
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
  add(LogicalType::DOUBLE, LogicalType::VARCHAR, is(ToText<double, AppendDouble>));
  add(LogicalType::FLOAT, LogicalType::VARCHAR, is(ToText<float, AppendFloat>));
  add(LogicalType::INTERVAL, LogicalType::VARCHAR, is(ToText<const duckdb::interval_t&, AppendInterval>));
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
