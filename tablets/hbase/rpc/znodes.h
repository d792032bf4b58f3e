// The znodes in which HBase's clients find the master and the server of hbase:meta.
//
// Thread: any.
#pragma once

#include <string>

#include "coordination/client/native_client.h"
#include "tablets/hbase/rpc/hbase.pb.h"

namespace tusk::tablets::hbase {

// Errors: kFailedPrecondition if a real HBase uses that parent.
Status CheckZnodesAreFree(coordination::NativeClient& client, const std::string& parent);
// Makes them name this server, if it is still alive. With `is_secured`, others can only read them.
Status PublishZnodes(coordination::NativeClient& client, const std::string& parent, const std::string& server_id,
                     const pb::ServerName& server, bool is_secured);

}  // namespace tusk::tablets::hbase
