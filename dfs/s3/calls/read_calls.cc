// GetObject and HeadObject.
#include <algorithm>
#include <span>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "dfs/s3/calls/call.h"
#include "dfs/s3/wire/errors.h"

namespace tusk::dfs::s3gateway {
namespace {

// The size is not known before the lookup. A range at the end may therefore be missed, and then costs another request.
uint64_t LikelyOffset(const S3Request& request) {
  const auto range = ParseRange(request.Header("range"), INT64_MAX);
  return range.ok() && *range && (*range)->offset < INT64_MAX / 2 ? (*range)->offset : 0;
}

Result<std::optional<ByteRange>> RangeOfPart(const S3Request& request, const StoredObject& object, http::Response* head) {
  const uint64_t number = ParseCount(request.Parameter("partNumber")).value_or(0);
  if (number == 0) return Refuse(Error::kInvalidArgument, "partNumber must be a whole number from 1 to 10000");
  if (request.headers.contains("range"))
    return Refuse(Error::kInvalidRequest, "a request cannot have both a range and partNumber");
  std::optional<PartOfObject> part = PartOfObject{number == 1 ? std::optional(ByteRange{0, object.length()}) : std::nullopt};
  if (!object.record.upload.empty()) part = FindPart(object.record.parts, object.length(), number);
  if (!part) return Unsupported("partNumber for an object whose parts have hundreds of different sizes; use ranges");
  if (!part->range) return Refuse(Error::kInvalidPartNumber, "the object has fewer parts");
  if (part->parts > 0) head->headers["x-amz-mp-parts-count"] = std::to_string(part->parts);
  return object.length() == 0 ? std::nullopt : part->range;
}

Result<std::optional<ByteRange>> WantedRange(const S3Request& request, const StoredObject& object, http::Response* head) {
  if (request.query.contains("partNumber")) return RangeOfPart(request, object, head);
  const std::string_view validator = request.Header("if-range");
  const bool is_same = validator.empty() || validator == QuotedEtag(object.record.etag) ||
                       ParseHttpTime(validator) == object.validators().modified_s;
  return ParseRange(is_same ? request.Header("range") : "", object.length());
}

void SetContentHeader(const std::string& name, const std::string& value, http::Response* head) {
  (name == "content-type" ? head->content_type : head->headers[name]) = value;
}

http::Response HeadOfObject(const S3Request& request, const StoredObject& object) {
  // A browser must not run an object as a page of this server.
  http::Response head{.content_type = "binary/octet-stream",
                      .headers = {{"ETag", QuotedEtag(object.record.etag)},
                                  {"Last-Modified", HttpTime(object.validators().modified_s)},
                                  {"Accept-Ranges", "bytes"},
                                  {"Content-Security-Policy", "sandbox"}}};
  for (const auto& [name, value] : object.record.headers) SetContentHeader(name, value, &head);
  constexpr std::string_view kOverride = "response-";
  for (const auto& [name, value] : request.query) {
    if (name.starts_with(kOverride)) SetContentHeader(name.substr(kOverride.size()), value, &head);
  }
  return head;
}

// The head waits for the first piece, so that an object that cannot be read gets an error, and not a broken connection.
Status SendContent(const Call& call, const StoredObject& object, ByteRange range, http::Response head) {
  if (call.request.method == "HEAD" || range.length == 0) return call.exchange.Begin(std::move(head), range.length);
  bool has_begun = false;
  return ReadContent(object, range, [&](std::string_view bytes) {
    if (bytes.size() == range.length) {
      head.body = bytes;
      return call.exchange.Answer(std::move(head));
    }
    if (!has_begun) TUSK_TRY(call.exchange.Begin(std::move(head), range.length));
    has_begun = true;
    return call.exchange.Write(std::as_bytes(std::span(bytes)));
  });
}

}  // namespace

Status GetObject(const Call& call) {
  const S3Request& request = call.request;
  TUSK_ASSIGN(const Bucket bucket, call.OpenBucket());
  TUSK_ASSIGN(const StoredObject object,
              bucket.Find(request.key, request.method == "GET" ? std::optional(LikelyOffset(request)) : std::nullopt));
  const Verdict verdict = JudgeRead(request, "", object.validators());
  if (verdict == Verdict::kFailed) return FailedPreconditions();
  http::Response head = HeadOfObject(request, object);
  if (verdict == Verdict::kNotModified) {
    head.status = 304;
    return call.exchange.Answer(std::move(head));
  }
  TUSK_ASSIGN(const std::optional<ByteRange> range, WantedRange(request, object, &head));
  if (range) {
    head.status = 206;
    head.headers["Content-Range"] = "bytes " + std::to_string(range->offset) + "-" +
                                    std::to_string(range->offset + range->length - 1) + "/" + std::to_string(object.length());
  } else if (text::EqualsIgnoreCase(request.Header("x-amz-checksum-mode"), "ENABLED")) {
    AddChecksumHeaders(object.record, &head);
  }
  return SendContent(call, object, range.value_or(ByteRange{0, object.length()}), std::move(head));
}

// No object has tags. Clients ask for them before a copy in parts.
Status GetObjectTagging(const Call& call) {
  TUSK_ASSIGN(const Bucket bucket, call.OpenBucket());
  TUSK_TRY(bucket.Find(call.request.key, std::nullopt));
  return call.exchange.Answer(XmlWriter("Tagging").Begin("TagSet").End().Finish());
}

}  // namespace tusk::dfs::s3gateway
