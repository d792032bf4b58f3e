// The index of a backup: every file of the DFS with its attributes, and the packs that have its bytes (docs/developing/formats/backup.md).
//
// Errors: kCorruption; kUnimplemented for a later format. Thread: values and pure functions.
#pragma once

#include <compare>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "dfs/client/file_system.h"

namespace tusk::cluster::backup {

inline constexpr uint64_t kPackBytes = 32 << 20;

// When the backup began, in milliseconds since 1970.
using BackupId = int64_t;

struct PackId {
  BackupId backup = 0;
  uint64_t number = 0;
  auto operator<=>(const PackId&) const = default;
};

struct Extent {
  PackId pack{};
  uint32_t offset = 0, bytes = 0, crc = 0;
  static void Fields(auto& self, auto visit) { visit(self.pack.backup, self.pack.number, self.offset, self.bytes, self.crc); }
};

// In one cluster, a block with the same id and generation stamp can only have grown.
struct StoredBlock {
  dfs::Block block{};
  std::vector<Extent> extents{};
  static void Fields(auto& self, auto visit) { visit(self.block.id, self.block.generation, self.block.length, self.extents); }
};

struct StoredAclEntry : dfs::AclEntry {
  static void Fields(auto& self, auto visit) { visit(self.scope, self.type, self.name, self.permission); }
};
struct StoredXattr : dfs::Xattr {
  static void Fields(auto& self, auto visit) { visit(self.name, self.value); }
};
struct StoredUserQuota : dfs::UserQuota {
  static void Fields(auto& self, auto visit) { visit(self.user, self.names_quota, self.space_quota); }
};

// Its storage policy is 0 if it is that of its directory.
struct Entry : dfs::FileStatus {
  std::vector<StoredAclEntry> acl{};
  std::vector<StoredXattr> xattrs{};
  std::vector<StoredBlock> blocks{};
  static void Fields(auto& self, auto visit) {
    visit(self.path, self.inode, self.is_directory, self.symlink, self.owner, self.group, self.mode, self.modified_ms,
          self.accessed_ms, self.replication, self.block_size, self.length, self.storage_policy, self.acl, self.xattrs,
          self.blocks);
  }
};

struct DirectoryQuota {
  dfs::InodeId directory{};
  int64_t names = dfs::kNoQuota, space = dfs::kNoQuota;
  static void Fields(auto& self, auto visit) { visit(self.directory, self.names, self.space); }
};

struct Index {
  uint64_t cluster_id = 0, next_inode = 0;
  // By path, so a directory comes before its contents. The first one is the root.
  std::vector<Entry> entries{};
  std::vector<DirectoryQuota> quotas{};
  std::vector<StoredUserQuota> user_quotas{};
  std::vector<dfs::InodeId> snapshottable{};
  static void Fields(auto& self, auto visit) {
    visit(self.cluster_id, self.next_inode, self.entries, self.quotas, self.user_quotas, self.snapshottable);
  }
};

std::string EncodeIndex(const Index& index);
Result<Index> DecodeIndex(std::string_view bytes);

// Calls `visit` with each extent and its file.
void ForEachExtent(auto& entries, auto visit) {
  for (auto& entry : entries) {
    for (auto& block : entry.blocks) {
      for (auto& extent : block.extents) visit(entry, extent);
    }
  }
}

}  // namespace tusk::cluster::backup
