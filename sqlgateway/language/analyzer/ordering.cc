#include "sqlgateway/language/analyzer/ordering.h"

#include <algorithm>
#include <utility>

#include "sqlgateway/language/analyzer/casts.h"
#include "sqlgateway/language/analyzer/expressions.h"
#include "sqlgateway/language/analyzer/repeated_aggregates.h"
#include "sqlgateway/language/dialect/query_extensions.h"

namespace tusk::sql::analyzer {
namespace {

constexpr std::string_view kInvalidColumnReference = "42P10";

Result<std::optional<size_t>> TargetNamedBy(Scope& scope, const Node& node, const std::vector<Column>& targets,
                                            std::string_view clause) {
  std::optional<size_t> found;
  if (Is(&node, PG_QUERY__NODE__NODE_A_CONST)) {
    const PgQuery__AConst& constant = *node.a_const;
    if (constant.val_case != PG_QUERY__A__CONST__VAL_IVAL) {
      if (scope.analysis.has_loose_types) return found;
      return Fail(scope, sqlstate::kSyntaxError, "non-integer constant in " + std::string(clause), constant.location);
    }
    const int position = constant.ival->ival;
    if (position >= 1 && static_cast<size_t>(position) <= targets.size()) return std::optional(static_cast<size_t>(position) - 1);
    return Fail(scope, kInvalidColumnReference,
                std::string(clause) + " position " + std::to_string(position) + " is not in select list", constant.location);
  }
  if (!Is(&node, PG_QUERY__NODE__NODE_COLUMN_REF) || node.column_ref->n_fields != 1) return found;
  const std::string name(dialect::StringOf(node.column_ref->fields[0]));
  if (clause == "GROUP BY" && HasColumn(scope, name)) return found;
  for (size_t i = 0; i < targets.size(); ++i) {
    if (targets[i].name != name) continue;
    if (found && targets[*found].value.sql != targets[i].value.sql)
      return Fail(scope, sqlstate::kAmbiguousColumn, std::string(clause) + " \"" + name + "\" is ambiguous",
                  node.column_ref->location);
    found = found.value_or(i);
  }
  return found;
}

std::optional<size_t> TargetWithText(const std::vector<Column>& targets, const std::string& sql) {
  for (size_t i = 0; i < targets.size(); ++i) {
    if (AreSameExpression(targets[i].value.sql, sql)) return i;
  }
  return std::nullopt;
}

Status ReadDirection(Scope& scope, const PgQuery__SortBy& sort, SortKey* key) {
  key->is_descending = sort.sortby_dir == PG_QUERY__SORT_BY_DIR__SORTBY_DESC;
  if (sort.sortby_dir == PG_QUERY__SORT_BY_DIR__SORTBY_USING) {
    const std::string_view name = dialect::SystemNameOf(List(sort.n_use_op, sort.use_op)).name;
    key->is_descending = name == ">" || name == "~>~";
    if (!key->is_descending && name != "<" && name != "~<~")
      return Fail(scope, sqlstate::kWrongObjectType, "operator " + std::string(name) + " is not a valid ordering operator",
                  sort.location);
  }
  key->direction = key->is_descending ? " DESC" : "";
  if (sort.sortby_nulls == PG_QUERY__SORT_BY_NULLS__SORTBY_NULLS_FIRST) key->direction += " NULLS FIRST";
  if (sort.sortby_nulls == PG_QUERY__SORT_BY_NULLS__SORTBY_NULLS_LAST) key->direction += " NULLS LAST";
  return OkStatus();
}

Status AddKeysOfAllTargets(Scope& scope, const PgQuery__SortBy& sort, std::vector<Column>* targets, std::vector<SortKey>* keys) {
  for (size_t i = 0; i < targets->size(); ++i) {
    Value& target = (*targets)[i].value;
    TUSK_ASSIGN(target, Resolved(scope, std::move(target)));
    keys->push_back({.value = target, .target = i});
    TUSK_TRY(ReadDirection(scope, sort, &keys->back()));
  }
  return OkStatus();
}

// The first row of each group is defined only if the sort keys begin with those of DISTINCT ON, in any order.
Status CheckDistinctOn(Scope& scope, Nodes distinct, const std::vector<SortKey>& order, std::vector<Column>* targets) {
  std::vector<std::string> all, unsorted;
  for (const Node* node : distinct) {
    TUSK_ASSIGN(const SortKey key, AnalyzeKey(scope, *node, targets, "DISTINCT ON"));
    all.push_back(key.value.sql);
  }
  unsorted = all;
  for (const SortKey& key : order) {
    std::erase(unsorted, key.value.sql);
    if (!unsorted.empty() && std::ranges::count(all, key.value.sql) == 0)
      return Fail(scope, kInvalidColumnReference, "SELECT DISTINCT ON expressions must match initial ORDER BY expressions",
                  key.value.location);
  }
  return OkStatus();
}

// Returns an empty text if there is no limit.
Result<std::string> RowCount(Scope& scope, const Node* node, std::string_view clause) {
  if (node == nullptr) return std::string();
  Scope outside{scope.analysis, scope.parent};
  outside.with = scope.with;
  TUSK_ASSIGN(Value count, AnalyzeValue(outside, *node));
  if (count.form == Value::Form::kNull) return std::string();
  if (count.form == Value::Form::kInteger && count.literal.starts_with('-'))
    return Fail(scope, clause == "LIMIT" ? "2201W" : "2201X", std::string(clause) + " must not be negative", count.location);
  if (count.form == Value::Form::kInteger) return count.literal;
  TUSK_ASSIGN(count, CoerceArgument(scope, std::move(count), types::oid::kInt8, clause));
  return count.sql;
}

}  // namespace

Result<SortKey> AnalyzeKey(Scope& scope, const Node& node, std::vector<Column>* targets, std::string_view clause) {
  SortKey key;
  if (targets != nullptr) {
    TUSK_ASSIGN(key.target, TargetNamedBy(scope, node, *targets, clause));
  }
  if (key.target) {
    Value& target = (*targets)[*key.target].value;
    TUSK_ASSIGN(target, Resolved(scope, std::move(target)));
    key.value = target;
    return key;
  }
  TUSK_ASSIGN(key.value, AnalyzeValue(scope, node));
  TUSK_ASSIGN(key.value, Resolved(scope, std::move(key.value)));
  // The engine refuses a bare string as a key.
  if (key.value.form == Value::Form::kString) key.value.sql = "CAST(" + key.value.sql + " AS VARCHAR)";
  if (targets == nullptr) return key;
  key.target = TargetWithText(*targets, key.value.sql);
  if (!key.target && IsVolatile(key.value) && scope.analysis.volatile_aggregates.size() > 1) {
    // The statement's first volatile aggregate has no FILTER, and so other parentheses than its repetitions.
    auto earlier = std::exchange(scope.analysis.volatile_aggregates, {});
    const Result<Value> as_first = AnalyzeValue(scope, node);
    scope.analysis.volatile_aggregates = std::move(earlier);
    if (as_first.ok()) key.target = TargetWithText(*targets, as_first->sql);
  }
  if (key.target) key.value.sql = (*targets)[*key.target].value.sql;
  return key;
}

Result<std::vector<SortKey>> AnalyzeSortKeys(Scope& scope, Nodes items, std::vector<Column>* targets) {
  std::vector<SortKey> keys;
  for (const Node* item : items) {
    if (targets != nullptr && dialect::IsAllColumns(*item->sort_by->node)) {
      TUSK_TRY(AddKeysOfAllTargets(scope, *item->sort_by, targets, &keys));
      continue;
    }
    TUSK_ASSIGN(SortKey key, AnalyzeKey(scope, *item->sort_by->node, targets, "ORDER BY"));
    TUSK_TRY(ReadDirection(scope, *item->sort_by, &key));
    keys.push_back(std::move(key));
  }
  return keys;
}

std::string OrderByText(const std::vector<SortKey>& keys) {
  std::string text;
  for (const SortKey& key : keys) {
    const std::string sorted = SortKeyOf(key.value).sql;
    const bool is_position = key.target && sorted == key.value.sql;
    text += (text.empty() ? " ORDER BY " : ", ") + (is_position ? std::to_string(*key.target + 1) : sorted) + key.direction;
  }
  return text;
}

Result<Ordering> AnalyzeOrderAndLimit(Scope& scope, const PgQuery__SelectStmt& select, std::vector<Column>* targets) {
  TUSK_ASSIGN(std::vector<SortKey> keys, AnalyzeSortKeys(scope, List(select.n_sort_clause, select.sort_clause), targets));
  const bool is_distinct = select.n_distinct_clause > 0 && Is(select.distinct_clause[0], PG_QUERY__NODE__NODE__NOT_SET);
  for (const SortKey& key : keys) {
    if (is_distinct && !key.target && !scope.analysis.has_loose_types)
      return Fail(scope, kInvalidColumnReference, "for SELECT DISTINCT, ORDER BY expressions must appear in select list",
                  key.value.location);
  }
  if (select.n_distinct_clause > 0 && !is_distinct && !scope.analysis.has_loose_types)
    TUSK_TRY(CheckDistinctOn(scope, List(select.n_distinct_clause, select.distinct_clause), keys, targets));
  TUSK_ASSIGN(const std::string offset, RowCount(scope, select.limit_offset, "OFFSET"));
  TUSK_ASSIGN(const std::string limit, RowCount(scope, select.limit_count, "LIMIT"));
  const std::string order = OrderByText(keys), skip = offset.empty() ? "" : " OFFSET " + offset;
  const bool has_ties = select.limit_option == PG_QUERY__LIMIT_OPTION__LIMIT_OPTION_WITH_TIES;
  if (limit.empty() && has_ties) return Fail(scope, "2201W", "row count cannot be null in FETCH FIRST ... WITH TIES clause");
  if (limit.empty()) return Ordering{std::move(keys), order + skip, order, skip};
  const std::string last = offset.empty() ? limit : limit + " + coalesce(CAST(" + offset + " AS BIGINT), 0)";
  if (!has_ties) return Ordering{std::move(keys), order + " LIMIT " + limit + skip, order + " LIMIT " + last, skip};
  if (select.n_distinct_clause > 0 || dialect::QualifyOf(select) != nullptr)
    return Unsupported(scope, "WITH TIES together with DISTINCT or QUALIFY is not supported", -1,
                       "Put the rest of the query into FROM (...).");
  // A window knows no positions.
  std::vector<SortKey> values = keys;
  for (SortKey& key : values) key.target.reset();
  const std::string ranked = " QUALIFY " + limit + " > 0 AND rank() OVER (" + OrderByText(values) + ") <= " + last + order;
  return Ordering{std::move(keys), ranked + skip, ranked, skip};
}

}  // namespace tusk::sql::analyzer
