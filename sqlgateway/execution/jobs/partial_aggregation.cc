#include "sqlgateway/execution/jobs/partial_aggregation.h"

#include <algorithm>
#include <map>
#include <utility>

#include <duckdb/parser/expression/cast_expression.hpp>
#include <duckdb/parser/expression/function_expression.hpp>
#include <duckdb/parser/parser.hpp>
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/engine/functions/range_function.h"
#include "sqlgateway/execution/jobs/range_exchange.h"

namespace tusk::sql::jobs {

namespace {

using ParsedPointer = duckdb::unique_ptr<duckdb::ParsedExpression>;

ParsedPointer ParseGeneratedExpression(const std::string& sql) {
  return std::move(duckdb::Parser::GetBuiltinParser().ParseExpressionList(sql)[0]);
}

// An exported call stands within casts to the type that the plan expects.
ParsedPointer& CallWithinCasts(ParsedPointer& value) {
  if (value->GetExpressionClass() == duckdb::ExpressionClass::CAST)
    return CallWithinCasts(value->Cast<duckdb::CastExpression>().ChildMutable());
  if (value->GetExpressionClass() != duckdb::ExpressionClass::FUNCTION)
    throw duckdb::NotImplementedException("an aggregate that is no call in SQL cannot be divided");
  return value;
}

// The state of these aggregates is as large as their input.
bool KeepsAllValues(const duckdb::BoundAggregateExpression& aggregate) {
  constexpr const char* kNames[] = {"array_agg", "entropy", "group_concat", "histogram",     "list",          "listagg",   "mad",
                                    "median",    "mode",    "quantile",     "quantile_cont", "quantile_disc", "string_agg"};
  return std::ranges::any_of(kNames, [&](const char* name) { return aggregate.Function().GetName() == name; });
}

std::string GroupByClause(const Keys& keys) { return keys.empty() ? "" : FormatSql("GROUP BY {}", RawSql(text::Join(keys))); }

std::string AscendingSortKey(const Keys& columns) {
  Keys terms;
  for (const std::string& column : columns) terms.push_back(FormatSql("tusk_key({}), 'ASC NULLS LAST'", RawSql(column)));
  return engine::SortKeySql(terms);
}

struct NamedValues {
  std::string prefix;
  Keys values{}, names{};

  // Returns the name of the new column.
  std::string Add(std::string value) {
    values.push_back(std::move(value));
    names.push_back(prefix + std::to_string(names.size()));
    return names.back();
  }
};

class AggregationSteps {
 public:
  AggregationSteps(FragmentBuilder& builder, const Aggregation& aggregation) : builder_(builder), aggregation_(aggregation) {
    for (const duckdb::Expression* group : aggregation.groups)
      groups_.Add(builder.Export(*group, aggregation.fields)->ToString());
    group_keys_ = groups_.names;
    results_ = groups_.names;
    results_.resize(groups_.names.size() + aggregation.calls.size());
    // The calls that need values come first, because the others must know whether rows are copied.
    for (const bool needs_values : {true, false}) {
      for (size_t i = 0; i < aggregation.calls.size(); ++i) {
        const AggregateCall& call = aggregation.calls[i];
        if (needs_values != (call.percentile || call.aggregate->IsDistinct())) continue;
        results_[groups_.names.size() + i] = call.percentile ? AddPercentile(call) : AddAggregate(*call.aggregate);
      }
    }
    for (const auto& arguments : aggregation.grouping_functions) results_.push_back(GroupingFunction(arguments));
  }

  Dataset Build(const Dataset& input) {
    Dataset rows = ReduceToStates(input);
    if (!aggregation_.grouping_sets.empty()) rows = ExpandGroupingSets(rows);
    if (!value_sets_.empty()) rows = AggregateValues(rows);
    bool has_total = group_keys_.empty();
    for (size_t set = 0; set < aggregation_.grouping_sets.size(); ++set) {
      if (!aggregation_.grouping_sets[set].empty()) continue;
      // The empty set has a row even if the input has none.
      rows.query = FormatSql("SELECT * FROM {} UNION ALL BY NAME SELECT {} AS set_id", RawSql(rows.From()), set);
      has_total = true;
    }
    rows = group_keys_.empty() ? builder_.Gather(rows) : builder_.ShuffleByHash(rows, group_keys_);
    if (has_total && keeps_all_values_) rows.sources.bottlenecks.insert("aggregate that needs all values");
    return rows.Select(results_, AllColumns(results_.size()), GroupByClause(group_keys_));
  }

 private:
  // The columns for one list of arguments with one filter. Each input row is copied once for each value set. In that copy `flag`
  // is true if the row passes the filter, and the columns of all other value sets are NULL.
  struct ValueSet {
    std::string flag;
    Keys columns;
  };

  const ValueSet& ValueSetOf(const Keys& arguments, const std::string& filter) {
    const auto [entry, is_new] = value_sets_.try_emplace({arguments, filter});
    ValueSet& set = entry->second;
    if (!is_new) return set;
    const Sql condition = RawSql(FormatSql("copy_id = {} AND {}", flags_.names.size(), RawSql(filter)));
    set.flag = flags_.Add(FormatSql("coalesce({}, false)", condition));
    for (const std::string& argument : arguments)
      set.columns.push_back(arguments_.Add(FormatSql("CASE WHEN {} THEN {} END", condition, RawSql(argument))));
    return set;
  }

  static std::string FilterOf(const duckdb::FunctionExpression& call) {
    return call.Filter() ? FormatSql("({})", RawSql(call.Filter()->ToString())) : "true";
  }

  // Makes a DISTINCT call read a value set. Constants stay, because some functions require them.
  void ReadValueSet(duckdb::FunctionExpression& call) {
    std::vector<ParsedPointer*> places;
    Keys arguments;
    for (duckdb::FunctionArgument& argument : call.GetArgumentsMutable()) {
      if (argument.GetExpression().IsScalar()) continue;
      places.push_back(&argument.GetExpressionMutable());
      arguments.push_back(argument.GetExpression().ToString());
    }
    const ValueSet& set = ValueSetOf(arguments, FilterOf(call));
    for (size_t i = 0; i < places.size(); ++i) *places[i] = ParseGeneratedExpression(set.columns[i]);
    call.FilterMutable() = ParseGeneratedExpression(set.flag);
    call.DistinctMutable() = false;
  }

  // This and AddPercentile return the SQL of the result in the last step.
  std::string AddAggregate(const duckdb::BoundAggregateExpression& aggregate) {
    keeps_all_values_ = keeps_all_values_ || KeepsAllValues(aggregate);
    ParsedPointer result = builder_.Export(aggregate, aggregation_.fields);
    ParsedPointer& place = CallWithinCasts(result);
    auto& call = place->Cast<duckdb::FunctionExpression>();
    // Where the optimizer has pushed an aggregate below a join, the plan itself combines and finalizes the states.
    const bool yields_state = call.ExportState() || call.FunctionName() == "combine_aggr";
    if (!yields_state) call.ExportStateMutable() = true;
    if (aggregate.IsDistinct()) {
      ReadValueSet(call);
    } else if (value_sets_.size() > 1) {
      call.FilterMutable() = ParseGeneratedExpression(FormatSql("copy_id = 0 AND {}", RawSql(FilterOf(call))));
    }
    const std::string state = (aggregate.IsDistinct() ? value_states_ : states_).Add(call.ToString());
    const std::string merged = FormatSql("combine_aggr({})", RawSql(state));
    place = ParseGeneratedExpression(yields_state ? merged : FormatSql("finalize({})", RawSql(merged)));
    return result->ToString();
  }

  std::string AddPercentile(const AggregateCall& call) {
    const Percentile& percentile = *call.percentile;
    ParsedPointer exported = builder_.Export(*call.aggregate, aggregation_.fields);
    const auto& list = CallWithinCasts(exported)->Cast<duckdb::FunctionExpression>();
    const std::string argument = list.GetArguments()[0].GetExpression().ToString();
    Keys values{argument};
    // An enum is held as its label, but sorted by its position.
    if (const auto& order = call.aggregate->GetOrderBys(); order && !percentile.is_continuous) {
      std::string key = builder_.Export(*order->orders[0].expression, aggregation_.fields)->ToString();
      if (key != argument) values.insert(values.begin(), std::move(key));
    }
    const ValueSet& set = ValueSetOf(values, FormatSql("{} AND ({}) IS NOT NULL", RawSql(FilterOf(list)), RawSql(argument)));
    if (weight_.empty()) weight_ = FormatSql("finalize({})", RawSql(states_.Add("count(*) EXPORT_STATE")));
    // Returns `value` of the row that covers a position of its group, counted from 0.
    const auto pick = [&](const std::string& value, std::string position) {
      if (percentile.is_descending) position = FormatSql("group_rows - 1 - ({})", RawSql(position));
      const std::string column =
          value_states_.Add(FormatSql("any_value({}) FILTER (WHERE {} AND {} - rows_before BETWEEN 0 AND {} - 1)", RawSql(value),
                                      RawSql(set.flag), RawSql(position), RawSql(weight_)));
      return FormatSql("any_value({})", RawSql(column));
    };
    const Sql fraction = RawSql(percentile.fraction);
    if (!percentile.is_continuous)
      return pick(set.columns.back(), FormatSql("tusk_percentile_subscript({}, group_rows) - 1", fraction));
    const Sql position = RawSql(FormatSql("tusk_percentile_position({}, group_rows)", fraction));
    const std::string below = FormatSql("CAST(floor({}) AS BIGINT)", position);
    const std::string lower = pick(set.columns[0], below);
    const std::string upper = pick(set.columns[0], FormatSql("CAST(ceil({}) AS BIGINT)", position));
    const std::string share = pick(FormatSql("{} - floor({})", position, position), below);
    return FormatSql("tusk_percentile_cont([{}, {}], {}, {})", RawSql(lower), RawSql(upper), RawSql(share),
                     RawSql(percentile.is_descending ? "true" : "false"));
  }

  // grouping() has a bit for each argument, which is 1 in the sets that lack it.
  std::string GroupingFunction(const std::vector<size_t>& arguments) const {
    Keys masks;
    for (const std::set<size_t>& set : aggregation_.grouping_sets) {
      uint64_t mask = 0;
      for (const size_t group : arguments) mask = mask * 2 + (set.contains(group) ? 0 : 1);
      masks.push_back(std::to_string(mask));
    }
    return FormatSql("CAST([{}][set_id + 1] AS BIGINT)", RawSql(text::Join(masks)));
  }

  Keys AllKeys() const { return Concatenated(Concatenated(group_keys_, flags_.names), arguments_.names); }

  Dataset ReduceToStates(Dataset rows) const {
    if (value_sets_.size() == 1) rows = rows.Append({"0"}, {"copy_id"});
    if (value_sets_.size() > 1)
      rows = rows.Append({"copy_id"}, {"copy_id"}, FormatSql("CROSS JOIN range({}) AS copies(copy_id)", value_sets_.size()));
    const Keys keys = AllKeys();
    if (!keys.empty()) rows = rows.Append(Concatenated(Concatenated(groups_.values, flags_.values), arguments_.values), keys);
    return rows.Select(Concatenated(keys, states_.values), Concatenated(keys, states_.names), GroupByClause(keys));
  }

  Dataset MergeStates(const Dataset& rows, const Keys& keys, const NamedValues& further = {}) const {
    Keys values = keys;
    for (const std::string& state : states_.names) values.push_back(FormatSql("combine_aggr({})", RawSql(state)));
    return rows.Select(Concatenated(values, further.values), Concatenated(Concatenated(keys, states_.names), further.names),
                       GroupByClause(keys));
  }

  Dataset ExpandGroupingSets(const Dataset& rows) {
    const Keys names = Concatenated(rows.columns, {"set_id"});
    Keys values = names;
    for (size_t group = 0; group < groups_.names.size(); ++group)
      values[group] = FormatSql("CASE WHEN {} = 0 THEN {} END", RawSql(GroupingFunction({group})), RawSql(names[group]));
    group_keys_.push_back("set_id");
    const std::string sets = FormatSql("CROSS JOIN range({}) AS s(set_id)", aggregation_.grouping_sets.size());
    return MergeStates(rows.Select(values, names, sets), AllKeys());
  }

  Dataset AggregateValues(Dataset rows) const {
    const Keys keys = AllKeys();
    rows = MergeStates(builder_.ShuffleByHash(rows, keys), keys);
    if (!weight_.empty()) {
      const std::string sort_key = AscendingSortKey(keys), group_key = AscendingSortKey(Concatenated(group_keys_, flags_.names));
      rows = AppendGroupPositions(builder_, ShuffleByRange(builder_, rows, sort_key), group_key, sort_key, weight_);
    }
    return MergeStates(rows, group_keys_, value_states_);
  }

  FragmentBuilder& builder_;
  const Aggregation& aggregation_;
  NamedValues groups_{"g"}, flags_{"f"}, arguments_{"a"};
  // The first are computed in step 1, and the second in step 3.
  NamedValues states_{"s"}, value_states_{"v"};
  std::map<std::pair<Keys, std::string>, ValueSet> value_sets_;
  Keys group_keys_, results_;
  // SQL for how often a value has occurred. It is empty unless there is a percentile.
  std::string weight_;
  bool keeps_all_values_ = false;
};

}  // namespace

bool HasMergeableState(const duckdb::BoundAggregateExpression& aggregate) {
  if (aggregate.GetOrderBys()) return false;
  return aggregate.Function().HasGetStateTypeCallback() || aggregate.Function().GetName() == "combine_aggr";
}

Dataset AggregateInSteps(FragmentBuilder& builder, const Dataset& rows, const Aggregation& aggregation) {
  return AggregationSteps(builder, aggregation).Build(rows);
}

}  // namespace tusk::sql::jobs
