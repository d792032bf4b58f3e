#include "sqlgateway/language/analyzer/padding.h"

#include <algorithm>
#include <utility>

#include "common/text/sql_template.h"
#include "sqlgateway/language/analyzer/templates.h"

namespace tusk::sql::analyzer {

bool HasOwnPadding(const types::Type& type) { return type.oid == types::oid::kBpchar && type.modifier < 0; }

bool HasPaddingByType(const types::Type& type) { return type.oid == types::oid::kBpchar && type.modifier >= 0; }

Value Padded(Value value) {
  if (!HasPaddingByType(value.type)) return value;
  Value padded = MapElements(value, [](const Value& one) {
    return Value{FormatSql("CAST({} AS TUSK_BPCHAR)", RawSql(OutputOf(one).sql)), {types::oid::kBpchar}};
  });
  padded.is_constant = value.is_constant;
  return padded;
}

Value Unpadded(Value value) {
  if (!HasOwnPadding(value.type)) return value;
  return MapElements(value, [](const Value& one) {
    return Value{FormatSql("tusk_bpchar({})", RawSql(one.sql)), {types::oid::kBpchar, types::LengthModifier(0)}};
  });
}

void UnifyPaddings(std::span<Value* const> values) {
  const auto has_first_length = [&](const Value* value) { return value->type.modifier == values[0]->type.modifier; };
  if (std::ranges::all_of(values, has_first_length)) return;
  for (Value* value : values) *value = Padded(std::move(*value));
}

}  // namespace tusk::sql::analyzer
