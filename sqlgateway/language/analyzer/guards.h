// PostgreSQL runs a subquery in a branch of CASE or COALESCE only for the rows that take that branch. The engine turns it into a
// join over all rows, where it may fail. So it is put into another subquery, whose WHERE leaves out the other rows.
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

// Returns a value whose subqueries run only for the rows that reach the current expression of `scope`.
Value Guarded(const Scope& scope, Value value);

}  // namespace tusk::sql::analyzer
