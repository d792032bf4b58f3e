// Serves a Hadoop client's reads and block checksums.
//
// The protocol lets the DataNode name the chunk size, so a read sends the stored checksums and uses sendfile for the bytes.
// Thread: the connection's own; blocks.
#pragma once

#include "dfs/datanode/hadoop/client_stream.h"
#include "dfs/datanode/hadoop/transfer_frames.h"
#include "dfs/datanode/pipeline/pipeline_context.h"

namespace tusk::dfs::datanode {

// Ok: the connection is ready for the next request. kCancelled: the client has stopped reading.
Status ServeClientRead(PipelineContext& context, ClientStream& stream, const proto::OpReadBlock& request);
// The checksum is the one that HDFS gives for a block written with its defaults: CRC32C of each 512 bytes.
Status ServeClientChecksum(PipelineContext& context, ClientStream& stream, const proto::OpBlockChecksum& request);

}  // namespace tusk::dfs::datanode
