// What a cluster with stripes owes: the bytes of each file, and the policy of each directory. And reads that are compared with that.
//
// One worker changes the files, one operation at a time, so there is no doubt about any state.
//
// Thread: any of the simulation. Owner: the history.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "common/base/random.h"
#include "dfs/client/file_system.h"

namespace tusk::sim {

struct OwedFile {
  std::shared_ptr<const std::string> bytes;
  uint16_t replication = 0;
  std::vector<dfs::BlockId> blocks{};
};

struct OwedFiles {
  // By path, also those in snapshots and in the trash. A file is absent while the worker changes it.
  std::map<std::string, OwedFile> files;
  std::map<std::string, dfs::ErasureCode> policies;  // by directory

  dfs::ErasurePolicy PolicyOf(const std::string& path) const;
};

inline bool IsInSnapshot(const std::string& path) { return path.find("/.snapshot/") != std::string::npos; }
inline bool IsInTrash(const std::string& path) { return path.find("/.Trash/") != std::string::npos; }

enum class ReadKind : uint8_t { kWhole, kRanges, kChecksum };

struct ReadOutcome {
  Status status;          // An error is a finding only while enough nodes are up.
  bool is_wrong = false;  // The answer differs from what is owed, as `status` says.
};
ReadOutcome ReadAndCompare(dfs::FileSystem& fs, const std::string& path, const std::string& owed, ReadKind kind, Random& random);

}  // namespace tusk::sim
