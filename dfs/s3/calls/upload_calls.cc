// The calls that begin, list and end multipart uploads.
#include <map>
#include <utility>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "common/http/url.h"
#include "dfs/s3/calls/call.h"
#include "dfs/s3/store/uploads.h"
#include "dfs/s3/wire/documents.h"

namespace tusk::dfs::s3gateway {
namespace {

constexpr uint64_t kMaxListedUploads = 1000;

Result<Bucket> OpenBucketForUploads(const Call& call) {
  TUSK_ASSIGN(const Bucket bucket, call.OpenBucket());
  return WithRightsOverUploads(bucket, call.caller.user);
}

void AddUploadElements(const Upload& upload, XmlWriter* xml) {
  const std::string& owner = upload.directory.status.owner;
  xml->Text("UploadId", upload.id).User("Initiator", owner).User("Owner", owner).Text("StorageClass", "STANDARD");
  if (upload.record.algorithm != nullptr)
    xml->Text("ChecksumAlgorithm", upload.record.algorithm->name).Text("ChecksumType", ChecksumTypeOf(upload.record));
}

// The key of an entry is the upload's key and id. A common prefix has no id and no upload.
using UploadPage = std::map<std::pair<std::string, std::string>, std::optional<Upload>>;

// Keeps one entry more than the limit, which shows that more follow.
Result<UploadPage> ReadUploadPage(const Uploads& uploads, const ListQuery& query, const std::string& after_id) {
  UploadPage page;
  TUSK_TRY(uploads.ForEach([&](Upload upload) {
    const std::string key = upload.record.key, id = upload.id, group = CommonPrefixOf(query, key);
    const bool is_later =
        group.empty() ? key > query.after || (key == query.after && !after_id.empty() && id > after_id) : group > query.after;
    if (!key.starts_with(query.prefix) || !is_later) return;
    if (group.empty()) {
      page[{key, id}] = std::move(upload);
    } else {
      page[{group, ""}] = std::nullopt;
    }
    if (page.size() > query.limit + 1) page.erase(std::prev(page.end()));
  }));
  return page;
}

}  // namespace

Status CreateMultipartUpload(const Call& call) {
  TUSK_ASSIGN(const Bucket bucket, call.OpenBucket());
  TUSK_ASSIGN(const Record record, RecordOfNewUpload(call.request));
  TUSK_ASSIGN(const std::string id, Uploads(bucket).Create(call.caller.user, record, Clock::System().WallMillis()));
  http::Response response = XmlWriter("InitiateMultipartUploadResult")
                                .Text("Bucket", bucket.name())
                                .Text("Key", record.key)
                                .Text("UploadId", id)
                                .Finish();
  if (record.algorithm != nullptr) {
    response.headers["x-amz-checksum-algorithm"] = record.algorithm->name;
    response.headers["x-amz-checksum-type"] = ChecksumTypeOf(record);
  }
  return call.exchange.Answer(std::move(response));
}

Status ListMultipartUploads(const Call& call) {
  const S3Request& request = call.request;
  TUSK_ASSIGN(const Bucket bucket, OpenBucketForUploads(call));
  TUSK_ASSIGN(const KeyEncoding encode, KeyEncoding::Of(request));
  TUSK_ASSIGN(const uint64_t limit, LimitedParameter(request, "max-uploads", kMaxListedUploads));
  const ListQuery query{std::string(request.Parameter("prefix")), std::string(request.Parameter("delimiter")),
                        std::string(request.Parameter("key-marker")), limit};
  const std::string after_id(request.Parameter("upload-id-marker"));
  TUSK_ASSIGN(UploadPage page, ReadUploadPage(Uploads(bucket), query, after_id));
  const bool has_more = page.size() > limit;
  if (has_more) page.erase(std::prev(page.end()));
  XmlWriter xml("ListMultipartUploadsResult");
  xml.Text("Bucket", bucket.name()).Text("KeyMarker", encode(query.after)).Text("UploadIdMarker", after_id);
  if (!page.empty())
    xml.Text("NextKeyMarker", encode(page.rbegin()->first.first)).Text("NextUploadIdMarker", page.rbegin()->first.second);
  xml.Text("Prefix", encode(query.prefix)).TextUnlessEmpty("Delimiter", encode(query.delimiter));
  xml.TextUnlessEmpty("EncodingType", encode.name()).Number("MaxUploads", limit).Flag("IsTruncated", has_more && limit > 0);
  for (const auto& [name, upload] : page) {
    if (!upload) continue;
    xml.Begin("Upload").Text("Key", encode(name.first)).Text("Initiated", XmlTime(StartSecondsOf(*upload)));
    AddUploadElements(*upload, &xml);
    xml.End();
  }
  for (const auto& [name, upload] : page) {
    if (!upload) xml.Begin("CommonPrefixes").Text("Prefix", encode(name.first)).End();
  }
  return call.exchange.Answer(xml.Finish());
}

Status ListParts(const Call& call) {
  const S3Request& request = call.request;
  TUSK_ASSIGN(const uint64_t limit, LimitedParameter(request, "max-parts", kMaxListedUploads));
  TUSK_ASSIGN(const uint64_t after,
              request.Parameter("part-number-marker").empty() ? 0 : LimitedParameter(request, "part-number-marker", kMaxParts));
  TUSK_ASSIGN(const Bucket bucket, OpenBucketForUploads(call));
  const Uploads uploads(bucket);
  TUSK_ASSIGN(const Upload upload, uploads.Find(request));
  TUSK_ASSIGN(const StoredParts parts, uploads.PartsOf(upload));
  XmlWriter xml("ListPartsResult");
  xml.Text("Bucket", bucket.name()).Text("Key", request.key).Number("PartNumberMarker", after).Number("MaxParts", limit);
  AddUploadElements(upload, &xml);
  uint64_t last = after;
  auto part = parts.upper_bound(after);
  for (uint64_t count = 0; part != parts.end() && count < limit; ++part, ++count) {
    const FileStatus& status = part->second.status;
    const Record record = RecordOf(part->second);
    last = part->first;
    xml.Begin("Part").Number("PartNumber", last).Text("LastModified", XmlTime(status.modified_ms / 1000));
    xml.Text("ETag", QuotedEtag(record.etag)).Number("Size", status.length);
    AddChecksumElement(record, &xml);
    xml.End();
  }
  xml.Number("NextPartNumberMarker", last).Flag("IsTruncated", part != parts.end() && limit > 0);
  return call.exchange.Answer(xml.Finish());
}

Status CompleteMultipartUpload(const Call& call) {
  TUSK_ASSIGN(const Bucket bucket, call.OpenBucket());
  TUSK_ASSIGN(const std::string document, call.ReadDocument({.has_own_checksum = false}));
  TUSK_ASSIGN(const std::vector<ListedPart> parts, ParsePartList(document));
  call.keep_alive.Start();
  TUSK_ASSIGN(const Record object, Uploads(bucket).Complete(call.request, parts));
  const std::string scheme = call.exchange.request().is_encrypted ? "https://" : "http://";
  XmlWriter xml("CompleteMultipartUploadResult");
  xml.Text("Location", scheme + std::string(call.request.Header("host")) + http::PercentEncode(call.request.path, "/"));
  xml.Text("Bucket", bucket.name()).Text("Key", call.request.key).Text("ETag", QuotedEtag(object.etag));
  AddChecksumElement(object, &xml);
  if (object.algorithm != nullptr) xml.Text("ChecksumType", ChecksumTypeOf(object));
  return call.keep_alive.Answer(xml.Finish());
}

Status AbortMultipartUpload(const Call& call) {
  TUSK_ASSIGN(const Bucket bucket, OpenBucketForUploads(call));
  const Uploads uploads(bucket);
  TUSK_ASSIGN(const Upload upload, uploads.Find(call.request));
  TUSK_TRY(uploads.Abort(upload));
  return call.exchange.Answer({.status = 204});
}

}  // namespace tusk::dfs::s3gateway
