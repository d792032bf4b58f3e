#include "ingest/write_api/refusal.h"

#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::ingest {
namespace {

// What the file system has told the engine comes back in SQL's codes.
Code CodeOfEngine(const std::string& sql_code) {
  if (sql_code == sqlstate::kNoPermission) return Code::kPermissionDenied;
  if (sql_code == sqlstate::kDiskFull) return Code::kNoSpace;
  return sql_code.starts_with("58") || sql_code == sqlstate::kOutOfMemory ? Code::kUnavailable : Code::kInvalidArgument;
}

}  // namespace

Refusal RefusalOf(const Status& status) {
  using Kind = Refusal::Kind;
  const SqlError error = FromStatus(status);
  const std::string& message = error.message;
  switch (status.code() == Code::kFailedPrecondition && message != status.message() ? CodeOfEngine(error.code) : status.code()) {
    case Code::kNotFound: return {Kind::kNotFound, message, Refusal::Reason::kTableNotFound};
    case Code::kPermissionDenied: return {Kind::kPermissionDenied, message};
    case Code::kNoSpace:
    case Code::kQuotaExceeded: return {Kind::kResourceExhausted, message, {}, std::chrono::seconds(10)};
    // Not FAILED_PRECONDITION, which Go's client tries again.
    case Code::kInvalidArgument:
    case Code::kFailedPrecondition:
    case Code::kCorruption:
    case Code::kUnimplemented: return {Kind::kInvalidArgument, message};
    default: return {Kind::kUnavailable, message};
  }
}

}  // namespace tusk::sql::ingest
