// Tells which of S3's calls a request is, and refuses every parameter and header that would otherwise be ignored.
//
// Thread: pure functions.
#pragma once

#include <string_view>

#include "dfs/s3/wire/request.h"

namespace tusk::dfs::s3gateway {

enum class Operation {
  kListBuckets,
  kCreateBucket,
  kHeadBucket,
  kDeleteBucket,
  kGetBucketLocation,
  kGetBucketVersioning,
  kListObjects,
  kListObjectsV2,
  kListObjectVersions,
  kListMultipartUploads,
  kDeleteObjects,
  kGetObject,
  kGetObjectAttributes,
  kGetObjectTagging,
  kPutObject,
  kCopyObject,
  kDeleteObject,
  kCreateMultipartUpload,
  kUploadPart,
  kUploadPartCopy,
  kListParts,
  kCompleteMultipartUpload,
  kAbortMultipartUpload,
};

struct Route {
  // This is S3's name of the call.
  std::string_view name;
  Operation operation;
};

Result<Route> RouteOf(const S3Request& request);

}  // namespace tusk::dfs::s3gateway
