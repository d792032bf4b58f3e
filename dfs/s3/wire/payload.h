// Turns a request's body into its payload, and checks every length, hash, checksum and signature that the request has for it.
//
// The receiver must keep nothing unless Finish succeeds.
// Thread: one.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "dfs/s3/wire/chunk_decoder.h"

namespace tusk::dfs::s3gateway {

struct ContentSums {
  uint64_t length = 0;
  // These are the digests' bytes. The second is empty without an algorithm.
  std::string md5{}, checksum{};
  const ChecksumNames* algorithm = nullptr;
};

class ContentHasher {
 public:
  explicit ContentHasher(const ChecksumNames* algorithm);

  // Calls `take` meanwhile.
  Status Add(std::string_view bytes, const TakeBytes& take);
  ContentSums Finish();

 private:
  ContentSums sums_;
  Digest md5_{Algorithm::kMd5};
  std::optional<Digest> checksum_;
};

struct PayloadOptions {
  // The checksum that the payload must get, whether or not the request has one.
  const ChecksumNames* algorithm = nullptr;
  // In CompleteMultipartUpload, the checksum in a header is that of the object.
  bool has_own_checksum = true;
};

class Payload {
 public:
  static Result<Payload> Of(const S3Request& request, const Caller& caller, const PayloadOptions& options);

  // Returns the length of the payload, if the request states it.
  std::optional<uint64_t> length() const { return length_; }
  Status Add(std::string_view body, const TakeBytes& take);
  Result<ContentSums> Finish();

 private:
  explicit Payload(const ChecksumNames* algorithm) : hasher_(algorithm) {}
  Status ChooseEncoding(const S3Request& request, const Caller& caller);
  Status ReadTrailer(const ContentSums& sums);

  ContentHasher hasher_;
  std::optional<ChunkDecoder> chunks_;
  std::optional<Digest> sha256_;
  std::optional<uint64_t> length_;
  // These are the bytes of the expected digests, or empty.
  std::string expected_md5_, expected_sha256_, expected_checksum_;
  bool has_trailing_checksum_ = false;
};

// Returns the bytes of a checksum that is written in base64.
Result<std::string> DecodeChecksum(const ChecksumNames& algorithm, std::string_view base64);

}  // namespace tusk::dfs::s3gateway
