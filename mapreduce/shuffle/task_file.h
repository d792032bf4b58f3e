// Opens the files that tasks have made, on behalf of the TaskTracker.
//
// A task may have put a symbolic link or a FIFO in a file's place, to have the TaskTracker read what the task itself may not.
// Thread: one at a time.
#pragma once

#include <memory>
#include <span>
#include <string>

#include "common/net/local_socket.h"
#include "common/storage/disk.h"

namespace tusk::mr {

class TaskFileOpener {
 public:
  struct Opened {
    std::unique_ptr<storage::File> file;
    uint64_t bytes = 0;
  };

  // The directories have no slash at their end, and outlive the opener.
  explicit TaskFileOpener(std::span<const std::string> trusted_directories) : trusted_(trusted_directories) {}

  // Opens `path` for reading. Follows no link below a trusted directory, and accepts only a regular file there.
  Result<Opened> Open(const std::string& path);
  // Gives back the descriptor of the directory, until the next Open.
  void Close() { directory_ = net::Descriptor(); }

 private:
  const std::span<const std::string> trusted_;
  // The one of them that `directory_` is.
  const std::string* opened_ = nullptr;
  net::Descriptor directory_;
};

}  // namespace tusk::mr
