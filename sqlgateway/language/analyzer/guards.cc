#include "sqlgateway/language/analyzer/guards.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "common/text/sql_template.h"

namespace tusk::sql::analyzer {
namespace {

using ConditionTest = std::function<bool(const std::string& condition)>;

// A condition has the guards of its own subqueries, so without a limit the text would double with each branch.
bool IsRepeatableCondition(const std::string& condition) {
  constexpr size_t kLongestWithSubquery = 2000;
  return !condition.empty() && !IsVolatile({condition}) && condition.find("unnest(") == std::string::npos &&
         (!HasSubquery({condition}) || condition.size() <= kLongestWithSubquery);
}

// A subquery in the condition would run a second time, which only a likely failure is worth.
bool IsCheapCondition(const Scope& scope, const std::string& condition) {
  return IsRepeatableCondition(condition) && CanMoveIntoSubquery(scope, condition) && !HasSubquery({condition});
}

// Returns a branch of CASE for each of the first conditions that pass the test.
std::string SkippingBranches(const Scope& scope, const ConditionTest& is_usable, const char* result) {
  std::string branches;
  for (const std::string& condition : scope.skip_conditions) {
    // A later condition may fail for the rows that this one takes.
    if (!is_usable(condition)) break;
    branches += FormatSql(" WHEN {} THEN {}", RawSql(condition), RawSql(result));
  }
  return branches;
}

Value NullWhereSkipped(const Scope& scope, const ConditionTest& is_usable, Value value) {
  const std::string branches = SkippingBranches(scope, is_usable, "NULL");
  if (branches.empty()) return value;
  return Renamed(value, FormatSql("(CASE{} ELSE {} END)", RawSql(branches), RawSql(value.sql)));
}

}  // namespace

void Guard::SkipIf(const std::string& condition) { scope_.skip_conditions.push_back(condition); }

bool CanMoveIntoSubquery(const Scope& scope, const std::string& sql) {
  return !scope.sees_groups && !IsVolatile({sql}) && sql.find(" OVER (") == std::string::npos &&
         sql.find("unnest(") == std::string::npos;
}

bool GuardsAllRows(const Scope& scope) {
  return std::ranges::all_of(scope.skip_conditions, std::bind_front(IsCheapCondition, std::cref(scope)));
}

Value Guarded(const Scope& scope, Value value) {
  // System tables are read by the keys that the engine finds in plain conditions.
  if (value.sql.find(" FROM pgc.") != std::string::npos) return value;
  const std::string branches = SkippingBranches(scope, std::bind_front(IsCheapCondition, std::cref(scope)), "false");
  if (branches.empty()) return value;
  return Renamed(value, FormatSql("(SELECT {} WHERE CASE{} ELSE true END)", RawSql(value.sql), RawSql(branches)));
}

Value GuardedOperand(const Scope& scope, Value value) {
  if (value.form == Value::Form::kRow) {
    for (Value& field : value.items) field = GuardedOperand(scope, std::move(field));
    return value;
  }
  const bool is_column = value.sql.find('(') == std::string::npos;
  if (value.form != Value::Form::kComputed || value.is_constant || is_column) return value;
  return NullWhereSkipped(scope, IsRepeatableCondition, std::move(value));
}

Value GuardedTarget(const Scope& scope, Value value) {
  const auto is_usable = [&scope](const std::string& condition) {
    return IsRepeatableCondition(condition) && CanMoveIntoSubquery(scope, condition);
  };
  return NullWhereSkipped(scope, is_usable, std::move(value));
}

}  // namespace tusk::sql::analyzer
