// The comparators of HBase's Java client.
//
// Thread: pure functions.
#pragma once

#include "tablets/hbase/comparison.h"
#include "tablets/hbase/rpc/hbase.pb.h"

namespace tusk::tablets::hbase {

// Returns the simple name of one of HBase's own filters or comparators.
Result<std::string_view> BuiltInClassOf(const pb::Pair& object);
// Returns the operator of a CompareType, such as "<=".
Result<std::string_view> OperatorOf(uint32_t operation);
Result<Comparison> ToComparison(uint32_t operation, const pb::Pair& comparator);

}  // namespace tusk::tablets::hbase
