// Operations on bags. The bag of a group stays a GroupBag for as long as an aggregate can do the work, and is a list otherwise.
//
// Thread: one.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "sqlgateway/tools/pig/compiler/expressions.h"

namespace tusk::sql::pig {

// These turn a GroupBag into a list, and leave any other value as it is.
Value BuildBag(Frame& frame, const Value& value);
Row BuildBags(Frame& frame, Row row);

// Each function gets the scope of one tuple of the bag. It may be called twice.
Result<Value> TransformBag(const Scope& scope, const Value& bag, const std::function<Result<Row>(const Scope& tuple)>& fields);
Result<Value> FilterBag(const Scope& scope, const Value& bag, const Expression& condition);
Result<Value> OrderBag(const Scope& scope, const Value& bag,
                       const std::function<Result<std::vector<SortColumn>>(const Scope& tuple)>& order);
Value DistinctBag(Frame& frame, const Value& bag);
Value LimitBag(Frame& frame, const Value& bag, const Value& count);

// Applies an aggregate of SQL to `argument` of the first field of each tuple. It ignores NULL, and is NULL for a NULL bag.
std::string AggregateBag(Frame& frame, const Value& bag, const std::string& aggregate, const ValueWriter::Body& argument);
// Returns the number of tuples.
std::string BagSize(Frame& frame, const Value& bag);
// Returns the type of the first field of the bag's tuples.
Field FirstField(const Value& bag);
// Returns the list without repeated elements.
std::string DistinctList(const std::string& list);
// Returns what follows the call of an aggregate that is to see only the tuples of this bag.
std::string FilterClause(const GroupBag& bag);

}  // namespace tusk::sql::pig
