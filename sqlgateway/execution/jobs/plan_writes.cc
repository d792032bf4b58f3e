// The shuffle before a write. Without it, every task would write a file into every partition.
//
// Rows are divided by ranges of the partition columns and the order of the files, and not by a hash. A small partition then goes to
// one task and a large one to several, so there are about as many files as partitions and tasks together.
#include <algorithm>
#include <utility>

#include <duckdb/parser/expression/columnref_expression.hpp>
#include <duckdb/parser/expression/constant_expression.hpp>
#include <duckdb/parser/parsed_expression_iterator.hpp>
#include <duckdb/parser/parser.hpp>
#include <duckdb/parser/statement/copy_statement.hpp>
#include <duckdb/planner/expression/bound_columnref_expression.hpp>
#include <duckdb/planner/expression_iterator.hpp>
#include <duckdb/planner/operator/logical_projection.hpp>
#include "common/text/sql_template.h"
#include "sqlgateway/execution/engine/functions/range_function.h"
#include "sqlgateway/execution/jobs/fragmenter.h"
#include "sqlgateway/execution/jobs/range_exchange.h"

namespace tusk::sql::jobs {

using duckdb::LogicalOperator;
using duckdb::LogicalOperatorType;

namespace {

// The last part of the key divides a large partition, and keeps the rows of one task together. The tasks of the sample are others
// than those of the shuffle. Fibonacci hashing spreads the numbers of any consecutive tasks evenly, so both see the same shares.
constexpr const char* kScatteredTask = "CAST(getvariable('task') AS BIGINT) * 2654435769 % 4294967296";

struct WriteLayout {
  std::vector<std::string> partition_columns;
  // These are SQL over the files' columns.
  Keys order;
};

WriteLayout LayoutOfDestination(duckdb::ClientContext& context, const std::string& files) {
  duckdb::Parser parser(context);
  parser.ParseQuery(CopyText("SELECT 1", files, "0"));
  WriteLayout layout;
  for (const auto& option : parser.statements[0]->Cast<duckdb::CopyStatement>().info->parsed_options) {
    const bool is_order = option.first == duckdb::Identifier("order_by");
    if (!is_order && option.first != duckdb::Identifier("partition_by")) continue;
    const duckdb::ParsedExpression& list = *option.second;
    duckdb::ParsedExpressionIterator::EnumerateChildren(list, [&](const duckdb::ParsedExpression& item) {
      if (is_order) {
        layout.order.push_back(item.Cast<duckdb::ConstantExpression>().GetLiteral().text);
      } else {
        layout.partition_columns.push_back(item.Cast<duckdb::ColumnRefExpression>().GetColumnName().GetIdentifierName());
      }
    });
  }
  return layout;
}

const LogicalOperator& SkipFilters(const LogicalOperator& op) {
  return op.type == LogicalOperatorType::LOGICAL_FILTER ? SkipFilters(*op.children[0]) : op;
}

bool EndsWithSort(const LogicalOperator& op) {
  using enum LogicalOperatorType;
  if (op.type == LOGICAL_PROJECTION || op.type == LOGICAL_FILTER || op.type == LOGICAL_LIMIT)
    return EndsWithSort(*op.children[0]);
  return op.type == LOGICAL_ORDER_BY || op.type == LOGICAL_TOP_N;
}

// Returns true if the projections at the top of the plan compute the column from constants alone.
bool IsConstantColumn(const LogicalOperator& plan, const duckdb::ColumnBinding& column) {
  const LogicalOperator& op = SkipFilters(plan);
  if (op.type != LogicalOperatorType::LOGICAL_PROJECTION) return false;
  if (op.Cast<duckdb::LogicalProjection>().table_index != column.table_index) return false;
  bool is_constant = true;
  duckdb::ExpressionIterator::VisitExpression<duckdb::BoundColumnRefExpression>(
      *op.expressions[column.column_index.GetIndex()], [&](const duckdb::BoundColumnRefExpression& input) {
        is_constant = is_constant && IsConstantColumn(*op.children[0], input.Binding());
      });
  return is_constant;
}

}  // namespace

Dataset Fragmenter::ArrangeForFiles(LogicalOperator& plan, Dataset rows) {
  rows.columns.clear();
  for (const std::string& name : options_.names) rows.columns.push_back(SqlName(name).sql());
  const WriteLayout layout = LayoutOfDestination(context_, options_.files);
  const auto bindings = plan.GetColumnBindings();
  Keys terms;
  for (const std::string& column : layout.partition_columns) {
    const auto index = static_cast<size_t>(std::ranges::find(options_.names, column) - options_.names.begin());
    if (index >= bindings.size() || !IsConstantColumn(plan, bindings[index]))
      terms.push_back(engine::AscendingTerm(SqlName(column).sql()));
  }
  for (const std::string& value : layout.order) terms.push_back(engine::AscendingTerm(value));
  // A query that sorts its rows has asked for a distribution of its own.
  if (!terms.empty() && IsPartitioned(rows.distribution) && options_.partitions > 1 && !EndsWithSort(plan)) {
    terms.push_back(engine::AscendingTerm(kScatteredTask));
    rows = ShuffleByRange(builder_, std::move(rows), engine::SortKeySql(terms));
  }
  return rows.Select({"*"}, rows.columns);
}

}  // namespace tusk::sql::jobs
