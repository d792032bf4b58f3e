#include "common/login/digest_layer.h"

#include <openssl/des.h>
#include <openssl/rc4.h>

#include <algorithm>

#include "common/base/byte_codec.h"
#include "common/login/digests.h"
#include "common/login/login.h"

// OpenSSL 3 has RC4 otherwise only in its legacy provider, which systems need not install.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"

namespace tusk::login {
namespace {

constexpr size_t kDigestMacBytes = 10, kDesBlockBytes = 8, kDesKeyBytes = 7;

// Spreads 56 bits over eight bytes, whose lowest bits are for parity.
void SetDesKey(std::string_view bytes, DES_key_schedule* schedule) {
  const uint64_t bits = BigEndian(std::string(bytes) + '\0');
  DES_cblock key;
  for (size_t i = 0; i < kDesBlockBytes; ++i) key[i] = static_cast<unsigned char>(bits << (7 * i) >> 56);
  DES_set_key_unchecked(&key, schedule);
}

}  // namespace

struct DigestLayer::CipherState {
  RC4_KEY rc4;
  DES_key_schedule first, second;
  DES_cblock chain;
};

DigestLayer::DigestLayer(const std::string& session_key, Direction direction, DigestCipher cipher)
    : cipher_(cipher), state_(std::make_unique<CipherState>()) {
  const std::string way = direction == Direction::kToServer ? "client-to-server" : "server-to-client";
  signing_key_ = Hash(EVP_md5(), session_key + "Digest session key to " + way + " signing key magic constant");
  const std::string key = Hash(EVP_md5(), session_key + "Digest H(A1) to " + way + " sealing key magic constant");
  RC4_set_key(&state_->rc4, static_cast<int>(key.size()), Octets(key));
  SetDesKey(key.substr(0, kDesKeyBytes), &state_->first);
  SetDesKey(key.substr(kDesKeyBytes, kDesKeyBytes), &state_->second);
  std::copy_n(Octets(key) + key.size() - kDesBlockBytes, kDesBlockBytes, state_->chain);
}

DigestLayer::~DigestLayer() = default;

void DigestLayer::Crypt(std::string& bytes, bool encrypts) {
  unsigned char* const data = WritableOctets(bytes);
  if (cipher_ == DigestCipher::kRc4) RC4(&state_->rc4, bytes.size(), data, data);
  if (cipher_ == DigestCipher::kTripleDes) {
    DES_ede3_cbc_encrypt(data, data, std::ssize(bytes), &state_->first, &state_->second, &state_->first, &state_->chain,
                         encrypts ? DES_ENCRYPT : DES_DECRYPT);
  }
}

std::string DigestLayer::MacOf(std::string_view message) const {
  std::string numbered;
  AppendBigEndian32(sequence_, &numbered);
  return Hmac(EVP_md5(), signing_key_, numbered.append(message)).substr(0, kDigestMacBytes);
}

std::string DigestLayer::Trailer() const {
  std::string trailer{0, 1};
  AppendBigEndian32(sequence_, &trailer);
  return trailer;
}

std::string DigestLayer::Wrap(std::string_view message) {
  std::string wrapped(message);
  if (cipher_ == DigestCipher::kTripleDes) {
    const size_t padding = kDesBlockBytes - (message.size() + kDigestMacBytes) % kDesBlockBytes;
    wrapped.append(padding, static_cast<char>(padding));
  }
  wrapped += MacOf(message);
  Crypt(wrapped, true);
  wrapped += Trailer();
  ++sequence_;
  return wrapped;
}

Result<std::string> DigestLayer::Unwrap(std::string_view wrapped) {
  const auto changed = [] { return Denied("a message fails its integrity check: it was changed on the way"); };
  const std::string trailer = Trailer();
  if (wrapped.size() < kDigestMacBytes + trailer.size() || !wrapped.ends_with(trailer)) return changed();
  std::string message(wrapped.substr(0, wrapped.size() - trailer.size()));
  const bool is_padded = cipher_ == DigestCipher::kTripleDes;
  if (is_padded && message.size() % kDesBlockBytes != 0) return changed();
  Crypt(message, false);
  const std::string mac = message.substr(message.size() - kDigestMacBytes);
  message.resize(message.size() - kDigestMacBytes);
  // Wrong padding shows as a wrong MAC, so that the two cannot be told apart.
  if (is_padded) message.resize(message.size() - std::min<size_t>(static_cast<uint8_t>(message.back()), message.size()));
  if (!IsSameSecret(mac, MacOf(message))) return changed();
  ++sequence_;
  return message;
}

}  // namespace tusk::login

#pragma GCC diagnostic pop
