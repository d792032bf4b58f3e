#include "sqlgateway/views/step_plan.h"

#include <algorithm>
#include <map>
#include <utility>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/files/parquet_values.h"
#include "sqlgateway/language/dialect/query_extensions.h"
#include "sqlgateway/language/dialect/references.h"
#include "sqlgateway/language/dialect/writer.h"
#include "sqlgateway/views/change_terms.h"
#include "sqlgateway/views/join_keys.h"
#include "sqlgateway/views/stage_plans.h"
#include "sqlgateway/views/state_tables.h"

namespace tusk::sql::views {
namespace {

// Returns the text with a name of its own for each occurrence of a relation.
std::string BindOccurrences(ViewQueries& queries, const std::string& text, const std::vector<Relation>& sources, StepPlan* plan) {
  using dialect::Reference;
  std::map<std::string, size_t> numbers;
  for (size_t i = 0; i < sources.size(); ++i) numbers[SourceName(i)] = i;
  const std::vector<Reference> references = dialect::ReferencesIn(text);
  std::map<size_t, std::string> names;
  for (const Reference& reference : references) {
    if (reference.kind != Reference::Kind::kRelation || names.contains(reference.begin)) continue;
    const size_t source = numbers.at(reference.name.name);
    names[reference.begin] = OccurrenceName(plan->occurrences.size());
    queries.Bind(names[reference.begin], sources[source]);
    plan->occurrences.push_back({source, sources[source]});
  }
  return dialect::ReplaceReferences(text, references, [&](const Reference& reference) {
    return reference.kind == Reference::Kind::kRelation ? std::optional(names.at(reference.begin)) : std::nullopt;
  });
}

Result<Stage> PlanStage(ViewQueries& queries, QueryShape& shape, const Select& select, const Clauses& clauses,
                        const Select* parent) {
  if (select.op != PG_QUERY__SET_OPERATION__SETOP_NONE || select.n_values_lists > 0)
    return CannotMaintain("of a set operation other than UNION, INTERSECT, EXCEPT and UNION ALL");
  if (clauses.operations() > 1) return CannotMaintain("of the way it combines aggregates, window functions, DISTINCT and LIMIT");
  TUSK_TRY(shape.CheckSources(select, clauses));
  if (clauses.limits) return PlanLimit(queries, select);
  if (clauses.is_distinct) return HasDistinctOn(select) ? PlanDistinctOn(queries, select) : PlanDistinct(queries, select);
  const bool has_sessions = !shape.windows().empty() && shape.windows().front().kind == dialect::WindowCall::Kind::kSession;
  Result<Stage> merged = clauses.groups
                             ? PlanAggregates(queries, select, clauses, has_sessions ? &shape.windows().front() : nullptr)
                             : PlanTopRows(queries, select, clauses, parent);
  if (!IsRefusal(merged.status()) || has_sessions) return merged;
  return PlanRecomputedKeys(queries, select, clauses);
}

// Filters and expressions around the SELECT that groups or deduplicates become part of the plan's result.
Status PlanSelects(ViewQueries& queries, QueryShape& shape, const Node& top, StepPlan* plan) {
  const Select* parent = nullptr;
  for (const Node* node = &top;;) {
    const Select& select = *node->select_stmt;
    TUSK_ASSIGN(const Clauses clauses, shape.CheckClauses(select));
    if (clauses.operations() > 0) {
      TUSK_ASSIGN(Stage stage, PlanStage(queries, shape, select, clauses, parent));
      const std::string inner = stage.keyed.result;
      if (node != &top) {
        stage.keyed.result =
            TextOf(*top.select_stmt, [&](const Node& other) { return &other == node ? std::optional(inner) : std::nullopt; });
      }
      plan->rows = std::move(stage.rows);
      plan->keyed = std::move(stage.keyed);
      return OkStatus();
    }
    if (OnlySubqueryOf(select) == nullptr || !clauses.sublinks.empty()) {
      plan->rows = TextOf(*top.select_stmt);
      return shape.CheckSources(select, clauses);
    }
    parent = &select;
    node = select.from_clause[0]->range_subselect->subquery;
  }
}

bool HasScaleOfItsOwn(const analyzer::RelationColumn& column) {
  return column.type.oid == types::oid::kNumeric && column.type.modifier < 0;
}

// Values such as '1 mon' and '30 days', or 1.5 and 1.50, form one group, whose stored key may be that of a row which has been removed.
bool HasKeysWithSeveralForms(const StepPlan& plan) {
  const bool reads_scales = std::ranges::any_of(
      plan.occurrences, [](const Occurrence& input) { return std::ranges::any_of(input.relation.columns, HasScaleOfItsOwn); });
  return std::ranges::any_of(plan.keyed->keys, [&](const std::string& name) {
    const analyzer::RelationColumn& key = plan.keyed->ColumnNamed(name);
    return warehouse::ContainsType(key.type, types::oid::kInterval) || warehouse::ContainsType(key.type, types::oid::kJsonb) ||
           (reads_scales && HasScaleOfItsOwn(key));
  });
}

Result<WatermarkPlan> PlanWatermark(const StepPlan& plan, const QueryShape& shape, int64_t delay_us) {
  const Status refusal = UselessWatermark();
  if (!plan.keyed || plan.keyed->window_end.empty() || shape.windows().size() != 1) return refusal;
  const dialect::WindowCall& window = shape.windows().front();
  const std::string from = " FROM " + WindowSourceText(window) + " AS timed";
  std::vector<dialect::Reference> sources = dialect::ReferencesIn("SELECT" + from);
  std::erase_if(sources, [](const auto& reference) { return reference.kind != dialect::Reference::Kind::kRelation; });
  if (sources.size() != 1) return refusal;
  WatermarkPlan watermark{.delay_us = delay_us};
  while (OccurrenceName(watermark.occurrence) != sources.front().name.name) {
    if (++watermark.occurrence == plan.occurrences.size()) return refusal;
  }
  const types::Type& type = plan.keyed->ColumnNamed(plan.keyed->window_end).type;
  if (!type.Is(types::oid::kTimestamp) && !type.Is(types::oid::kTimestampTz)) return refusal;
  watermark.type = type.Is(types::oid::kTimestamp) ? "timestamp" : "timestamptz";
  watermark.latest_time =
      FormatSql("SELECT CAST(extract(epoch FROM max(CAST({} AS {}))) * 1000000 AS bigint){} WHERE isfinite({})",
                dialect::ShortSqlName(window.time), RawSql(watermark.type), RawSql(from), dialect::ShortSqlName(window.time));
  return watermark;
}

Status DescribeState(ViewQueries& queries, const std::string& rows_text, KeyedPlan* plan) {
  TUSK_ASSIGN(const Relation rows, queries.Analyze(rows_text));
  TUSK_ASSIGN(const Relation states, queries.Apply(plan->partial, kRowsName, rows));
  TUSK_ASSIGN(const Relation state,
              queries.Apply(plan->recomputation.empty() ? plan->merge : plan->recomputation, kStatesName, states));
  plan->columns = state.columns;
  TUSK_TRY(FieldsOfState(queries.context().engine, state.columns).status());
  return queries.Apply(plan->result, kStateName, state).status();
}

std::string RescanReasonOf(const StepPlan& plan) {
  if (std::ranges::any_of(plan.nullable, [&](size_t occurrence) { return plan.IsRecomputedBy(occurrence); }))
    return "an outer join or a subquery has no equality with a column of the other side";
  if (plan.reads_clock && plan.entering_rows.empty()) return "it reads the clock outside of WHERE";
  const auto is_known = [](const auto& source) { return source.has_value(); };
  if (plan.keyed && !plan.keyed->recomputation.empty() && std::ranges::none_of(plan.keyed->key_sources, is_known))
    return "a function needs all rows of its group, and no key of the group is a bare column";
  return {};
}

Result<StepPlan> PlanChanges(ViewQueries& queries, QueryShape& shape, const std::string& text, StepPlan plan) {
  TUSK_ASSIGN(const dialect::SyntaxTree tree, dialect::ParseExtendedQuery(text));
  TUSK_TRY(PlanSelects(queries, shape, *tree.statements()[0]->stmt, &plan));
  for (size_t i = 0; i < plan.occurrences.size(); ++i) {
    if (shape.nullable().contains(OccurrenceName(i))) plan.nullable.insert(i);
  }
  TUSK_TRY(FindJoinKeys(queries, &plan));
  if (shape.full_joins() > 0) {
    if (shape.full_joins() > 1 || plan.occurrences.size() != 2 || !plan.nullable.empty())
      return CannotMaintain("the SELECT with its FULL JOIN does not read exactly two tables, one on each side");
    if (!plan.is_full_join) return CannotMaintain("its FULL JOIN has no ON or USING that equates bare columns of the same type");
    plan.nullable = {0, 1};
  }
  if (plan.keyed) TUSK_TRY(DescribeState(queries, plan.rows, &*plan.keyed));
  if (plan.keyed && HasKeysWithSeveralForms(plan)) plan.keyed->staleness = "true";
  TUSK_TRY(PlanChangeTerms(queries, &plan));
  plan.rescan_reason = RescanReasonOf(plan);
  return plan;
}

}  // namespace

std::string SourceName(size_t source) { return "tusk_source_" + std::to_string(source); }

std::string OccurrenceName(size_t occurrence) { return "tusk_input_" + std::to_string(occurrence); }

const analyzer::RelationColumn& KeyedPlan::ColumnNamed(const std::string& name) const {
  return *std::ranges::find(columns, name, &analyzer::RelationColumn::name);
}

std::vector<const PlannedJoin*> StepPlan::PathToPreserved(size_t occurrence) const {
  std::vector<const PlannedJoin*> path;
  while (nullable.contains(occurrence)) {
    const auto next =
        std::ranges::find_if(joins, [&](const PlannedJoin& join) { return join.is_to_preserved && join.from == occurrence; });
    if (next == joins.end() || path.size() == joins.size()) return {};
    path.push_back(&*next);
    occurrence = next->to;
  }
  return path;
}

Result<StepPlan> PlanStep(ViewQueries& queries, const std::string& text, const std::vector<Relation>& sources,
                          std::optional<int64_t> watermark_delay_us) {
  TUSK_TRY(queries.Analyze(text).status());
  StepPlan plan{.reads_clock = CountTokens(text, kClockName) > 0};
  const std::string bound = BindOccurrences(queries, text, sources, &plan);
  QueryShape shape(queries);
  Result<StepPlan> incremental = PlanChanges(queries, shape, bound, plan);
  const bool needs_watermark =
      watermark_delay_us && std::ranges::any_of(dialect::ReferencesIn(text), [](const auto& reference) {
        return reference.kind == dialect::Reference::Kind::kFunction && reference.name.name == "descriptor";
      });
  if (incremental.ok() && needs_watermark) {
    TUSK_ASSIGN(incremental->watermark, PlanWatermark(*incremental, shape, *watermark_delay_us));
  }
  if (needs_watermark || !IsRefusal(incremental.status())) return incremental;
  plan.rows = bound;
  for (size_t i = 0; i < plan.occurrences.size(); ++i) plan.nullable.insert(i);
  if (!plan.occurrences.empty()) plan.rescan_reason = ReasonIn(incremental.status());
  return plan;
}

}  // namespace tusk::sql::views
