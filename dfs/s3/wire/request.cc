#include "dfs/s3/wire/request.h"

#include <algorithm>
#include <charconv>
#include <ctime>

#include "common/base/time_text.h"
#include "common/text/ascii.h"
#include "dfs/s3/wire/errors.h"

namespace tusk::dfs::s3gateway {
namespace {

std::string BucketOfHost(std::string_view host, const std::vector<std::string>& domains) {
  const std::string name = text::ToLower(host.substr(0, host.find(':')));
  size_t longest = 0;
  for (const std::string& domain : domains) {
    if (name == domain) return "";
    if (name.ends_with("." + domain)) longest = std::max(longest, domain.size());
  }
  return longest == 0 ? "" : name.substr(0, name.size() - longest - 1);
}

std::optional<int64_t> ParseTimeAs(std::string_view time, const char* format) {
  const std::string terminated(time);
  std::tm fields{};
  const char* const end = ::strptime(terminated.c_str(), format, &fields);
  if (end != terminated.c_str() + terminated.size()) return std::nullopt;
  const int64_t offset_s = fields.tm_gmtoff;
  return static_cast<int64_t>(::timegm(&fields)) - offset_s;
}

}  // namespace

std::string_view FieldOf(const Fields& fields, std::string_view name) {
  const auto found = fields.find(name);
  return found == fields.end() ? std::string_view() : found->second;
}

Result<S3Request> ParseRequest(const http::Request& request, const std::vector<std::string>& domains) {
  S3Request parsed{.method = request.method, .path = request.path, .headers = {request.headers.begin(), request.headers.end()}};
  for (const auto& [name, value] : request.query) {
    const bool is_new = parsed.query.emplace(name, value).second;
    if (!is_new) return Refuse(Error::kInvalidArgument, "the parameter " + name + " is given twice");
  }
  std::string_view target = std::string_view(request.target).substr(0, request.target.find('?'));
  // A client may write the scheme and the host, as it does for a proxy.
  if (!target.starts_with('/')) target.remove_prefix(std::min(target.find('/', target.find("//") + 2), target.size()));
  parsed.raw_path = target.empty() ? "/" : target;
  parsed.bucket = BucketOfHost(parsed.Header("host"), domains);
  parsed.has_bucket_in_host = !parsed.bucket.empty();
  std::string_view rest = std::string_view(request.path).substr(1);
  if (!parsed.has_bucket_in_host) {
    parsed.bucket = rest.substr(0, rest.find('/'));
    if (parsed.bucket.empty() && !rest.empty()) return Refuse(Error::kInvalidBucketName, "the path begins with two slashes");
    rest.remove_prefix(std::min(parsed.bucket.size() + 1, rest.size()));
  }
  parsed.key = rest;
  return parsed;
}

std::optional<uint64_t> ParseCount(std::string_view digits) {
  uint64_t count = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), count);
  return error == std::errc() && end == digits.data() + digits.size() ? std::optional(count) : std::nullopt;
}

Result<uint64_t> LimitedParameter(const S3Request& request, const std::string& name, uint64_t limit) {
  if (request.Parameter(name).empty()) return limit;
  const std::optional<uint64_t> count = ParseCount(request.Parameter(name));
  if (!count) return Refuse(Error::kInvalidArgument, name + " must be a whole number that is not negative");
  return std::min(*count, limit);
}

std::optional<int64_t> ParseHttpTime(std::string_view text) {
  // RFC 9110, section 5.6.7, and the numeric zone that s3cmd writes.
  for (const char* format :
       {"%a, %d %b %Y %H:%M:%S GMT", "%a, %d %b %Y %H:%M:%S %z", "%A, %d-%b-%y %H:%M:%S GMT", "%a %b %d %H:%M:%S %Y"}) {
    if (const std::optional<int64_t> seconds = ParseTimeAs(text, format)) return seconds;
  }
  return std::nullopt;
}

std::optional<int64_t> ParseSignatureTime(std::string_view text) {
  return text.size() == 16 ? ParseTimeAs(text, "%Y%m%dT%H%M%SZ") : std::nullopt;
}

std::string HttpTime(int64_t seconds) { return TimeText(seconds * 1000, "%a, %d %b %Y %H:%M:%S GMT", true); }
std::string XmlTime(int64_t seconds) { return TimeText(seconds * 1000, "%Y-%m-%dT%H:%M:%S.000Z", true); }

}  // namespace tusk::dfs::s3gateway
