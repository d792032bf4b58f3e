#include "sqlgateway/execution/jobs/table_pruning.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include <duckdb.hpp>
#include <duckdb/planner/expression/list.hpp>
#include <duckdb/planner/expression_iterator.hpp>
#include <duckdb/planner/logical_plan_sql_exporter.hpp>
#include <duckdb/planner/operator/logical_comparison_join.hpp>
#include <duckdb/planner/operator/logical_projection.hpp>
#include "common/text/sql_template.h"
#include "sqlgateway/execution/engine/codecs/time_values.h"
#include "sqlgateway/execution/engine/formats/text_table.h"
#include "sqlgateway/execution/engine/pruning/constant_range.h"
#include "sqlgateway/execution/engine/pruning/file_pruning.h"
#include "sqlgateway/execution/jobs/join_sides.h"
#include "sqlgateway/execution/jobs/plan_keys.h"
#include "sqlgateway/execution/jobs/table_split.h"

namespace tusk::sql::jobs {
namespace {

using duckdb::Expression;
using duckdb::LogicalOperator;
using duckdb::LogicalOperatorType;

constexpr uint64_t kMaxDimensionBytes = 32ull << 20;
constexpr size_t kMaxDimensionKeys = 10'000;
// With fewer files, there is too little to gain from reading the dimension once more.
constexpr size_t kMinPrunedFiles = 8;

// An expression over the rows of an operator.
struct OperatorKey {
  LogicalOperator* op;
  duckdb::unique_ptr<Expression> key;
};

bool OutputsColumn(LogicalOperator& op, const duckdb::ColumnBinding& column) {
  return std::ranges::count(op.GetColumnBindings(), column) > 0;
}

// Returns the same key over an input of the operator. Each row that the operator returns has the key of a row of that input, and
// removing a row of the input removes only rows with its key.
std::optional<OperatorKey> KeyInInput(const OperatorKey& above) {
  LogicalOperator& op = *above.op;
  const Expression& bare = engine::WithoutWideningCasts(*above.key);
  if (bare.GetExpressionClass() != duckdb::ExpressionClass::BOUND_COLUMN_REF) return std::nullopt;
  const duckdb::ColumnBinding column = bare.Cast<duckdb::BoundColumnRefExpression>().Binding();
  if (op.type == LogicalOperatorType::LOGICAL_FILTER) return OperatorKey{op.children[0].get(), above.key->Copy()};
  if (op.type == LogicalOperatorType::LOGICAL_PROJECTION) {
    const Expression& source = *op.expressions[column.column_index.GetIndex()];
    return OperatorKey{op.children[0].get(), duckdb::ExpressionIterator::ReplaceExpression(*above.key, bare, source)};
  }
  if (op.type != LogicalOperatorType::LOGICAL_COMPARISON_JOIN) return std::nullopt;
  const duckdb::JoinType type = op.Cast<duckdb::LogicalComparisonJoin>().join_type;
  if (KeepsLeft(type) && OutputsColumn(*op.children[0], column)) return OperatorKey{op.children[0].get(), above.key->Copy()};
  if (KeepsRight(type) && OutputsColumn(*op.children[1], column)) return OperatorKey{op.children[1].get(), above.key->Copy()};
  return std::nullopt;
}

// Follows the key down to the first operator that is wanted.
std::optional<OperatorKey> FollowKey(LogicalOperator& op, const Expression& key,
                                     const std::function<bool(const LogicalOperator&)>& is_wanted) {
  std::optional<OperatorKey> found = OperatorKey{&op, key.Copy()};
  while (found && !is_wanted(*found->op)) found = KeyInInput(*found);
  return found;
}

class TablePruner {
 public:
  TablePruner(duckdb::ClientContext& context, const std::string& time_zone) : context_(context), time_zone_(time_zone) {}

  void Visit(LogicalOperator& op) {
    if (auto files = engine::FilesOfScan(op)) scans_.emplace(&op, std::move(*files));
    for (const auto& child : op.children) Visit(*child);
    if (op.type != LogicalOperatorType::LOGICAL_COMPARISON_JOIN) return;
    const auto& join = op.Cast<duckdb::LogicalComparisonJoin>();
    for (const duckdb::JoinCondition& condition : join.conditions) {
      if (!condition.IsComparison() || condition.GetComparisonType() != duckdb::ExpressionType::COMPARE_EQUAL) continue;
      LogicalOperator &left = *op.children[0], &right = *op.children[1];
      if (DropsUnmatchedRows(join.join_type, 0)) PruneByKeys(left, condition.GetLHS(), right, condition.GetRHS());
      if (DropsUnmatchedRows(join.join_type, 1)) PruneByKeys(right, condition.GetRHS(), left, condition.GetLHS());
    }
  }

  std::map<uint64_t, engine::TableData> Tables() const {
    // Scans that the optimizer has copied share a number, whose table needs the files of all of them.
    std::map<uint64_t, engine::ScanFiles> merged;
    for (const auto& [op, files] : scans_) {
      const uint64_t number = std::stoull(op->Cast<duckdb::LogicalGet>().parameters[0].ToString());
      engine::FilePlaces& places = merged.try_emplace(number, files).first->second.places;
      engine::FilePlaces both;
      std::ranges::set_union(places, files.places, std::back_inserter(both));
      places = std::move(both);
    }
    std::map<uint64_t, engine::TableData> pruned;
    for (const auto& [number, files] : merged) pruned.emplace(number, TableOf(files));
    return pruned;
  }

 private:
  static engine::TableData TableOf(const engine::ScanFiles& files) {
    const std::vector<tables::DataFile>& all = files.table.snapshot->files;
    if (files.places.size() == all.size()) return files.table;
    std::vector<tables::DataFile> kept;
    for (const uint32_t place : files.places) kept.push_back(all[place]);
    return WithFiles(files.table, std::move(kept));
  }

  // Whether the operator filters one table of fewer bytes, and the tasks are sure to get the same rows from it.
  static bool IsDimension(const LogicalOperator& op, uint64_t max_bytes) {
    if (const auto files = engine::FilesOfScan(op)) {
      return !engine::IsTextTable(files->table.snapshot->metadata) && !op.Cast<duckdb::LogicalGet>().extra_info.sample_options &&
             files->CountBytes() < max_bytes;
    }
    return (op.type == LogicalOperatorType::LOGICAL_FILTER || op.type == LogicalOperatorType::LOGICAL_PROJECTION) &&
           std::ranges::all_of(op.expressions, [](const auto& expression) { return expression->IsConsistent(); }) &&
           IsDimension(*op.children[0], max_bytes);
  }

  void PruneByKeys(LogicalOperator& side, const Expression& key, LogicalOperator& other, const Expression& other_key) {
    if (key.GetReturnType().IsNested() || key.GetReturnType().HasAlias()) return;
    auto scan = FollowKey(side, key, [this](const LogicalOperator& op) { return scans_.contains(&op); });
    if (!scan) return;
    engine::ScanFiles& files = scans_.at(scan->op);
    if (files.places.size() < kMinPrunedFiles) return;
    const uint64_t max_bytes = std::min(kMaxDimensionBytes, files.CountBytes());
    const auto dimension = FollowKey(other, other_key, [&](const LogicalOperator& op) { return IsDimension(op, max_bytes); });
    if (!dimension || !dimension->key->IsConsistent()) return;
    const auto values = ReadKeys(*dimension);
    if (!values) return;
    if (values->empty()) return files.places.clear();
    auto list =
        duckdb::make_uniq<duckdb::BoundOperatorExpression>(duckdb::ExpressionType::COMPARE_IN, duckdb::LogicalType::BOOLEAN);
    list->GetChildrenMutable().push_back(std::move(scan->key));
    for (const duckdb::Value& value : *values)
      list->GetChildrenMutable().push_back(duckdb::make_uniq<duckdb::BoundConstantExpression>(value));
    duckdb::vector<duckdb::unique_ptr<Expression>> conditions;
    conditions.push_back(std::move(list));
    engine::PruneFiles(context_, engine::ScanColumns::Of(scan->op->Cast<duckdb::LogicalGet>()), conditions, &files);
  }

  // Returns nothing if the keys are too many, or cannot be read.
  std::optional<std::vector<duckdb::Value>> ReadKeys(const OperatorKey& dimension) const {
    const std::string key = KeyOf(*dimension.key, *dimension.op);
    auto rows = duckdb::LogicalPlanSQLExporter::ExportWithSources(context_, *dimension.op, {});
    if (key.empty() || !rows.IsSuccess()) return std::nullopt;
    // The exported text needs the settings of a task, and an error must not abort the planner's transaction.
    duckdb::Connection connection(*context_.db);
    connection.Query("SET SESSION integer_division = false; SET SESSION ieee_floating_point_ops = false")->ThrowIfError();
    if (!engine::UseTimeSettings(connection, time_zone_).ok()) return std::nullopt;
    const auto result = connection.Query(FormatSql("SELECT DISTINCT {} FROM ({}) AS q({}) LIMIT {}", RawSql(key),
                                                   RawSql(rows.GetValue().query->ToString()),
                                                   RawSql(ColumnList(rows.GetValue().fields.size())), kMaxDimensionKeys + 1));
    if (result->HasError() || result->GetTypes()[0] != dimension.key->GetReturnType()) return std::nullopt;
    std::vector<duckdb::Value> values;
    while (const auto chunk = result->Fetch()) {
      for (duckdb::idx_t row = 0; row < chunk->size(); ++row) values.push_back(chunk->GetValue(0, row));
    }
    if (result->HasError() || values.size() > kMaxDimensionKeys) return std::nullopt;
    return values;
  }

  duckdb::ClientContext& context_;
  const std::string& time_zone_;
  std::map<const LogicalOperator*, engine::ScanFiles> scans_;
};

}  // namespace

std::map<uint64_t, engine::TableData> PruneTables(duckdb::ClientContext& context, LogicalOperator& plan,
                                                  const std::string& time_zone) {
  plan.ResolveOperatorTypes();
  TablePruner pruner(context, time_zone);
  pruner.Visit(plan);
  return pruner.Tables();
}

}  // namespace tusk::sql::jobs
