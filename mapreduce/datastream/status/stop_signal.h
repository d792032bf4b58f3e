// Watches the marker files that tell a stream to stop, or say that it has ended. It checks them at most once a second.
//
// Thread: one.
#pragma once

#include <algorithm>
#include <chrono>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "dfs/client/change_watch.h"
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
    if (given_ || now < look_at_ || watch_.IsCurrent()) return given_;
    look_at_ = now + kBetweenLooks;
    given_ = watch_.Record([this] {
      return std::ranges::any_of(paths_, [this](const std::string& path) {
        const auto exists = files_.Exists(path);
        return exists.ok() && *exists;
      });
    });
    return given_;
  }
  bool Stop() { return killed() || Given(); }

 private:
  dfs::FileSystem& files_;
  const std::vector<std::string> paths_;
  const std::function<bool()> killed_;
  std::chrono::steady_clock::time_point look_at_{};
  dfs::ChangeWatch watch_;
  bool given_ = false;
};

}  // namespace tusk::stream
