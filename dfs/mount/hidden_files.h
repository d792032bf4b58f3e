// Files that were deleted while they were open, on their way to the trash.
//
// libfuse turns such a deletion into a rename to .fuse_hiddenN, and deletes that name at the last close, in no user's name. This
// class remembers who has deleted the file and what it was called, so that it arrives in that user's trash under that name.
// Thread: any.
#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "dfs/client/file_system.h"

namespace tusk::dfs::mount {

class HiddenFiles {
 public:
  // Called after each rename, with the client of the user who has asked for it.
  void NoteRename(const std::shared_ptr<FileSystem>& fs, const std::string& from, const std::string& to);

  // Deletes any file, hidden or not, with the trash. kNotFound: there is none.
  Status Delete(FileSystem& caller, const std::string& path);

 private:
  struct Deletion {
    std::shared_ptr<FileSystem> fs;
    std::string name;
  };
  std::optional<Deletion> Take(const std::string& path);

  std::mutex mutex_;
  // The key is the hidden name, which is unique in a mount. Its directory may be renamed.
  std::map<std::string, Deletion> deletions_;
};

}  // namespace tusk::dfs::mount
