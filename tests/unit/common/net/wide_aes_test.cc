#include "common/net/wide_aes.h"

#include <gtest/gtest.h>
#include <openssl/evp.h>
#include <openssl/provider.h>

#include <array>
#include <memory>
#include <optional>
#include <vector>

#include "common/base/random.h"
#include "common/net/gcm.h"

namespace tusk::net {
namespace {

using Octets = std::vector<unsigned char>;
constexpr int kTag = 16;

// One direction of a connection, driven as OpenSSL's TLS 1.3 drives it.
class Direction {
 public:
  Direction(ossl_lib_ctx_st* library, bool encrypts) : cipher_(EVP_CIPHER_fetch(library, "id-aes128-GCM", kPreferWideAes)) {
    const std::array<unsigned char, 16> key{3, 1, 4, 1, 5, 9, 2, 6};
    EXPECT_EQ(EVP_CipherInit_ex(context_, cipher_, nullptr, key.data(), nullptr, encrypts ? 1 : 0), 1);
  }
  ~Direction() {
    EVP_CIPHER_CTX_free(context_);
    EVP_CIPHER_free(cipher_);
  }

  std::string provider() const { return OSSL_PROVIDER_get0_name(EVP_CIPHER_get0_provider(cipher_)); }

  // The text with its tag behind it.
  std::optional<Octets> Seal(std::optional<unsigned char> number, Octets text) {
    if ((number && !Begin(*number)) || !Pass(kHeader, &text)) return std::nullopt;
    text.resize(text.size() + kTag);
    if (EVP_CIPHER_CTX_ctrl(context_, EVP_CTRL_AEAD_GET_TAG, kTag, &*(text.end() - kTag)) != 1) return std::nullopt;
    return text;
  }

  std::optional<Octets> Open(unsigned char number, Octets sealed, const Octets& header = kHeader) {
    if (!Begin(number) || EVP_CIPHER_CTX_ctrl(context_, EVP_CTRL_AEAD_SET_TAG, kTag, &*(sealed.end() - kTag)) != 1) return {};
    sealed.resize(sealed.size() - kTag);
    return Pass(header, &sealed) ? std::optional(sealed) : std::nullopt;
  }

 private:
  static inline const Octets kHeader{23, 3, 3, 0, 1};

  bool Begin(unsigned char number) {
    const std::array<unsigned char, 12> nonce{7, number};
    return EVP_CipherInit_ex(context_, nullptr, nullptr, nullptr, nonce.data(), -1) == 1;
  }
  bool Pass(const Octets& header, Octets* text) {
    int written = 0;
    return EVP_CipherUpdate(context_, nullptr, &written, header.data(), static_cast<int>(header.size())) == 1 &&
           EVP_CipherUpdate(context_, text->data(), &written, text->data(), static_cast<int>(text->size())) == 1 &&
           EVP_CipherFinal_ex(context_, text->data() + written, &written) == 1;
  }

  EVP_CIPHER* const cipher_;
  EVP_CIPHER_CTX* const context_ = EVP_CIPHER_CTX_new();
};

// Without the processor or the library both ends are OpenSSL's, and the same must hold.
TEST(WideAes, SealsTheSameBytesAsOpenSslAndOpensThem) {
  Direction ours(WideAesLibrary(), true), theirs(nullptr, true), back(WideAesLibrary(), false);
  EXPECT_EQ(ours.provider(), WideAesLibrary() == nullptr ? "default" : "tusk");
  EXPECT_EQ(theirs.provider(), "default");
  Random random(1);
  unsigned char number = 0;
  for (size_t bytes = 1; bytes <= 16'640; bytes += bytes < 2'100 ? 1 : 727) {
    Octets text(bytes);
    for (unsigned char& byte : text) byte = static_cast<unsigned char>(random.Below(256));
    const auto sealed = theirs.Seal(++number, text);
    ASSERT_TRUE(sealed);
    ASSERT_EQ(ours.Seal(number, text), sealed) << bytes;
    ASSERT_EQ(back.Open(number, *sealed), text) << bytes;
  }
}

// The provider uses one library on a given processor, so this tests each one directly.
void ExpectSameBytesAsOpenSsl(Gcm& gcm) {
  const std::array<uint8_t, kGcmKeyBytes> key{3, 1, 4, 1, 5, 9, 2, 6};
  const Octets header{23, 3, 3, 0, 1};
  ASSERT_TRUE(gcm.SetKey(key.data()));
  Direction openssl(nullptr, true);
  Random random(2);
  unsigned char number = 0;
  for (size_t bytes = 1; bytes <= 16'640; bytes += bytes < 600 ? 1 : 727) {
    Octets text(bytes), ours(bytes + kTag), tag(kTag);
    for (unsigned char& byte : text) byte = static_cast<unsigned char>(random.Below(256));
    const std::array<uint8_t, kGcmNonceBytes> nonce{7, ++number};
    // A message that was given up must leave nothing behind.
    ASSERT_TRUE(gcm.Begin(nonce.data(), header) && gcm.Decrypt(text, ours.data()));
    ASSERT_TRUE(gcm.Begin(nonce.data(), header) && gcm.Encrypt(text, ours.data()) && gcm.Finish(&ours[bytes]));
    ASSERT_EQ(ours, openssl.Seal(number, text)) << bytes;
    ASSERT_TRUE(gcm.Begin(nonce.data(), header) && gcm.Decrypt({ours.data(), bytes}, ours.data()) && gcm.Finish(tag.data()));
    text.insert(text.end(), tag.begin(), tag.end());
    ASSERT_EQ(ours, text) << bytes;
  }
}

TEST(Gcm, OfLibgcryptGivesTheSameBytesAsOpenSsl) {
  const auto gcm = MakeGcryptGcm();
  if (gcm == nullptr) GTEST_SKIP() << "libgcrypt is not installed";
  ExpectSameBytesAsOpenSsl(*gcm);
}

TEST(Gcm, OfTheMultiBufferLibraryGivesTheSameBytesAsOpenSsl) {
  const auto gcm = MakeMultiBufferGcm();
  if (gcm == nullptr) GTEST_SKIP() << "libipsec-mb1 is not installed";
  ExpectSameBytesAsOpenSsl(*gcm);
}

TEST(WideAes, RefusesARecordOfWhichAnythingHasChanged) {
  Direction out(WideAesLibrary(), true), in(WideAesLibrary(), false);
  const Octets sealed = out.Seal(1, Octets(900, 'x')).value();
  for (size_t at = 0; at < sealed.size(); ++at) {
    Octets changed = sealed;
    changed[at] ^= 1;
    EXPECT_FALSE(in.Open(1, changed)) << at;
  }
  EXPECT_FALSE(in.Open(2, sealed));
  EXPECT_FALSE(in.Open(1, sealed, {23, 3, 3, 0, 2}));
  EXPECT_TRUE(in.Open(1, sealed));
}

TEST(WideAes, SealsNoSecondRecordWithOneNonce) {
  Direction out(WideAesLibrary(), true);
  EXPECT_TRUE(out.Seal(1, Octets(10, 'x')));
  EXPECT_FALSE(out.Seal(std::nullopt, Octets(10, 'y')));
}

}  // namespace
}  // namespace tusk::net
