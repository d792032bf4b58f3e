// Pig's expressions as SQL: names and projections (expressions.cc), operators (operators.cc) and functions (calls.cc).
//
// Thread: one.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/tools/pig/compiler/frame.h"

namespace tusk::sql::pig {

using syntax::Expression;
using syntax::ExpressionKind;

// What names mean in an expression.
struct Scope {
  Frame& frame;
  const Row& row;
  const std::map<std::string, Value>* aliases = nullptr;  // of a nested block
  // Inside a nested operator, `row` is a tuple of its bag, and this is the scope of the block.
  const Scope* outer = nullptr;
  // Whether an expression has read anything but `row` and the key of the group.
  mutable bool reads_outside = false;
};

// The result may be a GroupBag.
Result<Value> CompileLazily(const Scope& scope, const Expression& expression);
Result<Value> CompileValue(const Scope& scope, const Expression& expression);
Result<std::string> CompileCondition(const Scope& scope, const Expression& expression);

// Fields that stand side by side. Without a schema, their number is unknown.
Result<Row> CompileRange(const Scope& scope, const Expression& star_or_range);
bool IsRange(const Expression& expression);
// Replaces `*` and ranges with their fields, or with one tuple if these are unknown. The results may be GroupBags.
Result<std::vector<Value>> CompileList(const Scope& scope, const std::vector<Expression>& expressions);
Result<std::vector<SortColumn>> CompileOrder(const Scope& scope, const std::vector<syntax::SortKey>& keys);

// Returns the field that a kName or kPosition selects.
Result<Value> SelectField(const Row& row, const Expression& selector);

Result<Value> CompileConstant(const Expression& expression);
Result<Value> CompileOperator(const Scope& scope, const Expression& expression);
Result<Value> CompileCall(const Scope& scope, const Expression& expression);

}  // namespace tusk::sql::pig
