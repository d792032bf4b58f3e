// PostgreSQL runs a subquery in a branch of CASE or COALESCE only for the rows that take that branch. The engine turns it into a
// join over all rows, where it may fail. So the subquery sees NULL in the columns of the other rows.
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

// Returns the value for the rows that reach the current expression of `scope`, and otherwise NULL.
Value Guarded(const Scope& scope, Value value);
// Returns a column or an argument of `owner` as an expression in `user` sees it.
Value GuardedReference(const Scope& user, const Scope& owner, Value value);

}  // namespace tusk::sql::analyzer
