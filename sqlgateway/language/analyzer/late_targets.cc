#include "sqlgateway/language/analyzer/late_targets.h"

#include <algorithm>
#include <map>
#include <utility>

#include "sqlgateway/language/analyzer/calls.h"
#include "sqlgateway/language/analyzer/expressions.h"

namespace tusk::sql::analyzer {
namespace {

// For each column that the outer query may read, its text in the inner query.
using InnerTexts = std::map<std::string, std::string>;

// Returns the name under which the outer query reads an expression of the inner query.
std::string PassedOn(const std::string& sql, const std::string& alias, InnerTexts* inner) {
  std::string outer = alias + ".input" + std::to_string(inner->size());
  (*inner)[outer] = sql;
  return outer;
}

std::vector<Range> RangesSeenFromOutside(std::vector<Range> ranges, const std::string& alias, InnerTexts* inner) {
  for (Range& range : ranges) {
    for (Column& column : range.columns) column.value = Renamed(column.value, PassedOn(column.value.sql, alias, inner));
    if (!range.mark.empty()) range.mark = PassedOn(range.mark, alias, inner);
  }
  return ranges;
}

bool IsComputedOverRows(const Node& node) {
  if (Is(&node, PG_QUERY__NODE__NODE_GROUPING_FUNC)) return true;
  return Is(&node, PG_QUERY__NODE__NODE_FUNC_CALL) && (node.func_call->over != nullptr || IsAggregateCall(*node.func_call));
}

struct LateTarget {
  Value value{};
  // The outer query's names for the columns of the inner FROM that it reads, and for its aggregates, windows and group keys.
  std::vector<std::string> columns{}, results{};
};

// Returns the value of an expression that only the inner query can compute. `inner` is a copy of that query's scope.
std::optional<Value> ValueOfInnerQuery(Scope& inner, const Node& node, const std::vector<std::string>& groups) {
  const bool is_over_rows = IsComputedOverRows(node);
  if (!is_over_rows && groups.empty()) return std::nullopt;
  const Result<Value> value = AnalyzeValue(inner, node);
  if (!value.ok()) return std::nullopt;
  const bool is_key = !value->is_constant && std::ranges::count(groups, value->sql) > 0;
  return is_over_rows || is_key ? std::optional(*value) : std::nullopt;
}

// Analyzes a target again, for the outer query. Returns nothing if a part of it can be neither moved nor passed on.
std::optional<LateTarget> AnalyzeLateTarget(const Scope& scope, const Node& syntax, const std::vector<Range>& ranges,
                                            const std::vector<std::string>& groups, const std::string& alias, InnerTexts* texts) {
  LateTarget late;
  Scope inner = scope, outer = scope;
  outer.ranges = ranges;
  outer.has_aggregate = false;
  ColumnUses& uses = outer.uses.emplace();
  outer.computed_earlier = [&](const Node& node) -> std::optional<Value> {
    const std::optional<Value> value = ValueOfInnerQuery(inner, node, groups);
    if (!value) return std::nullopt;
    return Renamed(*value, late.results.emplace_back(PassedOn(value->sql, alias, texts)));
  };
  Result<Value> value = AnalyzeValue(outer, syntax);
  // An empty name is a column within a call that may be an aggregate.
  if (!value.ok() || outer.has_aggregate || std::ranges::count(uses.columns, "") > 0) return std::nullopt;
  for (const char* const word : {" OVER ", "unnest(", "GROUPING("}) {
    if (value->sql.find(word) != std::string::npos) return std::nullopt;
  }
  late.value = std::move(*value);
  late.columns = std::move(uses.columns);
  return late;
}

}  // namespace

Result<std::optional<Select>> WithLateTargets(Scope& scope, const Select& query, const std::vector<const Node*>& syntax,
                                              const Ordering& ordering, const std::vector<std::string>& groups) {
  const auto is_group = [&](const std::string& sql) { return std::ranges::count(groups, sql) > 0; };
  std::vector<size_t> candidates;
  for (size_t i = 0; i < query.targets.size(); ++i) {
    const Value& value = query.targets[i].value;
    if (syntax[i] == nullptr || value.is_unknown() || !IsVolatile(value) || is_group(value.sql)) continue;
    if (std::ranges::none_of(ordering.keys, [&](const SortKey& key) { return key.target == i; })) candidates.push_back(i);
  }
  if (candidates.empty() || ordering.sql.empty()) return std::optional<Select>();

  const std::string alias = NewEngineAlias(scope, "sorted");
  InnerTexts inner_texts, needed;
  const std::vector<Range> ranges = RangesSeenFromOutside(scope.ranges, alias, &inner_texts);
  Select outer{"SELECT ", "", query.targets};
  std::vector<Column> inner = query.targets;
  std::vector<std::string> names;
  for (size_t i = 0; i < inner.size(); ++i) {
    names.push_back("output" + std::to_string(i));
    if (inner[i].value.is_unknown()) {
      inner[i].value.sql = "NULL";
    } else {
      outer.targets[i].value = Renamed(inner[i].value, alias + "." + names[i]);
    }
  }
  const auto is_available = [&](const std::string& column) {
    return inner_texts.contains(column) && ((groups.empty() && !scope.has_aggregate) || is_group(inner_texts.at(column)));
  };
  bool has_moved = false;
  for (const size_t i : candidates) {
    std::optional<LateTarget> late = AnalyzeLateTarget(scope, *syntax[i], ranges, groups, alias, &inner_texts);
    if (!late || !std::ranges::all_of(late->columns, is_available)) {
      if (inner[i].value.sql.find("nextval(") == std::string::npos) continue;
      return Unsupported(scope, "nextval cannot be evaluated after ORDER BY and LIMIT in this item of the select list", -1,
                         "Give nextval an item of its own, or compute the rest of the item in a subquery in FROM.");
    }
    for (const std::string& column : late->columns) needed[column] = inner_texts.at(column);
    for (const std::string& result : late->results) needed[result] = inner_texts.at(result);
    outer.targets[i].value = std::move(late->value);
    inner[i].value.sql = "NULL";
    has_moved = true;
  }
  if (!has_moved) return std::optional<Select>();
  for (const auto& [column, sql] : needed) {
    names.push_back(column.substr(alias.size() + 1));
    inner.push_back({"", {sql}});
  }
  // OFFSET 0 makes one thread read the sorted rows. The rows that the query's own OFFSET skips are evaluated, as in PostgreSQL.
  outer.tail = " FROM (SELECT * FROM (" + query.head + PrintTargets(inner, names) + query.tail + ordering.with_skipped_rows +
               ") OFFSET 0) AS " + alias + ordering.offset;
  return std::optional(std::move(outer));
}

}  // namespace tusk::sql::analyzer
