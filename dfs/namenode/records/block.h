// B | be64(inode) | be32(index in the file) -> BlockRecord: a block of a file.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "dfs/protocol/types.h"

namespace tusk::dfs::namenode {

struct BlockRecord {
  BlockId id;
  Generation generation;
  Generation next_generation;  // handed out for a pipeline recovery that has not ended; 0: none
  uint64_t length = 0;       // while under construction: what is known to be in it (what it had before an append; 0 of a new one)
  uint16_t replication = 0;  // of its file
  bool under_construction = false;
  std::vector<DataNodeId> nodes{};  // under construction: its pipeline as last agreed; these may have replicas
  uint64_t excess = 0;  // its replicas have so many bytes more: the file was truncated, and snapshots have what was cut off
  // The last stripe that it has joined. It is a member as long as that stripe exists.
  BlockId stripe{};
  uint64_t stored() const { return length + excess; }  // bytes of a replica
  bool operator==(const BlockRecord&) const = default;
};

std::string BlockKey(InodeId inode, uint32_t index);
std::string BlockPrefix(InodeId inode);
InodeId BlockKeyInode(std::string_view key);
uint32_t BlockKeyIndex(std::string_view key);

std::string Encode(const BlockRecord& block);
std::optional<BlockRecord> DecodeBlock(std::string_view bytes);

}  // namespace tusk::dfs::namenode
