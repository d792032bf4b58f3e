// The time from which code that deletes by age counts back.
//
// The times of files are those of the NameNode's clock, so this machine's clock alone says nothing about their age. The NameNode's
// clock may jump ahead, too. A file therefore has an age only if it has it by both, and one wrong clock can only delay a deletion.
//
// Errors: those of the file system. Thread: any; blocks.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>

#include "common/base/random.h"
#include "common/base/try.h"
#include "dfs/client/file_system.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs {

// Returns the earlier of `local_ms` and the NameNode's time, which it reads from a directory that it creates in `directory` and
// deletes again. Deleting must work under a full quota, so after a refusal it tries the directories above. If all refuse, the last
// change of `directory` is the latest time that is known to have passed.
inline Result<int64_t> ExpiryTime(FileSystem& fs, const std::string& directory, int64_t local_ms) {
  TUSK_ASSIGN(const std::string normal, NormalizePath(directory));
  for (std::string place = normal;; place = std::string(PathParent(place))) {
    const std::string probe = JoinDfsPath(place, ".clock-" + std::to_string(SecureRandom64()));
    const Status made = fs.Mkdirs(probe, false);
    if (made.ok()) {
      const Result<FileStatus> status = fs.Stat(probe);
      TUSK_TRY(fs.Delete(probe, false, Trash::kSkip).status());
      TUSK_TRY(status.status());
      return std::min(local_ms, status->modified_ms);
    }
    if (made.code() != Code::kQuotaExceeded && made.code() != Code::kPermissionDenied)
      return made.WithContext("cannot read the NameNode's clock");
    if (place == "/") break;
  }
  TUSK_ASSIGN(const FileStatus status, fs.Stat(normal));
  return std::min(local_ms, status.modified_ms);
}

}  // namespace tusk::dfs
