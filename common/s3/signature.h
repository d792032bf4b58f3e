// A request to S3, and its form with AWS Signature Version 4.
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "common/s3/account.h"
#include "common/s3/signing.h"

namespace tusk::s3 {

struct Request {
  std::string method;
  std::string key{};
  Pairs query{}, headers{};
  std::string_view body{};
};

struct SignedRequest {
  std::string method, url;
  Pairs headers;
  std::string_view body;
};

// Returns the value of the header Content-MD5 (RFC 1864), or none if OpenSSL is set to refuse MD5.
std::optional<std::string> ContentMd5(std::string_view body);

// The signature covers the body, so the server refuses one that was damaged on its way.
SignedRequest Sign(const Account& account, const std::string& bucket, const Request& request, int64_t now_ms);

}  // namespace tusk::s3
