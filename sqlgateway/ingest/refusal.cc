#include "sqlgateway/ingest/refusal.h"

#include "sqlgateway/protocol/sql_error.h"

namespace tusk::sql::ingest {

Refusal RefusalOf(const Status& status) {
  using Kind = Refusal::Kind;
  const std::string message = FromStatus(status).message;
  switch (status.code()) {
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
