// Plans GROUP BY and DISTINCT. The state has a row for each group: its keys k0, k1 ..., its number of rows n, and the partial
// aggregates a0, a1 ..., whose arguments are the columns v0, v1 ... of the rows.
#include <algorithm>
#include <map>
#include <utility>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/language/dialect/references.h"
#include "sqlgateway/language/dialect/writer.h"
#include "sqlgateway/views/group_keys.h"
#include "sqlgateway/views/stage_plans.h"

namespace tusk::sql::views {
namespace {

// What the removal of a value does to a partial aggregate.
enum class Removal : uint8_t { kSubtracts, kStaleIfExtreme, kStale };

struct PartialAggregate {
  std::string function{}, value{};
  // The function that merges it. The merged value is cast to `type`, unless that is empty.
  std::string merge{}, type{};
  Removal removal = Removal::kStale;
  // A variance is merged with the help of the columns that have the sum and the count of its values.
  std::string sum{}, count{};

  std::string call() const { return function + "(" + value + ")"; }
};

std::string KeyColumn(size_t index) { return "k" + std::to_string(index); }
std::string PartialColumn(size_t index) { return "a" + std::to_string(index); }

// Source: Chan, Golub and LeVeque, "Algorithms for computing the sample variance", The American Statistician 1983.
std::string MergedVariance(const PartialAggregate& partial, const std::string& column) {
  return "sum(" + partial.count + " * (" + column + " + power(" + partial.sum + " / nullif(" + partial.count + ", 0) - " +
         column + "_mean, 2))) / nullif(sum(" + partial.count + "), 0)";
}

std::string StatesWithMeans(const std::vector<std::string>& keys, const std::vector<PartialAggregate>& partials) {
  const std::string over = ") OVER (" + (keys.empty() ? "" : "PARTITION BY " + text::Join(keys)) + ")";
  std::string means;
  for (size_t i = 0; i < partials.size(); ++i) {
    if (!partials[i].sum.empty())
      means += ", sum(" + partials[i].sum + over + " / nullif(sum(" + partials[i].count + over + ", 0) AS " + PartialColumn(i) +
               "_mean";
  }
  return means.empty() ? kStatesName : "(SELECT *" + means + " FROM " + kStatesName + ") AS states";
}

std::string MergedAggregates(const std::vector<PartialAggregate>& partials) {
  std::string list = "CAST(sum(n) AS bigint) AS n";
  for (size_t i = 0; i < partials.size(); ++i) {
    const std::string merged = partials[i].sum.empty() ? partials[i].merge + "(" + PartialColumn(i) + ")"
                                                       : MergedVariance(partials[i], PartialColumn(i));
    list += ", " + (partials[i].type.empty() ? merged : "CAST(" + merged + " AS " + partials[i].type + ")") + " AS " +
            PartialColumn(i);
  }
  return list;
}

// Without keys the state has one row, also if there are no rows.
KeyedPlan PlanGroups(size_t key_count, const std::vector<PartialAggregate>& partials) {
  KeyedPlan plan{.keys = NumberedColumns(key_count, "k")};
  const std::string select = "SELECT " + (plan.keys.empty() ? "" : text::Join(plan.keys) + ", ");
  const std::string group_by = plan.keys.empty() ? "" : " GROUP BY " + text::Join(plan.keys);
  plan.is_rewritable = std::ranges::all_of(partials, [](const PartialAggregate& partial) { return partial.sum.empty(); });
  plan.partial = select + "count(*) AS n";
  plan.retraction = select + "- count(*) AS n";
  for (size_t i = 0; i < partials.size(); ++i) {
    const PartialAggregate& partial = partials[i];
    const std::string column = PartialColumn(i);
    const bool subtracts = partial.removal == Removal::kSubtracts;
    plan.partial += ", " + partial.call() + " AS " + column;
    plan.retraction += (subtracts ? ", - " + partial.call() : ", " + partial.call() + " FILTER (WHERE false)") + " AS " + column;
    if (subtracts) continue;
    plan.staleness += (plan.staleness.empty() ? "b." : " OR b.") + partial.value +
                      (partial.removal == Removal::kStaleIfExtreme ? " = a." + column : " IS NOT NULL");
  }
  for (std::string* text : {&plan.partial, &plan.retraction}) *text += std::string(" FROM ") + kRowsName + group_by;
  plan.merge = select + MergedAggregates(partials) + " FROM " + StatesWithMeans(plan.keys, partials) + group_by +
               (plan.keys.empty() ? "" : " HAVING sum(n) > 0");
  return plan;
}

bool IsWindowColumn(const std::string& name) { return name == "window_start" || name == "window_end" || name == "window_time"; }

class AggregatePlanner {
 public:
  AggregatePlanner(const GroupKeys& group, const Select& select, const dialect::WindowCall* session)
      : group_(group), select_(select), session_(session), keys_(group.expressions()) {}

  Result<Stage> Plan(const Clauses& clauses) {
    for (const Node* call : clauses.aggregates) {
      TUSK_ASSIGN(finals_[call], AddAggregate(*call));
    }
    Stage stage{.keyed = PlanGroups(keys_.size(), partials_)};
    std::vector<std::string> columns{"true AS present"};
    for (size_t i = 0; i < keys_.size(); ++i) {
      columns.push_back(TextOf(*keys_[i]) + " AS " + KeyColumn(i));
      if (ColumnNameIn(*keys_[i]) == "window_start") stage.keyed.window_start = KeyColumn(i);
      if (ColumnNameIn(*keys_[i]) == "window_end") stage.keyed.window_end = KeyColumn(i);
    }
    for (size_t i = 0; i < values_.size(); ++i) columns.push_back(values_[i] + " AS v" + std::to_string(i));
    if (session_ != nullptr) TUSK_TRY(PlanSessions(&stage.keyed));
    stage.rows =
        "SELECT " + text::Join(columns) + (session_ != nullptr ? SessionsOfOneRow() : FromText(select_)) + WhereText(select_);
    TUSK_ASSIGN(stage.keyed.result, ResultText());
    return stage;
  }

 private:
  std::string AddValue(const std::string& text) {
    const auto index = static_cast<size_t>(std::ranges::find(values_, text) - values_.begin());
    if (index == values_.size()) values_.push_back(text);
    return "v" + std::to_string(index);
  }

  std::string AddPartial(PartialAggregate partial) {
    const auto index =
        static_cast<size_t>(std::ranges::find(partials_, partial.call(), &PartialAggregate::call) - partials_.begin());
    if (index == partials_.size()) partials_.push_back(std::move(partial));
    return PartialColumn(index);
  }

  std::string AddCount(const std::string& value) {
    return AddPartial({"count", AddValue(value), "sum", "bigint", Removal::kSubtracts});
  }

  // Returns the expression that computes the aggregate from the state.
  Result<std::string> AddAggregate(const Node& node) {
    const PgQuery__FuncCall& call = *node.func_call;
    const std::string name = FunctionNameOf(call);
    const bool is_spread = name.starts_with("stddev") || name.starts_with("var");
    if (!IsMergeable(call) || NeedsDistinctValues(call) || (is_spread && session_ != nullptr))
      return CannotMaintain("the aggregate " + TextOf(node) + " needs all rows of its group");
    if (call.n_args == 0 && call.agg_filter == nullptr) return std::string("n");
    const std::string value = FilteredArgumentOf(call);
    if (name == "min" || name == "max") return AddPartial({name, AddValue(value), name, "", Removal::kStaleIfExtreme});
    if (name.starts_with("bit_")) return AddPartial({name, AddValue(value), name, "", Removal::kStale});
    if (name == "count") return AddCount(value);
    if (name != "sum" && name != "avg" && !is_spread) {
      // The boolean aggregates are kept as counts, from which a removed row can be subtracted.
      const std::string known = AddCount(value), holding = AddCount("CASE WHEN " + value + " THEN true END");
      return "CASE WHEN " + known + " > 0 THEN " + holding + (name == "bool_or" ? " > 0" : " = " + known) + " END";
    }

    TUSK_ASSIGN(const types::Type type, group_.TypeOf(TextOf(*call.args[0])));
    // Subtraction would leave rounding errors or NaN in floats, and too many decimals in a numeric without a scale.
    const bool is_exact =
        type.Is(types::oid::kInt2) || type.Is(types::oid::kInt4) || type.Is(types::oid::kInt8) ||
        (type.Is(types::oid::kNumeric) && type.modifier >= 0 && types::EngineTypeOf(type).starts_with("DECIMAL"));
    const std::string summand = type.Is(types::oid::kFloat4) ? "CAST(" + value + " AS double precision)" : value;
    TUSK_ASSIGN(const types::Type sum_type, group_.TypeOf("sum(" + summand + ")"));
    TUSK_ASSIGN(const types::Type result_type, group_.TypeOf(TextOf(node)));
    const std::string sum = AddPartial(
        {"sum", AddValue(summand), "sum", types::DisplayName(sum_type), is_exact ? Removal::kSubtracts : Removal::kStale});
    const std::string count = AddCount(summand);
    if (is_spread && result_type.Is(types::oid::kNumeric)) return AddExactSpread(name, summand, sum, count, is_exact);
    if (is_spread) return AddSpreadOfFloats(name, summand, sum, count);
    return "CASE WHEN " + count + " > 0 THEN CAST(" + sum + " AS " + types::DisplayName(result_type) + ")" +
           (name == "avg" ? " / " + count : "") + " END";
  }

  static std::string DivisorOf(const std::string& spread, const std::string& count) {
    return spread.ends_with("_pop") ? count : "(" + count + " - 1)";
  }

  // As in PostgreSQL, a standard deviation has as many decimals as its variance.
  std::string AddExactSpread(const std::string& name, const std::string& value, const std::string& sum, const std::string& count,
                             bool subtracts) {
    // A numeric that is read from a text has no limit of 38 digits.
    const auto wide = [](const std::string& number) { return "CAST(CAST(" + number + " AS text) AS numeric)"; };
    const std::string squares = AddPartial({"sum", AddValue(wide(value) + " * " + wide(value)), "sum", "numeric",
                                            subtracts ? Removal::kSubtracts : Removal::kStale});
    const std::string variance = "(" + count + " * " + squares + " - " + wide(sum) + " * " + wide(sum) + ") / nullif(" +
                                 wide(count) + " * " + DivisorOf(name, count) + ", 0)";
    if (name.starts_with("var")) return variance;
    const std::string scale = "coalesce(scale(" + variance + "), 0)";
    return Inexact("round(sqrt(round(" + variance + ", 2 * " + scale + " + 20)), " + scale + ")");
  }

  std::string AddSpreadOfFloats(const std::string& name, const std::string& value, const std::string& sum,
                                const std::string& count) {
    const std::string divisor = DivisorOf(name, count);
    const std::string variance = AddPartial({"var_pop", AddValue(value), "", "double precision", Removal::kStale, sum, count}) +
                                 " * " + count + " / " + divisor;
    return "CASE WHEN " + divisor + " > 0 THEN " + (name.starts_with("var") ? variance : "sqrt(" + variance + ")") + " END";
  }

  std::optional<std::string> ReplaceByState(const Node& node, Status* refusal) {
    if (const auto aggregate = finals_.find(&node); aggregate != finals_.end()) return "(" + aggregate->second + ")";
    if (const std::optional<size_t> key = group_.Find(node)) return KeyColumn(*key);
    if (node.node_case == PG_QUERY__NODE__NODE_COLUMN_REF || node.node_case == PG_QUERY__NODE__NODE_SUB_LINK)
      *refusal = CannotMaintain(TextOf(node) + " is neither in GROUP BY nor in an aggregate", "List each column in GROUP BY.");
    return std::nullopt;
  }

  Result<std::string> ResultText() {
    Status refusal;
    const Replace replace = [&](const Node& node) { return ReplaceByState(node, &refusal); };
    std::vector<std::string> columns;
    for (const Node* node : dialect::List(select_.n_target_list, select_.target_list)) {
      const PgQuery__ResTarget& target = *node->res_target;
      const std::string name = target.name[0] != '\0' ? std::string(target.name) : dialect::ColumnNameOf(*target.val);
      columns.push_back(FormatSql("{} AS {}", RawSql(TextOf(*target.val, replace)), dialect::ShortSqlName(name)));
    }
    const std::string having = select_.having_clause == nullptr ? "" : " WHERE " + TextOf(*select_.having_clause, replace);
    if (!refusal.ok()) return refusal;
    return "SELECT " + text::Join(columns) + " FROM " + kStateName + having;
  }

  // Each row begins as a session of its own.
  std::string SessionsOfOneRow() const {
    const PgQuery__Alias* const alias = select_.from_clause[0]->range_function->alias;
    const Sql time = dialect::ShortSqlName(session_->time);
    return FormatSql(
        " FROM (SELECT *, {} AS window_start, {} + {} AS window_end, {} + {} AS window_time FROM {} AS timed WHERE {} IS NOT "
        "NULL) AS {}",
        time, time, RawSql(dialect::IntervalText(session_->size_us)), time,
        RawSql(dialect::IntervalText(session_->size_us - 1000)), RawSql(WindowSourceText(*session_)), time,
        dialect::ShortSqlName(alias != nullptr ? alias->aliasname : "session"));
  }

  Status CheckSessions(const KeyedPlan& plan) const {
    const PgQuery__Alias* const alias = select_.from_clause[0]->range_function->alias;
    if (alias != nullptr && alias->n_colnames > 0) return CannotMaintain("it renames the columns of SESSION");
    if (select_.where_clause != nullptr)
      return CannotMaintain("it has WHERE after SESSION",
                            "Filter in a subquery that is the first argument of SESSION, or in HAVING.");
    std::set<std::string> grouped;
    for (const Node* key : keys_) {
      if (!IsWindowColumn(ColumnNameIn(*key))) grouped.insert(ColumnNameIn(*key));
    }
    if (plan.window_start.empty() || plan.window_end.empty() ||
        grouped != std::set<std::string>(session_->keys.begin(), session_->keys.end()))
      return CannotMaintain("it does not group by exactly window_start, window_end and the columns of SESSION's PARTITION BY");
    for (const std::string& value : values_) {
      for (const dialect::Reference& reference : dialect::ReferencesInExpression(value)) {
        if (reference.kind == dialect::Reference::Kind::kColumn && IsWindowColumn(reference.name.name))
          return CannotMaintain("an aggregate reads " + reference.name.name + ", which changes when sessions merge");
      }
    }
    return OkStatus();
  }

  // A session begins where no earlier one of its key reaches.
  Status PlanSessions(KeyedPlan* plan) const {
    TUSK_TRY(CheckSessions(*plan));
    plan->has_sessions = true;
    plan->retraction.clear();
    plan->staleness = "true";
    plan->keys.clear();
    std::vector<std::string> columns;
    for (size_t i = 0; i < keys_.size(); ++i) {
      const std::string name = ColumnNameIn(*keys_[i]), column = KeyColumn(i);
      if (!IsWindowColumn(name)) plan->keys.push_back(column);
      columns.push_back(!IsWindowColumn(name) ? column : (name == "window_start" ? "min(" : "max(") + column + ") AS " + column);
    }
    const std::string keys = text::Join(plan->keys);
    const std::string in_order = " OVER (" + (keys.empty() ? "" : "PARTITION BY " + keys) + " ORDER BY " + plan->window_start;
    const std::string marked = "SELECT *, " + plan->window_start + " > max(" + plan->window_end + ")" + in_order +
                               " ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS begins FROM " + kStatesName;
    const std::string numbered =
        "SELECT *, count(*) FILTER (WHERE begins)" + in_order + ") AS session_number FROM (" + marked + ") AS marked";
    plan->merge = "SELECT " + text::Join(columns) + ", " + MergedAggregates(partials_) + " FROM (" + numbered +
                  ") AS numbered GROUP BY " + (keys.empty() ? "" : keys + ", ") + "session_number";
    return OkStatus();
  }

  const GroupKeys& group_;
  const Select& select_;
  const dialect::WindowCall* const session_;
  const std::vector<const Node*>& keys_;
  std::vector<std::string> values_;
  std::vector<PartialAggregate> partials_;
  std::map<const Node*, std::string> finals_;
};

}  // namespace

Result<Stage> PlanAggregates(ViewQueries& queries, const Select& select, const Clauses& clauses,
                             const dialect::WindowCall* session) {
  TUSK_ASSIGN(const GroupKeys keys, GroupKeys::Of(queries, select));
  return AggregatePlanner(keys, select, session).Plan(clauses);
}

Result<Stage> PlanDistinct(ViewQueries& queries, const Select& select) {
  Select all = select;
  all.n_distinct_clause = 0;
  const std::string text = TextOf(all);
  TUSK_ASSIGN(const Relation relation, queries.Analyze(text));
  Stage stage{.keyed = PlanGroups(relation.columns.size(), {})};
  stage.rows = "SELECT * FROM (" + text + ") AS selected(" + text::Join(stage.keyed.keys) + ")";
  stage.keyed.result = "SELECT " + WithNamesOf(relation, stage.keyed.keys) + " FROM " + kStateName;
  return stage;
}

}  // namespace tusk::sql::views
