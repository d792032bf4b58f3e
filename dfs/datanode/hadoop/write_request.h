// Translates a Hadoop client's request for a write pipeline into Tusk's.
//
// An append and every recovery cut the replicas to the bytes that the client has had acknowledged, and give them the latest
// generation stamp. HDFS keeps the unacknowledged bytes instead, but the client sends them again in any case.
// Thread: pure functions.
#pragma once

#include <vector>

#include "dfs/datanode/hadoop/transfer_frames.h"
#include "dfs/protocol/data_transfer.capnp.h"
#include "dfs/protocol/types.h"

namespace tusk::dfs::datanode {

struct ClientWrite {
  ClientChecksum checksum;
  std::vector<DataNodeInfo> targets;
  // The recovery of a close: no packet follows, and the reply says that the replicas are finalized.
  bool closing = false;
};

// Fills `out`. A new replica gets a checksum for each `chunk_bytes`, whatever the client's chunks are.
Result<ClientWrite> TranslateWrite(const proto::OpWriteBlock& request, uint32_t chunk_bytes, wire::WriteBlock::Builder out);

Result<std::vector<DataNodeInfo>> TranslateTargets(const google::protobuf::RepeatedPtrField<proto::DatanodeInfo>& nodes,
                                                   const google::protobuf::RepeatedField<int>& storage_types);

}  // namespace tusk::dfs::datanode
