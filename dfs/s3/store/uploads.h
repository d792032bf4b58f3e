// Multipart uploads. Each is a directory BUCKET/.tusk-uploads/ID that belongs to its user, with a file for each part.
//
// The gateway makes and removes these directories with its own rights, because the user may be allowed to write only further down.
// Each such step has the directory's inode as a condition, so a symlink cannot lead it elsewhere.
// Invariant: an upload is in progress while its directory has a record. One entry of the NameNode's log joins the parts, replaces
// the object and removes that record, so nothing needs to be resumed.
// Recovery: RemoveExpiredUploads deletes the directories that have no record.
// Thread: any.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "dfs/s3/store/bucket.h"
#include "dfs/s3/store/completion.h"

namespace tusk::dfs::s3gateway {

struct Upload {
  std::string id;
  VersionedFile directory;
  Record record;
};

// An id begins with this time, so ids sort by it.
int64_t StartSecondsOf(const Upload& upload);

class Uploads {
 public:
  explicit Uploads(const Bucket& bucket) : bucket_(bucket), own_(bucket.WithGatewayRights()) {}

  // Returns the upload's id.
  Result<std::string> Create(const std::string& user, const Record& record, int64_t now_ms) const;
  // Returns the upload with the request's key and id. NoSuchUpload.
  Result<Upload> Find(const S3Request& request) const;
  // Visits the uploads in progress that the user may use.
  Status ForEach(const std::function<void(Upload upload)>& visit) const;
  Result<StoredParts> PartsOf(const Upload& upload) const;
  // The user must have the right to write the key when the part begins, and when it ends.
  Result<Record> PutPart(const Upload& upload, uint64_t number, const ProduceContent& produce) const;
  // Also succeeds if the same parts have been completed before.
  Result<Record> Complete(const S3Request& request, const std::vector<ListedPart>& listed) const;
  Status Abort(const Upload& upload) const;

 private:
  Status CheckMayWrite(const std::string& key) const;
  Result<Record> CompleteOnce(const S3Request& request, const std::vector<ListedPart>& listed, Upload* upload) const;

  const Bucket& bucket_;
  const Bucket own_;
};

// Returns the bucket with the rights with which the user may list and abort uploads: the gateway's if the user owns the bucket, and
// otherwise the user's own.
Result<Bucket> WithRightsOverUploads(const Bucket& bucket, const std::string& user);

// Gets the time at which an upload has got its last part, by the NameNode's clock.
using HasExpired = std::function<Result<bool>(int64_t changed_ms)>;
// Aborts the uploads that have expired, and removes what ended ones have left. Returns how many it has removed.
Result<size_t> RemoveExpiredUploads(const Bucket& own, const HasExpired& has_expired);

}  // namespace tusk::dfs::s3gateway
