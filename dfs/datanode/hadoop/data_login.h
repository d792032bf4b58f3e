// The login of a Hadoop client on the data port: DIGEST-MD5 with a key from the NameNode (dfs/hadoop_rpc/data_key.h).
//
// Thread: the connection's own; blocks.
#pragma once

#include "common/login/logins.h"
#include "dfs/datanode/hadoop/client_stream.h"

namespace tusk::dfs::datanode {

// Reads from the connection's first byte on, and leaves the stream encrypted. The caller tells the client of an error.
Status LogInDataClient(const login::Logins& logins, ClientStream& stream);

}  // namespace tusk::dfs::datanode
