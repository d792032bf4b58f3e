#include "common/s3/signing.h"

#include <glog/logging.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/sha.h>

#include <utility>

#include "common/text/hex.h"

namespace tusk::s3 {
namespace {

const unsigned char* Unsigned(std::string_view bytes) { return reinterpret_cast<const unsigned char*>(bytes.data()); }

}  // namespace

std::string HexSha256(std::string_view bytes) {
  std::string digest(SHA256_DIGEST_LENGTH, '\0');
  CHECK(SHA256(Unsigned(bytes), bytes.size(), reinterpret_cast<unsigned char*>(digest.data())) != nullptr);
  return text::ToHex(digest);
}

std::string HmacSha256(std::string_view key, std::string_view bytes) {
  std::string digest(SHA256_DIGEST_LENGTH, '\0');
  CHECK(HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()), Unsigned(bytes), bytes.size(),
             reinterpret_cast<unsigned char*>(digest.data()), nullptr) != nullptr);
  return digest;
}

std::string SignedHeaderNames(const Pairs& headers) {
  std::string names;
  for (const auto& [name, value] : headers) names.append(names.empty() ? "" : ";").append(name);
  return names;
}

std::string CanonicalRequest(const SignedParts& parts) {
  std::string request;
  for (const std::string_view line : {parts.method, parts.path, parts.query}) request.append(line).append("\n");
  for (const auto& [name, value] : parts.headers) request.append(name).append(":").append(value).append("\n");
  return request.append("\n").append(SignedHeaderNames(parts.headers)).append("\n").append(parts.payload_hash);
}

Signer::Signer(std::string_view secret_key, std::string time, std::string_view region)
    : time_(std::move(time)), key_("AWS4" + std::string(secret_key)) {
  const std::string day = time_.substr(0, 8);
  for (const std::string_view part : std::initializer_list<std::string_view>{day, region, "s3", "aws4_request"}) {
    key_ = HmacSha256(key_, part);
    scope_.append(scope_.empty() ? "" : "/").append(part);
  }
}

std::string Signer::Sign(std::string_view algorithm, std::string_view lines) const {
  return text::ToHex(HmacSha256(key_, std::string(algorithm) + "\n" + time_ + "\n" + scope_ + "\n" + std::string(lines)));
}

}  // namespace tusk::s3
