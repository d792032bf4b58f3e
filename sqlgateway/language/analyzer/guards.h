// PostgreSQL runs a subquery in a branch of CASE or COALESCE only for the rows that take that branch. The engine turns it into a
// join over all rows, where it may fail. So the conditions of the branch are repeated around the parts that may fail.
//
// Thread: that of the analysis.
#pragma once

#include <string>

#include "sqlgateway/language/analyzer/scope.h"

namespace tusk::sql::analyzer {

// While it lives, it adds to Scope::skip_conditions.
class Guard {
 public:
  explicit Guard(Scope& scope) : scope_(scope), size_before_(scope.skip_conditions.size()) {}
  ~Guard() { scope_.skip_conditions.resize(size_before_); }
  Guard(const Guard&) = delete;
  Guard& operator=(const Guard&) = delete;

  // Notes that the expressions that follow are not evaluated for the rows that meet the condition.
  void SkipIf(const std::string& condition);

 private:
  Scope& scope_;
  const size_t size_before_;
};

// Whether the text means the same within a subquery of `scope`.
bool CanMoveIntoSubquery(const Scope& scope, const std::string& sql);

// Whether Guarded leaves out all rows that do not reach the current expression of `scope`.
bool GuardsAllRows(const Scope& scope);
// Puts the value into a subquery whose WHERE leaves out such rows, so that its correlated subqueries do not run for them.
Value Guarded(const Scope& scope, Value value);
// These return a value that is NULL for such rows, and is not computed for them. The first takes the left side of IN, ANY or
// ALL, and the second an item of a subquery's select list.
Value GuardedOperand(const Scope& scope, Value value);
Value GuardedTarget(const Scope& scope, Value value);

}  // namespace tusk::sql::analyzer
