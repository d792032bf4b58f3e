// GetObjectAttributes.
#include <algorithm>
#include <string_view>
#include <vector>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "dfs/s3/calls/call.h"
#include "dfs/s3/wire/documents.h"
#include "dfs/s3/wire/errors.h"

namespace tusk::dfs::s3gateway {
namespace {

constexpr uint64_t kMaxAttributeParts = 1000;
constexpr std::string_view kObjectAttributes[] = {"ETag", "Checksum", "ObjectParts", "StorageClass", "ObjectSize"};

struct AttributeQuery {
  std::vector<std::string_view> names;
  uint64_t after_part = 0, max_parts = 0;

  bool Wants(std::string_view name) const { return std::ranges::count(names, name) > 0; }
};

Result<uint64_t> CountInHeader(const S3Request& request, const std::string& name, uint64_t otherwise) {
  if (request.Header(name).empty()) return otherwise;
  const std::optional<uint64_t> count = ParseCount(request.Header(name));
  if (!count) return Refuse(Error::kInvalidArgument, name + " must be a whole number that is not negative");
  return *count;
}

Result<AttributeQuery> AttributeQueryOf(const S3Request& request) {
  const std::vector<std::string_view> names = text::SplitNonEmpty(request.Header("x-amz-object-attributes"), ", ");
  const auto is_known = [](std::string_view name) { return std::ranges::count(kObjectAttributes, name) > 0; };
  if (names.empty() || !std::ranges::all_of(names, is_known)) {
    return Refuse(Error::kInvalidArgument,
                  "x-amz-object-attributes must name some of ETag, Checksum, ObjectParts, StorageClass and ObjectSize");
  }
  TUSK_ASSIGN(const uint64_t after_part, CountInHeader(request, "x-amz-part-number-marker", 0));
  TUSK_ASSIGN(const uint64_t max_parts, CountInHeader(request, "x-amz-max-parts", kMaxAttributeParts));
  return AttributeQuery{names, std::min(after_part, kMaxParts), std::min(max_parts, kMaxAttributeParts)};
}

// As in S3, the parts themselves are listed only if the object has a checksum.
void AddObjectParts(const StoredObject& object, const AttributeQuery& query, XmlWriter* xml) {
  const Record& record = object.record;
  const uint64_t count = ParseCount(record.etag.substr(record.etag.find('-') + 1)).value_or(0);
  xml->Begin("ObjectParts").Number("PartsCount", count);
  if (record.algorithm != nullptr) {
    const std::vector<std::string> checksums = PartChecksumsOf(record);
    uint64_t last = query.after_part;
    while (last < query.after_part + query.max_parts) {
      const std::optional<PartOfObject> part = FindPart(record.parts, object.length(), last + 1);
      if (!part || !part->range) break;
      xml->Begin("Part").Number("PartNumber", last + 1).Number("Size", part->range->length);
      if (last < checksums.size()) xml->Text(record.algorithm->element, checksums[last]);
      xml->End();
      ++last;
    }
    xml->Number("PartNumberMarker", query.after_part).Number("NextPartNumberMarker", last).Number("MaxParts", query.max_parts);
    xml->Flag("IsTruncated", last > query.after_part && last < count);
  }
  xml->End();
}

}  // namespace

// Unlike the other calls, this one gives the ETag without quotes, and a composite checksum without the number of parts.
Status GetObjectAttributes(const Call& call) {
  TUSK_ASSIGN(const AttributeQuery query, AttributeQueryOf(call.request));
  TUSK_ASSIGN(const Bucket bucket, call.OpenBucket());
  TUSK_ASSIGN(const StoredObject object, bucket.Find(call.request.key, std::nullopt));
  const Record& record = object.record;
  XmlWriter xml("GetObjectAttributesResponse");
  if (query.Wants("ETag")) xml.Text("ETag", record.etag);
  if (query.Wants("Checksum") && record.algorithm != nullptr) {
    xml.Begin("Checksum").Text(record.algorithm->element, record.checksum.substr(0, record.checksum.find('-')));
    xml.Text("ChecksumType", ChecksumTypeOf(record)).End();
  }
  if (query.Wants("ObjectParts") && !record.upload.empty()) AddObjectParts(object, query, &xml);
  if (query.Wants("StorageClass")) xml.Text("StorageClass", "STANDARD");
  if (query.Wants("ObjectSize")) xml.Number("ObjectSize", object.length());
  http::Response response = xml.Finish();
  response.headers["Last-Modified"] = HttpTime(object.validators().modified_s);
  return call.exchange.Answer(std::move(response));
}

}  // namespace tusk::dfs::s3gateway
