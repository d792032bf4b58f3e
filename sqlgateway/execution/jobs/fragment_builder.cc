#include "sqlgateway/execution/jobs/fragment_builder.h"

#include <algorithm>

#include <duckdb/parser/parser.hpp>
#include <duckdb/parser/statement/select_statement.hpp>
#include <duckdb/planner/bound_expression_sql_exporter.hpp>
#include <duckdb/planner/expression/bound_window_expression.hpp>
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/jobs/hot_keys.h"
#include "sqlgateway/execution/jobs/plan_sizes.h"

namespace tusk::sql::jobs {

using duckdb::LogicalOperator;

namespace {

// Returns null for filters, projections and others that nearly every stage has.
const char* StepOfOperator(duckdb::LogicalOperatorType type) {
  using enum duckdb::LogicalOperatorType;
  switch (type) {
    case LOGICAL_COMPARISON_JOIN:
    case LOGICAL_ANY_JOIN:
    case LOGICAL_ASOF_JOIN:
    case LOGICAL_DELIM_JOIN:
    case LOGICAL_CROSS_PRODUCT: return "join";
    case LOGICAL_AGGREGATE_AND_GROUP_BY: return "aggregate";
    case LOGICAL_DISTINCT: return "distinct";
    case LOGICAL_WINDOW: return "window";
    case LOGICAL_UNNEST: return "unnest";
    case LOGICAL_UNION: return "union";
    case LOGICAL_EXCEPT: return "except";
    case LOGICAL_INTERSECT: return "intersect";
    case LOGICAL_ORDER_BY: return "sort";
    case LOGICAL_TOP_N: return "top-N";
    case LOGICAL_LIMIT: return "limit";
    case LOGICAL_SAMPLE: return "sample";
    case LOGICAL_RECURSIVE_CTE: return "recursion";
    default: return nullptr;
  }
}

}  // namespace

void FragmentSources::Merge(const FragmentSources& other) {
  inputs.insert(other.inputs.begin(), other.inputs.end());
  bottlenecks.insert(other.bottlenecks.begin(), other.bottlenecks.end());
  steps.Merge(other.steps);
  if (partitioning.tables.empty()) partitioning = other.partitioning;
  partitioning.tables.insert(other.partitioning.tables.begin(), other.partitioning.tables.end());
  partitioning.scans.insert(other.partitioning.scans.begin(), other.partitioning.scans.end());
}

void FragmentInputs::Take(FragmentInputs&& other) {
  Merge(other);
  for (auto& replacement : other.replacements) replacements.push_back(std::move(replacement));
}

std::string Dataset::From() const { return FormatSql("({}) AS q({})", RawSql(query), RawSql(text::Join(columns))); }

Dataset Dataset::Select(const Keys& values, Keys names, const std::string& clauses) const {
  std::string sql = FormatSql("SELECT {} FROM {}", RawSql(text::Join(values)), RawSql(From()));
  if (!clauses.empty()) sql += " " + clauses;
  return {std::move(sql), std::move(names), distribution, sources};
}

Dataset Dataset::Append(const Keys& values, const Keys& names, const std::string& clauses) const {
  return Select(Concatenated({"q.*"}, values), Concatenated(columns, names), clauses);
}

Dataset Dataset::Named(const std::string& step) const {
  Dataset named = *this;
  named.sources.steps.AddOperator(step);
  return named;
}

PlanFields FieldsOfOperator(LogicalOperator& op) {
  PlanFields fields;
  for (const auto& binding : op.GetColumnBindings()) fields.push_back({binding, op.types[fields.size()]});
  return fields;
}

duckdb::unique_ptr<duckdb::QueryNode> FragmentBuilder::QueryOf(LogicalOperator& op, const FragmentInputs& parts) const {
  auto exported = duckdb::LogicalPlanSQLExporter::ExportWithSources(context_, op, parts.replacements);
  if (!exported.IsSuccess()) throw duckdb::NotImplementedException(exported.GetIssues()[0].message);
  return std::move(exported.GetValue().query);
}

void FragmentBuilder::AddSteps(const LogicalOperator& op, const FragmentInputs& parts, StageSteps* steps) const {
  if (std::ranges::any_of(parts.replacements, [&op](const auto& replacement) { return &replacement.op.get() == &op; })) return;
  for (const auto& child : op.children) AddSteps(*child, parts, steps);
  if (const std::optional<uint64_t> table = ScannedTableOf(op)) steps->AddScan(tables_.at(*table));
  if (const char* const step = StepOfOperator(op.type)) steps->AddOperator(step);
}

Dataset FragmentBuilder::Export(LogicalOperator& op, Distribution distribution, const FragmentInputs& parts) const {
  // In SQL, a relation without columns has one that nobody reads.
  Dataset rows{QueryOf(op, parts)->ToString(), AllColumns(std::max<size_t>(op.GetColumnBindings().size(), 1)), distribution,
               parts};
  AddSteps(op, parts, &rows.sources.steps);
  return rows;
}

duckdb::unique_ptr<duckdb::ParsedExpression> FragmentBuilder::Export(const duckdb::Expression& expression,
                                                                     const PlanFields& fields) const {
  using Exporter = duckdb::BoundExpressionSQLExporter;
  duckdb::BoundExpressionSQLExportContext scope;
  scope.client_context = &context_;
  scope.discard_optimizer_metadata = true;
  scope.resolve_binding = [&](const duckdb::ColumnBinding& binding) -> duckdb::optional<duckdb::ResolvedSQLColumnReference> {
    for (size_t i = 0; i < fields.size(); ++i) {
      if (fields[i].source_binding != binding) continue;
      return duckdb::ResolvedSQLColumnReference{{duckdb::Identifier(FormatSql("c{}", i))}, fields[i].type};
    }
    return {};
  };
  auto exported = expression.GetExpressionClass() == duckdb::ExpressionClass::BOUND_WINDOW
                      ? Exporter::ExportWindowAtPath(expression.Cast<duckdb::BoundWindowExpression>(), scope,
                                                     {duckdb::LogicalPlanVerificationPathRoot::STANDALONE_EXPRESSION, {}})
                      : Exporter::Export(expression, scope);
  if (!exported.IsSuccess()) throw duckdb::NotImplementedException(exported.GetIssues()[0].message);
  return std::move(exported.GetValue());
}

Distribution FragmentBuilder::Replace(LogicalOperator& op, const Dataset& rows, FragmentInputs& parts) const {
  duckdb::Parser parser(context_);
  parser.ParseQuery(rows.query);
  parts.replacements.push_back(
      {op, {std::move(parser.statements[0]->Cast<duckdb::SelectStatement>().node), FieldsOfOperator(op)}});
  parts.Merge(rows.sources);
  return rows.distribution;
}

void FragmentBuilder::Replace(LogicalOperator& op, LogicalOperator& other, const FragmentInputs& below,
                              FragmentInputs& parts) const {
  parts.replacements.push_back({op, {QueryOf(other, below), FieldsOfOperator(op)}});
  parts.Merge(below);
  AddSteps(other, below, &parts.steps);
}

Dataset FragmentBuilder::Add(const Dataset& rows, std::string sql, ExchangeKind exchange_kind, Distribution received) {
  const FragmentSources& sources = rows.sources;
  if (!sources.bottlenecks.empty()) {
    const Keys names(sources.bottlenecks.begin(), sources.bottlenecks.end());
    sql = FormatSql("/* not distributed: {} */ {}", RawSql(text::Join(names)), RawSql(sql));
  }
  const auto id = static_cast<uint32_t>(fragments_.size());
  Fragment& fragment = fragments_.emplace_back();
  fragment.sql = std::move(sql);
  fragment.name = sources.steps.Name(exchange_kind);
  fragment.exchange_kind = exchange_kind;
  fragment.tasks = rows.distribution == Distribution::kPartitioned ? partitions_ : 1;
  fragment.inputs.assign(sources.inputs.begin(), sources.inputs.end());
  fragment.divided = sources.partitioning.tables;
  fragment.bounds = sources.partitioning.bounds;
  Dataset output{FormatSql("SELECT {} FROM x{}", RawSql(ColumnList(rows.columns.size())), id), rows.columns, received, {}};
  output.sources.inputs = {id};
  return output;
}

Dataset FragmentBuilder::Gather(const Dataset& rows, const std::string& bottleneck) {
  Dataset gathered = Add(rows, rows.query, ExchangeKind::kGather, Distribution::kSingle);
  if (!bottleneck.empty()) gathered.sources.bottlenecks.insert(bottleneck);
  return gathered;
}

Dataset FragmentBuilder::Broadcast(const Dataset& rows) {
  return Add(rows, rows.query, ExchangeKind::kBroadcast, Distribution::kReplicated);
}

Dataset FragmentBuilder::Shuffle(const Dataset& rows, const std::string& task) {
  if (partitions_ == 1) return Add(rows, rows.query, ExchangeKind::kGather, Distribution::kPartitioned);
  return Add(rows, FormatSql("SELECT *, CAST({} AS UINTEGER) FROM {}", RawSql(task), RawSql(rows.From())),
             ExchangeKind::kRepartition, Distribution::kPartitioned);
}

Dataset FragmentBuilder::ShuffleByHash(const Dataset& rows, const Keys& keys) {
  return Shuffle(rows, TaskOfHash(HashOf(keys), partitions_));
}

}  // namespace tusk::sql::jobs
