#include "sqlgateway/execution/engine/plans/key_pushdown.h"

#include <algorithm>
#include <cctype>
#include <map>
#include <optional>
#include <utility>

#include <duckdb/main/config.hpp>
#include <duckdb/optimizer/optimizer_extension.hpp>
#include <duckdb/planner/expression/list.hpp>
#include <duckdb/planner/operator/list.hpp>
#include "sqlgateway/execution/engine/scans/virtual_tables.h"

namespace tusk::sql::engine {
namespace {

using duckdb::ColumnBinding;
using duckdb::Expression;
using duckdb::ExpressionClass;
using duckdb::ExpressionType;
using duckdb::JoinType;
using duckdb::LogicalOperator;
using duckdb::LogicalOperatorType;
using KeyValues = VirtualScan::Values;

// Values of these types are equal if, and only if, their texts are.
bool IsKeyType(const duckdb::LogicalType& type) {
  return type.IsIntegral() || (type == duckdb::LogicalType::VARCHAR && duckdb::StringType::GetCollation(type).empty());
}

// Returns the column that the expression is, apart from casts between integers.
std::optional<ColumnBinding> KeyColumnOf(const Expression& expression) {
  if (!IsKeyType(expression.GetReturnType())) return std::nullopt;
  if (expression.GetExpressionClass() == ExpressionClass::BOUND_COLUMN_REF)
    return expression.Cast<duckdb::BoundColumnRefExpression>().Binding();
  if (!duckdb::BoundCastExpression::IsCast(expression)) return std::nullopt;
  const auto& cast = expression.Cast<duckdb::BoundFunctionExpression>();
  const Expression& child = duckdb::BoundCastExpression::Child(cast);
  const bool keeps_value =
      cast.GetReturnType().IsIntegral() && child.GetReturnType().IsIntegral() && !duckdb::BoundCastExpression::IsTryCast(cast);
  return keeps_value ? KeyColumnOf(child) : std::nullopt;
}

// Returns the only text that a pattern matches, if it has the form ^(name)$, in which psql asks for one object.
std::optional<std::string> OnlyMatchOf(const std::string& pattern) {
  if (!pattern.starts_with("^(") || !pattern.ends_with(")$")) return std::nullopt;
  std::string name = pattern.substr(2, pattern.size() - 4);
  const auto is_plain = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_' || c == ' ' || c == '-' || c >= 0x80; };
  return std::ranges::all_of(name, is_plain) ? std::optional(std::move(name)) : std::nullopt;
}

bool IsComparisonJoin(const LogicalOperator& op) {
  return op.type == LogicalOperatorType::LOGICAL_COMPARISON_JOIN || op.type == LogicalOperatorType::LOGICAL_DELIM_JOIN;
}

// Whether a row of this input has no effect if it has no partner.
bool IgnoresUnmatched(JoinType type, size_t side) {
  if (type == JoinType::INNER || type == JoinType::SEMI || type == JoinType::RIGHT_SEMI) return true;
  if (side == 0) return type == JoinType::RIGHT || type == JoinType::RIGHT_ANTI;
  return type == JoinType::LEFT || type == JoinType::ANTI || type == JoinType::SINGLE;
}

// Whether removing a row of this input removes only the results that contain it, and adds none.
bool PassesRowsOf(JoinType type, size_t side) {
  if (type == JoinType::INNER) return true;
  if (side == 1) return type == JoinType::RIGHT || type == JoinType::RIGHT_SEMI || type == JoinType::RIGHT_ANTI;
  return type == JoinType::LEFT || type == JoinType::SEMI || type == JoinType::ANTI || type == JoinType::SINGLE ||
         type == JoinType::MARK;
}

bool ScansVirtualTable(LogicalOperator& op) {
  if (op.type == LogicalOperatorType::LOGICAL_GET && VirtualBindOf(op.Cast<duckdb::LogicalGet>()) != nullptr) return true;
  return std::ranges::any_of(op.children, [](auto& child) { return ScansVirtualTable(*child); });
}

class KeyPushdown {
 public:
  void Run(LogicalOperator& plan) {
    Index(plan, nullptr);
    SkipScansBesideEmptyInputs(plan);
    for (LogicalOperator* filter : filters_) {
      for (const auto& condition : filter->expressions) PushCondition(*filter->children[0], *condition);
    }
    // Each round but the last narrows a column of a scan for the first time.
    do {
      changed_ = false;
      for (duckdb::LogicalComparisonJoin* join : joins_) PushAcross(*join);
    } while (changed_);
  }

 private:
  void Index(LogicalOperator& op, duckdb::LogicalComparisonJoin* delim_join) {
    for (const duckdb::TableIndex index : op.GetTableIndex()) producers_[index] = &op;
    if (op.type == LogicalOperatorType::LOGICAL_EMPTY_RESULT) {
      for (const ColumnBinding column : op.GetColumnBindings()) producers_[column.table_index] = &op;
    }
    if (op.type == LogicalOperatorType::LOGICAL_FILTER) filters_.push_back(&op);
    if (op.type == LogicalOperatorType::LOGICAL_DELIM_GET) delim_joins_[&op] = delim_join;
    if (IsComparisonJoin(op)) joins_.push_back(&op.Cast<duckdb::LogicalComparisonJoin>());
    auto* const own = op.type == LogicalOperatorType::LOGICAL_DELIM_JOIN ? joins_.back() : nullptr;
    for (size_t i = 0; i < op.children.size(); ++i)
      Index(*op.children[i], own != nullptr && i == (own->delim_flipped ? 0u : 1u) ? own : delim_join);
  }

  // The engine's optimizer does not see that a correlated subquery of an empty relation has no arguments.
  bool IsEmpty(LogicalOperator& op) {
    switch (op.type) {
      case LogicalOperatorType::LOGICAL_EMPTY_RESULT: return true;
      case LogicalOperatorType::LOGICAL_PROJECTION:
      case LogicalOperatorType::LOGICAL_FILTER: return IsEmpty(*op.children[0]);
      case LogicalOperatorType::LOGICAL_AGGREGATE_AND_GROUP_BY: {
        const auto& aggregate = op.Cast<duckdb::LogicalAggregate>();
        const bool has_total =
            aggregate.groups.empty() || std::ranges::any_of(aggregate.grouping_sets, [](auto& set) { return set.empty(); });
        return !has_total && IsEmpty(*op.children[0]);
      }
      case LogicalOperatorType::LOGICAL_CTE_REF: {
        const auto cte = producers_.find(op.Cast<duckdb::LogicalCTERef>().cte_index);
        return cte != producers_.end() && cte->second->type == LogicalOperatorType::LOGICAL_MATERIALIZED_CTE &&
               IsEmpty(*cte->second->children[0]);
      }
      default: return false;
    }
  }

  void SkipScansBesideEmptyInputs(LogicalOperator& op, bool is_unneeded = false) {
    VirtualBind* const scan =
        op.type == LogicalOperatorType::LOGICAL_GET ? VirtualBindOf(op.Cast<duckdb::LogicalGet>()) : nullptr;
    if (scan != nullptr && is_unneeded) scan->rows = std::make_shared<const VirtualRows>();
    const bool is_join = IsComparisonJoin(op) || op.type == LogicalOperatorType::LOGICAL_ANY_JOIN;
    for (size_t side = 0; side < op.children.size(); ++side) {
      const bool needs_partner = op.type == LogicalOperatorType::LOGICAL_CROSS_PRODUCT ||
                                 (is_join && IgnoresUnmatched(op.Cast<duckdb::LogicalJoin>().join_type, side));
      SkipScansBesideEmptyInputs(*op.children[side], is_unneeded || (needs_partner && IsEmpty(*op.children[1 - side])));
    }
  }

  void PushCondition(LogicalOperator& input, const Expression& condition) {
    if (const auto keys = KeysOfCondition(condition)) Restrict(input, keys->first, keys->second);
  }

  // Returns a column, and the values that it may have where the condition is true.
  std::optional<std::pair<ColumnBinding, KeyValues>> KeysOfCondition(const Expression& condition) {
    const ExpressionType type = condition.GetExpressionType();
    if (type == ExpressionType::BOUND_COLUMN_REF) return KeysOfMark(condition.Cast<duckdb::BoundColumnRefExpression>().Binding());
    if (type == ExpressionType::CONJUNCTION_OR) {
      std::optional<std::pair<ColumnBinding, KeyValues>> all;
      for (const auto& term : condition.Cast<duckdb::BoundConjunctionExpression>().GetChildren()) {
        auto keys = KeysOfCondition(*term);
        if (!keys || (all && all->first != keys->first)) return std::nullopt;
        if (all) keys->second.merge(all->second);
        all = std::move(keys);
      }
      return all;
    }
    const bool is_call = condition.GetExpressionClass() == ExpressionClass::BOUND_FUNCTION;
    const bool is_match = is_call && condition.Cast<duckdb::BoundFunctionExpression>().Function().GetName() == "regexp_matches";
    if (!is_match && type != ExpressionType::COMPARE_EQUAL && type != ExpressionType::COMPARE_IN) return std::nullopt;
    const auto& operands = is_call ? condition.Cast<duckdb::BoundFunctionExpression>().GetChildren()
                                   : condition.Cast<duckdb::BoundOperatorExpression>().GetChildren();
    const auto column = KeyColumnOf(*operands[0]);
    if (!column || (is_match && operands.size() != 2)) return std::nullopt;
    KeyValues values;
    for (size_t i = 1; i < operands.size(); ++i) {
      if (operands[i]->GetExpressionClass() != ExpressionClass::BOUND_CONSTANT || !AddValues(*operands[i], &values))
        return std::nullopt;
    }
    if (is_match && !values.empty()) {
      const auto name = OnlyMatchOf(*values.begin());
      if (!name) return std::nullopt;
      values = {*name};
    }
    return std::pair(*column, std::move(values));
  }

  // The engine turns IN with a long list into a mark join, and the condition into a reference to the mark.
  std::optional<std::pair<ColumnBinding, KeyValues>> KeysOfMark(ColumnBinding mark) {
    const auto join = std::ranges::find_if(
        joins_, [mark](const auto* one) { return one->join_type == JoinType::MARK && one->mark_index == mark.table_index; });
    if (join == joins_.end() || (*join)->conditions.size() != 1) return std::nullopt;
    const duckdb::JoinCondition& condition = (*join)->conditions.front();
    if (!condition.IsComparison() || condition.GetComparisonType() != ExpressionType::COMPARE_EQUAL) return std::nullopt;
    const auto column = KeyColumnOf(condition.GetLHS());
    KeyValues values;
    if (!column || !AddValues(condition.GetRHS(), &values)) return std::nullopt;
    return std::pair(*column, std::move(values));
  }

  void PushAcross(duckdb::LogicalComparisonJoin& join) {
    for (const duckdb::JoinCondition& condition : join.conditions) {
      if (!condition.IsComparison() || (condition.GetComparisonType() != ExpressionType::COMPARE_EQUAL &&
                                        condition.GetComparisonType() != ExpressionType::COMPARE_NOT_DISTINCT_FROM))
        continue;
      const Expression* const sides[] = {&condition.GetLHS(), &condition.GetRHS()};
      for (size_t side = 0; side < 2; ++side) {
        const auto column = KeyColumnOf(*sides[side]);
        KeyValues values;
        if (column && IgnoresUnmatched(join.join_type, side) && AddValues(*sides[1 - side], &values))
          Restrict(*join.children[side], *column, values);
      }
    }
  }

  // Adds all values but NULL that the expression can have. Returns false if they are not known.
  bool AddValues(const Expression& expression, KeyValues* values) {
    if (expression.GetExpressionClass() == ExpressionClass::BOUND_CONSTANT && IsKeyType(expression.GetReturnType())) {
      const duckdb::Value& value = expression.Cast<duckdb::BoundConstantExpression>().GetValue();
      if (!value.IsNull()) values->insert(value.ToString());
      return true;
    }
    const auto column = KeyColumnOf(expression);
    return column && AddValues(*column, values);
  }

  bool AddValues(ColumnBinding column, KeyValues* values) {
    const auto producer = producers_.find(column.table_index);
    if (producer == producers_.end()) return false;
    LogicalOperator& op = *producer->second;
    const size_t index = column.column_index.GetIndex();
    switch (op.type) {
      case LogicalOperatorType::LOGICAL_PROJECTION: return AddValues(*op.expressions[index], values);
      case LogicalOperatorType::LOGICAL_AGGREGATE_AND_GROUP_BY: {
        const auto& aggregate = op.Cast<duckdb::LogicalAggregate>();
        return column.table_index == aggregate.group_index && AddValues(*aggregate.groups[index], values);
      }
      case LogicalOperatorType::LOGICAL_UNION:
        return std::ranges::all_of(op.children,
                                   [&](auto& child) { return AddValues(child->GetColumnBindings()[index], values); });
      case LogicalOperatorType::LOGICAL_DELIM_GET:
        return delim_joins_[&op] != nullptr && AddValues(*delim_joins_[&op]->duplicate_eliminated_columns[index], values);
      case LogicalOperatorType::LOGICAL_CTE_REF: {
        const auto cte = producers_.find(op.Cast<duckdb::LogicalCTERef>().cte_index);
        return cte != producers_.end() && cte->second->type == LogicalOperatorType::LOGICAL_MATERIALIZED_CTE &&
               AddValues(cte->second->children[0]->GetColumnBindings()[index], values);
      }
      case LogicalOperatorType::LOGICAL_EXPRESSION_GET:
        return std::ranges::all_of(op.Cast<duckdb::LogicalExpressionGet>().expressions,
                                   [&](auto& row) { return AddValues(*row[index], values); });
      case LogicalOperatorType::LOGICAL_CHUNK_GET: return AddListed(op.Cast<duckdb::LogicalColumnDataGet>(), values);
      case LogicalOperatorType::LOGICAL_UNNEST:
        return AddElements(*op.expressions[index]->Cast<duckdb::BoundUnnestExpression>().Child(), values);
      case LogicalOperatorType::LOGICAL_EMPTY_RESULT: return true;
      case LogicalOperatorType::LOGICAL_GET: return AddScanned(op.Cast<duckdb::LogicalGet>(), column, values);
      default: return false;
    }
  }

  static bool AddListed(const duckdb::LogicalColumnDataGet& list, KeyValues* values) {
    if (list.collection->ColumnCount() != 1) return false;
    for (const duckdb::ColumnDataRow& row : list.collection->Rows()) {
      if (const duckdb::Value value = row.GetValue(0); !value.IsNull()) values->insert(value.ToString());
    }
    return true;
  }

  static bool AddElements(const Expression& list, KeyValues* values) {
    if (list.GetExpressionClass() != ExpressionClass::BOUND_CONSTANT ||
        list.GetReturnType().id() != duckdb::LogicalTypeId::LIST ||
        !IsKeyType(duckdb::ListType::GetChildType(list.GetReturnType())))
      return false;
    const duckdb::Value& constant = list.Cast<duckdb::BoundConstantExpression>().GetValue();
    if (constant.IsNull()) return true;
    for (const duckdb::Value& element : duckdb::ListValue::GetChildren(constant)) {
      if (!element.IsNull()) values->insert(element.ToString());
    }
    return true;
  }

  static bool AddScanned(duckdb::LogicalGet& get, ColumnBinding column, KeyValues* values) {
    VirtualBind* const scan = VirtualBindOf(get);
    if (scan == nullptr) return false;
    if (std::ranges::none_of(scan->table->keys, [scan](const std::string& key) { return scan->values.contains(key); }))
      return false;
    if (!scan->rows) {
      duckdb::vector<duckdb::column_t> columns;
      for (const duckdb::ColumnIndex& read : get.GetColumnIds()) columns.push_back(read.GetPrimaryIndex());
      scan->rows = scan->Read(columns);
    }
    const size_t id = get.GetColumnIndex(column).GetPrimaryIndex();
    for (const std::vector<Cell>& row : *scan->rows) {
      if (id < row.size() && row[id]) values->insert(*row[id]);
    }
    return true;
  }

  // Says that rows of `op` in which the column has a value outside `values` do not affect the query's result.
  void Restrict(LogicalOperator& op, ColumnBinding column, const KeyValues& values) {
    const auto producer = producers_.find(column.table_index);
    const bool produces = producer != producers_.end() && producer->second == &op;
    const size_t index = column.column_index.GetIndex();
    const auto restrict_input = [&](const Expression& source) {
      if (const auto below = KeyColumnOf(source)) Restrict(*op.children[0], *below, values);
    };
    if (produces && op.type == LogicalOperatorType::LOGICAL_GET) {
      RestrictScan(op.Cast<duckdb::LogicalGet>(), column, values);
    } else if (produces && op.type == LogicalOperatorType::LOGICAL_PROJECTION) {
      restrict_input(*op.expressions[index]);
    } else if (produces && op.type == LogicalOperatorType::LOGICAL_AGGREGATE_AND_GROUP_BY) {
      const auto& aggregate = op.Cast<duckdb::LogicalAggregate>();
      if (column.table_index == aggregate.group_index && aggregate.grouping_sets.size() <= 1)
        restrict_input(*aggregate.groups[index]);
    } else if (produces && op.type == LogicalOperatorType::LOGICAL_UNION) {
      for (auto& child : op.children) Restrict(*child, child->GetColumnBindings()[index], values);
    } else if (op.type == LogicalOperatorType::LOGICAL_FILTER || op.type == LogicalOperatorType::LOGICAL_CROSS_PRODUCT) {
      for (auto& child : op.children) Restrict(*child, column, values);
    } else if (op.type == LogicalOperatorType::LOGICAL_MATERIALIZED_CTE) {
      Restrict(*op.children[1], column, values);
    } else if (IsComparisonJoin(op) || op.type == LogicalOperatorType::LOGICAL_ANY_JOIN) {
      for (size_t side = 0; side < 2; ++side) {
        if (PassesRowsOf(op.Cast<duckdb::LogicalJoin>().join_type, side)) Restrict(*op.children[side], column, values);
      }
    }
  }

  void RestrictScan(duckdb::LogicalGet& get, ColumnBinding column, const KeyValues& values) {
    VirtualBind* const scan = VirtualBindOf(get);
    const size_t id = get.GetColumnIndex(column).GetPrimaryIndex();
    if (scan == nullptr || scan->rows || id >= scan->table->columns.size()) return;
    const auto [known, is_new] = scan->values.try_emplace(scan->table->columns[id].first, values);
    std::erase_if(known->second, [&values](const std::string& value) { return !values.contains(value); });
    changed_ = changed_ || is_new;
  }

  std::map<duckdb::TableIndex, LogicalOperator*> producers_;
  // For each scan of a correlated subquery's distinct arguments, the join that supplies them.
  std::map<const LogicalOperator*, duckdb::LogicalComparisonJoin*> delim_joins_;
  std::vector<LogicalOperator*> filters_;
  std::vector<duckdb::LogicalComparisonJoin*> joins_;
  bool changed_ = false;
};

}  // namespace

void AddKeyPushdown(duckdb::DatabaseInstance& database) {
  duckdb::OptimizerExtension extension;
  extension.optimize_function = [](duckdb::OptimizerExtensionInput&, duckdb::unique_ptr<LogicalOperator>& plan) {
    if (ScansVirtualTable(*plan)) KeyPushdown().Run(*plan);
  };
  duckdb::OptimizerExtension::Register(duckdb::DBConfig::GetConfig(database), std::move(extension));
}

}  // namespace tusk::sql::engine
