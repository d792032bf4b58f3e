// One of S3's calls, from a known user, and the functions that answer each.
//
// A function returns an error only before it has answered, or to break off an answer that it has begun.
// Thread: the request's.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "common/http/http_server.h"
#include "dfs/s3/calls/keep_alive.h"
#include "dfs/s3/store/bucket.h"
#include "dfs/s3/store/names.h"
#include "dfs/s3/wire/payload.h"
#include "dfs/s3/wire/xml_writer.h"

namespace tusk::dfs::s3gateway {

// A transfer holds one piece in memory.
inline constexpr size_t kPieceBytes = 512 << 10;

struct Call {
  http::Exchange& exchange;
  // A call that may take long starts this, and then answers through it.
  KeepAlive& keep_alive;
  const S3Request& request;
  const Caller& caller;
  const BucketPaths& paths;
  // The first has the user's rights, and the second the gateway's.
  FileSystem &files, &own_files;

  Result<Bucket> OpenBucket(const std::string& name) const;
  Result<Bucket> OpenBucket() const { return OpenBucket(request.bucket); }
  // Fails if the request has this header, and the bucket belongs to another user than it names.
  Status CheckExpectedOwner(const std::string& bucket_name, const std::string& header) const;
  // Passes the payload to `take`, and checks it at the end.
  Result<ContentSums> ReadPayload(Payload payload, const TakeBytes& take) const;
  Result<std::string> ReadDocument(const PayloadOptions& options = {}) const;
};

// Passes a range of the object to `take`, in pieces.
Status ReadContent(const StoredObject& object, ByteRange range, const TakeBytes& take);
void AddChecksumHeaders(const Record& record, http::Response* response);
void AddChecksumElement(const Record& record, XmlWriter* xml);

// Keys are percent-encoded in a listing if the request has encoding-type=url.
class KeyEncoding {
 public:
  static Result<KeyEncoding> Of(const S3Request& request);
  std::string operator()(std::string_view key) const;
  std::string_view name() const { return is_url_ ? "url" : ""; }

 private:
  bool is_url_ = false;
};

// attribute_calls.cc
Status GetObjectAttributes(const Call& call);
// bucket_calls.cc
Status ListBuckets(const Call& call);
Status CreateBucket(const Call& call);
Status HeadBucket(const Call& call);
Status DeleteBucket(const Call& call);
Status GetBucketLocation(const Call& call);
Status GetBucketVersioning(const Call& call);
// list_calls.cc
Status ListObjects(const Call& call);
Status ListObjectsV2(const Call& call);
Status ListObjectVersions(const Call& call);
// read_calls.cc
Status GetObject(const Call& call);
Status GetObjectTagging(const Call& call);
// write_calls.cc
Status PutObject(const Call& call);
Status CopyObject(const Call& call);
Status UploadPart(const Call& call);
Status UploadPartCopy(const Call& call);
Status DeleteObject(const Call& call);
Status DeleteObjects(const Call& call);
// upload_calls.cc
Status CreateMultipartUpload(const Call& call);
Status ListMultipartUploads(const Call& call);
Status ListParts(const Call& call);
Status CompleteMultipartUpload(const Call& call);
Status AbortMultipartUpload(const Call& call);

}  // namespace tusk::dfs::s3gateway
