// Sends a whole block to other DataNodes, in packets, with a window of those that are not acknowledged yet.
//
// Thread: one at a time; blocks.
#pragma once

#include <memory>
#include <span>
#include <string_view>
#include <vector>

#include "dfs/datanode/pipeline/downstream.h"

namespace tusk::dfs::datanode {

class CopyStream {
 public:
  // Asks the targets to receive the block. `token` is the right to copy it.
  static Downstream::Outcome SetUp(PipelineContext& context, const Block& block, uint32_t chunk_bytes,
                                   const std::vector<DataNodeInfo>& targets, std::string_view token, const CopyRate& rate);

  CopyStream(PipelineContext& context, std::unique_ptr<Downstream> connection, uint64_t length)
      : context_(context), connection_(std::move(connection)), length_(length) {}

  // Sends the next bytes, at most kMaxPacketBytes, with the checksums of their chunks.
  Status Send(std::span<std::byte> crcs, std::span<std::byte> payload);
  // After the last bytes. Ok: the block is on disk at every target.
  Status Finish();

 private:
  Status ReadAck();

  PipelineContext& context_;
  std::unique_ptr<Downstream> connection_;
  uint64_t length_;
  uint64_t offset_ = 0;
  uint64_t sent_ = 0;  // packets
  uint64_t acknowledged_ = 0;
};

}  // namespace tusk::dfs::datanode
