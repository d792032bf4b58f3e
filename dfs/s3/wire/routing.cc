#include "dfs/s3/wire/routing.h"

#include <algorithm>
#include <string>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "dfs/s3/wire/digest.h"
#include "dfs/s3/wire/errors.h"

namespace tusk::dfs::s3gateway {
namespace {

enum class Level { kService, kBucket, kObject };

// The lists have spaces between their names. A name that ends with * stands for all that begin so.
struct RouteRule {
  Route route;
  std::string_view method;
  Level level;
  // The parameter or header that tells this call from the later ones with the same method and level.
  std::string_view selector{};
  std::string_view parameters{}, headers{};
};

constexpr std::string_view kReadParameters =
    "versionId partNumber response-cache-control response-content-disposition response-content-encoding "
    "response-content-language response-content-type response-expires";
constexpr std::string_view kReadHeaders = "if-* x-amz-checksum-mode";
constexpr std::string_view kPutHeaders =
    "if-match if-none-match x-amz-meta-* x-amz-acl x-amz-storage-class x-amz-checksum-algorithm";
constexpr std::string_view kCopyHeaders =
    "if-match if-none-match x-amz-meta-* x-amz-acl x-amz-storage-class x-amz-checksum-algorithm x-amz-copy-source-if-* "
    "x-amz-metadata-directive x-amz-tagging-directive x-amz-object-annotation-directive x-amz-source-expected-bucket-owner";
constexpr std::string_view kListHeaders = "x-amz-optional-object-attributes";
// These ask for nothing, or for what the gateway does anyway. With x-amz-te, Java's SDK offers to take an MD5 after the body.
constexpr std::string_view kCommonHeaders =
    "x-amz-date x-amz-content-sha256 x-amz-security-token x-amz-user-agent x-amz-api-version x-amz-request-payer x-amz-te "
    "x-amz-decoded-content-length x-amz-trailer x-amz-sdk-checksum-algorithm";

using enum Operation;
constexpr RouteRule kRouteRules[] = {
    {{"ListBuckets", kListBuckets}, "GET", Level::kService, "", "prefix max-buckets continuation-token bucket-region"},
    {{"CreateBucket", kCreateBucket},
     "PUT",
     Level::kBucket,
     "",
     "",
     "x-amz-acl x-amz-object-ownership x-amz-bucket-object-lock-enabled"},
    {{"HeadBucket", kHeadBucket}, "HEAD", Level::kBucket},
    {{"DeleteBucket", kDeleteBucket}, "DELETE", Level::kBucket},
    {{"DeleteObjects", kDeleteObjects}, "POST", Level::kBucket, "delete"},
    {{"GetBucketLocation", kGetBucketLocation}, "GET", Level::kBucket, "location"},
    {{"GetBucketVersioning", kGetBucketVersioning}, "GET", Level::kBucket, "versioning"},
    {{"ListMultipartUploads", kListMultipartUploads},
     "GET",
     Level::kBucket,
     "uploads",
     "prefix delimiter encoding-type max-uploads key-marker upload-id-marker"},
    {{"ListObjectVersions", kListObjectVersions},
     "GET",
     Level::kBucket,
     "versions",
     "prefix delimiter encoding-type max-keys key-marker version-id-marker",
     kListHeaders},
    {{"ListObjectsV2", kListObjectsV2},
     "GET",
     Level::kBucket,
     "list-type",
     "prefix delimiter encoding-type max-keys continuation-token start-after fetch-owner",
     kListHeaders},
    {{"ListObjects", kListObjects}, "GET", Level::kBucket, "", "prefix delimiter encoding-type max-keys marker", kListHeaders},
    {{"ListParts", kListParts}, "GET", Level::kObject, "uploadId", "max-parts part-number-marker"},
    {{"GetObjectAttributes", kGetObjectAttributes},
     "GET",
     Level::kObject,
     "attributes",
     "versionId",
     "x-amz-object-attributes x-amz-max-parts x-amz-part-number-marker"},
    {{"GetObjectTagging", kGetObjectTagging}, "GET", Level::kObject, "tagging", "versionId"},
    {{"GetObject", kGetObject}, "GET", Level::kObject, "", kReadParameters, kReadHeaders},
    {{"HeadObject", kGetObject}, "HEAD", Level::kObject, "", kReadParameters, kReadHeaders},
    {{"UploadPartCopy", kUploadPartCopy},
     "PUT",
     Level::kObject,
     "x-amz-copy-source",
     "uploadId partNumber",
     "x-amz-copy-source-if-* x-amz-copy-source-range x-amz-source-expected-bucket-owner"},
    {{"CopyObject", kCopyObject}, "PUT", Level::kObject, "x-amz-copy-source", "", kCopyHeaders},
    {{"UploadPart", kUploadPart},
     "PUT",
     Level::kObject,
     "uploadId",
     "partNumber",
     "x-amz-checksum-algorithm x-amz-checksum-type"},
    {{"PutObject", kPutObject}, "PUT", Level::kObject, "", "", kPutHeaders},
    {{"CreateMultipartUpload", kCreateMultipartUpload},
     "POST",
     Level::kObject,
     "uploads",
     "",
     "x-amz-meta-* x-amz-acl x-amz-storage-class x-amz-checksum-algorithm x-amz-checksum-type"},
    {{"CompleteMultipartUpload", kCompleteMultipartUpload},
     "POST",
     Level::kObject,
     "uploadId",
     "",
     "if-match if-none-match x-amz-checksum-algorithm x-amz-checksum-type x-amz-mp-object-size"},
    {{"AbortMultipartUpload", kAbortMultipartUpload}, "DELETE", Level::kObject, "uploadId"},
    {{"DeleteObject", kDeleteObject}, "DELETE", Level::kObject, "", "versionId", "if-match"},
};

// These values of headers mean what an ordinary file has.
constexpr std::pair<std::string_view, std::string_view> kAllowedValues[] = {
    {"x-amz-acl", "private bucket-owner-full-control"},
    {"x-amz-storage-class", "STANDARD"},
    {"x-amz-object-ownership", "BucketOwnerEnforced ObjectWriter"},
    {"x-amz-bucket-object-lock-enabled", "false False"},
    {"x-amz-metadata-directive", "COPY REPLACE"},
    {"x-amz-tagging-directive", "COPY REPLACE"},
    {"x-amz-object-annotation-directive", "COPY EXCLUDE"},
    {"x-amz-checksum-type", "COMPOSITE FULL_OBJECT"},
    {"x-amz-optional-object-attributes", "RestoreStatus"}};

bool IsInList(std::string_view list, std::string_view name) {
  return std::ranges::any_of(text::SplitNonEmpty(list, " "), [&](std::string_view listed) {
    return listed.ends_with('*') ? name.starts_with(listed.substr(0, listed.size() - 1)) : name == listed;
  });
}

bool IsSelected(const RouteRule& rule, const S3Request& request) {
  const Level level = request.bucket.empty() ? Level::kService : request.key.empty() ? Level::kBucket : Level::kObject;
  if (rule.method != request.method || rule.level != level) return false;
  if (rule.route.operation == kUploadPartCopy && !request.query.contains("uploadId")) return false;
  return rule.selector.empty() || (rule.selector.starts_with("x-amz-") ? request.headers : request.query).contains(rule.selector);
}

Status CheckRoutedHeader(const RouteRule& rule, const std::string& name, const std::string& value) {
  if (!name.starts_with("x-amz-") && !name.starts_with("if-")) return OkStatus();
  const bool bucket_exists = rule.level != Level::kService && rule.route.operation != kCreateBucket;
  if (bucket_exists && name == "x-amz-expected-bucket-owner") return OkStatus();
  const bool is_known = name == rule.selector || IsInList(kCommonHeaders, name) || IsInList(rule.headers, name) ||
                        std::ranges::count(Checksums(), name, &ChecksumNames::header) > 0;
  // An empty list of tags is what an object has anyway.
  if (!is_known && !(name == "x-amz-tagging" && value.empty()))
    return Unsupported("the header " + name + " in " + std::string(rule.route.name));
  for (const auto& [header, values] : kAllowedValues) {
    if (name == header && !value.empty() && !IsInList(values, value)) return Unsupported(name + ": " + value);
  }
  return OkStatus();
}

}  // namespace

Result<Route> RouteOf(const S3Request& request) {
  const auto* const rule = std::ranges::find_if(kRouteRules, [&](const RouteRule& one) { return IsSelected(one, request); });
  if (rule == std::end(kRouteRules)) {
    if (request.method != "POST") return Refuse(Error::kMethodNotAllowed, request.method + " is not possible on this path");
    return Unsupported(request.query.empty() ? "uploads from forms" : "POST with ?" + request.query.begin()->first);
  }
  for (const auto& [name, value] : request.query) {
    // Parameters such as x-id are the client's own, and only meant for logs.
    const bool is_for_logs = name.starts_with("x-") && !name.starts_with("x-amz-");
    if (!is_for_logs && name != rule->selector && !IsInList(rule->parameters, name))
      return Unsupported(request.method + " with ?" + name);
  }
  for (const auto& [name, value] : request.headers) TUSK_TRY(CheckRoutedHeader(*rule, name, value));
  if (request.query.contains("versionId") && request.Parameter("versionId") != "null") return NoSuchVersion();
  return rule->route;
}

}  // namespace tusk::dfs::s3gateway
