#include "dfs/hadoop_rpc/namenode/file_status.h"

#include "dfs/hadoop_rpc/block_messages.h"
#include "dfs/protocol/convert.h"

namespace tusk::dfs::hadoop {
namespace {

uint64_t ShownLength(const Call& call, wire::FileStatus::Reader status) {
  if (!status.getUnderConstruction()) return status.getLength();
  return call.synced_lengths.LengthOf(InodeId(status.getInode())).value_or(status.getLength());
}

}  // namespace

void FillStatus(const Call& call, wire::FileStatus::Reader status, std::string_view name, proto::HdfsFileStatus& out) {
  using Hdfs = proto::HdfsFileStatus;
  uint32_t flags = status.getHasAcl() ? Hdfs::HAS_ACL : 0;
  switch (status.getKind()) {
    case wire::FileStatus::Kind::FILE: out.set_file_type(Hdfs::IS_FILE); break;
    case wire::FileStatus::Kind::DIRECTORY:
      out.set_file_type(Hdfs::IS_DIR);
      if (call.backend.IsSnapshottable(InodeId(status.getInode()))) flags |= Hdfs::SNAPSHOT_ENABLED;
      break;
    case wire::FileStatus::Kind::SYMLINK:
      out.set_file_type(Hdfs::IS_SYMLINK);
      out.set_symlink(StringOf(status.getSymlink()));
      break;
  }
  out.set_path(std::string(name));
  out.set_length(ShownLength(call, status));
  out.mutable_permission()->set_perm(status.getMode() & kHdfsModeBits);
  out.set_owner(StringOf(status.getOwner()));
  out.set_group(StringOf(status.getGroup()));
  out.set_modification_time(static_cast<uint64_t>(status.getModifiedMs()));
  out.set_access_time(static_cast<uint64_t>(status.getAccessedMs()));
  out.set_block_replication(status.getReplication());
  out.set_blocksize(status.getBlockSize());
  out.set_file_id(status.getInode());
  out.set_children_num(static_cast<int32_t>(status.getChildren()));
  out.set_storage_policy(status.getStoragePolicy());
  out.set_flags(flags);
}

void FillBlocks(const Call& call, wire::FileStatus::Reader status, capnp::List<wire::LocatedBlock>::Reader blocks,
                proto::LocatedBlocks& out) {
  out.set_file_length(status.getLength());
  out.set_under_construction(status.getUnderConstruction());
  out.set_is_last_block_complete(true);
  for (const auto wire_block : blocks) {
    LocatedBlock block = FromWire(wire_block);
    if (block.under_construction) {
      // A reader adds the length that a DataNode tells it, so the file's length must end where this block begins.
      out.set_file_length(block.offset);
      out.set_is_last_block_complete(false);
      block.block.length = std::max(block.offset + block.block.length, ShownLength(call, status)) - block.offset;
    }
    ToProto(block, *out.add_blocks());
  }
  if (out.blocks_size() > 0) *out.mutable_last_block() = *out.blocks().rbegin();
}

}  // namespace tusk::dfs::hadoop
