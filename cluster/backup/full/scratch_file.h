// A path in a private temporary directory, which is removed with this object.
#pragma once

#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <string>

#include "common/storage/disk.h"

namespace tusk::cluster::backup {

class ScratchFile {
 public:
  ScratchFile() = default;
  ScratchFile(const ScratchFile&) = delete;
  ~ScratchFile() {
    if (!directory_.empty()) static_cast<void>(storage::Disk::Posix().RemoveAll(directory_));
  }

  // Call this once.
  Result<std::string> MakePath() {
    std::error_code error;
    std::string directory = std::filesystem::temp_directory_path(error) / "tusk-backup-XXXXXX";
    if (::mkdtemp(directory.data()) == nullptr) return FromErrno(errno, "cannot create " + directory + " (see TMPDIR)");
    directory_ = directory;
    return directory + "/coordinator.snapshot";
  }

 private:
  std::string directory_;
};

}  // namespace tusk::cluster::backup
