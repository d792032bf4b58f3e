// Converts between HBase's ColumnDescriptor and the column families of a sorted table.
//
// Thread: pure functions.
#pragma once

#include "tablets/hbase/thrift_value.h"
#include "tablets/model/table.h"

namespace tusk::tablets::hbase {

// What HBase can say of a garbage collection rule.
struct Retention {
  static constexpr int64_t kForever = INT32_MAX;
  // Other intersections than that of ToRule are left out.
  static Retention Of(const admin::GcRule& rule);
  admin::GcRule ToRule() const;
  bool operator==(const Retention&) const = default;

  int64_t versions = kForever, seconds = kForever, min_versions = 0;
};

// Takes a list of descriptors.
Result<admin::Table> ToTableDefinition(const ThriftValue& descriptors);
// Returns a map from `family:` to its descriptor.
ThriftValue DescribeFamilies(const Table& table);

}  // namespace tusk::tablets::hbase
