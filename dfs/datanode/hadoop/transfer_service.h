// One connection of Hadoop's DataTransferProtocol: requests one after another until the client leaves.
//
// Each request needs the same block token as in Tusk's own protocol.
// Thread: the connection's own; blocks.
#pragma once

#include "dfs/datanode/hadoop/client_stream.h"
#include "dfs/datanode/pipeline/data_service.h"

namespace tusk::dfs::datanode {

// Returns why the connection is to be closed, if that is worth a line in the log.
Status ServeTransferConnection(PipelineContext& context, ClientStream& stream, CountedConnection connection);

}  // namespace tusk::dfs::datanode
