// The steps of AWS Signature Version 4, which the client and the gateway share.
//
// Source: Amazon S3 API Reference, "Signature Calculations for the Authorization Header".
// Thread: pure functions.
#pragma once

#include <map>
#include <string>
#include <string_view>

namespace tusk::s3 {

// The names of headers are in lower case.
using Pairs = std::map<std::string, std::string>;

inline constexpr std::string_view kSignatureAlgorithm = "AWS4-HMAC-SHA256";

std::string HexSha256(std::string_view bytes);
std::string HmacSha256(std::string_view key, std::string_view bytes);

// The path and the query are encoded already, and the query is sorted.
struct SignedParts {
  std::string_view method, path, query;
  const Pairs& headers;
  std::string_view payload_hash;
};
std::string CanonicalRequest(const SignedParts& parts);
// Returns the names with semicolons between them.
std::string SignedHeaderNames(const Pairs& headers);

class Signer {
 public:
  // `time` has the form 20130524T000000Z.
  Signer(std::string_view secret_key, std::string time, std::string_view region);

  const std::string& scope() const { return scope_; }
  // Returns hexadecimal digits. A chunk of a body and its trailer have algorithms of their own.
  std::string Sign(std::string_view algorithm, std::string_view lines) const;

 private:
  std::string time_, scope_, key_;
};

}  // namespace tusk::s3
