// What every conversation on the data port needs. Thread: shared by all; its members say more.
#pragma once

#include <chrono>
#include <memory>

#include "common/net/socket.h"
#include "dfs/datanode/block_keys.h"
#include "dfs/datanode/datanode_metrics.h"
#include "dfs/datanode/pipeline/active_writes.h"
#include "dfs/datanode/pipeline/buffer_pool.h"
#include "dfs/datanode/pipeline/copy_pacer.h"
#include "dfs/datanode/pipeline/open_sockets.h"
#include "dfs/datanode/pipeline/peer_latencies.h"
#include "dfs/datanode/pipeline/upstream.h"
#include "dfs/datanode/pipeline/write_hold.h"
#include "dfs/datanode/store/data_folders.h"
#include "dfs/protocol/packet.h"

namespace tusk::dfs::datanode {

class StripePeers;

struct PipelineContext {
  DataFolders& store;
  DataNodeMetrics& metrics;
  BufferPool& buffers;
  OpenSockets& sockets;
  DataNodeId self;
  std::chrono::milliseconds timeout;  // dfs.data_timeout
  std::chrono::milliseconds silence;  // dfs.peer_silence
  net::SocketOptions socket;
  const BlockKeys& keys;  // of block tokens
  CopyPacer& pacer;
  PeerLatencies& latencies;
  SignsOfLife& signs;
  uint32_t chunk_bytes;            // dfs.chunk_bytes, for the replicas of Hadoop's clients, and for parity
  StripePeers* stripes = nullptr;  // null: the node decodes nothing
  std::unique_ptr<ActiveWrites> writes = std::make_unique<ActiveWrites>();
  std::unique_ptr<WriteHold> hold = std::make_unique<WriteHold>();
};

// How long a node waits for its direct peer, as long as that gives signs of life, that has `below` nodes behind it: less than its
// own upstream waits for it, so that the node next to the one that hangs is the first to say so, and the right one is blamed.
inline std::chrono::milliseconds PeerTimeout(const PipelineContext& context, size_t below) {
  return context.timeout * (6 + std::min<size_t>(below, 3)) / 10;
}

}  // namespace tusk::dfs::datanode
