// The Java exception that HDFS throws where one of Tusk's operations returns a status. Programs branch on these class names.
//
// Thread: pure function.
#pragma once

#include <string>
#include <string_view>

#include "common/base/status.h"

namespace tusk::dfs::hadoop {

inline constexpr std::string_view kIoException = "java.io.IOException";
inline constexpr std::string_view kStandbyException = "org.apache.hadoop.ipc.StandbyException";

// The groups of methods within which one status means one exception.
enum class CallKind {
  kPlain,
  kCreate,    // Makes a name: create, mkdirs, createSymlink and the renames.
  kWriter,    // Needs the lease of an open file.
  kAddBlock,  // As kWriter, but Java repeats it after a different exception.
  kAcl,
  kSnapshot,
  kQuota,
};

std::string_view ExceptionOf(const Status& status, CallKind kind);
// Whether the status says that a file is on the way to this path.
bool IsUnreachable(const Status& status, const std::string& path);
// Gives HDFS's wording to the errors that there is no file at `path`, because Hadoop's contract includes it.
Status WithHdfsWording(Status status, const std::string& path);

}  // namespace tusk::dfs::hadoop
