#include "sqlgateway/language/analyzer/numeric_rules.h"

#include <algorithm>
#include <utility>

#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/language/analyzer/coercion.h"
#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::analyzer {
namespace {

// DECIMAL(38,17) is the stored form of a numeric without a modifier, whose values have any scale.
constexpr int kScaleOfStoredForm = 17;
// So many digits before the point leave room for 20 decimals. For more decimals, the engine itself chooses the unbounded form.
constexpr int kAlwaysComparableDigits = 18;

bool IsNumeric(const Value& value) { return value.type.oid == types::oid::kNumeric; }

// Returns an expression whose type has as many decimals as the value can have.
std::string DecimalsOf(const Value& value) {
  if (value.is_constant || value.form == Value::Form::kParameter) return value.sql;
  const int declared = value.type.modifier >= 0 ? std::clamp(types::NumericScale(value.type.modifier), 0, 38) : value.scale;
  return FormatSql("CAST(NULL AS DECIMAL(38,{}))", declared < 0 ? kScaleOfStoredForm : std::min(declared, 38));
}

}  // namespace

Value NumericLiteral(std::string_view text) {
  Value value{.sql = FormatSql("tusk_number({})", SqlString(text)), .type = {types::oid::kNumeric}, .is_constant = true};
  const size_t point = text.find('.');
  if (text.find_first_not_of("-.0123456789") == text.npos && text.size() <= 19)
    value.scale = point == text.npos ? 0 : static_cast<int>(text.size() - point - 1);
  return value;
}

int ScaleOf(const Value& value) {
  if (IsInteger(value.type)) return 0;
  if (!IsNumeric(value)) return -1;
  const int scale = value.type.modifier >= 0 ? types::NumericScale(value.type.modifier) : value.scale;
  return scale < 0 || scale >= kScaleOfStoredForm ? -1 : scale;
}

int ScaleOfCall(std::string_view name, std::span<const Value> arguments) {
  if (arguments.empty()) return -1;
  const int first = ScaleOf(arguments.front()), last = ScaleOf(arguments.back());
  if (first < 0 || last < 0) return -1;
  if (name == "*") return first + last;
  if (name == "+" || name == "-") return std::max(first, last);
  return name == "sum" || name == "min" || name == "max" ? first : -1;
}

Value UnboundedNumeric(Value value) {
  if (!IsNumeric(value)) return value;
  value.type.modifier = value.scale = -1;
  value.sql = "CAST(" + value.sql + " AS " + types::EngineTypeOf(value.type) + ")";
  value.form = Value::Form::kComputed;
  return value;
}

void UnifyNumerics(std::span<Value* const> values) {
  std::vector<Value*> known;
  for (Value* value : values) {
    if (IsNumeric(*value) && (value->form != Value::Form::kNull || value->type.is_array())) known.push_back(value);
  }
  if (known.empty()) return;
  const int scale = ScaleOf(*known.front());
  const bool is_uniform = scale >= 0 && std::ranges::all_of(known, [&](const Value* value) { return ScaleOf(*value) == scale; });
  for (Value* value : values) {
    if (!IsNumeric(*value)) continue;
    // The engine would give the other values the scale of NULL::numeric(p,s).
    if (value->form == Value::Form::kNull && !value->type.is_array()) value->sql = NullOf({types::oid::kNumeric}).sql;
    if (!is_uniform && known.size() > 1) *value = UnboundedNumeric(std::move(*value));
    value->scale = is_uniform ? scale : -1;
  }
}

Value StoredNumeric(Value value) {
  if (!IsNumeric(value)) return value;
  if (value.type.is_array()) return {MapElements(UnboundedNumeric(value), StoredNumeric).sql, value.type};
  return {FormatSql("tusk_numeric_kept({})", RawSql(UnboundedNumeric(value).sql)), value.type};
}

void WidenIfIncomparable(Value* value, std::span<const Value> others) {
  if (!value->type.Is(types::oid::kNumeric)) return;
  std::vector<std::string> decimals;
  for (const Value& other : others) {
    const bool has_no_more = ScaleOf(other) >= 0 && ScaleOf(other) <= std::max(ScaleOf(*value), 0);
    if (other.type.Is(types::oid::kNumeric) && !has_no_more) decimals.push_back(DecimalsOf(other));
  }
  const int modifier = value->type.modifier;
  const int whole_digits = modifier >= 0 ? types::NumericPrecision(modifier) - types::NumericScale(modifier) : 38;
  const bool is_short = whole_digits <= kAlwaysComparableDigits || (value->is_constant && value->scale >= 0);
  if (decimals.empty() || is_short) return;
  value->sql = FormatSql("tusk_comparable({}, [{}])", RawSql(value->sql), RawSql(text::Join(decimals)));
}

Value NativeNumeric(Value value) {
  if (!IsNumeric(value)) return value;
  const int scale = ScaleOf(value);
  if (value.type.modifier < 0 || !types::EngineTypeOf(value.type).starts_with("DECIMAL"))
    value.type.modifier = types::NumericModifier(38, scale >= 0 ? scale : kScaleOfStoredForm);
  const bool is_stored_form = value.type.modifier == types::NumericModifier(38, kScaleOfStoredForm);
  value.sql = is_stored_form ? FormatSql("tusk_store_numeric({})", RawSql(value.sql))
                             : "CAST(" + value.sql + " AS " + types::EngineTypeOf(value.type) + ")";
  return value;
}

}  // namespace tusk::sql::analyzer
