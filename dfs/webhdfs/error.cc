#include "dfs/webhdfs/error.h"

#include "dfs/protocol/new_name.h"
#include "dfs/webhdfs/file_json.h"

namespace tusk::dfs::webhdfs {
namespace {

struct RemoteException {
  int http_status;
  std::string_view package, name;
};

RemoteException ExceptionFor(const Status& status) {
  switch (status.code()) {
    case Code::kQuotaExceeded:
      return {403, "org.apache.hadoop.hdfs.protocol",
              status.reason() == Reason::kSpaceQuota ? "DSQuotaExceededException" : "NSQuotaExceededException"};
    case Code::kInvalidArgument:
      if (IsInvalidName(status)) return {400, "org.apache.hadoop.fs", "InvalidPathException"};
      return {400, "java.lang", "IllegalArgumentException"};
    case Code::kUnimplemented: return {400, "java.lang", "UnsupportedOperationException"};
    case Code::kNotFound:
    case Code::kIsADirectory: return {404, "java.io", "FileNotFoundException"};  // HDFS: "Path is not a file"
    case Code::kPermissionDenied: return {403, "org.apache.hadoop.security", "AccessControlException"};
    case Code::kAlreadyExists: return {403, "org.apache.hadoop.fs", "FileAlreadyExistsException"};
    case Code::kNotADirectory: return {403, "org.apache.hadoop.fs", "ParentNotDirectoryException"};
    case Code::kNotEmpty: return {403, "org.apache.hadoop.fs", "PathIsNotEmptyDirectoryException"};
    case Code::kLeaseConflict: return {403, "org.apache.hadoop.hdfs.protocol", "AlreadyBeingCreatedException"};
    case Code::kSafeMode:
      if (status.reason() != Reason::kAwaitingBlockReports)
        return {403, "org.apache.hadoop.hdfs.server.namenode", "SafeModeException"};
      [[fallthrough]];
    case Code::kUnavailable:
    case Code::kDeadlineExceeded: return {403, "org.apache.hadoop.ipc", "RetriableException"};
    case Code::kInternal: return {500, "java.lang", "RuntimeException"};
    default: return {403, "java.io", "IOException"};
  }
}

}  // namespace

http::Response ErrorResponse(const Status& status) {
  const RemoteException exception = ExceptionFor(status);
  const std::string java_class = std::string(exception.package) + "." + std::string(exception.name);
  return http::Response::Json(
      NamedJson("RemoteException", "exception", exception.name, "javaClassName", java_class, "message", status.message()),
      exception.http_status);
}

}  // namespace tusk::dfs::webhdfs
