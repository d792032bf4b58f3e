// The local directory to which a process spills large sorts and joins. Those of killed processes are removed by the next one.
//
// Thread: any. A process has at most one. Its path is empty if it could not be created.
#pragma once

#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <string>
#include <string_view>

namespace tusk::sql::warehouse {

class SpillFolder {
 public:
  SpillFolder() {
    std::error_code error;
    for (const auto& entry : std::filesystem::directory_iterator("/tmp", error)) {
      const std::string name = entry.path().filename();
      if (!name.starts_with(kPrefix)) continue;
      const std::string process = name.substr(kPrefix.size());
      if (process.find_first_not_of("0123456789") == process.npos && !std::filesystem::exists("/proc/" + process)) {
        std::filesystem::remove_all(entry.path(), error);
      }
    }
    path_ = "/tmp/" + std::string(kPrefix) + std::to_string(::getpid());
    std::filesystem::remove_all(path_, error);  // a dead one may have had this number
    if (::mkdir(path_.c_str(), 0700) != 0) path_.clear();
  }
  ~SpillFolder() {
    std::error_code error;
    if (!path_.empty()) std::filesystem::remove_all(path_, error);
  }
  SpillFolder(const SpillFolder&) = delete;
  const std::string& path() const { return path_; }

 private:
  static constexpr std::string_view kPrefix = "tusk-sql-";
  std::string path_;
};

}  // namespace tusk::sql::warehouse
