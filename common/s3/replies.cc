#include "common/s3/replies.h"

#include <algorithm>
#include <charconv>
#include <ctime>
#include <functional>
#include <optional>
#include <utility>

#include "common/base/try.h"
#include "common/http/url.h"
#include "common/text/ascii.h"
#include "common/xml/parser.h"

namespace tusk::s3 {
namespace {

constexpr size_t kMaxShownErrorBytes = 300;

// Calls `visit` at the end of each element.
Status VisitElements(std::string_view xml, const std::function<Status(const std::string& path, std::string_view text)>& visit) {
  // A server sends blanks to keep a slow request alive.
  const Status visited = xml::VisitElements(text::Trim(xml), "the reply", visit);
  return visited.ok() ? visited : Corruption("the reply is not that of an S3 server: " + visited.message());
}

Result<uint64_t> ParseObjectSize(std::string_view digits) {
  uint64_t bytes = 0;
  const auto [end, error] = std::from_chars(digits.begin(), digits.end(), bytes);
  if (error != std::errc() || end != digits.end()) return Corruption("an object's size is missing or not a number");
  return bytes;
}

// Headers have no fractions of a second, so those of listings are dropped.
Result<int64_t> ParseObjectTime(const std::string& text, const char* format) {
  std::tm fields{};
  if (::strptime(text.c_str(), format, &fields) == nullptr) return Corruption("an object's time is missing or malformed");
  return static_cast<int64_t>(::timegm(&fields)) * 1000;
}

Result<Object> ObjectOfElements(Pairs elements) {
  Object object{elements["Key"], elements["ETag"]};
  if (object.key.empty()) return Corruption("an object has no key");
  TUSK_ASSIGN(object.bytes, ParseObjectSize(elements["Size"]));
  TUSK_ASSIGN(object.modified_ms, ParseObjectTime(elements["LastModified"], "%Y-%m-%dT%H:%M:%S"));
  return object;
}

Status DecodeKey(std::string* key) {
  std::optional<std::string> decoded = http::PercentDecode(*key, true);
  if (!decoded) return Corruption("the listing has a key with a broken escape");
  *key = *std::move(decoded);
  return OkStatus();
}

}  // namespace

std::string Reply::Header(const std::string& name) const {
  const auto found = headers.find(name);
  return found == headers.end() ? "" : found->second;
}

Result<std::string> ElementText(std::string_view xml, std::string_view path) {
  std::optional<std::string> found;
  TUSK_TRY(VisitElements(xml, [&](const std::string& element, std::string_view text) {
    if (element == path) found = text;
    return OkStatus();
  }));
  if (!found) return Corruption("the reply lacks the element " + std::string(path));
  return *found;
}

// The codes are from the "List of error codes" of Amazon's API reference, except for MinIO's InvalidTokenId.
bool RefusesKeys(const Reply& reply) {
  if (reply.status != 400 && reply.status != 403) return false;
  const Result<std::string> code = ElementText(reply.body, "/Error/Code");
  return code.ok() && (*code == "ExpiredToken" || *code == "TokenRefreshRequired" || *code == "InvalidToken" ||
                       *code == "InvalidAccessKeyId" || *code == "InvalidTokenId");
}

Status StatusOf(const Reply& reply) {
  const bool is_success = reply.status / 100 == 2;
  if (is_success && reply.body.find("<Error") == std::string::npos) return OkStatus();
  const auto text_of = [&reply](std::string_view path) {
    const Result<std::string> text = ElementText(reply.body, path);
    return text.ok() ? text->substr(0, kMaxShownErrorBytes) : "";
  };
  const std::string code = text_of("/Error/Code");
  const std::string message = "the server answers " + std::to_string(reply.status) +
                              (code.empty() ? "" : " " + code + " (" + text_of("/Error/Message") + ")");
  const bool is_busy = reply.status == 429 || reply.status == 408 || code == "RequestTimeout";
  if (is_success || is_busy || (reply.status >= 500 && reply.status != 501)) return Unavailable(message);
  if (reply.status == 404 && (reply.body.empty() || code == "NoSuchKey")) return NotFound(message);
  if (reply.status == 412) return Aborted("the object was replaced while it was read");
  if (RefusesKeys(reply)) return Status(Code::kPermissionDenied, message + "; put valid keys into s3.credentials_file");
  if (reply.status == 403)
    return Status(Code::kPermissionDenied, message + "; check s3.credentials_file, s3.region and the clock");
  const std::string region = reply.Header("x-amz-bucket-region");
  return FailedPrecondition(message + (region.empty() ? "" : "; s3.endpoint and s3.region must be those of " + region));
}

Result<Listing> ParseListing(std::string_view xml) {
  constexpr std::string_view kRoot = "/ListBucketResult/", kContents = "Contents/";
  Listing listing;
  Pairs of_page, of_object;
  TUSK_TRY(VisitElements(xml, [&](const std::string& path, std::string_view text) -> Status {
    if (!path.starts_with(kRoot)) return OkStatus();
    const std::string name = path.substr(kRoot.size());
    if (name == "Contents") {
      TUSK_ASSIGN(listing.objects.emplace_back(), ObjectOfElements(std::exchange(of_object, {})));
    } else if (name.starts_with(kContents)) {
      of_object[name.substr(kContents.size())] = text;
    } else if (name == "CommonPrefixes/Prefix") {
      listing.prefixes.emplace_back(text);
    } else {
      of_page[name] = text;
    }
    return OkStatus();
  }));
  if (of_page["IsTruncated"] != "false") {
    listing.next_token = of_page["NextContinuationToken"];
    if (listing.next_token.empty()) return Corruption("the listing neither ends nor says where it goes on");
  }
  if (of_page["EncodingType"] != "url") return listing;
  for (Object& object : listing.objects) TUSK_TRY(DecodeKey(&object.key));
  for (std::string& prefix : listing.prefixes) TUSK_TRY(DecodeKey(&prefix));
  return listing;
}

Result<Object> ParseObjectHeaders(const Reply& reply) {
  Object object{.etag = reply.Header("etag"), .headers = reply.headers};
  TUSK_ASSIGN(object.bytes, ParseObjectSize(reply.Header("content-length")));
  TUSK_ASSIGN(object.modified_ms, ParseObjectTime(reply.Header("last-modified"), "%a, %d %b %Y %H:%M:%S"));
  return object;
}

}  // namespace tusk::s3
