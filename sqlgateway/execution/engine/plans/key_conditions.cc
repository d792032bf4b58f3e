#include "sqlgateway/execution/engine/plans/key_conditions.h"

#include <algorithm>
#include <iterator>
#include <optional>

#include <duckdb/planner/expression/bound_between_expression.hpp>
#include <duckdb/planner/expression/list.hpp>

namespace tusk::sql::engine {
namespace {

KeyRanges EveryKey() { return {{"", ""}}; }

KeyRanges CommonKeys(const KeyRanges& some, const KeyRanges& others) {
  constexpr size_t kMaxPairs = 1 << 20;
  if (some.size() * others.size() > kMaxPairs) return some.size() < others.size() ? some : others;
  KeyRanges common;
  for (const auto& [start, end] : some) {
    for (const auto& [other_start, other_end] : others) {
      const std::string& first = std::max(start, other_start);
      const std::string& after = end.empty() ? other_end : other_end.empty() ? end : std::min(end, other_end);
      if (after.empty() || first < after) common.emplace_back(first, after);
    }
  }
  return common;
}

KeyRanges KeysWithPrefix(const std::string& prefix) {
  std::string after = prefix.substr(0, prefix.find_last_not_of('\xff') + 1);
  if (!after.empty()) after.back() = static_cast<char>(static_cast<unsigned char>(after.back()) + 1);
  return {{prefix, after}};
}

class KeyConditions {
 public:
  KeyConditions(const duckdb::LogicalGet& scan, const std::vector<size_t>& key_columns)
      : scan_(scan), key_columns_(key_columns) {}

  KeyRanges KeysOf(const duckdb::Expression& condition) const {
    using Between = duckdb::BoundBetweenExpression;
    using Type = duckdb::ExpressionType;
    const Type type = condition.GetExpressionType();
    if (type == Type::CONJUNCTION_AND || type == Type::CONJUNCTION_OR) {
      KeyRanges keys = type == Type::CONJUNCTION_AND ? EveryKey() : KeyRanges();
      for (const auto& term : condition.Cast<duckdb::BoundConjunctionExpression>().GetChildren()) {
        if (type == Type::CONJUNCTION_AND) keys = CommonKeys(keys, KeysOf(*term));
        if (type == Type::CONJUNCTION_OR) std::ranges::move(KeysOf(*term), std::back_inserter(keys));
      }
      return keys;
    }
    if (type == Type::COMPARE_IN) {
      const auto& operands = condition.Cast<duckdb::BoundOperatorExpression>().GetChildren();
      KeyRanges keys;
      for (size_t i = 1; i < operands.size(); ++i)
        std::ranges::move(Compare(*operands[0], Type::COMPARE_EQUAL, *operands[i]), std::back_inserter(keys));
      return keys;
    }
    if (condition.GetExpressionClass() != duckdb::ExpressionClass::BOUND_FUNCTION) return EveryKey();
    const auto& call = condition.Cast<duckdb::BoundFunctionExpression>();
    if (type == Type::COMPARE_BETWEEN) {
      return CommonKeys(Compare(Between::Input(call), Between::LowerComparisonType(call), Between::LowerBound(call)),
                        Compare(Between::Input(call), Between::UpperComparisonType(call), Between::UpperBound(call)));
    }
    if (call.GetChildren().size() != 2) return EveryKey();
    const duckdb::Expression &left = *call.GetChildren()[0], &right = *call.GetChildren()[1];
    if (duckdb::BoundComparisonExpression::IsComparison(condition))
      return IsKey(left) ? Compare(left, type, right) : Compare(right, duckdb::FlipComparisonExpression(type), left);
    // The optimizer turns LIKE 'a%' into the first.
    const bool tests_prefix = call.Function().GetName() == "prefix" || call.Function().GetName() == "starts_with";
    const std::optional<std::string> prefix = tests_prefix ? BoundOf(left, right) : std::nullopt;
    return prefix ? KeysWithPrefix(*prefix) : EveryKey();
  }

 private:
  // With a collation or a cast, the operand is a call.
  bool IsKey(const duckdb::Expression& operand) const {
    if (operand.GetExpressionClass() != duckdb::ExpressionClass::BOUND_COLUMN_REF) return false;
    const auto& column = operand.Cast<duckdb::BoundColumnRefExpression>();
    if (column.Depth() > 0 || column.Binding().table_index != scan_.table_index) return false;
    return std::ranges::count(key_columns_, scan_.GetColumnIndex(column.Binding()).GetPrimaryIndex()) > 0;
  }

  // Returns the bytes of `bound`, if `key` is a key column and `bound` a constant of its type.
  std::optional<std::string> BoundOf(const duckdb::Expression& key, const duckdb::Expression& bound) const {
    if (!IsKey(key) || bound.GetExpressionClass() != duckdb::ExpressionClass::BOUND_CONSTANT) return std::nullopt;
    const duckdb::Value& value = bound.Cast<duckdb::BoundConstantExpression>().GetValue();
    if (value.IsNull() || value.type().id() != key.GetReturnType().id()) return std::nullopt;
    return duckdb::StringValue::Get(value);
  }

  KeyRanges Compare(const duckdb::Expression& key, duckdb::ExpressionType type, const duckdb::Expression& bound) const {
    const std::optional<std::string> bytes = BoundOf(key, bound);
    if (!bytes) return EveryKey();
    const std::string next = *bytes + '\0';
    switch (type) {
      case duckdb::ExpressionType::COMPARE_EQUAL: return {{*bytes, next}};
      case duckdb::ExpressionType::COMPARE_GREATERTHAN: return {{next, ""}};
      case duckdb::ExpressionType::COMPARE_GREATERTHANOREQUALTO: return {{*bytes, ""}};
      case duckdb::ExpressionType::COMPARE_LESSTHAN: return bytes->empty() ? KeyRanges() : KeyRanges{{"", *bytes}};
      case duckdb::ExpressionType::COMPARE_LESSTHANOREQUALTO: return {{"", next}};
      default: return EveryKey();
    }
  }

  const duckdb::LogicalGet& scan_;
  const std::vector<size_t>& key_columns_;
};

}  // namespace

KeyRanges NarrowKeys(const KeyRanges& keys, const duckdb::Expression& condition, const duckdb::LogicalGet& scan,
                     const std::vector<size_t>& key_columns) {
  return CommonKeys(keys, KeyConditions(scan, key_columns).KeysOf(condition));
}

}  // namespace tusk::sql::engine
