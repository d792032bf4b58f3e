// The three listings of objects.
#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/hex.h"
#include "dfs/s3/calls/call.h"
#include "dfs/s3/wire/errors.h"

namespace tusk::dfs::s3gateway {
namespace {

constexpr uint64_t kMaxListedKeys = 1000;

struct ObjectPage {
  ListQuery query;
  KeyEncoding encode;
  KeyListing keys{};

  // Writes what all three listings have. `element` is that of an object.
  XmlWriter Xml(const Call& call, std::string_view root, std::string_view element, bool shows_owner) const {
    XmlWriter xml(root);
    xml.Text("Name", call.request.bucket).Text("Prefix", encode(query.prefix)).Number("MaxKeys", query.limit);
    xml.TextUnlessEmpty("Delimiter", encode(query.delimiter)).TextUnlessEmpty("EncodingType", encode.name());
    xml.Flag("IsTruncated", !keys.next_after.empty());
    // Neighbouring objects mostly have the same time, which is slow to format.
    std::pair<int64_t, std::string> time{-1, ""};
    for (const ListedObject& object : keys.objects) {
      if (time.first != object.modified_s) time = {object.modified_s, XmlTime(object.modified_s)};
      xml.Begin(element).Text("Key", encode(object.key));
      if (element == "Version") xml.Text("VersionId", "null").Flag("IsLatest", true);
      xml.Text("LastModified", time.second).Text("ETag", QuotedEtag(object.etag)).Number("Size", object.length);
      if (shows_owner) xml.User("Owner", object.owner);
      xml.Text("StorageClass", "STANDARD").End();
    }
    for (const std::string& prefix : keys.prefixes) xml.Begin("CommonPrefixes").Text("Prefix", encode(prefix)).End();
    return xml;
  }
};

Result<ObjectPage> ReadObjectPage(const Call& call, std::string_view after) {
  const S3Request& request = call.request;
  TUSK_ASSIGN(const uint64_t limit, LimitedParameter(request, "max-keys", kMaxListedKeys));
  TUSK_ASSIGN(const KeyEncoding encode, KeyEncoding::Of(request));
  ObjectPage page{
      {std::string(request.Parameter("prefix")), std::string(request.Parameter("delimiter")), std::string(after), limit}, encode};
  TUSK_ASSIGN(const Bucket bucket, call.OpenBucket());
  TUSK_ASSIGN(page.keys, bucket.List(page.query));
  return page;
}

}  // namespace

Status ListObjects(const Call& call) {
  TUSK_ASSIGN(const ObjectPage page, ReadObjectPage(call, call.request.Parameter("marker")));
  XmlWriter xml = page.Xml(call, "ListBucketResult", "Contents", true);
  xml.Text("Marker", page.encode(page.query.after)).TextUnlessEmpty("NextMarker", page.encode(page.keys.next_after));
  return call.exchange.Answer(xml.Finish());
}

// A continuation token is the last key in hexadecimal digits, so any gateway can go on from it.
Status ListObjectsV2(const Call& call) {
  const S3Request& request = call.request;
  if (request.Parameter("list-type") != "2") return Refuse(Error::kInvalidArgument, "list-type can only be 2");
  const std::string_view token = request.Parameter("continuation-token"), start = request.Parameter("start-after");
  const std::optional<std::string> after = token.empty() ? std::string(start) : text::FromHex(token);
  if (!after) return Refuse(Error::kInvalidArgument, "the continuation token is not one that the gateway has given");
  TUSK_ASSIGN(const ObjectPage page, ReadObjectPage(call, *after));
  XmlWriter xml =
      page.Xml(call, "ListBucketResult", "Contents", text::EqualsIgnoreCase(request.Parameter("fetch-owner"), "true"));
  xml.Number("KeyCount", page.keys.objects.size() + page.keys.prefixes.size()).TextUnlessEmpty("StartAfter", page.encode(start));
  if (request.query.contains("continuation-token")) xml.Text("ContinuationToken", token);
  xml.TextUnlessEmpty("NextContinuationToken", text::ToHex(page.keys.next_after));
  return call.exchange.Answer(xml.Finish());
}

Status ListObjectVersions(const Call& call) {
  const std::string_view version = call.request.Parameter("version-id-marker");
  if (!version.empty() && version != "null") return Refuse(Error::kInvalidArgument, "the only version is null");
  TUSK_ASSIGN(const ObjectPage page, ReadObjectPage(call, call.request.Parameter("key-marker")));
  XmlWriter xml = page.Xml(call, "ListVersionsResult", "Version", true);
  xml.Text("KeyMarker", page.encode(page.query.after)).Text("VersionIdMarker", version);
  if (!page.keys.next_after.empty())
    xml.Text("NextKeyMarker", page.encode(page.keys.next_after)).Text("NextVersionIdMarker", "null");
  return call.exchange.Answer(xml.Finish());
}

}  // namespace tusk::dfs::s3gateway
