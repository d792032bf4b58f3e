// S3's errors. They travel as a Status whose subject is the error's name.
//
// Source: Amazon S3 API Reference, "List of error codes".
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>

#include "common/base/status.h"

namespace tusk::dfs::s3gateway {

enum class Error {
  kAccessDenied,
  kAuthorizationHeaderMalformed,
  kBadDigest,
  kBucketAlreadyExists,
  kBucketAlreadyOwnedByYou,
  kBucketNotEmpty,
  kEntityTooLarge,
  kEntityTooSmall,
  kExpiredToken,
  kIncompleteBody,
  kInternalError,
  kInvalidAccessKeyId,
  kInvalidArgument,
  kInvalidBucketName,
  kInvalidDigest,
  kInvalidPart,
  kInvalidPartNumber,
  kInvalidPartOrder,
  kInvalidRange,
  kInvalidRequest,
  kInvalidToken,
  kKeyTooLong,
  kMalformedXml,
  kMetadataTooLarge,
  kMethodNotAllowed,
  kNoSuchBucket,
  kNoSuchKey,
  kNoSuchUpload,
  kNoSuchVersion,
  kNotImplemented,
  kOperationAborted,
  kPreconditionFailed,
  kQuotaExceeded,
  kRequestTimeTooSkewed,
  kServiceUnavailable,
  kSha256Mismatch,
  kSignatureDoesNotMatch,
  kSlowDown,
  kStorageFull,
};

struct ErrorCode {
  std::string_view name;
  int http_status = 0;
};

Status Refuse(Error error, std::string message);
// Returns NotImplemented for a feature such as "the header x-amz-tagging".
Status Unsupported(const std::string& feature);
Status NoSuchVersion();
// Also maps the errors of the DFS.
ErrorCode ErrorCodeOf(const Status& status);

}  // namespace tusk::dfs::s3gateway
