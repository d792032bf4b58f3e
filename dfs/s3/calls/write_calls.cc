// The calls that write an object or a part, from the request or from another object, and those that delete objects.
#include "common/base/try.h"
#include "common/http/url.h"
#include "common/net/token.h"
#include "dfs/s3/calls/call.h"
#include "dfs/s3/store/uploads.h"
#include "dfs/s3/wire/documents.h"
#include "dfs/s3/wire/errors.h"

namespace tusk::dfs::s3gateway {
namespace {

// This is S3's limit.
constexpr uint64_t kMaxCopyBytes = uint64_t{5} << 30;

// Returns the algorithm that the request names, or else `otherwise`.
Result<const ChecksumNames*> NamedAlgorithm(const S3Request& request, const ChecksumNames* otherwise) {
  const std::string name(request.Header("x-amz-checksum-algorithm"));
  if (name.empty()) return otherwise;
  if (FindChecksum(name) == nullptr) return Unsupported("the checksum algorithm " + name);
  return FindChecksum(name);
}

// The payload's headers are checked before anything is written.
Result<Content> ContentOfRequest(const Call& call, const Fields& headers, const ChecksumNames* algorithm) {
  TUSK_ASSIGN(Payload payload, Payload::Of(call.request, call.caller, {.algorithm = algorithm}));
  const auto unread = std::make_shared<Payload>(std::move(payload));
  const auto produce = [&call, headers, unread](const TakeBytes& take) -> Result<Record> {
    TUSK_ASSIGN(const ContentSums sums, call.ReadPayload(std::move(*unread), take));
    return RecordOfContent(headers, sums);
  };
  return Content{produce, unread->length()};
}

Result<Content> ContentOfCopy(const StoredObject& source, ByteRange range, const Fields& headers,
                              const ChecksumNames* algorithm) {
  if (range.length > kMaxCopyBytes)
    return Refuse(Error::kInvalidRequest, "one call copies at most 5 GiB; copy the object in parts");
  const auto produce = [&source, range, headers, algorithm](const TakeBytes& take) -> Result<Record> {
    ContentHasher hasher(algorithm);
    TUSK_TRY(ReadContent(source, range, [&](std::string_view bytes) { return hasher.Add(bytes, take); }));
    return RecordOfContent(headers, hasher.Finish());
  };
  return Content{produce, range.length};
}

Result<StoredObject> OpenCopySource(const Call& call) {
  std::string_view header = call.request.Header("x-amz-copy-source");
  header.remove_prefix(header.starts_with('/') ? 1 : 0);
  const size_t version = std::min(header.rfind("?versionId="), header.size());
  if (version < header.size() && header.substr(version) != "?versionId=null") return NoSuchVersion();
  const std::string source = http::PercentDecode(header.substr(0, version), true).value_or("");
  const size_t slash = source.find('/');
  if (slash == std::string::npos) return Refuse(Error::kInvalidArgument, "x-amz-copy-source must be BUCKET/KEY, percent-encoded");
  TUSK_ASSIGN(const Bucket bucket, call.OpenBucket(source.substr(0, slash)));
  TUSK_TRY(call.CheckExpectedOwner(bucket.name(), "x-amz-source-expected-bucket-owner"));
  TUSK_ASSIGN(StoredObject object, bucket.Find(source.substr(slash + 1), 0));
  if (JudgeRead(call.request, "x-amz-copy-source-", object.validators()) != Verdict::kProceed) return FailedPreconditions();
  return object;
}

Result<uint64_t> PartNumberOf(const S3Request& request) {
  const uint64_t number = ParseCount(request.Parameter("partNumber")).value_or(0);
  if (number == 0 || number > kMaxParts)
    return Refuse(Error::kInvalidArgument, "partNumber must be a whole number from 1 to 10000");
  return number;
}

Status AnswerWrite(const Call& call, const Record& record) {
  http::Response response{.headers = {{"ETag", QuotedEtag(record.etag)}}};
  AddChecksumHeaders(record, &response);
  return call.exchange.Answer(std::move(response));
}

Status AnswerCopy(const Call& call, std::string_view root, const Record& record) {
  XmlWriter xml(root);
  xml.Text("LastModified", XmlTime(net::SecondsNow())).Text("ETag", QuotedEtag(record.etag));
  AddChecksumElement(record, &xml);
  return call.keep_alive.Answer(xml.Finish());
}

}  // namespace

Status PutObject(const Call& call) {
  TUSK_ASSIGN(const Bucket bucket, call.OpenBucket());
  TUSK_ASSIGN(const WriteCondition condition, WriteConditionOf(call.request));
  TUSK_ASSIGN(const Fields headers, StoredHeadersOf(call.request));
  TUSK_ASSIGN(const ChecksumNames* const algorithm, NamedAlgorithm(call.request, nullptr));
  TUSK_ASSIGN(const Content content, ContentOfRequest(call, headers, algorithm));
  TUSK_ASSIGN(const Record record, bucket.Put(call.request.key, condition, content));
  return AnswerWrite(call, record);
}

Status CopyObject(const Call& call) {
  const S3Request& request = call.request;
  TUSK_ASSIGN(const Bucket bucket, call.OpenBucket());
  TUSK_ASSIGN(const WriteCondition condition, WriteConditionOf(request));
  TUSK_ASSIGN(const StoredObject source, OpenCopySource(call));
  TUSK_ASSIGN(const std::string path, PathOfKey(bucket.path(), request.key));
  const bool has_new_headers = request.Header("x-amz-metadata-directive") == "REPLACE";
  const bool changes_more =
      request.headers.contains("x-amz-checksum-algorithm") || request.headers.contains("x-amz-storage-class");
  if (path == source.file.status.path && !has_new_headers && !changes_more)
    return Refuse(Error::kInvalidRequest, "a copy of an object to itself must change its metadata");
  TUSK_ASSIGN(const Fields headers, has_new_headers ? StoredHeadersOf(request) : source.record.headers);
  TUSK_ASSIGN(const ChecksumNames* const algorithm, NamedAlgorithm(request, source.record.algorithm));
  TUSK_ASSIGN(const Content content, ContentOfCopy(source, {0, source.length()}, headers, algorithm));
  call.keep_alive.Start();
  TUSK_ASSIGN(const Record record, bucket.Put(request.key, condition, content));
  return AnswerCopy(call, "CopyObjectResult", record);
}

Status UploadPart(const Call& call) {
  TUSK_ASSIGN(const uint64_t number, PartNumberOf(call.request));
  TUSK_ASSIGN(const Bucket bucket, call.OpenBucket());
  const Uploads uploads(bucket);
  TUSK_ASSIGN(const Upload upload, uploads.Find(call.request));
  TUSK_ASSIGN(const Content content, ContentOfRequest(call, {}, upload.record.algorithm));
  TUSK_ASSIGN(const Record part, uploads.PutPart(upload, number, content.produce));
  return AnswerWrite(call, part);
}

Status UploadPartCopy(const Call& call) {
  TUSK_ASSIGN(const uint64_t number, PartNumberOf(call.request));
  TUSK_ASSIGN(const Bucket bucket, call.OpenBucket());
  const Uploads uploads(bucket);
  TUSK_ASSIGN(const Upload upload, uploads.Find(call.request));
  TUSK_ASSIGN(const StoredObject source, OpenCopySource(call));
  const std::string_view wanted = call.request.Header("x-amz-copy-source-range");
  const ByteRange whole{0, source.length()};
  TUSK_ASSIGN(const ByteRange range, wanted.empty() ? whole : ParseCopyRange(wanted, source.length()));
  TUSK_ASSIGN(const Content content, ContentOfCopy(source, range, {}, upload.record.algorithm));
  call.keep_alive.Start();
  TUSK_ASSIGN(const Record part, uploads.PutPart(upload, number, content.produce));
  return AnswerCopy(call, "CopyPartResult", part);
}

Status DeleteObject(const Call& call) {
  TUSK_ASSIGN(const Bucket bucket, call.OpenBucket());
  TUSK_ASSIGN(const WriteCondition condition, WriteConditionOf(call.request));
  TUSK_TRY(bucket.Delete(call.request.key, condition));
  return call.exchange.Answer({.status = 204});
}

Status DeleteObjects(const Call& call) {
  TUSK_ASSIGN(const Bucket bucket, call.OpenBucket());
  TUSK_TRY(bucket.Stat());
  TUSK_ASSIGN(const std::string document, call.ReadDocument());
  TUSK_ASSIGN(const DeleteList list, ParseDeleteList(document));
  call.keep_alive.Start();
  XmlWriter xml("DeleteResult");
  for (const DeleteList::Object& object : list.objects) {
    const bool is_only_version = object.version.empty() || object.version == "null";
    const Status deleted = is_only_version ? bucket.Delete(object.key, {.etags = object.etag}) : NoSuchVersion();
    // Each further key would wait as long for the NameNode, and the call may be repeated.
    if (!deleted.ok() && ErrorCodeOf(deleted).http_status == 503) return deleted;
    if (deleted.ok() && list.is_quiet) continue;
    xml.Begin(deleted.ok() ? "Deleted" : "Error").Text("Key", object.key).TextUnlessEmpty("VersionId", object.version);
    if (!deleted.ok()) xml.Text("Code", ErrorCodeOf(deleted).name).Text("Message", deleted.message());
    xml.End();
  }
  return call.keep_alive.Answer(xml.Finish());
}

}  // namespace tusk::dfs::s3gateway
