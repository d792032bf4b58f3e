// The filters of HBase's Java client, as those of tablets/hbase/filter.h.
//
// Thread: pure functions.
#pragma once

#include <memory>
#include <vector>

#include "common/base/result.h"
#include "tablets/hbase/filter.h"
#include "tablets/hbase/rpc/hbase.pb.h"

namespace tusk::tablets::hbase {

struct DecodedFilter {
  std::unique_ptr<Filter> filter;
  // A scan returns the same if it reads only these rows. They are sorted, and do not overlap.
  std::vector<KeyRange> rows{KeyRange()};
};

// `reversed` is the direction of the scan.
Result<DecodedFilter> DecodeFilter(const pb::Pair& filter, bool reversed);

}  // namespace tusk::tablets::hbase
