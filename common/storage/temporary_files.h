// Local files and directories that last no longer than their process. All of Tusk's programs make them here.
//
// Invariant: a directory is locked while it is in use. A process id would prove nothing in another container with the same /tmp.
//            The lock also keeps systemd-tmpfiles away.
// Thread:    any.
#pragma once

#include <cstdio>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::storage {

// The absolute path of the first of TMPDIR, TMP, TEMP and TEMPDIR that is set, or /tmp. It need not exist.
std::string TemporaryParent();

// Returns a descriptor, which the caller closes. The file has no name, so nothing is left of it however the process ends.
Result<int> OpenUnnamedFile();
// Like std::tmpfile, which ignores TMPDIR: null, with errno set, if it fails.
std::FILE* OpenUnnamedStream();

// A private directory, which is removed with this object.
class TemporaryDirectory {
 public:
  // The name is the prefix and six random characters.
  static Result<TemporaryDirectory> Make(std::string_view prefix, const std::string& parent = TemporaryParent());
  // Removes this user's directories of killed processes. Every release must have locked those that have this prefix.
  static void RemoveAbandoned(std::string_view prefix, const std::string& parent);

  // Holds no directory, and its path is empty.
  TemporaryDirectory() = default;
  TemporaryDirectory(TemporaryDirectory&& other) noexcept;
  TemporaryDirectory& operator=(TemporaryDirectory&& other) noexcept;
  ~TemporaryDirectory();

  const std::string& path() const { return path_; }

 private:
  TemporaryDirectory(std::string path, int lock);

  std::string path_;
  int lock_ = -1;
};

}  // namespace tusk::storage
