#include "mapreduce/protocol/sha256.h"

#include <glog/logging.h>
#include <openssl/evp.h>

#include <array>

#include "common/text/hex.h"

namespace tusk::mr {

struct Sha256::Impl {
  EVP_MD_CTX* context = EVP_MD_CTX_new();
  ~Impl() { EVP_MD_CTX_free(context); }
};

Sha256::Sha256() : impl_(std::make_unique<Impl>()) {
  CHECK(EVP_DigestInit_ex(impl_->context, EVP_sha256(), nullptr) == 1) << "OpenSSL has no SHA-256";
}
Sha256::~Sha256() = default;

void Sha256::Add(std::span<const std::byte> bytes) { CHECK(EVP_DigestUpdate(impl_->context, bytes.data(), bytes.size()) == 1); }

std::string Sha256::HexDigest() {
  std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
  unsigned size = 0;
  CHECK(EVP_DigestFinal_ex(impl_->context, digest.data(), &size) == 1);
  return text::ToHex({reinterpret_cast<const char*>(digest.data()), size});
}

bool IsSha256(const std::string& text) {
  return text.size() == 64 && text.find_first_not_of("0123456789abcdef") == std::string::npos;
}

}  // namespace tusk::mr
