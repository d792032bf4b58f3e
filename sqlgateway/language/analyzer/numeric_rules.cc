#include "sqlgateway/language/analyzer/numeric_rules.h"

#include <algorithm>
#include <utility>

#include "common/text/sql_template.h"
#include "sqlgateway/language/analyzer/coercion.h"
#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::analyzer {
namespace {

// DECIMAL(38,17) is the stored form of a numeric without a modifier, whose values have any scale.
constexpr int kScaleOfStoredForm = 17;

bool IsNumeric(const Value& value) { return value.type.oid == types::oid::kNumeric; }

// The engine itself chooses the unbounded form for more decimals than the stored form has.
int MostDecimalsOf(const Value& value) {
  if (value.type.modifier >= 0) return types::NumericScale(value.type.modifier);
  if (value.scale >= 0) return value.scale;
  // Keys of 38 digits are compared with long integers and parameters, which must go on skipping files.
  const bool may_be_key =
      value.form == Value::Form::kParameter || (value.is_constant && value.sql.find_first_of(".-") == std::string::npos);
  if (may_be_key) return 0;
  const size_t point = value.is_constant ? value.sql.find('.') : std::string::npos;
  if (point == std::string::npos) return kScaleOfStoredForm;
  const size_t end = std::min(value.sql.find_first_not_of("0123456789", point + 1), value.sql.size());
  return std::max(static_cast<int>(end - point - 1), kScaleOfStoredForm);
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
  if (value.type.is_array()) return {FormatSql("tusk_store_numeric({})", RawSql(value.sql)), value.type};
  return {FormatSql("tusk_numeric_kept({})", RawSql(UnboundedNumeric(value).sql)), value.type};
}

void WidenIfIncomparable(Value* declared, const Value& other) {
  if (!declared->type.Is(types::oid::kNumeric) || declared->type.modifier < 0 || !other.type.Is(types::oid::kNumeric)) return;
  const int whole_digits = types::NumericPrecision(declared->type.modifier) - types::NumericScale(declared->type.modifier);
  if (whole_digits + MostDecimalsOf(other) > 38) *declared = UnboundedNumeric(std::move(*declared));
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
