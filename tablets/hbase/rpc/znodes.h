// The znodes in which HBase's clients find the master and the server of hbase:meta. Clients before HBase 2 also read the states
// of tables there, and count the servers.
//
// Thread: any.
#pragma once

#include <string>

#include "coordination/client/native_client.h"
#include "tablets/hbase/rpc/hbase.pb.h"
#include "tablets/server/server_context.h"

namespace tusk::tablets::hbase {

// All changes happen only while this server is alive.
struct Znodes {
  // Errors: kFailedPrecondition if a real HBase uses the parent.
  Status CheckAreFree() const;
  // Makes them name this server as the master and for hbase:meta.
  Status Publish(const pb::ServerName& own) const;
  // Makes the children of `table` and `rs` show the catalog as it is now. Any number of servers may do this at once.
  Status Mirror() const;

  coordination::NativeClient& client;
  const ServerContext& context;
  std::string parent;
  // Others can then only read the znodes, and cannot list the tables.
  bool is_secured = false;
};

}  // namespace tusk::tablets::hbase
