// Checks that the changes of a step's rows can be computed from those of its sources.
//
// Errors: as in step_plan.h. Thread: that of the ViewQueries.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "sqlgateway/views/query_text.h"

namespace tusk::sql::views {

// Whether the result depends on the ORDER BY of a subquery, which would be lost if that were stored.
bool DependsOnOrderOfSubquery(const Select& select, const Clauses& clauses);
// Returns the columns of a query whose WHERE may refer to an outer query.
Result<Relation> OutputsOf(ViewQueries& queries, Select select);

class QueryShape {
 public:
  explicit QueryShape(ViewQueries& queries) : queries_(queries) {}

  // Refuses the clauses that no part of the step may have.
  Result<Clauses> CheckClauses(const Select& select);
  // Checks FROM, the sides of a union, and the subqueries in expressions.
  Status CheckSources(const Select& select, const Clauses& clauses) { return CheckSources(select, clauses, Place::kAlone); }

  // The names of the occurrences in which the rows are not linear.
  const std::set<std::string>& nullable() const { return nullable_; }
  const std::vector<dialect::WindowCall>& windows() const { return windows_; }
  int full_joins() const { return full_joins_; }

 private:
  // A part is alone if neither it nor a query around it is joined.
  enum class Place : uint8_t { kAlone, kJoined, kNullable };

  Status CheckSources(const Select& select, const Clauses& clauses, Place place);
  Status CheckFromItem(const Node& item, Place place, bool may_be_session);
  Status CheckFunctionItem(const PgQuery__RangeFunction& item, Place place, bool may_be_session);
  Status CheckSubquery(const Select& select, Place place);
  Status CheckIsRepeatable(const Select& select, const Clauses& clauses);

  ViewQueries& queries_;
  std::set<std::string> nullable_;
  std::vector<dialect::WindowCall> windows_;
  int full_joins_ = 0;
};

}  // namespace tusk::sql::views
