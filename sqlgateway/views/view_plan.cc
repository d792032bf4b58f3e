#include "sqlgateway/views/view_plan.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/foreign_tables.h"
#include "sqlgateway/execution/warehouse/kafka_tables.h"
#include "sqlgateway/execution/warehouse/parquet_values.h"
#include "sqlgateway/language/dialect/limits.h"
#include "sqlgateway/language/dialect/references.h"
#include "sqlgateway/language/dialect/scanner.h"
#include "sqlgateway/language/dialect/writer.h"
#include "sqlgateway/storage/files/hive_table.h"
#include "sqlgateway/views/join_keys.h"
#include "sqlgateway/views/query_shape.h"

namespace tusk::sql::views {
namespace {

// Planning recurses on the stack of its caller, and analyzes each subexpression of a grouped query.
constexpr size_t kMaxViewQueryDepth = 500;

// The engine's functions that read the clock, the session or a random number. Those of the system catalog have the schema pgc.
constexpr auto kUnstableFunctions = std::to_array<std::string_view>(
    {"now", "random", "setseed", "gen_random_uuid", "nextval", "currval", "tusk_statement_timestamp", "tusk_clock_timestamp",
     "tusk_session_user", "tusk_database", "tusk_process", "tusk_setting", "tusk_current_setting", "tusk_set_config"});

Status CheckIsImmutable(const std::string& engine_sql) {
  dialect::Scanner scanner(engine_sql);
  for (dialect::Token before, token = scanner.Next(); token.kind != dialect::Token::Kind::kEnd;
       before = token, token = scanner.Next()) {
    const auto is_before = [&](std::string_view word) { return scanner.Is(before, word); };
    const bool is_unstable = scanner.TextOf(token) == "(" && std::ranges::any_of(kUnstableFunctions, is_before);
    if (!is_unstable && !(scanner.TextOf(token) == "." && is_before("pgc"))) continue;
    return CannotMaintain("its result depends on the clock, the session, the catalog or random numbers",
                          "Call functions such as now() when you query the view.");
  }
  return OkStatus();
}

Result<PlannedInput> PlanInput(ViewQueries& queries, const dialect::Name& name) {
  TUSK_ASSIGN(const std::optional<catalog::Relation> found, queries.context().names.Find(name));
  if (found && warehouse::IsForeignTable(*found))
    return CannotMaintain("\"" + name.name + "\" is a table of another database", "Follow it with CREATE SUBSCRIPTION.");
  const bool is_files = found && found->Is(catalog::Definition::Kind::kFiles);
  if (!found || (!found->is_table() && !is_files))
    return CannotMaintain("\"" + name.name + "\" is not a table, a materialized view or an external table",
                          "Write the query of a view as a subquery, and create an external table for a path.");
  PlannedInput input{.stored = *found};
  TUSK_ASSIGN(input.relation, queries.stored().FindRelation({found->schema, found->name}));
  if (input.relation.has_partitions || (is_files && files::IsHiveTable(found->definition->options)))
    return CannotMaintain("\"" + name.name + "\" has attached partitions or is an external table of Hive");
  input.relation.primary_key.clear();
  if (is_files)
    input.kind = warehouse::IsKafkaTable(*found->definition) ? PlannedInput::Kind::kKafka : PlannedInput::Kind::kDirectory;
  // A topic has no rows until the view's job reads it.
  if (input.kind == PlannedInput::Kind::kKafka) input.relation.sql = NoRowsOf(*found->definition);
  return input;
}

// Returns the text with a name of its own for each occurrence of a relation.
Result<std::string> BindOccurrences(ViewQueries& queries, const std::string& text, ViewPlan* plan) {
  using dialect::Reference;
  const std::vector<Reference> references = dialect::ReferencesIn(text);
  std::map<dialect::Name, size_t> inputs;
  std::map<size_t, std::string> names;
  std::set<std::string> table_names;
  for (const Reference& reference : references) {
    if (reference.kind != Reference::Kind::kRelation || names.contains(reference.begin)) continue;
    const auto [known, is_new] = inputs.try_emplace(reference.name, plan->inputs.size());
    if (is_new) {
      TUSK_ASSIGN(plan->inputs.emplace_back(), PlanInput(queries, reference.name));
    }
    const std::string name = OccurrenceName(plan->occurrences.size());
    plan->occurrences.push_back(known->second);
    queries.Bind(name, plan->inputs[known->second].relation);
    names[reference.begin] =
        reference.alias.empty() ? FormatSql("{} AS {}", RawSql(name), dialect::ShortSqlName(reference.name.name)) : name;
    table_names.insert(reference.name.name);
  }
  if (plan->inputs.empty()) return CannotMaintain("it reads no table by its name", "Create an external table for a path.");
  return dialect::ReplaceReferences(text, references, [&](const Reference& reference) -> std::optional<std::string> {
    if (reference.kind == Reference::Kind::kRelation) return names.at(reference.begin);
    if (reference.kind != Reference::Kind::kColumn || reference.qualifiers < 2 || !table_names.contains(reference.name.schema))
      return std::nullopt;
    return FormatSql("{}.{}", dialect::ShortSqlName(reference.name.schema),
                     reference.name.name.empty() ? RawSql("*") : dialect::ShortSqlName(reference.name.name));
  });
}

Result<Stage> PlanStage(ViewQueries& queries, QueryShape& shape, const Select& select, const Calls& calls, const Select* parent) {
  const bool groups = select.n_group_clause > 0 || select.having_clause != nullptr || !calls.aggregates.empty();
  const bool is_distinct = select.n_distinct_clause > 0, ranks = !calls.window_functions.empty();
  if (int{groups} + int{is_distinct} + int{ranks} > 1)
    return CannotMaintain("it has more than one of aggregates, DISTINCT and window functions",
                          "Put the first step into a continuous view of its own, and read that view.");
  TUSK_TRY(shape.CheckFrom(select, groups));
  if (ranks) return PlanRowNumber(queries, select, calls, parent);
  if (is_distinct) {
    const bool has_keys = select.distinct_clause[0]->node_case != PG_QUERY__NODE__NODE__NOT_SET;
    return has_keys ? PlanDistinctOn(queries, select) : PlanDistinct(queries, select);
  }
  const bool has_sessions = !shape.windows().empty() && shape.windows().front().kind == dialect::WindowCall::Kind::kSession;
  return PlanAggregates(queries, select, calls, has_sessions ? &shape.windows().front() : nullptr);
}

// Filters and expressions around the SELECT that groups or deduplicates become part of the plan's result.
Status PlanSelects(ViewQueries& queries, QueryShape& shape, const Node& top, ViewPlan* plan) {
  const Select* parent = nullptr;
  for (const Node* node = &top;;) {
    const Select& select = *node->select_stmt;
    TUSK_ASSIGN(const Calls calls, shape.CheckClauses(select));
    if (!QueryShape::IsRowwise(select, calls)) {
      TUSK_ASSIGN(Stage stage, PlanStage(queries, shape, select, calls, parent));
      const std::string inner = stage.keyed.result;
      if (node != &top) {
        stage.keyed.result =
            TextOf(*top.select_stmt, [&](const Node& other) { return &other == node ? std::optional(inner) : std::nullopt; });
      }
      plan->rows = std::move(stage.rows);
      plan->keyed = std::move(stage.keyed);
      return OkStatus();
    }
    if (select.n_from_clause != 1 || select.from_clause[0]->node_case != PG_QUERY__NODE__NODE_RANGE_SUBSELECT) {
      plan->rows = TextOf(*top.select_stmt);
      return shape.CheckFrom(select, false);
    }
    parent = &select;
    node = select.from_clause[0]->range_subselect->subquery;
  }
}

// Values such as '1 mon' and '30 days' form one group, whose stored key may be that of a row which has been removed.
bool HasKeysWithSeveralForms(const KeyedPlan& plan) {
  return std::ranges::any_of(plan.keys, [&](const std::string& key) {
    const types::Type& type = plan.ColumnNamed(key).type;
    return warehouse::ContainsType(type, types::oid::kInterval) || warehouse::ContainsType(type, types::oid::kJsonb);
  });
}

Result<WatermarkPlan> PlanWatermark(const ViewPlan& plan, const QueryShape& shape, int64_t delay_us) {
  const Status refusal = Refuse(sqlstate::kInvalidParameter, "a watermark needs aggregates over the windows of one table",
                                "Read the table with TUMBLE, HOP or SESSION, and group by window_end.");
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

}  // namespace

std::string OccurrenceName(size_t occurrence) { return "tusk_input_" + std::to_string(occurrence); }

const analyzer::RelationColumn& KeyedPlan::ColumnNamed(const std::string& name) const {
  return *std::ranges::find(columns, name, &analyzer::RelationColumn::name);
}

std::vector<const PlannedJoin*> ViewPlan::PathToPreserved(size_t occurrence) const {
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

Result<ViewPlan> PlanView(ViewQueries& queries, const std::string& text, const ViewOptions& options) {
  TUSK_ASSIGN(const size_t depth, dialect::DepthOf(text));
  if (depth > kMaxViewQueryDepth) return CannotMaintain("it is nested too deeply");
  if (!dialect::SyntaxTree::Parse(text).ok())
    return CannotMaintain("it has a path in FROM, or syntax that PostgreSQL lacks", "Create an external table for a path.");
  ViewPlan plan;
  TUSK_ASSIGN(const std::string bound, BindOccurrences(queries, text, &plan));
  TUSK_ASSIGN(const dialect::SyntaxTree tree, dialect::SyntaxTree::Parse(bound));
  if (tree.statements().size() != 1 || tree.statements()[0]->stmt->node_case != PG_QUERY__NODE__NODE_SELECT_STMT)
    return CannotMaintain("it is not one SELECT");
  QueryShape shape(queries);
  TUSK_TRY(PlanSelects(queries, shape, *tree.statements()[0]->stmt, &plan));
  TUSK_ASSIGN(const Relation whole, queries.Analyze(bound));
  TUSK_TRY(CheckIsImmutable(whole.sql));
  for (size_t i = 0; i < plan.occurrences.size(); ++i) {
    if (shape.nullable().contains(OccurrenceName(i))) plan.nullable.insert(i);
  }
  TUSK_TRY(FindJoinKeys(&plan));
  if (plan.keyed) {
    TUSK_ASSIGN(const Relation rows, queries.Analyze(plan.rows));
    TUSK_ASSIGN(const Relation states, queries.Apply(plan.keyed->partial, kRowsName, rows));
    TUSK_ASSIGN(const Relation state, queries.Apply(plan.keyed->merge, kStatesName, states));
    plan.keyed->columns = state.columns;
    if (HasKeysWithSeveralForms(*plan.keyed)) plan.keyed->staleness = "true";
  }
  if (options.watermark_delay_us) {
    TUSK_ASSIGN(plan.watermark, PlanWatermark(plan, shape, *options.watermark_delay_us));
  }
  return plan;
}

}  // namespace tusk::sql::views
