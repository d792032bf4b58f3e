// Builds files of a backup in a private directory of the DFS, one segment of the index after the other. Each block is copied to
// a file of its own, and these are then concatenated to the empty file that has the right inode.
//
// A file whose bytes the backup lacks becomes a symlink to itself. Whoever reads it then gets an error, where a missing file would
// make a table or a directory of parts look whole.
//
// Recovery: a later run goes on with the blocks that an interrupted one has copied. A run that is still alive then fails.
// Thread:   one; calls block.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <vector>

#include "cluster/backup/full/context.h"

namespace tusk::cluster::backup {

class Transfer;

// The limit of the NameNode for one concatenation, and for one step of renames.
inline constexpr size_t kMaxPathsPerRequest = 1000;

// This does not make a directory again that another run has taken over.
Status MakeSubdirectory(dfs::FileSystem& files, const std::string& path);
Status SetExtendedAttributes(dfs::FileSystem& files, const Entry& entry);

class StagedTree {
 public:
  struct Options {
    // The path in the backup.
    std::string from = "/";
    bool keeps_inodes = false;
    // Only the owner of the tree's root may enter or read it.
    bool is_closed = false;
  };
  StagedTree(const Context& context, BackupId id, const Index& index, Options options);

  const std::string& directory() const { return directory_; }
  std::string root() const { return directory_ + "/tree"; }
  bool is_resumed() const { return is_resumed_; }

  // Takes over what an earlier run has done. That run may still be alive, but it can change nothing under the new name.
  Status Resume();
  // kNoSpace: the cluster cannot hold the rest of the tree. Erasure coded files count with all their replicas too.
  Status CheckRoom();
  Status Build();
  // Returns the paths in the backup of the files that Build has not restored, also in an earlier run.
  Result<std::vector<std::string>> Lost();
  // Call this when the root has the path `to`.
  Status SetLimits(const std::string& to);
  // Explains the failure of a step that needs the directory.
  Status UnlessTakenOver(Status status) const;

 private:
  // The entries of the tree in one segment, with their paths below root(). `first` is the number of those before.
  struct Part {
    Segment entries{};
    size_t first = 0;
  };
  Status ForEachPart(const std::function<Status(Part&)>& visit);
  Status Fill();
  // Returns the number of entries.
  Result<size_t> CopyParts();
  Status SetAttributes(size_t entries);
  Status WriteInodes(const Part& part);
  // Returns how many of its blocks each file has from an earlier run.
  Result<std::vector<size_t>> FindJoinedBlocks(Part& part);
  Status CopyBlocks(Part& part, const std::vector<size_t>& joined, Transfer& transfer);
  Status JoinBlocks(const Part& part, size_t at, size_t joined);
  Status LengthDiffers(const Entry& entry) const;
  std::string BlockPath(size_t entry, size_t block) const;

  const Context& context_;
  dfs::FileSystem& files_;
  const BackupId id_;
  const Index& index_;
  const Options options_;
  // All runs of one restore have the same stem, and each has a directory of its own.
  const std::string stem_, directory_;
  bool is_resumed_ = false;
  // Below root().
  std::set<std::string> lost_;
  std::set<PackId> damaged_packs_;
};

}  // namespace tusk::cluster::backup
