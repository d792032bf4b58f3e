// Set-returning functions in a select list. The engine cannot nest them, so the outer one is applied to each element of the inner
// one's list.
#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/language/analyzer/calls.h"

namespace tusk::sql::analyzer {
namespace {

std::string SetElementName(const std::string& list) { return "k_set" + std::to_string(list.size()); }

// PostgreSQL expands the sets of each level of nesting side by side.
Status SetBesideNestedSet(const Scope& scope, int location) {
  return Unsupported(scope, "nested set-returning functions are not supported beside another set-returning function", location,
                     "Move the inner function into FROM.");
}

}  // namespace

Result<Value> AnalyzeSetCall(Scope& scope, const PgQuery__FuncCall& syntax) {
  std::string inner;
  std::string* const enclosing = std::exchange(scope.sets.argument, &inner);
  Result<Call> call = PrepareCall(scope, syntax);
  scope.sets.argument = enclosing;
  TUSK_TRY(call.status());
  TUSK_ASSIGN(CallResult result, ResolveCall(scope, std::move(*call)));
  if (inner.empty() && !result.is_set) return std::move(result.value);
  if (!inner.empty()) {
    scope.sets.has_nested = true;
    result.value.sql = FormatSql("{}(list_transform({}, lambda {}: {}))", RawSql(result.is_set ? "flatten" : ""), RawSql(inner),
                                 RawSql(SetElementName(inner)), RawSql(result.value.sql));
  }
  return ElementOfSet(scope, result.value, syntax.location);
}

Status NoteVolatileQuery(Scope& scope, int location) {
  // An argument is evaluated once for the whole set.
  if (scope.sets.argument != nullptr) return OkStatus();
  scope.sets.has_volatile_query = true;
  if (scope.sets.expanded.empty()) return OkStatus();
  return Unsupported(scope, "a function that runs a volatile query is not supported beside a set-returning function", location,
                     "Move the set-returning function into FROM.");
}

Result<Value> ElementOfSet(Scope& scope, const Value& set, int location) {
  SetCalls& sets = scope.sets;
  if (sets.argument != nullptr) {
    if (!sets.argument->empty()) return SetBesideNestedSet(scope, location);
    *sets.argument = set.sql;
    return Renamed(set, SetElementName(set.sql));
  }
  if (std::ranges::count(sets.expanded, set.sql) == 0) sets.expanded.push_back(set.sql);
  if (sets.has_nested && sets.expanded.size() > 1) return SetBesideNestedSet(scope, location);
  if (sets.has_volatile_query) TUSK_TRY(NoteVolatileQuery(scope, location));
  return Renamed(set, FormatSql("unnest({})", RawSql(set.sql)));
}

}  // namespace tusk::sql::analyzer
