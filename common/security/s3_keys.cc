#include "common/security/s3_keys.h"

#include <charconv>

#include "common/s3/signing.h"
#include "common/text/ascii.h"
#include "common/text/hex.h"

namespace tusk::security {
namespace {

constexpr std::string_view kAccessKeyPrefix = "TUSK";

}  // namespace

std::string S3AccessKeyOf(const net::Identity& token) {
  return std::string(kAccessKeyPrefix) + std::to_string(token.expires_s) + "X" + text::ToUpper(text::ToHex(token.user));
}

std::optional<net::Identity> ParseS3AccessKey(std::string_view text) {
  const size_t separator = text.find('X');
  if (!text.starts_with(kAccessKeyPrefix) || separator == std::string_view::npos) return std::nullopt;
  net::Identity token{text::FromHex(text.substr(separator + 1)).value_or("")};
  std::from_chars(text.data() + kAccessKeyPrefix.size(), text.data() + separator, token.expires_s);
  if (!net::CheckUserName(token.user).ok() || token.expires_s <= 0 || S3AccessKeyOf(token) != text) return std::nullopt;
  return token;
}

std::string S3SecretKeyOf(const net::Token& token) {
  const std::string_view key(reinterpret_cast<const char*>(token.key.data()), token.key.size());
  return text::ToHex(s3::HmacSha256(key, "tusk s3 key 1"));
}

}  // namespace tusk::security
