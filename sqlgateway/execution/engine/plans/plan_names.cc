#include "sqlgateway/execution/engine/plans/plan_names.h"

#include <algorithm>
#include <duckdb/main/config.hpp>
#include <duckdb/optimizer/optimizer_extension.hpp>
#include <duckdb/planner/column_binding_map.hpp>
#include <duckdb/planner/expression/bound_cast_expression.hpp>
#include <duckdb/planner/expression/bound_columnref_expression.hpp>
#include <duckdb/planner/expression/bound_function_expression.hpp>
#include <duckdb/planner/expression_iterator.hpp>
#include <duckdb/planner/logical_operator_visitor.hpp>
#include <duckdb/planner/operator/logical_aggregate.hpp>
#include <duckdb/planner/operator/logical_cte.hpp>
#include <duckdb/planner/operator/logical_cteref.hpp>
#include <duckdb/planner/operator/logical_distinct.hpp>
#include <duckdb/planner/operator/logical_get.hpp>
#include <map>
#include <utility>
#include <vector>

#include "common/text/encoding.h"
#include "sqlgateway/execution/engine/pruning/scan_files.h"
#include "sqlgateway/execution/engine/query_profile.h"

namespace tusk::sql::engine {
namespace {

// A name is made of the names below it, and could double at each level.
constexpr size_t kMaxPlanNameBytes = 200;

std::string ShortPlanName(std::string name) {
  std::ranges::replace(name, '\n', ' ');
  return name.size() <= kMaxPlanNameBytes ? name : text::RepairUtf8(name.substr(0, kMaxPlanNameBytes)) + "...";
}

// The engine narrows columns before a sort, a join or an aggregation, and widens them afterwards. They keep their names.
std::string PlanNameOf(const duckdb::Expression& expression) {
  if (!expression.HasAlias() && expression.GetExpressionClass() == duckdb::ExpressionClass::BOUND_FUNCTION) {
    const auto& call = expression.Cast<duckdb::BoundFunctionExpression>();
    const bool changes_width = duckdb::BoundCastExpression::IsCast(call)
                                   ? duckdb::BoundCastExpression::SourceType(call).IsIntegral() &&
                                         duckdb::BoundCastExpression::TargetType(call).IsIntegral()
                                   : call.Function().GetName().StartsWith("__internal_compress_") ||
                                         call.Function().GetName().StartsWith("__internal_decompress_");
    if (changes_width) return PlanNameOf(*call.GetChildren()[0]);
  }
  return ShortPlanName(expression.GetName().GetIdentifierName());
}

// The SQL of a job's stage calls its columns c0 or column0.
bool IsPositionalName(std::string_view name) {
  const std::string_view stem = name.substr(0, name.find_last_not_of("0123456789") + 1);
  return name.starts_with('#') || (stem != name && (stem == "c" || stem == "column"));
}

void RestoreScanNames(duckdb::LogicalGet& scan) {
  if (scan.names.empty() || !IsPositionalName(scan.names[0].GetIdentifierName())) return;
  const auto files = FilesOfScan(scan);
  if (!files) return;
  const auto& fields = files->table.snapshot->metadata.fields;
  for (size_t i = 0; i < std::min(fields.size(), scan.names.size()); ++i) scan.names[i] = duckdb::Identifier(fields[i].name);
}

class PlanNamer {
 public:
  void Visit(duckdb::LogicalOperator& op) {
    for (const auto& child : op.children) {
      Visit(*child);
      const bool is_cte = op.type == Type::LOGICAL_MATERIALIZED_CTE || op.type == Type::LOGICAL_RECURSIVE_CTE;
      if (is_cte && child == op.children[0]) ctes_[op.Cast<duckdb::LogicalCTE>().table_index.index] = NamesOf(*child);
    }
    duckdb::LogicalOperatorVisitor::EnumerateExpressions(
        op, [this](duckdb::unique_ptr<duckdb::Expression>* expression) { NameReferences(**expression); });
    const Names names = NameOutputs(op);
    if (names.empty()) return;
    const auto bindings = op.GetColumnBindings();
    for (size_t i = 0; i < std::min(names.size(), bindings.size()); ++i) names_[bindings[i]] = names[i];
  }

 private:
  using Type = duckdb::LogicalOperatorType;
  // A name that is not known is empty.
  using Names = std::vector<std::string>;

  static Names NameEach(const duckdb::vector<duckdb::unique_ptr<duckdb::Expression>>& expressions, Names names = {}) {
    for (const auto& expression : expressions)
      expression->SetAlias(duckdb::Identifier(names.emplace_back(PlanNameOf(*expression))));
    return names;
  }

  void NameReferences(duckdb::Expression& expression) {
    if (expression.GetExpressionClass() == duckdb::ExpressionClass::BOUND_COLUMN_REF) {
      const std::string& name = names_[expression.Cast<duckdb::BoundColumnRefExpression>().Binding()];
      const bool has_name = expression.HasAlias() && !IsPositionalName(expression.GetAlias().GetIdentifierName());
      if (!has_name && !name.empty()) expression.SetAlias(duckdb::Identifier(name));
    }
    duckdb::ExpressionIterator::EnumerateChildren(expression, [this](duckdb::Expression& child) { NameReferences(child); });
  }

  Names NamesOf(duckdb::LogicalOperator& op) {
    Names names;
    for (const duckdb::ColumnBinding& binding : op.GetColumnBindings()) names.push_back(names_[binding]);
    return names;
  }

  Names NamesOfScan(duckdb::LogicalGet& scan) {
    RestoreScanNames(scan);
    Names names;
    for (const duckdb::ColumnBinding& binding : scan.GetColumnBindings()) {
      const bool is_column = binding.table_index == scan.table_index && !scan.GetColumnIds().empty() &&
                             !scan.GetColumnIndex(binding).IsVirtualColumn();
      names.push_back(is_column ? ShortPlanName(scan.GetColumnName(scan.GetColumnIndex(binding)).GetIdentifierName())
                                : names_[binding]);
    }
    return names;
  }

  // Returns nothing for an operator that only passes columns on.
  Names NameOutputs(duckdb::LogicalOperator& op) {
    switch (op.type) {
      case Type::LOGICAL_GET: return NamesOfScan(op.Cast<duckdb::LogicalGet>());
      case Type::LOGICAL_PROJECTION: return NameEach(op.expressions);
      case Type::LOGICAL_AGGREGATE_AND_GROUP_BY:
        // The plan shows what an aggregate computes, not what the query calls it.
        for (const auto& aggregate : op.expressions) aggregate->ClearAlias();
        return NameEach(op.expressions, NameEach(op.Cast<duckdb::LogicalAggregate>().groups));
      case Type::LOGICAL_DISTINCT: NameEach(op.Cast<duckdb::LogicalDistinct>().distinct_targets); return {};
      case Type::LOGICAL_WINDOW:
      case Type::LOGICAL_UNNEST: return NameEach(op.expressions, NamesOf(*op.children[0]));
      case Type::LOGICAL_UNION:
      case Type::LOGICAL_EXCEPT:
      case Type::LOGICAL_INTERSECT:
      case Type::LOGICAL_RECURSIVE_CTE: return NamesOf(*op.children[0]);
      case Type::LOGICAL_CTE_REF: return ctes_[op.Cast<duckdb::LogicalCTERef>().cte_index.index];
      default: return {};
    }
  }

  duckdb::column_binding_map_t<std::string> names_;
  std::map<duckdb::idx_t, Names> ctes_;
};

void NamePlan(duckdb::OptimizerExtensionInput&, duckdb::unique_ptr<duckdb::LogicalOperator>& plan) {
  if (plan->type == duckdb::LogicalOperatorType::LOGICAL_EXPLAIN || OpenProfileList() != nullptr) PlanNamer().Visit(*plan);
}

}  // namespace

void AddPlanNames(duckdb::DatabaseInstance& database) {
  duckdb::OptimizerExtension extension;
  extension.optimize_function = NamePlan;
  duckdb::OptimizerExtension::Register(duckdb::DBConfig::GetConfig(database), std::move(extension));
}

std::string TableNameInPlan(std::string_view location) { return std::string(location.substr(location.rfind('/') + 1)); }

}  // namespace tusk::sql::engine
