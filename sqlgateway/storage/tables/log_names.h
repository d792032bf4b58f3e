// Names of the files in _delta_log. Thread: pure functions.
//
// Source: the Delta transaction log protocol, "File Types". Files that begin with a dot are ours and not finished: other readers look for names that begin
// with a version, so these are neither read nor even listed by who lists from a version on.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace tusk::sql::tables {

struct LogName {
  enum class Kind {
    kCommit,
    kCheckpoint,      // one file, in Parquet
    kJsonCheckpoint,  // version 2, as lines
    kCheckpointPart,
    kChecksum,
    kCompacted,  // several commits as one; the commits are there too
    kUnfinished,
    kOther,
  };
  Kind kind = Kind::kOther;
  int64_t version = -1;
  uint32_t part = 0, parts = 0;  // from 1
  bool operator==(const LogName&) const = default;
};
LogName ParseLogName(std::string_view name);

std::string LogFolder(std::string_view table);
std::string VersionPrefix(int64_t version);  // what all names of a version begin with, and what sorts before them
std::string CommitName(int64_t version);
std::string CheckpointName(int64_t version);
std::string UnfinishedName();  // a new one at each call

inline constexpr std::string_view kLastCheckpoint = "_last_checkpoint", kSidecars = "_sidecars";

}  // namespace tusk::sql::tables
