#include "sqlgateway/server/gateway/scram.h"

#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/rand.h>
#include <openssl/sha.h>

#include <charconv>
#include <new>

#include "common/base/try.h"
#include "common/text/base64.h"

namespace tusk::sql::gateway {
namespace {

constexpr size_t kKeyBytes = SHA256_DIGEST_LENGTH;
constexpr size_t kNonceBytes = 18;
constexpr int kMaxRounds = 10'000'000;

const unsigned char* Raw(std::string_view bytes) { return reinterpret_cast<const unsigned char*>(bytes.data()); }

std::string Hash(std::string_view bytes) {
  std::string out(kKeyBytes, '\0');
  SHA256(Raw(bytes), bytes.size(), reinterpret_cast<unsigned char*>(out.data()));
  return out;
}

std::string Sign(std::string_view key, std::string_view text) {
  std::string out(kKeyBytes, '\0');
  if (HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()), Raw(text), text.size(),
           reinterpret_cast<unsigned char*>(out.data()), nullptr) == nullptr) {
    throw std::bad_alloc();
  }
  return out;
}

std::optional<std::string> DecodeScramField(std::string_view text) {
  if (text.empty() || text.size() > 4096) return std::nullopt;
  return text::FromBase64(text);
}

// Attribute `name` at the front: "r=..." up to a comma or the end; what is behind the comma stays.
std::optional<std::string_view> TakeAttribute(char name, std::string_view* text) {
  if (text->size() < 2 || (*text)[0] != name || (*text)[1] != '=') return std::nullopt;
  const size_t comma = std::min(text->find(','), text->size());
  const std::string_view value = text->substr(2, comma - 2);
  text->remove_prefix(std::min(comma + 1, text->size()));
  return value;
}

Status Malformed() { return InvalidArgument("the client's SCRAM message cannot be read"); }

}  // namespace

std::string RandomBytes(size_t size) {
  std::string bytes(size, '\0');
  if (RAND_bytes(reinterpret_cast<unsigned char*>(bytes.data()), static_cast<int>(size)) != 1) throw std::bad_alloc();
  return bytes;
}

std::string RandomNonce() { return text::ToBase64(RandomBytes(kNonceBytes)); }

Result<ScramVerifier> ParseVerifier(std::string_view text) {
  const Status wrong = InvalidArgument("a verifier is written SCRAM-SHA-256$ROUNDS:SALT$STOREDKEY:SERVERKEY, as PostgreSQL does");
  if (!text.starts_with(kScramMechanism) || text.substr(kScramMechanism.size(), 1) != "$") return wrong;
  text.remove_prefix(kScramMechanism.size() + 1);
  const size_t colon = text.find(':'), dollar = text.find('$'), second = text.rfind(':');
  if (colon == text.npos || dollar == text.npos || colon > dollar || second < dollar) return wrong;
  ScramVerifier verifier;
  const auto [end, error] = std::from_chars(text.data(), text.data() + colon, verifier.rounds);
  const auto salt = DecodeScramField(text.substr(colon + 1, dollar - colon - 1));
  const auto stored = DecodeScramField(text.substr(dollar + 1, second - dollar - 1));
  const auto server = DecodeScramField(text.substr(second + 1));
  if (error != std::errc() || end != text.data() + colon || verifier.rounds < 1 || verifier.rounds > kMaxRounds || !salt ||
      !stored || !server || stored->size() != kKeyBytes || server->size() != kKeyBytes) {
    return wrong;
  }
  verifier.salt = *salt;
  verifier.stored_key = *stored;
  verifier.server_key = *server;
  return verifier;
}

std::string ToText(const ScramVerifier& verifier) {
  return std::string(kScramMechanism) + "$" + std::to_string(verifier.rounds) + ":" + text::ToBase64(verifier.salt) + "$" +
         text::ToBase64(verifier.stored_key) + ":" + text::ToBase64(verifier.server_key);
}

ScramVerifier MakeVerifier(std::string_view password, std::string salt, int rounds) {
  std::string salted(kKeyBytes, '\0');
  if (PKCS5_PBKDF2_HMAC(password.data(), static_cast<int>(password.size()), Raw(salt), static_cast<int>(salt.size()), rounds,
                        EVP_sha256(), static_cast<int>(kKeyBytes), reinterpret_cast<unsigned char*>(salted.data())) != 1) {
    throw std::bad_alloc();
  }
  return {rounds, std::move(salt), Hash(Sign(salted, "Client Key")), Sign(salted, "Server Key")};
}

ScramServer::ScramServer(ScramVerifier verifier, bool known, std::string nonce)
    : verifier_(std::move(verifier)), known_(known), nonce_(std::move(nonce)) {}

Result<std::string> ScramServer::First(std::string_view message) {
  // "n" and "y": no channel binding; then, empty here, for whom.
  const std::string_view whole = message;
  if (!message.starts_with("n,") && !message.starts_with("y,")) {
    return message.starts_with("p=") ? InvalidArgument("SCRAM with channel binding was not offered") : Malformed();
  }
  message.remove_prefix(2);
  if (!message.starts_with(',')) return Malformed();
  message.remove_prefix(1);
  header_ = whole.substr(0, 3);
  client_first_ = message;
  const auto user = TakeAttribute('n', &message);  // the start packet's counts
  const auto nonce = TakeAttribute('r', &message);
  if (!user || !nonce || nonce->empty()) return Malformed();
  nonce_.insert(0, *nonce);
  server_first_ = "r=" + nonce_ + ",s=" + text::ToBase64(verifier_.salt) + ",i=" + std::to_string(verifier_.rounds);
  return server_first_;
}

Result<std::string> ScramServer::Final(std::string_view message) {
  const size_t proof_at = message.rfind(",p=");
  if (proof_at == message.npos) return Malformed();
  const std::string_view without_proof = message.substr(0, proof_at);
  const auto proof = DecodeScramField(message.substr(proof_at + 3));
  const auto binding = TakeAttribute('c', &message);
  const auto nonce = TakeAttribute('r', &message);
  if (!proof || proof->size() != kKeyBytes || !binding || DecodeScramField(*binding) != header_ || !nonce || *nonce != nonce_) {
    return Malformed();
  }
  const std::string text = client_first_ + "," + server_first_ + "," + std::string(without_proof);
  std::string client_key = Sign(verifier_.stored_key, text);
  for (size_t i = 0; i < kKeyBytes; ++i) client_key[i] = static_cast<char>(client_key[i] ^ (*proof)[i]);
  const bool same = CRYPTO_memcmp(Hash(client_key).data(), verifier_.stored_key.data(), kKeyBytes) == 0;
  if (!same || !known_) return Status(Code::kPermissionDenied, "wrong password");
  return "v=" + text::ToBase64(Sign(verifier_.server_key, text));
}

}  // namespace tusk::sql::gateway
