#include "dfs/hadoop_rpc/namenode/exceptions.h"

#include <optional>

#include "dfs/protocol/new_name.h"
#include "dfs/protocol/safe_mode_text.h"

namespace tusk::dfs::hadoop {
namespace {

constexpr std::string_view kAccessControl = "org.apache.hadoop.security.AccessControlException";
constexpr std::string_view kAlreadyExists = "org.apache.hadoop.fs.FileAlreadyExistsException";
constexpr std::string_view kNotADirectory = "org.apache.hadoop.fs.PathIsNotDirectoryException";
constexpr std::string_view kRecoveryInProgress = "org.apache.hadoop.hdfs.protocol.RecoveryInProgressException";
constexpr std::string_view kRetriable = "org.apache.hadoop.ipc.RetriableException";
constexpr std::string_view kSnapshotException = "org.apache.hadoop.hdfs.protocol.SnapshotException";
constexpr std::string_view kUnreachable = "cannot reach ";  // A file is on the way to a path.

// Some of Java's exceptions are finer than Tusk's codes, which are part of a released protocol.
bool Says(const Status& status, std::string_view words) { return status.message().find(words) != std::string::npos; }

std::optional<std::string_view> ExceptionOfKind(const Status& status, CallKind kind) {
  const Code code = status.code();
  switch (kind) {
    case CallKind::kPlain: break;
    case CallKind::kCreate:
      if (code == Code::kNotADirectory) return "org.apache.hadoop.fs.ParentNotDirectoryException";
      if (code == Code::kIsADirectory) return kAlreadyExists;
      break;
    case CallKind::kAddBlock:
      // Java's writer waits and asks again after this exception, also where it knows only one NameNode.
      if (code == Code::kUnavailable && Says(status, "cannot place a block")) {
        return "org.apache.hadoop.hdfs.server.namenode.NotReplicatedYetException";
      }
      [[fallthrough]];
    case CallKind::kWriter:
      if (code == Code::kLeaseConflict) return "org.apache.hadoop.hdfs.server.namenode.LeaseExpiredException";
      break;
    case CallKind::kAcl:
      if (code == Code::kInvalidArgument) return "org.apache.hadoop.hdfs.protocol.AclException";
      break;
    case CallKind::kSnapshot:
      if (code == Code::kNotADirectory && !Says(status, kUnreachable)) return kNotADirectory;
      if (code == Code::kFailedPrecondition || code == Code::kAlreadyExists) return kSnapshotException;
      if (code == Code::kNotFound && (Says(status, "The snapshot ") || Says(status, "Cannot find the snapshot ")))
        return kSnapshotException;
      break;
    case CallKind::kQuota:
      if (code == Code::kNotADirectory && !Says(status, kUnreachable)) return kNotADirectory;
      break;
  }
  return std::nullopt;
}

}  // namespace

bool IsUnreachable(const Status& status, const std::string& path) {
  return status.code() == Code::kNotADirectory && status.message().starts_with(std::string(kUnreachable) + path + ":");
}

Status WithHdfsWording(Status status, const std::string& path) {
  if (status.code() == Code::kNotFound) return NotFound("File does not exist: " + path);
  return status.code() == Code::kIsADirectory ? NotFound("Path is not a file: " + path) : status;
}

std::string_view ExceptionOf(const Status& status, CallKind kind) {
  if (Says(status, "reserved for snapshots")) return "org.apache.hadoop.hdfs.protocol.SnapshotAccessControlException";
  if (status.code() == Code::kInvalidArgument && Says(status, "; names may have at most ")) {
    return "org.apache.hadoop.hdfs.protocol.FSLimitException$PathComponentTooLongException";
  }
  if (const auto special = ExceptionOfKind(status, kind)) return *special;
  switch (status.code()) {
    case Code::kInvalidArgument:
      return IsInvalidName(status) ? "org.apache.hadoop.fs.InvalidPathException"
                                   : "org.apache.hadoop.HadoopIllegalArgumentException";
    case Code::kNotFound:
    case Code::kIsADirectory: return "java.io.FileNotFoundException";
    case Code::kAlreadyExists: return kAlreadyExists;
    case Code::kNotADirectory:  // HDFS reports a file on the way as a directory that may not be entered.
    case Code::kPermissionDenied: return kAccessControl;
    case Code::kNotEmpty: return "org.apache.hadoop.fs.PathIsNotEmptyDirectoryException";
    case Code::kFailedPrecondition:
      if (Says(status, "attributes provided was not found")) return "org.apache.hadoop.hdfs.protocol.XAttrNotFoundException";
      return Says(status, "already has snapshots") ? kSnapshotException : kIoException;
    case Code::kQuotaExceeded:
      return Says(status, "The DiskSpace quota of ") ? "org.apache.hadoop.hdfs.protocol.DSQuotaExceededException"
                                                     : "org.apache.hadoop.hdfs.protocol.NSQuotaExceededException";
    case Code::kLeaseConflict:
      return Says(status, "which recovers its last block") ? kRecoveryInProgress
                                                           : "org.apache.hadoop.hdfs.protocol.AlreadyBeingCreatedException";
    case Code::kSafeMode:
      return IsSafeModeOfStart(status) ? kRetriable : "org.apache.hadoop.hdfs.server.namenode.SafeModeException";
    case Code::kUnavailable: return Says(status, " is being recovered") ? kRecoveryInProgress : kRetriable;
    case Code::kNotLeader:
    case Code::kCancelled: return kRetriable;
    case Code::kUnimplemented: return "java.lang.UnsupportedOperationException";
    default: return kIoException;
  }
}

}  // namespace tusk::dfs::hadoop
