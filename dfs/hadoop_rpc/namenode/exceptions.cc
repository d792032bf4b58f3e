#include "dfs/hadoop_rpc/namenode/exceptions.h"

#include <optional>

namespace tusk::dfs::hadoop {
namespace {

constexpr std::string_view kAccessControl = "org.apache.hadoop.security.AccessControlException";
constexpr std::string_view kAlreadyExists = "org.apache.hadoop.fs.FileAlreadyExistsException";
constexpr std::string_view kNotADirectory = "org.apache.hadoop.fs.PathIsNotDirectoryException";
constexpr std::string_view kRecoveryInProgress = "org.apache.hadoop.hdfs.protocol.RecoveryInProgressException";
constexpr std::string_view kRetriable = "org.apache.hadoop.ipc.RetriableException";
constexpr std::string_view kSnapshotException = "org.apache.hadoop.hdfs.protocol.SnapshotException";

// Some of Java's exceptions are finer than Tusk's codes.
std::optional<std::string_view> ExceptionOfReason(Reason reason) {
  switch (reason) {
    case Reason::kReadOnlySnapshot: return "org.apache.hadoop.hdfs.protocol.SnapshotAccessControlException";
    case Reason::kNameTooLong: return "org.apache.hadoop.hdfs.protocol.FSLimitException$PathComponentTooLongException";
    case Reason::kInvalidName: return "org.apache.hadoop.fs.InvalidPathException";
    case Reason::kNoSuchAttribute: return "org.apache.hadoop.hdfs.protocol.XAttrNotFoundException";
    case Reason::kHasSnapshots: return kSnapshotException;
    case Reason::kSpaceQuota: return "org.apache.hadoop.hdfs.protocol.DSQuotaExceededException";
    case Reason::kRecoveryInProgress: return kRecoveryInProgress;
    case Reason::kAwaitingBlockReports: return kRetriable;
    default: return std::nullopt;
  }
}

std::optional<std::string_view> ExceptionOfKind(const Status& status, CallKind kind) {
  const Code code = status.code();
  const Reason reason = status.reason();
  switch (kind) {
    case CallKind::kPlain: break;
    case CallKind::kCreate:
      if (code == Code::kNotADirectory) return "org.apache.hadoop.fs.ParentNotDirectoryException";
      if (code == Code::kIsADirectory) return kAlreadyExists;
      break;
    case CallKind::kAddBlock:
      // Java's writer waits and asks again after this exception, also where it knows only one NameNode.
      if (reason == Reason::kTooFewDataNodes) {
        return "org.apache.hadoop.hdfs.server.namenode.NotReplicatedYetException";
      }
      [[fallthrough]];
    case CallKind::kWriter:
      if (code == Code::kLeaseConflict) return "org.apache.hadoop.hdfs.server.namenode.LeaseExpiredException";
      break;
    case CallKind::kAcl:
      if (code == Code::kInvalidArgument && reason != Reason::kNameTooLong) return "org.apache.hadoop.hdfs.protocol.AclException";
      break;
    case CallKind::kSnapshot:
      if (code == Code::kNotADirectory && reason != Reason::kFileOnPath) return kNotADirectory;
      if (code == Code::kFailedPrecondition || code == Code::kAlreadyExists) return kSnapshotException;
      if (reason == Reason::kNoSuchSnapshot) return kSnapshotException;
      break;
    case CallKind::kQuota:
      if (code == Code::kNotADirectory && reason != Reason::kFileOnPath) return kNotADirectory;
      break;
  }
  return std::nullopt;
}

}  // namespace

bool IsUnreachable(const Status& status, const std::string& path) {
  return status.reason() == Reason::kFileOnPath && status.subject() == path;
}

Status WithHdfsWording(Status status, const std::string& path) {
  if (status.code() == Code::kNotFound) return NotFound("File does not exist: " + path);
  return status.code() == Code::kIsADirectory ? NotFound("Path is not a file: " + path) : status;
}

std::string_view ExceptionOf(const Status& status, CallKind kind) {
  if (const auto special = ExceptionOfKind(status, kind)) return *special;
  if (const auto finer = ExceptionOfReason(status.reason())) return *finer;
  switch (status.code()) {
    case Code::kInvalidArgument: return "org.apache.hadoop.HadoopIllegalArgumentException";
    case Code::kNotFound:
    case Code::kIsADirectory: return "java.io.FileNotFoundException";
    case Code::kAlreadyExists: return kAlreadyExists;
    case Code::kNotADirectory:  // HDFS reports a file on the way as a directory that may not be entered.
    case Code::kPermissionDenied: return kAccessControl;
    case Code::kNotEmpty: return "org.apache.hadoop.fs.PathIsNotEmptyDirectoryException";
    case Code::kQuotaExceeded: return "org.apache.hadoop.hdfs.protocol.NSQuotaExceededException";
    case Code::kLeaseConflict: return "org.apache.hadoop.hdfs.protocol.AlreadyBeingCreatedException";
    case Code::kSafeMode: return "org.apache.hadoop.hdfs.server.namenode.SafeModeException";
    case Code::kUnavailable:
    case Code::kNotLeader:
    case Code::kCancelled: return kRetriable;
    case Code::kUnimplemented: return "java.lang.UnsupportedOperationException";
    default: return kIoException;
  }
}

}  // namespace tusk::dfs::hadoop
