#include "sqlgateway/values/protocol/sql_error.h"

#include <algorithm>
#include <cstdlib>

namespace tusk::sql {
namespace {

// Between the parts of an SqlError in a Status's message.
constexpr char kMark = '\x1F';

std::string_view CodeOf(Code code) {
  switch (code) {
    case Code::kInvalidArgument: return sqlstate::kInvalidParameter;
    case Code::kNotFound: return sqlstate::kUndefinedFile;
    case Code::kAlreadyExists: return sqlstate::kDuplicateObject;
    case Code::kNotEmpty: return sqlstate::kDependentObjects;
    case Code::kPermissionDenied: return sqlstate::kNoPermission;
    case Code::kResourceExhausted: return sqlstate::kOutOfMemory;
    case Code::kNoSpace:
    case Code::kQuotaExceeded: return sqlstate::kDiskFull;
    case Code::kCancelled: return sqlstate::kCancelled;
    case Code::kAborted: return sqlstate::kSerialization;
    case Code::kUnimplemented: return sqlstate::kNotSupported;
    case Code::kInternal: return sqlstate::kInternal;
    default: return sqlstate::kIo;
  }
}

}  // namespace

std::string EncodeSqlError(const SqlError& error) {
  return kMark + error.code + kMark + error.message + kMark + error.detail + kMark + error.hint;
}

std::optional<SqlError> DecodeSqlError(const std::string& text) {
  const size_t begin = text.find(kMark);
  if (begin == text.npos) return std::nullopt;
  std::string parts[5];
  size_t at = begin + 1;
  for (std::string& part : parts) {
    const size_t end = std::min(text.find(kMark, at), text.size());
    part = text.substr(at, end - at);
    at = std::min(end + 1, text.size());
  }
  return SqlError{parts[0], parts[1], parts[2], parts[3], std::strtoull(parts[4].c_str(), nullptr, 10)};
}

SqlError FromStatus(const Status& status) {
  if (auto error = DecodeSqlError(status.message())) return std::move(*error);
  return {std::string(CodeOf(status.code())), status.message()};
}

Status ToStatus(const SqlError& error) {
  return Status(Code::kFailedPrecondition, EncodeSqlError(error) + kMark + std::to_string(error.position));
}

Status Refuse(std::string_view code, std::string message, std::string hint) {
  return ToStatus({std::string(code), std::move(message), "", std::move(hint)});
}

bool IsReadFailure(const Status& status) {
  if (const auto error = DecodeSqlError(status.message())) return error->code == sqlstate::kIo;
  switch (status.code()) {
    case Code::kOk:
    case Code::kNotFound:
    case Code::kNotADirectory:
    case Code::kIsADirectory:
    case Code::kPermissionDenied:
    case Code::kInvalidArgument:
    case Code::kFailedPrecondition:
    case Code::kUnimplemented:
    case Code::kCorruption:
    // A read may flush ingested rows, or meet a writer.
    case Code::kAborted:
    case Code::kNoSpace:
    case Code::kQuotaExceeded: return false;
    default: return true;
  }
}

Status ToPlainStatus(const Status& status) {
  if (status.ok()) return status;
  const SqlError error = FromStatus(status);
  return Status(status.code(), error.message + (error.detail.empty() ? "" : " (" + error.detail + ")") +
                                   (error.hint.empty() ? "" : "; " + error.hint));
}

}  // namespace tusk::sql
