// Keeps a small file that the engine writes in memory, so that the caller decides when it goes to the DFS.
//
// While a HeldFile exists, the engine takes its URL for a new name without asking the NameNode. A file that grows beyond
// kMaxBytes is written to the DFS as usual.
//
// Thread: any.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

namespace tusk::sql::engine {

class HeldFile {
 public:
  static constexpr size_t kMaxBytes = 64 << 10;

  // No other file of this process may ever have this URL.
  explicit HeldFile(std::string url);
  ~HeldFile();
  HeldFile(const HeldFile&) = delete;
  HeldFile& operator=(const HeldFile&) = delete;

  const std::string& url() const { return url_; }
  // Returns the bytes if the engine has closed the file without writing it to the DFS.
  std::optional<std::string> Take() const;

  // These two are for the engine's file system.
  static bool IsHeld(const std::string& url);
  static void Put(const std::string& url, std::string bytes);

 private:
  const std::string url_;
};

}  // namespace tusk::sql::engine
