// Blocks are keyed by inode and index: one key serves look-up and file order, and adding a block touches no list.
#include "dfs/namenode/records/block.h"

#include "dfs/namenode/records/key.h"

namespace tusk::dfs::namenode {
namespace {

constexpr uint64_t kOpenBlockFlag = 2;
constexpr uint64_t kExcessFlag = 4;  // a number follows
constexpr uint64_t kStripeFlag = 8;  // as well

}  // namespace

std::string BlockPrefix(InodeId inode) { return NumberKey('B', inode.value()); }
std::string BlockKey(InodeId inode, uint32_t index) {
  std::string key = BlockPrefix(inode);
  AppendBigEndian32(index, &key);
  return key;
}
InodeId BlockKeyInode(std::string_view key) { return InodeId(BigEndian(key.substr(1, 8))); }
uint32_t BlockKeyIndex(std::string_view key) { return BigEndian32(key.substr(9, 4)); }

std::string Encode(const BlockRecord& block) {
  ByteWriter out;
  out.Number((block.under_construction ? kOpenBlockFlag : 0) | (block.excess != 0 ? kExcessFlag : 0) |
             (block.stripe != BlockId() ? kStripeFlag : 0));
  out.Number(block.id.value());
  out.Number(block.generation.value());
  out.Number(block.next_generation.value());
  out.Number(block.length);
  out.Number(block.replication);
  if (block.under_construction) {
    out.Number(block.nodes.size());
    for (const DataNodeId node : block.nodes) out.Number(node.value());
  }
  if (block.excess != 0) out.Number(block.excess);
  if (block.stripe != BlockId()) out.Number(block.stripe.value() - block.id.value());
  return out.Take();
}

std::optional<BlockRecord> DecodeBlock(std::string_view bytes) {
  ByteReader in(bytes);
  BlockRecord block;
  const uint64_t flags = in.Number();
  block.under_construction = (flags & kOpenBlockFlag) != 0;
  block.id = BlockId(in.Number());
  block.generation = Generation(in.Number());
  block.next_generation = Generation(in.Number());
  block.length = in.Number();
  block.replication = static_cast<uint16_t>(in.Number());
  if (block.under_construction) {
    for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) block.nodes.emplace_back(in.Number());
  }
  if ((flags & kExcessFlag) != 0) block.excess = in.Number();
  if ((flags & kStripeFlag) != 0) block.stripe = BlockId(block.id.value() + in.Number());
  return IfWhole(in, std::move(block));
}

}  // namespace tusk::dfs::namenode
