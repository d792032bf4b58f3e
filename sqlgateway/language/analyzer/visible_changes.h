// In PostgreSQL, a volatile function sees the rows that its statement has changed so far. The engine computes all new rows from
// the old table, and RETURNING from the new one. So a statement is refused if such a function could tell the difference.
//
// Errors: 0A000. Thread: that of the analysis.
#pragma once

#include <string>
#include <string_view>

#include "sqlgateway/language/analyzer/scope.h"

namespace tusk::sql::analyzer {

// Adds the tables behind a relation in FROM to Analysis::reads.
void NoteReads(Analysis& analysis, const Relation& relation);

// Finds the volatile functions that read a changed table in the clauses that are analyzed after its construction.
class VolatileReads {
 public:
  VolatileReads(const Scope& scope, const Relation& changed)
      : scope_(scope), changed_(changed), first_(scope.analysis.reads.size()) {}

  // Fails if there is one.
  Status Refuse() const;
  // If there is one, returns the engine's expression `sql` changed so that it fails in a select list of more than one row.
  std::string ForOneRowOnly(std::string sql) const;

 private:
  const Scope& scope_;
  const Relation& changed_;
  const size_t first_;
};

// Fails if `sql`, which is evaluated for several changed rows, has a default of the table that reads the table itself. Only a function
// can do that, and the stored text does not say whether it is volatile.
Status CheckDefaultsIn(const Scope& scope, const Relation& changed, std::string_view sql);

// A statement that runs as steps changes its tables at the end. This fails if a volatile function outside of a change's own
// clauses reads the table of that change.
Status CheckVolatileReadsOfSteps(const Analysis& analysis);

}  // namespace tusk::sql::analyzer
