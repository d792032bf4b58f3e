// A file's status and blocks in the messages of HDFS.
//
// Thread: the NameNode's loop.
#pragma once

#include <string_view>

#include "dfs/hadoop_rpc/namenode/call.h"

namespace tusk::dfs::hadoop {

// HDFS's permissions have the sticky bit, but neither setuid nor setgid.
inline constexpr uint16_t kHdfsModeBits = 01777;
inline uint16_t ModeOf(const proto::FsPermission& permission) { return static_cast<uint16_t>(permission.perm() & kHdfsModeBits); }

// `name` is empty for the path that the client asked for, and a child's name in a listing.
void FillStatus(const Call& call, wire::FileStatus::Reader status, std::string_view name, proto::HdfsFileStatus& out);

// Adds `blocks`, and takes the last of them for the last block of the file.
void FillBlocks(const Call& call, wire::FileStatus::Reader status, capnp::List<wire::LocatedBlock>::Reader blocks,
                proto::LocatedBlocks& out);

}  // namespace tusk::dfs::hadoop
