// The index of a backup: every file of the DFS with its attributes, and the packs that have its bytes
// (docs/developing/formats/backup.md). The files are in segments, so that no command holds them all in memory.
//
// Errors: kCorruption; kUnimplemented for a later format. Thread: values and pure functions.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/backup/full/seal.h"
#include "dfs/client/file_system.h"

namespace tusk::cluster::backup {

// Before compression.
inline constexpr uint64_t kPackBytes = 32 << 20;

// When the backup began, in milliseconds since 1970.
using BackupId = int64_t;

struct PackId {
  BackupId backup = 0;
  uint64_t number = 0;
  auto operator<=>(const PackId&) const = default;
  static void Fields(auto& self, auto visit) { visit(self.backup, self.number); }
};

struct Extent {
  PackId pack{};
  uint32_t offset = 0;
  // Of the block's bytes.
  uint32_t bytes = 0, crc = 0;
  // It is 0 in the packs of release 0.2.0, which have the bytes as they are.
  uint32_t sealed_bytes = 0;
  uint64_t stored_bytes() const { return sealed_bytes == 0 ? bytes : sealed_bytes; }
  uint64_t end() const { return offset + stored_bytes(); }
  static void Fields(auto& self, auto visit) { visit(self.pack, self.offset, self.bytes, self.crc, self.sealed_bytes); }
};

// In one cluster, a block with the same id and generation stamp can only have grown.
struct StoredBlock {
  dfs::Block block{};
  std::vector<Extent> extents{};
  // This is known only while a backup is taken.
  bool is_missing = false;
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
  // The file could not be read. Its blocks have only their first extents, on which a later backup builds.
  bool is_lost = false;
  static void Attributes(auto& self, auto visit) {
    visit(self.path, self.inode, self.is_directory, self.symlink, self.owner, self.group, self.mode, self.modified_ms,
          self.accessed_ms, self.replication, self.block_size, self.length, self.storage_policy, self.acl, self.xattrs);
  }
  static void Fields(auto& self, auto visit) {
    Attributes(self, visit);
    visit(self.blocks, self.is_lost);
  }
};

// Its entries are sorted by path. A directory is in the same segment as its contents, or in an earlier one. The root comes first.
using Segment = std::vector<Entry>;

struct DirectoryQuota {
  dfs::InodeId directory{};
  int64_t names = dfs::kNoQuota, space = dfs::kNoQuota;
  static void Fields(auto& self, auto visit) { visit(self.directory, self.names, self.space); }
};

// What a backup needs of a pack: so many stored bytes, the last of which ends there.
struct PackUse {
  PackId pack{};
  uint64_t bytes = 0, end = 0;
  static void Fields(auto& self, auto visit) { visit(self.pack, self.bytes, self.end); }
};

struct RunningStream {
  std::string name{}, user{};
  static void Fields(auto& self, auto visit) { visit(self.name, self.user); }
};

struct Index {
  uint64_t cluster_id = 0, next_inode = 0;
  std::vector<DirectoryQuota> quotas{};
  std::vector<StoredUserQuota> user_quotas{};
  std::vector<dfs::InodeId> snapshottable{};
  uint64_t segments = 0, entries = 0, bytes = 0;
  std::vector<PackUse> packs{};
  // As in net::TokenState.
  std::vector<std::string> revoked{};
  std::vector<RunningStream> streams{};
  // The only segment of an index of release 0.2.0.
  Segment inner_segment{};
  static void Fields(auto& self, auto visit) {
    visit(self.cluster_id, self.next_inode, self.quotas, self.user_quotas, self.snapshottable, self.segments, self.entries,
          self.bytes, self.packs, self.revoked, self.streams);
  }
};

// `place` is the name of its object.
std::string EncodeIndex(const Index& index, const Key& key, const std::string& place);
Result<Index> DecodeIndex(std::string_view bytes, const Key& key, const std::string& place);
// Takes the first bytes of an index of release 0.2.0. Returns 0 for others.
uint64_t ClusterOfFirstIndexFormat(std::string_view begin);

// These two are without the seal.
std::string EncodeSegment(const Segment& segment);
Result<Segment> DecodeSegment(std::string_view bytes, bool is_first);

// Adds up the segments for their index.
class IndexTally {
 public:
  void Add(const Segment& segment);
  void WriteTo(Index* index) const;

 private:
  uint64_t segments_ = 0, entries_ = 0, bytes_ = 0;
  std::map<PackId, PackUse> packs_;
};

// Calls `visit` with each extent and its file.
void ForEachExtent(auto& entries, auto visit) {
  for (auto& entry : entries) {
    for (auto& block : entry.blocks) {
      for (auto& extent : block.extents) visit(entry, extent);
    }
  }
}

}  // namespace tusk::cluster::backup
