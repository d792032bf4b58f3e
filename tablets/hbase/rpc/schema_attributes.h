// The attributes of HBase's table and family descriptors: which are refused, and what the others mean for a table's storage.
//
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.h"
#include "tablets/hbase/rpc/hbase.pb.h"
#include "tablets/protocol/messages.h"

namespace tusk::tablets::hbase {

// A name that means nothing to HBase is the user's own, and passes.
Status CheckSchemaAttributes(const Repeated<pb::Pair>& attributes);

std::string AttributeOr(const Repeated<pb::Pair>& attributes, std::string_view name, const std::string& fallback);
Result<int64_t> NumberAttribute(const Repeated<pb::Pair>& attributes, const std::string& name, int64_t fallback, int64_t least,
                                int64_t most = INT32_MAX);

// Families share their table's files, which get the smallest blocks and the most caching that any of them asks for.
Result<wire::StorageTuning> TuningOf(const pb::TableSchema& schema);

}  // namespace tusk::tablets::hbase
