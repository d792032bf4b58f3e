#include "sqlgateway/execution/engine/query_profile.h"

#include <algorithm>
#include <cstdlib>
#include <duckdb/main/client_context.hpp>
#include <duckdb/main/client_context_state.hpp>
#include <duckdb/main/query_profiler.hpp>
#include <exception>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <utility>

#include "common/text/encoding.h"
#include "sqlgateway/execution/engine/errors.h"
#include "sqlgateway/execution/engine/plans/plan_columns.h"
#include "sqlgateway/execution/engine/plans/plan_names.h"

namespace tusk::sql::engine {
namespace {

using duckdb::PhysicalOperatorType;
using duckdb::ProfilingNode;

constexpr size_t kMaxProfiledQueries = 32, kMaxProfiledOperators = 1000, kMaxProfileDepth = 100, kMaxDetailBytes = 500;

// The engine's other details can show values of rows, or the paths under which a view lends its owner's files.
constexpr std::string_view kShownDetails[] = {"Location",  "Filters",    "Expression",      "Projections",
                                              "Join Type", "Conditions", "Groups",          "Aggregates",
                                              "Order By",  "Top",        "Total Files Read"};

thread_local std::optional<boost::json::array> recorded_queries;

struct OperatorNames {
  std::string_view engine, client;
};
constexpr OperatorNames kOperatorNames[] = {{"SEQ_SCAN", "Seq Scan"},
                                            {"TUSK_SCAN", "Seq Scan"},
                                            {"READ_CSV", "Foreign Scan"},
                                            {"TUSK_FOREIGN_ROWS", "Foreign Scan"},
                                            {"TUSK_TEXT_SCAN", "Foreign Scan"},
                                            {"TUSK_TYPED_SCAN", "Foreign Scan"},
                                            {"READ_PARQUET", "Foreign Scan"},
                                            {"TUSK_READ_PARQUET", "Foreign Scan"},
                                            {"PARQUET_SCAN", "Seq Scan"},
                                            {"HASH_JOIN", "Hash Join"},
                                            {"NESTED_LOOP_JOIN", "Nested Loop"},
                                            {"CROSS_PRODUCT", "Nested Loop"},
                                            {"PIECEWISE_MERGE_JOIN", "Merge Join"},
                                            {"HASH_GROUP_BY", "HashAggregate"},
                                            {"PERFECT_HASH_GROUP_BY", "HashAggregate"},
                                            {"UNGROUPED_AGGREGATE", "Aggregate"},
                                            {"ORDER_BY", "Sort"},
                                            {"TOP_N", "Limit"},
                                            {"STREAMING_LIMIT", "Limit"},
                                            {"LIMIT", "Limit"},
                                            {"WINDOW", "WindowAgg"},
                                            {"STREAMING_WINDOW", "WindowAgg"},
                                            {"FILTER", "Filter"},
                                            {"PROJECTION", "Result"},
                                            {"UNION", "Append"},
                                            {"CTE", "CTE Scan"},
                                            {"CTE_SCAN", "CTE Scan"},
                                            {"COLUMN_DATA_SCAN", "Values Scan"},
                                            {"DUMMY_SCAN", "Result"},
                                            {"EMPTY_RESULT", "Result"}};

// Finds the operators that may have been running when a task failed. The engine does not say which one threw the error, but it gives
// the operators between a pipeline's source and its sink a state when that pipeline starts, which is after its inputs have finished.
class RunningOperators {
 public:
  explicit RunningOperators(const duckdb::QueryProfiler::TreeMap& tree) {
    for (const auto& [physical, node] : tree) operators_[&node.get()] = &physical.get();
    for (const auto& [node, physical] : operators_) {
      if (node->depth == 0) Visit(*node, Started::kMaybe);
    }
  }
  std::set<const ProfilingNode*> Take() { return std::move(running_); }

 private:
  enum class Started { kNo, kMaybe, kYes };

  // `reader` is about the pipeline that takes the operator's output. Returns whether the operator may be passing rows on.
  bool Visit(const ProfilingNode& node, Started reader) {
    const auto found = operators_.find(&node);
    if (found == operators_.end()) return true;
    const duckdb::PhysicalOperator& physical = *found->second;
    const bool is_hash_join = physical.type == PhysicalOperatorType::HASH_JOIN && node.children.size() == 2;
    bool is_running = false;
    if (node.children.empty()) {
      is_running = reader != Started::kNo;
    } else if (is_hash_join || (node.children.size() == 1 && !physical.IsSink() && !physical.IsSource())) {
      is_running = physical.op_state != nullptr;
      Visit(*node.children[0], is_running ? Started::kYes : Started::kNo);
      if (is_hash_join && !is_running && Visit(*node.children[1], Started::kMaybe)) running_.insert(&node);
    } else if (reader == Started::kYes && node.children.size() == 1 && physical.IsSink() && physical.IsSource()) {
      is_running = true;
    } else {
      for (const auto& child : node.children) is_running |= Visit(*child, Started::kMaybe);
    }
    if (is_running) running_.insert(&node);
    return is_running;
  }

  std::map<const ProfilingNode*, const duckdb::PhysicalOperator*> operators_;
  std::set<const ProfilingNode*> running_;
};

// Some operators only arrange their children, and no row passes through them.
uint64_t RowsReturnedBy(const ProfilingNode& node) {
  const PhysicalOperatorType type = node.GetOperatorMetrics().operator_type;
  const bool returns_second_child = type == PhysicalOperatorType::CTE || type == PhysicalOperatorType::LEFT_DELIM_JOIN ||
                                    type == PhysicalOperatorType::RIGHT_DELIM_JOIN;
  if (returns_second_child && node.children.size() > 1) return RowsReturnedBy(*node.children[1]);
  if (type != PhysicalOperatorType::UNION) return node.GetOperatorMetrics().elements_returned;
  uint64_t rows = 0;
  for (const auto& child : node.children) rows += RowsReturnedBy(*child);
  return rows;
}

boost::json::object ShownDetails(const PlanDetails& details) {
  boost::json::object shown;
  for (const auto& name : kShownDetails) {
    const auto found = details.find(std::string(name));
    if (found == details.end() || found->second.empty()) continue;
    const std::string& value = found->second;
    // The engine adds projections that only put the columns in order, and they may have no names.
    if (found->first == "Projections" && value.starts_with('#') && value.find_first_not_of("#0123456789\n") == value.npos)
      continue;
    shown[name] = text::RepairUtf8(value.substr(0, kMaxDetailBytes)) + (value.size() > kMaxDetailBytes ? "..." : "");
  }
  return shown;
}

struct PlanWriter {
  // In a query that did not finish, this is not null. Only operators that have finished know their rows and time.
  const std::set<const ProfilingNode*>* interrupted = nullptr;
  size_t operators = 0;
  bool has_run = false;
  // Those of the operator that was written last.
  PlanColumns columns{};

  boost::json::object Write(const ProfilingNode& node, size_t depth) {
    const duckdb::OperatorMetrics& metrics = node.GetOperatorMetrics();
    const bool is_wrapper =
        metrics.operator_type == PhysicalOperatorType::RESULT_COLLECTOR || metrics.operator_type == PhysicalOperatorType::EXECUTE;
    if (is_wrapper && node.children.size() == 1) return Write(*node.children[0], depth);
    ++operators;
    has_run |= metrics.time > 0;
    boost::json::object plan{{"name", OperatorName(metrics.name)}};
    PlanDetails details;
    for (const auto& [key, value] : metrics.GetExtraInfo()) {
      if (key == "__estimated_cardinality__" && value != "0") plan["estimated_rows"] = std::strtoull(value.c_str(), nullptr, 10);
      if (key == "Location" && !value.empty()) plan["table"] = TableNameInPlan(value);
      details[key == "__projections__" ? "Projections" : key == "__expression__" ? "Expression" : key] = value;
    }
    std::vector<PlanColumns> inputs;
    boost::json::array children;
    for (const auto& child : node.children) {
      if (operators >= kMaxProfiledOperators || depth >= kMaxProfileDepth) {
        plan["is_cut"] = true;
        break;
      }
      children.push_back(Write(*child, depth + 1));
      inputs.push_back(columns);
    }
    inputs.resize(node.children.size());
    columns = NamePositions(metrics.name, inputs, &details);
    plan["details"] = ShownDetails(details);
    if (interrupted != nullptr && interrupted->contains(&node)) {
      plan["failed"] = true;
    } else if (interrupted == nullptr || metrics.time > 0) {
      plan["rows"] = RowsReturnedBy(node);
      plan["ms"] = metrics.time * 1000;
    }
    plan["children"] = std::move(children);
    return plan;
  }
};

class ProfileHook final : public duckdb::ClientContextState {
 public:
  void QueryBegin(duckdb::ClientContext& context) override {
    auto& config = duckdb::ClientConfig::GetConfig(context);
    config.enable_profiler = OpenProfileList() != nullptr;
    if (config.enable_profiler) config.profiler_print_format = "no_output";
    const std::lock_guard lock(mutex_);
    interrupted_.reset();
  }

  // A task that fails calls this on its own thread while the stack is unwound, and the plan still exists.
  void OnTaskStop(duckdb::ClientContext& context) override {
    if (std::uncaught_exceptions() == 0) return;
    const std::lock_guard lock(mutex_);
    if (!interrupted_) interrupted_ = RunningOperators(duckdb::QueryProfiler::Get(context).GetTreeMap()).Take();
  }

  using ClientContextState::QueryEnd;
  void QueryEnd(duckdb::ClientContext& context, duckdb::optional_ptr<duckdb::ErrorData> error) override {
    if (!duckdb::ClientConfig::GetConfig(context).enable_profiler) return;
    const std::lock_guard lock(mutex_);
    const bool has_failed = error && error->HasError();
    if (has_failed && !interrupted_) interrupted_.emplace();
    PlanWriter writer{.interrupted = has_failed ? &*interrupted_ : nullptr};
    boost::json::object query;
    duckdb::QueryProfiler& profiler = duckdb::QueryProfiler::Get(context);
    profiler.GetRootUnderLock([&](duckdb::optional_ptr<ProfilingNode> root) {
      if (root) query["plan"] = writer.Write(*root, 0);
    });
    profiler.Reset();
    // A query is also begun just to find its tables.
    if (query.empty() || !(writer.has_run || has_failed) || OpenProfileList() == nullptr) return;
    // The engine does not know whether the user or a timeout has stopped it.
    const bool is_canceled = has_failed && error->Type() == duckdb::ExceptionType::INTERRUPT;
    if (has_failed) query["error"] = is_canceled ? "the query was canceled" : text::RepairUtf8(ToSqlError(*error).message);
    OpenProfileList()->push_back(std::move(query));
  }

 private:
  std::mutex mutex_;
  std::optional<std::set<const ProfilingNode*>> interrupted_;
};

}  // namespace

void AddProfileHook(duckdb::ClientContext& context) { context.registered_state->GetOrCreate<ProfileHook>("tusk_profile"); }

void StartProfiling() { recorded_queries.emplace(); }

boost::json::array StopProfiling() { return std::exchange(recorded_queries, std::nullopt).value_or(boost::json::array()); }

boost::json::array* OpenProfileList() {
  return recorded_queries && recorded_queries->size() < kMaxProfiledQueries ? &*recorded_queries : nullptr;
}

std::string OperatorName(std::string engine_name) {
  while (engine_name.ends_with(' ')) engine_name.pop_back();
  for (const OperatorNames& names : kOperatorNames) {
    if (names.engine == engine_name) return std::string(names.client);
  }
  return engine_name;
}

}  // namespace tusk::sql::engine
