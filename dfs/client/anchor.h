// Lets a daemon use a user's rights for one directory, although others can move it or put a symlink in its place.
//
//   auto table = Anchored(files_of_owner, {"/shared/t", status.inode});
//   table->Open("/shared/t/part-0");  // fails unless /shared/t is still that directory
//
// The NameNode checks the anchor at the moment at which it reads or applies each request. A stream stays with the file that it has
// opened. NameNodes up to 0.3.0 ignore anchors.
// Errors: kNotFound if the anchor's path leads to nothing, and kAborted if it leads to something else. Thread: any.
#pragma once

#include <memory>
#include <string>

#include "dfs/client/file_system.h"

namespace tusk::dfs {

struct Anchor {
  std::string path{};
  InodeId inode{};
};

// The result shares the connections of `files`, and replaces its anchor. A file system without a NameNode is returned as it is.
std::shared_ptr<FileSystem> Anchored(std::shared_ptr<FileSystem> files, Anchor anchor);

// Carries an anchor from a FileSystem to the requests that this thread makes while the scope exists.
class AnchorScope {
 public:
  AnchorScope() = default;
  ~AnchorScope() { slot_ = before_; }
  AnchorScope(const AnchorScope&) = delete;

  // The anchor may be null, and outlives the scope.
  void Use(const Anchor* anchor) { slot_ = anchor; }
  static const Anchor* Current() { return Slot(); }

 private:
  static const Anchor*& Slot() {
    thread_local const Anchor* anchor = nullptr;
    return anchor;
  }
  const Anchor*& slot_ = Slot();
  const Anchor* const before_ = slot_;
};

}  // namespace tusk::dfs
