#include <boost/algorithm/string/replace.hpp>
#include <boost/json.hpp>

#include "common/base/try.h"
#include "sqlgateway/execution/engine/plans/plan_columns.h"
#include "sqlgateway/execution/engine/plans/plan_names.h"
#include "sqlgateway/execution/engine/query_profile.h"
#include "sqlgateway/server/worker/listed_rows.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/run_query.h"
#include "sqlgateway/server/worker/stages.h"

namespace tusk::sql::worker {
namespace {

constexpr size_t kDeepestPlan = 4096;  // levels of JSON, two for each operator

std::string InfoOf(const boost::json::object& node, std::string_view key, const char* separator = ", ") {
  const auto* info = node.if_contains("extra_info");
  const auto* value = info != nullptr && info->is_object() ? info->get_object().if_contains(key) : nullptr;
  if (value == nullptr) return {};
  if (value->is_string()) return std::string(value->get_string());
  std::string joined;
  if (value->is_array()) {
    for (const auto& part : value->get_array())
      joined +=
          (joined.empty() ? "" : separator) + (part.is_string() ? std::string(part.get_string()) : boost::json::serialize(part));
  }
  return joined;
}

struct PlanNode {
  std::string name, relation, rows, files, filter, condition, sort_key, group_key;
  std::vector<PlanNode> children;
};

PlanNode Read(const boost::json::value& json, engine::PlanColumns* columns) {
  const auto& node = json.get_object();
  PlanNode plan;
  const auto* name = node.if_contains("name") != nullptr ? node.if_contains("name") : node.if_contains("operator_name");
  const std::string engine_name = name != nullptr && name->is_string() ? std::string(name->get_string()) : "Result";
  plan.name = engine::OperatorName(engine_name);
  plan.relation = InfoOf(node, "Table");
  if (plan.relation.empty()) plan.relation = engine::TableNameInPlan(InfoOf(node, "Location"));
  plan.rows = InfoOf(node, "Estimated Cardinality");
  plan.filter = InfoOf(node, "Filters").empty() ? InfoOf(node, "Expression") : InfoOf(node, "Filters");
  plan.files = InfoOf(node, "Files");
  plan.sort_key = InfoOf(node, "Order By");
  std::vector<engine::PlanColumns> inputs;
  if (const auto* children = node.if_contains("children"); children != nullptr && children->is_array()) {
    for (const auto& child : children->get_array()) plan.children.push_back(Read(child, &inputs.emplace_back()));
  }
  engine::PlanDetails details;
  for (const char* key : {"Conditions", "Projections", "Groups", "Aggregates"}) details[key] = InfoOf(node, key, "\n");
  *columns = engine::NamePositions(engine_name, inputs, &details);
  plan.condition = boost::replace_all_copy(details["Conditions"], "\n", ", ");
  plan.group_key = boost::replace_all_copy(details["Groups"], "\n", ", ");
  // A projection in between tells nobody anything.
  if (plan.name == "Result" && plan.children.size() == 1) return PlanNode(plan.children[0]);
  return plan;
}

void AppendText(const PlanNode& plan, int depth, bool costs, std::vector<std::vector<std::string>>* lines) {
  const std::string indent(depth == 0 ? 0 : static_cast<size_t>(depth) * 6 - 4, ' ');
  std::string line = indent + (depth == 0 ? "" : "->  ") + plan.name + (plan.relation.empty() ? "" : " on " + plan.relation);
  if (costs) line += "  (cost=0.00..0.00 rows=" + (plan.rows.empty() ? "1" : plan.rows) + " width=0)";
  lines->push_back({line});
  const std::string under(static_cast<size_t>(depth) * 6 + 2, ' ');
  const bool join = plan.name.ends_with("Join");
  if (!plan.condition.empty()) lines->push_back({under + (join ? "Hash Cond: (" : "Join Filter: (") + plan.condition + ")"});
  if (!plan.sort_key.empty()) lines->push_back({under + "Sort Key: " + plan.sort_key});
  if (!plan.group_key.empty()) lines->push_back({under + "Group Key: " + plan.group_key});
  if (!plan.filter.empty()) lines->push_back({under + "Filter: " + plan.filter});
  if (!plan.files.empty()) lines->push_back({under + "Files: " + plan.files});
  for (const PlanNode& child : plan.children) AppendText(child, depth + 1, costs, lines);
}

boost::json::object ToJson(const PlanNode& plan) {
  boost::json::object json{{"Node Type", plan.name},
                           {"Startup Cost", 0.0},
                           {"Total Cost", 0.0},
                           {"Plan Rows", std::strtoull(plan.rows.c_str(), nullptr, 10)},
                           {"Plan Width", 0}};
  if (!plan.relation.empty()) json["Relation Name"] = plan.relation;
  if (!plan.condition.empty()) json["Hash Cond"] = plan.condition;
  if (!plan.filter.empty()) json["Filter"] = plan.filter;
  if (!plan.files.empty()) json["Files"] = plan.files;
  if (!plan.children.empty()) {
    boost::json::array children;
    for (const PlanNode& child : plan.children) children.push_back(ToJson(child));
    json["Plans"] = std::move(children);
  }
  return json;
}

// A column that the user may not read is an expression that raises this error.
Status RequireReadableColumns(const boost::json::value& plan) {
  if (plan.is_array()) {
    for (const auto& part : plan.get_array()) TUSK_TRY(RequireReadableColumns(part));
  } else if (plan.is_object()) {
    for (const auto& member : plan.get_object()) TUSK_TRY(RequireReadableColumns(member.value()));
  } else if (plan.is_string()) {
    const std::optional<SqlError> error = DecodeSqlError(std::string(plan.get_string()));
    if (error && error->code == sqlstate::kNoPermission) return Refuse(sqlstate::kNoPermission, error->message);
  }
  return OkStatus();
}

// The query in a statement, which is what takes its time.
std::string QueryOf(const dialect::Body& body) {
  if (const auto* query = std::get_if<dialect::Query>(&body)) return query->sql;
  if (const auto* insert = std::get_if<dialect::Insert>(&body)) return insert->sql;
  if (const auto* create = std::get_if<dialect::CreateTable>(&body)) return create->source ? create->source->sql : "";
  if (const auto* cursor = std::get_if<dialect::DeclareCursor>(&body)) return cursor->query.sql;
  return {};
}

// Lines about the stages that the query will run as, the first of which says so; none: the engine of this worker takes it.
std::vector<std::string> StagesOf(Work& work, const std::string& sql) {
  if (ChooseExecutionMode(work, sql) == ExecutionMode::kEngine || work.stages == nullptr) return {};
  const auto plan = work.stages->Plan(work, sql);
  if (!plan.ok()) {
    work.Notice("the query runs in one worker: " + FromStatus(plan.status()).message);
    return {};
  }
  std::vector<std::string> lines{"MapReduce Job  (stages=" + std::to_string(plan->levels()) + ")"};
  std::istringstream fragments(jobs::PlanText(*plan));
  for (std::string line; std::getline(fragments, line);) lines.push_back(std::move(line));
  return lines;
}

}  // namespace

Result<Outcome> Run(Work& work, const dialect::Explain& explain) {
  const std::string sql = QueryOf(explain.statement.body);
  if (sql.empty()) return Refuse(sqlstate::kNotSupported, "EXPLAIN shows plans of SELECT, INSERT, CREATE TABLE AS and DECLARE");
  double seconds = 0;
  uint64_t rows = 0;
  if (explain.analyze) {
    const auto begin = std::chrono::steady_clock::now();
    TUSK_ASSIGN(const Running running, RunQuery(work, sql));
    for (size_t count = 1; count > 0; rows += count) {
      TUSK_ASSIGN(count, running.rows->Next());
    }
    seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count();
  }
  TUSK_ASSIGN(auto answer, work.engine.Run("EXPLAIN (FORMAT json) " + sql, work.parameters));
  TUSK_ASSIGN(const size_t lines, answer->Next());
  boost::system::error_code error;
  boost::json::parse_options options;
  options.max_depth = kDeepestPlan;
  const auto json = boost::json::parse(lines == 0 ? "" : answer->Text(0, 1).value_or(""), error, {}, options);
  if (error || !json.is_array() || json.get_array().empty())
    return Refuse(sqlstate::kInternal, "the engine's plan cannot be read");
  TUSK_TRY(RequireReadableColumns(json));
  engine::PlanColumns columns;
  const PlanNode plan = Read(json.get_array()[0], &columns);
  // The choice of the mode needs the engine.
  answer.reset();
  const std::vector<std::string> stages = StagesOf(work, sql);
  std::vector<std::vector<std::string>> text;
  char time[64];
  std::snprintf(time, sizeof time, "%.3f", seconds * 1000);
  if (explain.format == "json") {
    boost::json::object all{{"Plan", ToJson(plan)}};
    all["Mode"] = stages.empty() ? "interactive" : "batch";
    if (!stages.empty()) all["Stages"] = boost::json::array(stages.begin() + 1, stages.end());
    if (explain.analyze) all["Execution Time"] = seconds * 1000, all["Actual Rows"] = rows;
    text.push_back({boost::json::serialize(boost::json::array{std::move(all)})});
  } else {
    for (const std::string& line : stages) text.push_back({(text.empty() ? "" : "  ->  ") + line});
    if (stages.empty()) AppendText(plan, 0, explain.costs, &text);
    text.push_back({stages.empty() ? "Mode: interactive" : "Mode: batch"});
    if (explain.analyze)
      text.push_back({"Rows: " + std::to_string(rows)}), text.push_back({std::string("Execution Time: ") + time + " ms"});
  }
  return Outcome{"EXPLAIN", std::make_unique<ListedRows>(std::vector<std::string>{"QUERY PLAN"}, std::move(text))};
}

}  // namespace tusk::sql::worker
