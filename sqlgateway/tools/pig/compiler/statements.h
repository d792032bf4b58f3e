// Pig's relational operators: FOREACH (foreach.cc), those that bring rows together by keys (keyed.cc), and the others
// (statements.cc). Each adds relations to the session, and returns the last, which has the columns of plan.h.
//
// Thread: one.
#pragma once

#include <vector>

#include "common/base/result.h"
#include "sqlgateway/tools/pig/compiler/relation.h"

namespace tusk::sql::pig {

struct Operation {
  Session& session;
  const syntax::Statement& statement;
  std::vector<const Relation*> inputs;
};

Result<Relation*> CompileForeach(const Operation& operation);
Result<Relation*> CompileGroup(const Operation& operation);
Result<Relation*> CompileJoin(const Operation& operation);  // and CROSS

// Takes any statement that assigns one relation.
Result<Relation*> CompileRelation(const Operation& operation);
Result<Relation*> CompileSplitBranch(const Operation& operation, const syntax::SplitBranch& branch);

}  // namespace tusk::sql::pig
