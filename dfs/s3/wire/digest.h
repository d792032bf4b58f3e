// The checksums and hashes of S3.
//
// Thread: one for each Digest.
#pragma once

#include <openssl/evp.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace tusk::dfs::s3gateway {

enum class Algorithm { kCrc32, kCrc32c, kCrc64Nvme, kSha1, kSha256, kMd5 };

struct ChecksumNames {
  Algorithm algorithm;
  std::string_view name, header, element;
  size_t bytes;

  bool is_crc() const { return algorithm <= Algorithm::kCrc64Nvme; }
};
// These are the algorithms that a client can choose, which MD5 is not.
std::span<const ChecksumNames> Checksums();
// The name can have any letter case.
const ChecksumNames* FindChecksum(std::string_view name);

class Digest {
 public:
  explicit Digest(Algorithm algorithm);

  void Add(std::string_view bytes);
  // Returns the bytes of the digest, and begins a new one.
  std::string Finish();

  static std::string Of(Algorithm algorithm, std::string_view bytes);

 private:
  Algorithm algorithm_;
  uint64_t crc_ = 0;
  std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> hash_{nullptr, EVP_MD_CTX_free};
};

// Returns the CRC of two pieces together, from the digests of both and the length of the second.
std::string CombineCrcs(Algorithm algorithm, std::string_view first, std::string_view second, uint64_t second_length);

}  // namespace tusk::dfs::s3gateway
