#include "dfs/s3/wire/errors.h"

#include <algorithm>
#include <utility>

namespace tusk::dfs::s3gateway {
namespace {

struct KnownError {
  Error error;
  ErrorCode code;
};

// QuotaExceeded is Ceph's name and status, and StorageFull has the status of MinIO's error.
constexpr KnownError kKnownErrors[] = {
    {Error::kAccessDenied, {"AccessDenied", 403}},
    {Error::kAuthorizationHeaderMalformed, {"AuthorizationHeaderMalformed", 400}},
    {Error::kBadDigest, {"BadDigest", 400}},
    {Error::kBucketAlreadyExists, {"BucketAlreadyExists", 409}},
    {Error::kBucketAlreadyOwnedByYou, {"BucketAlreadyOwnedByYou", 409}},
    {Error::kBucketNotEmpty, {"BucketNotEmpty", 409}},
    {Error::kEntityTooLarge, {"EntityTooLarge", 400}},
    {Error::kEntityTooSmall, {"EntityTooSmall", 400}},
    {Error::kExpiredToken, {"ExpiredToken", 400}},
    {Error::kIncompleteBody, {"IncompleteBody", 400}},
    {Error::kInternalError, {"InternalError", 500}},
    {Error::kInvalidAccessKeyId, {"InvalidAccessKeyId", 403}},
    {Error::kInvalidArgument, {"InvalidArgument", 400}},
    {Error::kInvalidBucketName, {"InvalidBucketName", 400}},
    {Error::kInvalidDigest, {"InvalidDigest", 400}},
    {Error::kInvalidPart, {"InvalidPart", 400}},
    {Error::kInvalidPartNumber, {"InvalidPartNumber", 416}},
    {Error::kInvalidPartOrder, {"InvalidPartOrder", 400}},
    {Error::kInvalidRange, {"InvalidRange", 416}},
    {Error::kInvalidRequest, {"InvalidRequest", 400}},
    {Error::kInvalidToken, {"InvalidToken", 400}},
    {Error::kKeyTooLong, {"KeyTooLongError", 400}},
    {Error::kMalformedXml, {"MalformedXML", 400}},
    {Error::kMetadataTooLarge, {"MetadataTooLarge", 400}},
    {Error::kMethodNotAllowed, {"MethodNotAllowed", 405}},
    {Error::kNoSuchBucket, {"NoSuchBucket", 404}},
    {Error::kNoSuchKey, {"NoSuchKey", 404}},
    {Error::kNoSuchUpload, {"NoSuchUpload", 404}},
    {Error::kNoSuchVersion, {"NoSuchVersion", 404}},
    {Error::kNotImplemented, {"NotImplemented", 501}},
    {Error::kOperationAborted, {"OperationAborted", 409}},
    {Error::kPreconditionFailed, {"PreconditionFailed", 412}},
    {Error::kQuotaExceeded, {"QuotaExceeded", 403}},
    {Error::kRequestTimeTooSkewed, {"RequestTimeTooSkewed", 403}},
    {Error::kServiceUnavailable, {"ServiceUnavailable", 503}},
    {Error::kSha256Mismatch, {"XAmzContentSHA256Mismatch", 400}},
    {Error::kSignatureDoesNotMatch, {"SignatureDoesNotMatch", 403}},
    {Error::kSlowDown, {"SlowDown", 503}},
    {Error::kStorageFull, {"StorageFull", 507}},
};

ErrorCode CodeOfError(Error error) { return std::ranges::find(kKnownErrors, error, &KnownError::error)->code; }

// A missing key is found by a lookup. So kNotFound here means that a file has gone in the middle of a call, which may be repeated.
Error ErrorOfDfs(Code code) {
  switch (code) {
    case Code::kPermissionDenied: return Error::kAccessDenied;
    case Code::kInvalidArgument: return Error::kInvalidArgument;
    case Code::kNotADirectory:
    case Code::kIsADirectory: return Error::kInvalidRequest;
    case Code::kAlreadyExists:
    case Code::kNotEmpty:
    case Code::kFailedPrecondition:
    case Code::kLeaseConflict: return Error::kOperationAborted;
    case Code::kQuotaExceeded: return Error::kQuotaExceeded;
    case Code::kNoSpace: return Error::kStorageFull;
    case Code::kUnimplemented: return Error::kNotImplemented;
    case Code::kNotFound:
    case Code::kAborted:
    case Code::kUnavailable:
    case Code::kResourceExhausted:
    case Code::kDeadlineExceeded:
    case Code::kNotLeader:
    case Code::kSafeMode: return Error::kServiceUnavailable;
    default: return Error::kInternalError;
  }
}

}  // namespace

Status Refuse(Error error, std::string message) {
  return {Code::kCancelled, Reason::kNone, std::move(message), std::string(CodeOfError(error).name)};
}

Status Unsupported(const std::string& feature) {
  return Refuse(Error::kNotImplemented, "Tusk's S3 gateway does not support " + feature);
}

Status NoSuchVersion() { return Refuse(Error::kNoSuchVersion, "buckets have no versioning, so the only version is null"); }

ErrorCode ErrorCodeOf(const Status& status) {
  for (const KnownError& known : kKnownErrors) {
    if (status.code() == Code::kCancelled && status.subject() == known.code.name) return known.code;
  }
  return CodeOfError(ErrorOfDfs(status.code()));
}

}  // namespace tusk::dfs::s3gateway
