#include "cluster/backup/full/seal.h"

#include <glog/logging.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/rand.h>
#include <zstd.h>

#include <algorithm>
#include <memory>

#include "common/base/byte_codec.h"
#include "common/storage/crc32c.h"
#include "common/text/ascii.h"
#include "common/text/hex.h"

namespace tusk::cluster::backup {
namespace {

constexpr size_t kLeastKeyBytes = 32, kDerivedKeyBytes = 32, kFingerprintBytes = 8;
constexpr size_t kNonceBytes = 12, kTagBytes = 16, kSealCrcBytes = 4;
constexpr char kStoredAsItIs = 0, kStoredWithZstd = 1;
constexpr int kZstdLevel = 1;
// OpenSSL takes sizes as int.
constexpr size_t kCipherStepBytes = 1 << 30;
static_assert(kSealBytes == kNonceBytes + 1 + kTagBytes);

using Cipher = std::unique_ptr<EVP_CIPHER_CTX, decltype(&EVP_CIPHER_CTX_free)>;

const unsigned char* OctetsOf(std::string_view bytes) { return reinterpret_cast<const unsigned char*>(bytes.data()); }
unsigned char* WritableOctets(char* bytes) { return reinterpret_cast<unsigned char*>(bytes); }

std::string DeriveKey(std::string_view secret, std::string_view purpose) {
  std::string derived(kDerivedKeyBytes, '\0');
  CHECK(HMAC(EVP_sha256(), secret.data(), static_cast<int>(secret.size()), OctetsOf(purpose), purpose.size(),
             WritableOctets(derived.data()), nullptr) != nullptr);
  return derived;
}

// Each place has a key of its own, so random nonces cannot meet however much a repository stores.
Cipher BeginCipher(const Key& key, const std::string& place, std::string_view nonce, bool encrypts) {
  Cipher cipher(CHECK_NOTNULL(EVP_CIPHER_CTX_new()), EVP_CIPHER_CTX_free);
  const std::string derived = DeriveKey(key.secret, "place " + place);
  CHECK_EQ(EVP_CipherInit_ex(cipher.get(), EVP_aes_256_gcm(), nullptr, OctetsOf(derived), OctetsOf(nonce), encrypts ? 1 : 0), 1);
  return cipher;
}

// Returns false if a decryption finds another tag.
bool RunCipher(const Cipher& cipher, std::string_view in, char* out) {
  int written = 0;
  for (size_t at = 0; at < in.size(); at += kCipherStepBytes) {
    const std::string_view step = in.substr(at, kCipherStepBytes);
    CHECK_EQ(EVP_CipherUpdate(cipher.get(), WritableOctets(out + at), &written, OctetsOf(step), static_cast<int>(step.size())),
             1);
  }
  return EVP_CipherFinal_ex(cipher.get(), WritableOctets(out), &written) == 1;
}

uint32_t CrcInPlace(const std::string& place, std::string_view bytes) {
  return storage::Crc32c(bytes.data(), bytes.size(), storage::Crc32c(place.data(), place.size()));
}

void AppendCompressed(std::string_view bytes, std::string* out) {
  thread_local const std::unique_ptr<ZSTD_CCtx, decltype(&ZSTD_freeCCtx)> compressor(CHECK_NOTNULL(ZSTD_createCCtx()),
                                                                                     ZSTD_freeCCtx);
  const size_t begin = out->size() + 1;
  out->resize(begin + bytes.size());
  // It fails if the result would be larger than the bytes.
  const size_t size =
      ZSTD_compressCCtx(compressor.get(), out->data() + begin, bytes.size(), bytes.data(), bytes.size(), kZstdLevel);
  const bool is_compressed = ZSTD_isError(size) == 0;
  (*out)[begin - 1] = is_compressed ? kStoredWithZstd : kStoredAsItIs;
  if (is_compressed) return out->resize(begin + size);
  std::ranges::copy(bytes, out->data() + begin);
}

std::optional<std::string_view> Decompress(std::string_view stored, uint64_t max_bytes, std::string* buffer) {
  if (stored.empty()) return std::nullopt;
  const std::string_view payload = stored.substr(1);
  if (stored.front() == kStoredAsItIs) return payload.size() <= max_bytes ? std::optional(payload) : std::nullopt;
  const uint64_t size = ZSTD_getFrameContentSize(payload.data(), payload.size());
  if (stored.front() != kStoredWithZstd || size >= ZSTD_CONTENTSIZE_ERROR || size > max_bytes) return std::nullopt;
  thread_local const std::unique_ptr<ZSTD_DCtx, decltype(&ZSTD_freeDCtx)> decompressor(CHECK_NOTNULL(ZSTD_createDCtx()),
                                                                                       ZSTD_freeDCtx);
  if (buffer->size() < size) buffer->resize(size);
  if (ZSTD_decompressDCtx(decompressor.get(), buffer->data(), size, payload.data(), payload.size()) != size) return std::nullopt;
  return std::string_view(buffer->data(), size);
}

}  // namespace

std::string Key::Fingerprint() const {
  return secret.empty() ? "" : text::ToHex(DeriveKey(secret, "fingerprint").substr(0, kFingerprintBytes));
}

Result<Key> ParseKey(std::string_view text) {
  text = text::Trim(text);
  if (text.size() < kLeastKeyBytes)
    return InvalidArgument("a key has at least 32 random characters, and is no password; make one with `openssl rand -hex 32`");
  return Key{DeriveKey("tusk backups", text)};
}

void AppendSealed(const Key& key, const std::string& place, std::string_view bytes, std::string* out) {
  const size_t begin = out->size();
  if (key.secret.empty()) {
    AppendCompressed(bytes, out);
    return AppendBigEndian32(CrcInPlace(place, std::string_view(*out).substr(begin)), out);
  }
  out->resize(begin + kNonceBytes);
  CHECK_EQ(RAND_bytes(WritableOctets(out->data() + begin), kNonceBytes), 1);
  const Cipher cipher = BeginCipher(key, place, std::string_view(*out).substr(begin), true);
  AppendCompressed(bytes, out);
  CHECK(RunCipher(cipher, std::string_view(*out).substr(begin + kNonceBytes), out->data() + begin + kNonceBytes));
  out->resize(out->size() + kTagBytes);
  CHECK_EQ(EVP_CIPHER_CTX_ctrl(cipher.get(), EVP_CTRL_GCM_GET_TAG, kTagBytes, out->data() + out->size() - kTagBytes), 1);
}

std::optional<std::string_view> Unsealer::Open(const Key& key, const std::string& place, std::string_view sealed,
                                               uint64_t max_bytes) {
  if (key.secret.empty()) {
    if (sealed.size() < kSealCrcBytes) return std::nullopt;
    const std::string_view stored = sealed.substr(0, sealed.size() - kSealCrcBytes);
    if (CrcInPlace(place, stored) != BigEndian32(sealed.substr(stored.size()))) return std::nullopt;
    return Decompress(stored, max_bytes, &decompressed_);
  }
  if (sealed.size() < kSealBytes) return std::nullopt;
  const std::string_view encrypted = sealed.substr(kNonceBytes, sealed.size() - kNonceBytes - kTagBytes);
  std::string tag(sealed.substr(sealed.size() - kTagBytes));
  const Cipher cipher = BeginCipher(key, place, sealed, false);
  CHECK_EQ(EVP_CIPHER_CTX_ctrl(cipher.get(), EVP_CTRL_GCM_SET_TAG, kTagBytes, tag.data()), 1);
  if (decrypted_.size() < encrypted.size()) decrypted_.resize(encrypted.size());
  if (!RunCipher(cipher, encrypted, decrypted_.data())) return std::nullopt;
  return Decompress({decrypted_.data(), encrypted.size()}, max_bytes, &decompressed_);
}

}  // namespace tusk::cluster::backup
