// One connection of Hadoop RPC to a DataNode (ClientDatanodeProtocol).
//
// Java's reader of an open file asks here how much of the last block it may read. The call carries no block token, and tells only
// that length. All other calls are refused by name.
// Thread: the connection's own; blocks.
#pragma once

#include "dfs/datanode/pipeline/pipeline_context.h"

namespace tusk::dfs::datanode {

// On a secured cluster the client logs in with the token of the block that it asks about.
// Returns why the connection is to be closed, if that is worth a line in the log.
Status ServeReplicaCalls(PipelineContext& context, net::Socket& socket, bool secured);

}  // namespace tusk::dfs::datanode
