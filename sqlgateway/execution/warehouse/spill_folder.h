// The local directory to which a process spills large sorts and joins. Those of killed processes are removed by the next one.
//
// Invariant: a directory is locked while it is in use. A process id would prove nothing in another container with the same /tmp.
//            The lock also keeps systemd-tmpfiles away.
// Thread:    any.
#pragma once

#include <string>

namespace tusk::sql::warehouse {

class SpillFolder {
 public:
  SpillFolder() : SpillFolder("/tmp") {}
  explicit SpillFolder(const std::string& parent);
  ~SpillFolder();
  SpillFolder(const SpillFolder&) = delete;
  SpillFolder& operator=(const SpillFolder&) = delete;

  // This is empty if the directory could not be created.
  const std::string& path() const { return path_; }

 private:
  std::string path_;
  int lock_ = -1;
};

}  // namespace tusk::sql::warehouse
