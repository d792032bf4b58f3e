#include "common/net/token.h"

#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <algorithm>
#include <charconv>
#include <chrono>

#include "common/base/try.h"
#include "common/net/token_state.h"
#include "common/text/ascii.h"
#include "common/text/hex.h"

namespace tusk::net {
namespace {

constexpr std::string_view kDaemon = "tusk:daemon";
constexpr std::string_view kUser = "tusk:user:";
constexpr std::string_view kPurpose = "tusk wire key 1 ";  // another use of the secret has another one
constexpr size_t kMaxNameBytes = 64;

}  // namespace

Status CheckUserName(std::string_view name) {
  const bool plain = std::all_of(name.begin(), name.end(), [](unsigned char c) { return c > ' ' && c != 0x7f && c != ':'; });
  if (!name.empty() && name.size() <= kMaxNameBytes && plain) return OkStatus();
  return InvalidArgument("a user's name in a token has 1 to 64 bytes, and no blank, colon or control character");
}

std::string ToText(const Identity& identity) {
  if (identity.daemon()) return std::string(kDaemon);
  return std::string(kUser) + std::to_string(identity.expires_s) + ":" + identity.user;
}

Result<Identity> ParseIdentity(std::string_view text) {
  if (text == kDaemon) return Identity{};
  const Status malformed = InvalidArgument("this is not the identity of a user or daemon of Tusk");
  if (!text.starts_with(kUser)) return malformed;
  text.remove_prefix(kUser.size());
  Identity identity;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), identity.expires_s);
  if (error != std::errc() || identity.expires_s <= 0 || end == text.data() + text.size() || *end != ':') return malformed;
  text.remove_prefix(static_cast<size_t>(end - text.data()) + 1);
  TUSK_TRY(CheckUserName(text));
  identity.user = text;
  return identity;
}

WireKey KeyOf(const WireKey& secret, const Identity& identity) {
  const std::string text = std::string(kPurpose) + ToText(identity);
  WireKey key{};
  unsigned length = key.size();
  HMAC(EVP_sha256(), secret.data(), static_cast<int>(secret.size()), reinterpret_cast<const unsigned char*>(text.data()),
       text.size(), reinterpret_cast<unsigned char*>(key.data()), &length);
  return key;
}

std::string ToText(const WireKey& key) { return text::ToHex({reinterpret_cast<const char*>(key.data()), key.size()}); }

Result<WireKey> ParseWireKey(std::string_view text) {
  WireKey key{};
  const auto bytes = text::FromHex(text);
  if (!bytes || bytes->size() != key.size()) return InvalidArgument("a key has 64 hexadecimal digits");
  bytes->copy(reinterpret_cast<char*>(key.data()), key.size());
  return key;
}

std::string ToText(const Token& token) { return ToText(token.identity) + ":" + ToText(token.key); }

Result<Token> ParseToken(std::string_view text) {
  const size_t colon = text.rfind(':');
  if (colon == std::string_view::npos) return InvalidArgument("this is not a token, which begins with tusk:user:");
  Token token;
  TUSK_ASSIGN(token.identity, ParseIdentity(text.substr(0, colon)));
  if (token.identity.daemon()) return InvalidArgument("daemons have the secret itself, and no token");
  TUSK_ASSIGN(token.key, ParseWireKey(text.substr(colon + 1)));
  return token;
}

int64_t SecondsNow() {
  return std::chrono::duration_cast<std::chrono::seconds>(std::chrono::system_clock::now().time_since_epoch()).count();
}

bool IsTokenOf(const std::string& user, std::string_view password, const WireKey& secret) {
  const auto token = ParseToken(password);
  return token.ok() && token->identity.user == user && Holds(*token, secret, SecondsNow()) &&
         CheckNotRevoked(token->identity).ok();
}

bool Holds(const Token& token, const WireKey& secret, int64_t now_s) {
  const WireKey expected = KeyOf(secret, token.identity);
  return CRYPTO_memcmp(expected.data(), token.key.data(), expected.size()) == 0 && now_s < token.identity.expires_s;
}

}  // namespace tusk::net
