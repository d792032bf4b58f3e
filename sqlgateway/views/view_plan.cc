#include "sqlgateway/views/view_plan.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "mapreduce/protocol/sha256.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/language/dialect/model_syntax.h"
#include "sqlgateway/language/dialect/scanner.h"
#include "sqlgateway/language/functions/signature.h"
#include "sqlgateway/views/query_expansion.h"
#include "sqlgateway/views/step_splitter.h"

namespace tusk::sql::views {
namespace {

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
                          "Use now() only in conditions, and call other such functions when you query the view.");
  }
  return OkStatus();
}

Status CheckFunction(ViewQueries& queries, const PgQuery__FuncCall& call) {
  const dialect::Name name = dialect::NameOf(dialect::List(call.n_funcname, call.funcname));
  if (name.schema != "pg_catalog") {
    TUSK_ASSIGN(const auto own, queries.stored().FindFunctions(name));
    if (!own.empty())
      return CannotMaintain("the function " + name.name + " can be replaced at any time", "Write its expression in the query.");
  }
  // The analyzer has only such ML functions in expressions as depend on nothing but their arguments.
  const bool is_ml = !dialect::MlFunctionName(call).empty() || name.name == "struct";
  if (is_ml || !functions::BuiltIns().Find(name.name).empty()) return OkStatus();
  // Only the engine can tell whether one of its own functions depends on nothing but its arguments.
  TUSK_ASSIGN(const std::vector<uint64_t> counts,
              queries.Numbers("count(*), count(*) FILTER (function_type = 'scalar' AND stability = 'CONSISTENT'), "
                              "count(*) FILTER (function_type = 'aggregate')",
                              FormatSql("duckdb_functions() WHERE function_name = {}", SqlString(name.name))));
  if (counts[2] > 0) queries.NoteEngineAggregate(name.name);
  if (counts[0] > 0 && (counts[0] == counts[1] || counts[0] == counts[2])) return OkStatus();
  return CannotMaintain("the function " + name.name + " is not known to depend on its arguments alone");
}

// `checked` has the names of functions.
Status CheckDependsOnRowsAlone(ViewQueries& queries, const Select& select, std::set<dialect::Name>* checked) {
  if (select.n_locking_clause > 0) return CannotMaintain("it locks rows");
  std::set<const PgQuery__FuncCall*> sources;
  for (const Node* item : FromItemsOf(select)) {
    if (item->node_case == PG_QUERY__NODE__NODE_RANGE_TABLE_SAMPLE) return CannotMaintain("it has TABLESAMPLE");
    if (item->node_case != PG_QUERY__NODE__NODE_RANGE_FUNCTION) continue;
    sources.insert(dialect::FindWindowCall(*item->range_function));
    const auto* const ml = dialect::OnlyCallOf(*item->range_function);
    if (ml == nullptr || dialect::ModelArgumentOf(*ml) == nullptr) continue;
    if (dialect::MlFunctionName(*ml) != "predict" || ml->n_args < 2 || ml->args[1]->node_case != PG_QUERY__NODE__NODE_SUB_LINK)
      return CannotMaintain("it applies another function than ML.PREDICT to a model");
    sources.insert(ml);
  }
  Select own = select;
  own.op = PG_QUERY__SET_OPERATION__SETOP_NONE;
  std::vector<const PgQuery__FuncCall*> calls;
  TextOf(own, [&](const Node& node) -> std::optional<std::string> {
    const bool is_call = node.node_case == PG_QUERY__NODE__NODE_FUNC_CALL;
    if (node.node_case == PG_QUERY__NODE__NODE_SELECT_STMT || (is_call && sources.contains(node.func_call))) return std::string();
    if (is_call) calls.push_back(node.func_call);
    return std::nullopt;
  });
  for (const PgQuery__FuncCall* call : calls) {
    if (checked->insert(dialect::NameOf(dialect::List(call->n_funcname, call->funcname))).second)
      TUSK_TRY(CheckFunction(queries, *call));
  }
  for (const Select* subquery : SubqueriesOf(select)) TUSK_TRY(CheckDependsOnRowsAlone(queries, *subquery, checked));
  return OkStatus();
}

bool LooksUpRowsIn(const StepPlan& step, size_t source) {
  const auto is_joined = [&](const PlannedJoin& join) { return step.occurrences[join.to].source == source; };
  const auto has_key = [&](const std::optional<SourceColumn>& key) {
    return key && step.occurrences[key->occurrence].source == source;
  };
  const bool recomputes_keys = step.keyed && !(step.keyed->staleness.empty() && step.keyed->recomputation.empty());
  return std::ranges::any_of(step.joins, is_joined) || (recomputes_keys && std::ranges::any_of(step.keyed->key_sources, has_key));
}

void ChooseStoredOutputs(ViewPlan* plan) {
  for (size_t i = 0; i + 1 < plan->steps.size(); ++i) {
    const auto looks_up = [&](const StepPlan& later) { return LooksUpRowsIn(later, plan->inputs.size() + i); };
    plan->steps[i].stores_output = !plan->steps[i].keyed || std::ranges::any_of(plan->steps, looks_up);
  }
}

}  // namespace

bool ViewPlan::RereadsInputs() const {
  const auto is_input = [this](const Occurrence& occurrence) { return occurrence.source < inputs.size(); };
  return inputs.size() > 1 || std::ranges::any_of(steps, [&](const StepPlan& step) {
           const bool rereads = step.occurrences.size() > 1 || !step.nullable.empty() || step.reads_clock ||
                                (step.keyed && !step.keyed->recomputation.empty());
           return rereads && std::ranges::any_of(step.occurrences, is_input);
         });
}

bool ViewPlan::ReadsClock() const { return std::ranges::any_of(steps, &StepPlan::reads_clock); }

std::string ViewPlan::Fingerprint() const {
  if (steps.size() == 1 && views.empty()) return {};
  std::string parts;
  const auto add = [&parts](const std::string& part) { parts += part + '\n'; };
  for (const StepPlan& step : steps) {
    add(step.rows + (step.stores_output ? " stored" : ""));
    for (const Occurrence& occurrence : step.occurrences) add(SourceName(occurrence.source));
    for (const tables::Field& field : step.output_fields) add(types::TypeText(warehouse::ColumnType(field)));
    if (!step.keyed) continue;
    add(step.keyed->partial + step.keyed->merge + step.keyed->recomputation + step.keyed->result);
    for (const analyzer::RelationColumn& column : step.keyed->columns) add(types::TypeText(column.type));
  }
  mr::Sha256 hash;
  hash.Add(std::as_bytes(std::span(parts)));
  return hash.HexDigest().substr(0, 16);
}

Result<ViewPlan> PlanView(ViewQueries& queries, const std::string& text, const ViewOptions& options) {
  ViewPlan plan;
  TUSK_ASSIGN(const std::string bound, BindInputs(queries, text, &plan));
  if (plan.inputs.empty()) return CannotMaintain("it reads no table by its name", "Create an external table for a path.");
  QueryTrees trees;
  TUSK_ASSIGN(Select* const top, trees.Parse(bound));
  std::set<dialect::Name> functions;
  TUSK_TRY(CheckDependsOnRowsAlone(queries, *top, &functions));
  TUSK_TRY(MarkClocks(queries, trees, top));
  TUSK_ASSIGN(const Relation whole, queries.Analyze(TextOf(*top)));
  TUSK_TRY(CheckIsImmutable(whole.sql));
  TUSK_TRY(InlineCommonTables(queries, trees, top));
  std::vector<Relation> sources(plan.inputs.size());
  std::ranges::transform(plan.inputs, sources.begin(), &PlannedInput::relation);
  TUSK_ASSIGN(plan.steps, SplitIntoSteps(queries, TextOf(*top), std::move(sources), options.watermark_delay_us));
  if (options.watermark_delay_us &&
      std::ranges::none_of(plan.steps, [](const StepPlan& step) { return step.watermark.has_value(); }))
    return UselessWatermark();
  ChooseStoredOutputs(&plan);
  if (plan.steps.size() > 1 && !options.watermark_delay_us) plan.query = TextOf(*top);
  std::set<std::string> reasons;
  for (const StepPlan& step : plan.steps) {
    if (!step.rescan_reason.empty() && reasons.insert(step.rescan_reason).second)
      queries.context().Notice("a change can make one step of the view read all of its rows again, because " +
                               step.rescan_reason);
  }
  if (top->n_sort_clause > 0 && !HasDistinctOn(*top) && top->limit_count == nullptr)
    queries.context().Notice("a view keeps its rows in no order; write ORDER BY when you query it");
  return plan;
}

}  // namespace tusk::sql::views
