// The calls that make, find and remove buckets.
#include <map>

#include "common/base/try.h"
#include "dfs/protocol/path.h"
#include "dfs/s3/calls/call.h"
#include "dfs/s3/store/uploads.h"
#include "dfs/s3/wire/documents.h"
#include "dfs/s3/wire/errors.h"

namespace tusk::dfs::s3gateway {
namespace {

constexpr uint64_t kMaxListedBuckets = 10'000;
// As in /tmp, everybody may add a directory to the root, and only its owner may remove it.
constexpr NewMode kRootMode{01777, 01777};
// A new bucket is private, unless the root has a default ACL.
constexpr NewMode kBucketMode{0700, 0777};

Status MakeRootIfMissing(const Call& call) {
  const std::string& root = call.paths.root();
  TUSK_ASSIGN(const bool exists, call.own_files.Exists(root));
  if (exists) return OkStatus();
  TUSK_TRY(call.own_files.Mkdirs(std::string(PathParent(root))));
  return call.own_files.Mkdirs(root, true, kRootMode);
}

Status BucketExists(const Call& call, const Bucket& bucket) {
  TUSK_ASSIGN(const FileStatus present, call.files.StatLink(bucket.path()));
  const bool is_own = present.is_directory && present.owner == call.caller.user;
  return Refuse(is_own ? Error::kBucketAlreadyOwnedByYou : Error::kBucketAlreadyExists,
                bucket.path() + " exists, and belongs to " + present.owner);
}

}  // namespace

// The listing has the buckets that the user may read.
Status ListBuckets(const Call& call) {
  TUSK_ASSIGN(const uint64_t limit, LimitedParameter(call.request, "max-buckets", kMaxListedBuckets));
  const std::string prefix(call.request.Parameter("prefix")), after(call.request.Parameter("continuation-token"));
  std::map<std::string, FileStatus> buckets;
  const auto add = [&](const std::string& name, const VersionedFile& file) {
    if (name > after && name.starts_with(prefix) && file.status.is_directory && file.is_readable) buckets[name] = file.status;
  };
  VersionQuery query{call.paths.root(), std::string(kRecordXattr), UINT32_MAX, prefix, after};
  for (bool more = true; more && buckets.size() <= limit;) {
    TUSK_ASSIGN(const VersionedListing page, ListVersions(call.files, query));
    for (const VersionedFile& child : page.children) {
      const std::string name(PathName(child.status.path));
      if (IsBucketName(name) && !call.paths.configured().contains(name)) add(name, child);
      query.first = name + '\0';
    }
    more = page.more;
  }
  for (const auto& [name, path] : call.paths.configured()) {
    const Result<VersionedListing> found = ListVersions(call.files, {path, std::string(kRecordXattr)});
    if (found.status().code() == Code::kPermissionDenied) continue;
    TUSK_TRY(found.status());
    if (found->reached.status.path == path) add(name, found->reached);
  }
  XmlWriter xml("ListAllMyBucketsResult");
  xml.User("Owner", call.caller.user).Begin("Buckets");
  std::string last;
  auto bucket = buckets.begin();
  for (uint64_t count = 0; bucket != buckets.end() && count < limit; ++bucket, ++count) {
    last = bucket->first;
    xml.Begin("Bucket").Text("Name", last).Text("CreationDate", XmlTime(bucket->second.modified_ms / 1000)).End();
  }
  xml.End().TextUnlessEmpty("Prefix", prefix).TextUnlessEmpty("ContinuationToken", bucket == buckets.end() ? "" : last);
  return call.exchange.Answer(xml.Finish());
}

Status CreateBucket(const Call& call) {
  if (!IsBucketName(call.request.bucket))
    return Refuse(Error::kInvalidBucketName, "a bucket's name has 3 to 63 small letters, digits, dots and hyphens");
  TUSK_ASSIGN(const std::string configuration, call.ReadDocument());
  TUSK_TRY(CheckBucketConfiguration(configuration));
  TUSK_ASSIGN(const Bucket bucket, call.OpenBucket());
  if (!call.paths.configured().contains(bucket.name())) TUSK_TRY(MakeRootIfMissing(call));
  const Status made = call.files.Mkdirs(bucket.path(), false, kBucketMode);
  if (made.code() == Code::kNotFound) return Refuse(Error::kInvalidRequest, made.message());
  TUSK_TRY(made.code() == Code::kAlreadyExists ? BucketExists(call, bucket) : made);
  return call.exchange.Answer({.headers = {{"Location", "/" + bucket.name()}}});
}

Status HeadBucket(const Call& call) {
  TUSK_ASSIGN(const Bucket bucket, call.OpenBucket());
  TUSK_ASSIGN(const VersionedListing found, bucket.Look(bucket.path()));
  if (!found.reached.is_readable) return Refuse(Error::kAccessDenied, "you may not read " + bucket.path());
  return call.exchange.Answer({});
}

// As in S3, uploads in progress go with the bucket.
Status DeleteBucket(const Call& call) {
  TUSK_ASSIGN(const Bucket bucket, call.OpenBucket());
  if (call.paths.configured().contains(bucket.name()))
    return Refuse(Error::kAccessDenied, "the bucket is named in s3gateway.buckets, so only the DFS's own clients can remove it");
  const Status not_empty = Refuse(Error::kBucketNotEmpty, bucket.path() + " still has objects, or files that are no objects");
  TUSK_ASSIGN(const KeyListing keys, bucket.List({.limit = 1}));
  if (!keys.objects.empty()) return not_empty;
  TUSK_ASSIGN(const FileStatus directory, bucket.Stat());
  if (directory.children > 0 && directory.owner == call.caller.user) {
    TUSK_ASSIGN(const Bucket managed, WithRightsOverUploads(bucket, call.caller.user));
    const Uploads uploads(managed);
    std::vector<Upload> begun;
    TUSK_TRY(uploads.ForEach([&](Upload upload) { begun.push_back(std::move(upload)); }));
    for (const Upload& upload : begun) TUSK_TRY(uploads.Abort(upload));
    TUSK_TRY(RemoveExpiredUploads(bucket.WithGatewayRights(), [](int64_t) -> Result<bool> { return false; }));
    TUSK_ASSIGN(const VersionedListing rest, bucket.Look(bucket.path(), {.limit = UINT32_MAX}));
    for (const VersionedFile& child : rest.children) TUSK_TRY(bucket.RemoveImpliedTree(child.status.path, true));
  }
  const Status removed = call.files.Delete(bucket.path(), false, Trash::kSkip).status();
  TUSK_TRY(removed.code() == Code::kNotEmpty ? not_empty : removed);
  return call.exchange.Answer({.status = 204});
}

// An empty location means us-east-1.
Status GetBucketLocation(const Call& call) {
  TUSK_ASSIGN(const Bucket bucket, call.OpenBucket());
  TUSK_TRY(bucket.Stat());
  return call.exchange.Answer(XmlWriter("LocationConstraint").Finish());
}

// An empty configuration means that versioning was never turned on.
Status GetBucketVersioning(const Call& call) {
  TUSK_ASSIGN(const Bucket bucket, call.OpenBucket());
  TUSK_TRY(bucket.Stat());
  return call.exchange.Answer(XmlWriter("VersioningConfiguration").Finish());
}

}  // namespace tusk::dfs::s3gateway
