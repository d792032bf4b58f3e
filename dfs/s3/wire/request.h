// A request to the gateway, with the bucket and the key that it names.
//
// Thread: values and pure functions.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "common/http/http_server.h"

namespace tusk::dfs::s3gateway {

using Fields = std::map<std::string, std::string, std::less<>>;

// Returns an empty text for a missing field.
std::string_view FieldOf(const Fields& fields, std::string_view name);

struct S3Request {
  std::string method{};
  // Either may be empty.
  std::string bucket{}, key{};
  // The path as it was sent, and decoded.
  std::string raw_path{}, path{};
  bool has_bucket_in_host = false;
  // The names of headers are in lower case.
  Fields query{}, headers{};

  std::string_view Header(std::string_view name) const { return FieldOf(headers, name); }
  std::string_view Parameter(std::string_view name) const { return FieldOf(query, name); }
};

// The host BUCKET.DOMAIN names a bucket. InvalidArgument: a parameter is repeated.
Result<S3Request> ParseRequest(const http::Request& request, const std::vector<std::string>& domains);

// Accepts only decimal digits.
std::optional<uint64_t> ParseCount(std::string_view digits);
// Returns a parameter such as max-keys, but at most `limit`, which is also its default.
Result<uint64_t> LimitedParameter(const S3Request& request, const std::string& name, uint64_t limit);

// Times are in seconds since 1970. HTTP's form is "Sun, 06 Nov 1994 08:49:37 GMT", and that of signatures 19941106T084937Z.
std::optional<int64_t> ParseHttpTime(std::string_view text);
std::optional<int64_t> ParseSignatureTime(std::string_view text);
std::string HttpTime(int64_t seconds);
std::string XmlTime(int64_t seconds);

}  // namespace tusk::dfs::s3gateway
