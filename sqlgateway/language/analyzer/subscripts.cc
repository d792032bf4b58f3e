// Elements and slices of arrays, parts of jsonb values, and fields of records.
#include <algorithm>
#include <utility>

#include "common/text/ascii.h"
#include "sqlgateway/language/analyzer/calls.h"
#include "sqlgateway/language/analyzer/casts.h"
#include "sqlgateway/language/analyzer/expressions.h"
#include "sqlgateway/language/analyzer/templates.h"
#include "sqlgateway/values/types/array_text.h"

namespace tusk::sql::analyzer {
namespace {

// `offset` is added to it.
Result<Value> SubscriptOf(Scope& scope, const Node& node, int offset) {
  TUSK_ASSIGN(Value index, AnalyzeValue(scope, node));
  if (!CanCoerce(index.type, {types::oid::kInt4}, CastContext::kAssignment))
    return Fail(scope, sqlstate::kDatatypeMismatch, "array subscript must have type integer", index.location);
  TUSK_ASSIGN(index, Coerce(scope, std::move(index), {types::oid::kInt4}, CastContext::kAssignment));
  return offset == 0 ? index : Computed(index.sql + " + 1", index.type);
}

// The engine would count a negative position from the end. At position 0 it finds nothing.
Result<std::string> ListPosition(Scope& scope, const Node& node, int offset) {
  TUSK_ASSIGN(const Value index, SubscriptOf(scope, node, offset));
  return "greatest(" + index.sql + ", 0)";
}

// Returns the lower and the upper bound of each subscript, each after a comma.
Result<std::string> SliceBounds(Scope& scope, Nodes subscripts, int offset) {
  std::string bounds;
  for (const Node* node : subscripts) {
    for (const auto& [bound, otherwise] :
         {std::pair(node->a_indices->lidx, "1"), std::pair(node->a_indices->uidx, "2147483647")}) {
      TUSK_ASSIGN(const Value index, bound != nullptr ? SubscriptOf(scope, *bound, offset) : Value{otherwise});
      bounds += ", " + index.sql;
    }
  }
  return bounds;
}

Result<Value> ArrayPart(Scope& scope, const Value& array, Nodes subscripts) {
  if (subscripts.size() > types::kMaxArrayDimensions) return types::TooManyDimensions(subscripts.size());
  const int offset = array.type.is_array() ? 0 : 1;
  const types::Type type = VectorAsArray(types::BaseOf(array.type));
  const auto dimensions = static_cast<size_t>(type.dimensions);
  const bool is_slice = std::ranges::any_of(subscripts, [](const Node* node) { return node->a_indices->is_slice != 0; });
  Value part = Renamed(array, array.sql);
  part.type = !is_slice ? types::ElementOf(array.type.is_array() ? array.type : type) : type;
  if (is_slice) {
    TUSK_ASSIGN(const std::string bounds, SliceBounds(scope, subscripts, offset));
    return Renamed(part, "tusk_array_slice(" + array.sql + bounds + ")");
  }
  for (const Node* node : subscripts) {
    TUSK_ASSIGN(const std::string position, ListPosition(scope, *node->a_indices->uidx, offset));
    part.sql = "list_extract(" + part.sql + ", " + position + ")";
  }
  return subscripts.size() == dimensions ? part : NullOf(part.type);
}

struct JsonPath {
  std::string sql{};
  bool starts_with_index = false;
};

Result<JsonPath> JsonPathOf(Scope& scope, Nodes subscripts) {
  std::vector<Value> keys;
  for (const Node* node : subscripts) {
    if (node->a_indices->is_slice) return Fail(scope, sqlstate::kDatatypeMismatch, "jsonb subscript does not support slices");
    TUSK_ASSIGN(Value key, AnalyzeValue(scope, *node->a_indices->uidx));
    TUSK_ASSIGN(key, Resolved(scope, std::move(key)));
    if (!IsString(key.type) && !CanCoerce(key.type, {types::oid::kInt4}, CastContext::kImplicit))
      return Fail(scope, sqlstate::kDatatypeMismatch, "subscript type " + types::DisplayName(key.type) + " is not supported",
                  key.location);
    keys.push_back(std::move(key));
  }
  const bool starts_with_index = !IsString(keys[0].type);
  for (Value& key : keys) key = OutputOf(key);
  return JsonPath{"[" + Joined(keys) + "]", starts_with_index};
}

// Maps, structs and strings, whose subscripts PostgreSQL lacks.
Result<Value> EnginePart(Scope& scope, Value value, Nodes subscripts) {
  for (const Node* node : subscripts) {
    const PgQuery__AIndices& indices = *node->a_indices;
    std::vector<Value> operands{std::move(value)};
    for (const Node* bound : {indices.lidx, indices.uidx}) {
      if (bound == nullptr) continue;
      TUSK_ASSIGN(Value index, AnalyzeValue(scope, *bound));
      operands.push_back(std::move(index));
    }
    const auto print = [&](const std::vector<std::string>& texts) {
      return "(" + texts[0] + ")[" + (indices.lidx != nullptr ? texts[1] : "") + (indices.is_slice ? ":" : "") +
             (indices.uidx != nullptr ? texts.back() : "") + "]";
    };
    TUSK_ASSIGN(value, EngineExpression(scope, std::move(operands), print));
  }
  return value;
}

Result<Value> Subscripted(Scope& scope, Value value, Nodes subscripts) {
  if (VectorAsArray(value.type).is_array()) return ArrayPart(scope, value, subscripts);
  if (value.type.Is(types::oid::kJsonb)) {
    TUSK_ASSIGN(const JsonPath path, JsonPathOf(scope, subscripts));
    return Value{"tusk_jsonb_extract_path(" + value.sql + ", " + path.sql + ")", {types::oid::kJsonb}};
  }
  if (value.type.Is(types::oid::kName) && subscripts.size() == 1 && !subscripts[0]->a_indices->is_slice) {
    TUSK_ASSIGN(const std::string position, ListPosition(scope, *subscripts[0]->a_indices->uidx, 1));
    return Value{"substr(" + value.sql + ", " + position + ", 1)", {types::oid::kChar}};
  }
  if (value.type.Is(types::oid::kEngine) || scope.analysis.has_loose_types)
    return EnginePart(scope, std::move(value), subscripts);
  return Fail(scope, sqlstate::kDatatypeMismatch,
              "cannot subscript type " + types::DisplayName(value.type) + " because it does not support subscripting",
              value.location);
}

Result<Value> WithElement(Scope& scope, const Value& array, Nodes subscripts, Value element) {
  TUSK_ASSIGN(element, CoerceForColumn(scope, std::move(element), {"", types::ElementOf(array.type)}));
  std::string sql = "tusk_array_assign(" + array.sql + ", " + element.sql;
  for (const Node* node : subscripts) {
    TUSK_ASSIGN(const Value index, SubscriptOf(scope, *node->a_indices->uidx, 0));
    sql += ", " + index.sql;
  }
  return Renamed(array, sql + ")");
}

Result<Value> WithSlice(Scope& scope, const Value& array, Nodes subscripts, Value elements) {
  TUSK_ASSIGN(elements, CoerceForColumn(scope, std::move(elements), {"", array.type}));
  TUSK_ASSIGN(const std::string bounds, SliceBounds(scope, subscripts, 0));
  return Renamed(array, "tusk_array_assign_slice(" + array.sql + ", " + elements.sql + bounds + ")");
}

}  // namespace

Result<Value> SelectField(Scope& scope, const Value& record, std::string_view name) {
  const std::vector<types::Field>& fields = record.type.fields;
  if (record.type.engine_type.starts_with("MAP") && !record.type.is_array()) {
    const auto print = [](const std::vector<std::string>& texts) { return "(" + texts[0] + ")[" + texts[1] + "]"; };
    return EngineExpression(scope, {record, StringValue(name, {})}, print);
  }
  if (!HasFields(record.type)) {
    return Fail(scope, sqlstate::kWrongObjectType,
                "column notation ." + std::string(name) + " applied to type " + types::DisplayName(record.type) +
                    ", which is not a composite type",
                record.location);
  }
  auto field = std::ranges::find(fields, name, &types::Field::name);
  if (field == fields.end())
    field = std::ranges::find_if(fields, [&](const types::Field& one) { return text::EqualsIgnoreCase(one.name, name); });
  if (field != fields.end()) return FieldOf(record, static_cast<size_t>(field - fields.begin()));
  return Fail(scope, sqlstate::kUndefinedColumn, "could not identify column \"" + std::string(name) + "\" in record data type",
              record.location);
}

Result<Value> ApplyIndirection(Scope& scope, Value value, Nodes indirection) {
  while (!indirection.empty()) {
    const auto is_subscript = [](const Node* node) { return Is(node, PG_QUERY__NODE__NODE_A_INDICES); };
    const auto count = static_cast<size_t>(std::ranges::find_if_not(indirection, is_subscript) - indirection.begin());
    if (Is(indirection[0], PG_QUERY__NODE__NODE_A_STAR))
      return Unsupported(scope, "row expansion via \"*\" is not supported here", value.location);
    TUSK_ASSIGN(value, count > 0 ? Subscripted(scope, std::move(value), indirection.first(count))
                                 : SelectField(scope, value, dialect::StringOf(indirection[0])));
    indirection = indirection.subspan(std::max<size_t>(count, 1));
  }
  return value;
}

Result<Value> AssignPart(Scope& scope, Value whole, Nodes indirection, Value part) {
  const auto is_index = [](const Node* node) { return Is(node, PG_QUERY__NODE__NODE_A_INDICES) && !node->a_indices->is_slice; };
  const bool has_only_indexes = std::ranges::all_of(indirection, is_index);
  if (has_only_indexes && whole.type.Is(types::oid::kJsonb)) {
    TUSK_ASSIGN(const JsonPath path, JsonPathOf(scope, indirection));
    TUSK_ASSIGN(part, CoerceArgument(scope, std::move(part), types::oid::kJsonb, "a subscripted assignment"));
    return Value{
        "tusk_jsonb_assign(" + whole.sql + ", " + path.sql + ", " + part.sql + (path.starts_with_index ? ", true)" : ", false)"),
        {types::oid::kJsonb}};
  }
  if (has_only_indexes && whole.type.is_array()) return WithElement(scope, whole, indirection, std::move(part));
  if (whole.type.dimensions == 1 && indirection.size() == 1 && Is(indirection[0], PG_QUERY__NODE__NODE_A_INDICES))
    return WithSlice(scope, whole, indirection, std::move(part));
  return Unsupported(scope, "setting this part of a column is not supported", part.location, "Set the whole value.");
}

}  // namespace tusk::sql::analyzer
