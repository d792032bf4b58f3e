// Answers the first call of a client of HBase that is not admitted.
//
// Thread: pure functions.
#pragma once

#include <string_view>

#include "common/net/port_rules.h"

namespace tusk::tablets::hbase {

// It is a net::RefusalWriter.
net::Refusal RefuseRpcClient(std::string_view received, const Status& why);

}  // namespace tusk::tablets::hbase
