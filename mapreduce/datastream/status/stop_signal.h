// Polls the marker files that tell a stream to stop, or say that it has ended. It checks them at most once a second.
//
// Thread: one.
#pragma once

#include <chrono>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "dfs/client/file_system.h"

namespace tusk::stream {

class StopSignal {
 public:
  // `killed`: the task is told to stop by the JobTracker.
  StopSignal(dfs::FileSystem* files, std::vector<std::string> paths, std::function<bool()> killed)
      : files_(*files), paths_(std::move(paths)), killed_(std::move(killed)) {}

  bool killed() const { return killed_(); }
  bool Given() {
    constexpr std::chrono::seconds kBetweenLooks{1};
    const auto now = std::chrono::steady_clock::now();
    if (given_ || now < look_at_) return given_;
    look_at_ = now + kBetweenLooks;
    for (const std::string& path : paths_) {
      const auto exists = files_.Exists(path);
      given_ = given_ || (exists.ok() && *exists);
    }
    return given_;
  }
  bool Stop() { return killed() || Given(); }

 private:
  dfs::FileSystem& files_;
  const std::vector<std::string> paths_;
  const std::function<bool()> killed_;
  std::chrono::steady_clock::time_point look_at_{};
  bool given_ = false;
};

}  // namespace tusk::stream
