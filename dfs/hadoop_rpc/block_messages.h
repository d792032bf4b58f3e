// Blocks and DataNodes in the messages of HDFS.
//
// Block ids and generation stamps are Tusk's own numbers. A block token is Tusk's own (dfs/protocol/block_token.h), carried as the
// password of Hadoop's token. A DataNode serves Hadoop RPC on its data port, so that is its IPC port too.
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>

#include "dfs/hadoop_rpc/proto/hdfs.pb.h"
#include "dfs/protocol/block_token.h"
#include "dfs/protocol/types.h"

namespace tusk::dfs::hadoop {

// Tusk has one block pool, and does not look at the pool that a client names.
inline constexpr std::string_view kBlockPool = "BP-tusk";

Block FromProto(const proto::ExtendedBlock& block);
void ToProto(const Block& block, proto::ExtendedBlock& out);

// The id is 0 if the UUID is not one that ToProto wrote.
DataNodeId IdOf(const proto::DatanodeID& node);
DataNodeInfo FromProto(const proto::DatanodeInfo& node);
void ToProto(const DataNodeInfo& node, proto::DatanodeInfo& out);

// Hadoop's types that Tusk lacks become kDisk.
StorageType FromProto(proto::StorageType type);
proto::StorageType ToProto(StorageType type);

inline const std::string& TokenOf(const proto::Token& token) { return token.password(); }
void ToProto(const LocatedBlock& block, proto::LocatedBlock& out);
// What a client claims when it logs in to a DataNode with a block token.
Result<BlockToken> BlockTokenOfIdentifier(std::string_view identifier);

}  // namespace tusk::dfs::hadoop
