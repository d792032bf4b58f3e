// The checksum of a file's content, put together from those of its blocks. The crc32c comes from what the DataNodes keep, and no
// data is read; for HDFS's MD5 they read their replicas. Thread: any.
#pragma once

#include "dfs/client/data_connections.h"
#include "dfs/client/file_system.h"
#include "dfs/protocol/md5_checksum.h"

namespace tusk::dfs {

class ClientContext;

// What one DataNode says of the first block.length bytes of its replica.
struct BlockSums {
  uint32_t crc32c = 0;
  uint32_t chunk_bytes = 0;
  Generation generation;
  Md5Sum md5{};
};
Result<BlockSums> AskBlockSums(DataConnections& connections, const DataNodeInfo& node, const Block& block,
                               const std::string& token, bool md5);

Result<FileChecksum> ComputeChecksum(ClientContext& context, const LocatedFile& file, ChecksumKind kind);

}  // namespace tusk::dfs
