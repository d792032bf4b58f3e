#include "dfs/s3/wire/digest.h"

#include <glog/logging.h>
#include <isa-l/crc.h>

#include <algorithm>
#include <array>
#include <bit>
#include <cstring>

#include "common/storage/crc32c.h"
#include "common/text/ascii.h"

namespace tusk::dfs::s3gateway {
namespace {

constexpr ChecksumNames kChecksums[] = {
    {Algorithm::kCrc32, "CRC32", "x-amz-checksum-crc32", "ChecksumCRC32", 4},
    {Algorithm::kCrc32c, "CRC32C", "x-amz-checksum-crc32c", "ChecksumCRC32C", 4},
    {Algorithm::kCrc64Nvme, "CRC64NVME", "x-amz-checksum-crc64nvme", "ChecksumCRC64NVME", 8},
    {Algorithm::kSha1, "SHA1", "x-amz-checksum-sha1", "ChecksumSHA1", 20},
    {Algorithm::kSha256, "SHA256", "x-amz-checksum-sha256", "ChecksumSHA256", 32},
};

// The polynomials are reflected, so the highest bit stands for x^0. They are from Greg Cook's catalogue of CRC algorithms.
constexpr uint64_t PolynomialOf(Algorithm algorithm) {
  return algorithm == Algorithm::kCrc32 ? 0xEDB88320 : algorithm == Algorithm::kCrc32c ? 0x82F63B78 : 0x9A6C9329AC4BC9B5;
}

size_t CrcBytesOf(Algorithm algorithm) { return algorithm == Algorithm::kCrc64Nvme ? 8 : 4; }

constexpr uint64_t TimesX(uint64_t value, uint64_t polynomial) { return value >> 1 ^ ((value & 1) != 0 ? polynomial : 0); }

// ISA-L 2.30 lacks this CRC. The method is slicing by 8 (Kounavis and Berry, 2005).
uint64_t Crc64Nvme(uint64_t previous, std::string_view bytes) {
  static_assert(std::endian::native == std::endian::little);
  static constexpr auto kTables = [] {
    std::array<std::array<uint64_t, 256>, 8> tables{};
    for (uint64_t byte = 0; byte < 256; ++byte) {
      uint64_t value = byte;
      for (auto& table : tables) {
        for (int bit = 0; bit < 8; ++bit) value = TimesX(value, PolynomialOf(Algorithm::kCrc64Nvme));
        table[byte] = value;
      }
    }
    return tables;
  }();
  uint64_t crc = ~previous;
  for (; bytes.size() >= 8; bytes.remove_prefix(8)) {
    uint64_t word = 0;
    std::memcpy(&word, bytes.data(), 8);
    word ^= crc;
    crc = 0;
#pragma GCC unroll 8
    for (size_t i = 0; i < 8; ++i) crc ^= kTables[7 - i][word >> 8 * i & 255];
  }
  for (const char byte : bytes) crc = crc >> 8 ^ kTables[0][(crc ^ static_cast<uint8_t>(byte)) & 255];
  return ~crc;
}

uint64_t MultiplyModulo(Algorithm algorithm, uint64_t left, uint64_t right) {
  uint64_t product = 0;
  for (uint64_t bit = uint64_t{1} << (8 * CrcBytesOf(algorithm) - 1); bit != 0; bit >>= 1) {
    if ((left & bit) != 0) product ^= right;
    right = TimesX(right, PolynomialOf(algorithm));
  }
  return product;
}

std::string CrcDigest(Algorithm algorithm, uint64_t crc) {
  std::string digest;
  for (size_t i = CrcBytesOf(algorithm); i > 0; --i) digest.push_back(static_cast<char>(crc >> 8 * (i - 1)));
  return digest;
}

uint64_t CrcOfDigest(std::string_view digest) {
  uint64_t crc = 0;
  for (const char byte : digest) crc = crc << 8 | static_cast<uint8_t>(byte);
  return crc;
}

// OpenSSL would otherwise look the implementation up for each digest. An ETag's MD5 protects no secret, so FIPS mode allows it.
const EVP_MD* HashOf(Algorithm algorithm) {
  static const EVP_MD* const md5 = EVP_MD_fetch(nullptr, "MD5", "-fips");
  static const EVP_MD* const sha1 = EVP_MD_fetch(nullptr, "SHA1", nullptr);
  static const EVP_MD* const sha256 = EVP_MD_fetch(nullptr, "SHA256", nullptr);
  return algorithm == Algorithm::kMd5 ? md5 : algorithm == Algorithm::kSha1 ? sha1 : sha256;
}

}  // namespace

std::span<const ChecksumNames> Checksums() { return kChecksums; }

const ChecksumNames* FindChecksum(std::string_view name) {
  const auto* const found =
      std::ranges::find_if(kChecksums, [&](const ChecksumNames& names) { return text::EqualsIgnoreCase(names.name, name); });
  return found == std::end(kChecksums) ? nullptr : found;
}

Digest::Digest(Algorithm algorithm) : algorithm_(algorithm) {
  if (algorithm <= Algorithm::kCrc64Nvme) return;
  hash_.reset(EVP_MD_CTX_new());
  CHECK(EVP_DigestInit_ex(hash_.get(), HashOf(algorithm), nullptr) == 1) << "OpenSSL lacks MD5, SHA-1 or SHA-256";
}

void Digest::Add(std::string_view bytes) {
  const auto* const data = reinterpret_cast<const unsigned char*>(bytes.data());
  switch (algorithm_) {
    case Algorithm::kCrc32: crc_ = crc32_gzip_refl(static_cast<uint32_t>(crc_), data, bytes.size()); break;
    case Algorithm::kCrc32c: crc_ = storage::Crc32c(data, bytes.size(), static_cast<uint32_t>(crc_)); break;
    case Algorithm::kCrc64Nvme: crc_ = Crc64Nvme(crc_, bytes); break;
    default: CHECK(EVP_DigestUpdate(hash_.get(), data, bytes.size()) == 1);
  }
}

std::string Digest::Finish() {
  if (!hash_) return CrcDigest(algorithm_, std::exchange(crc_, 0));
  std::string digest(static_cast<size_t>(EVP_MD_get_size(HashOf(algorithm_))), '\0');
  CHECK(EVP_DigestFinal_ex(hash_.get(), reinterpret_cast<unsigned char*>(digest.data()), nullptr) == 1);
  CHECK(EVP_DigestInit_ex(hash_.get(), nullptr, nullptr) == 1);
  return digest;
}

std::string Digest::Of(Algorithm algorithm, std::string_view bytes) {
  Digest digest(algorithm);
  digest.Add(bytes);
  return digest.Finish();
}

// Appending n bytes multiplies a CRC by x^(8n), modulo the polynomial.
std::string CombineCrcs(Algorithm algorithm, std::string_view first, std::string_view second, uint64_t second_length) {
  uint64_t shifted = CrcOfDigest(first);
  uint64_t power = uint64_t{1} << (8 * CrcBytesOf(algorithm) - 9);
  for (uint64_t left = second_length; left != 0; left >>= 1) {
    if ((left & 1) != 0) shifted = MultiplyModulo(algorithm, power, shifted);
    power = MultiplyModulo(algorithm, power, power);
  }
  return CrcDigest(algorithm, shifted ^ CrcOfDigest(second));
}

}  // namespace tusk::dfs::s3gateway
