#include "dfs/s3/wire/payload.h"

#include <utility>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/base64.h"
#include "common/text/hex.h"
#include "dfs/s3/wire/errors.h"

namespace tusk::dfs::s3gateway {
namespace {

// Returns the algorithm of the checksum in the request's header or trailer.
Result<const ChecksumNames*> SentAlgorithm(const S3Request& request) {
  const std::string trailer = text::ToLower(request.Header("x-amz-trailer"));
  const ChecksumNames* sent = nullptr;
  for (const ChecksumNames& names : Checksums()) {
    if (!request.headers.contains(names.header) && trailer != names.header) continue;
    if (sent != nullptr) return Refuse(Error::kInvalidRequest, "the request has checksums of several algorithms; send one");
    sent = &names;
  }
  if (!trailer.empty() && (sent == nullptr || sent->header != trailer)) return Unsupported("the trailer " + trailer);
  return sent;
}

Result<const ChecksumNames*> AlgorithmOfPayload(const S3Request& request, const PayloadOptions& options) {
  if (!options.has_own_checksum) return options.algorithm;
  TUSK_ASSIGN(const ChecksumNames* algorithm, SentAlgorithm(request));
  const std::string named(request.Header("x-amz-sdk-checksum-algorithm"));
  if (!named.empty() && FindChecksum(named) == nullptr) return Unsupported("the checksum algorithm " + named);
  if (algorithm == nullptr) return options.algorithm != nullptr ? options.algorithm : FindChecksum(named);
  if (options.algorithm == nullptr || options.algorithm == algorithm) return algorithm;
  return Refuse(Error::kInvalidRequest, "the upload was created with " + std::string(options.algorithm->name) +
                                            ", but the part has a checksum of " + std::string(algorithm->name));
}

}  // namespace

ContentHasher::ContentHasher(const ChecksumNames* algorithm) : sums_{.algorithm = algorithm} {
  if (algorithm != nullptr) checksum_.emplace(algorithm->algorithm);
}

Status ContentHasher::Add(std::string_view bytes, const TakeBytes& take) {
  sums_.length += bytes.size();
  md5_.Add(bytes);
  if (checksum_) checksum_->Add(bytes);
  return take(bytes);
}

ContentSums ContentHasher::Finish() {
  sums_.md5 = md5_.Finish();
  if (checksum_) sums_.checksum = checksum_->Finish();
  return sums_;
}

Result<std::string> DecodeChecksum(const ChecksumNames& algorithm, std::string_view base64) {
  std::optional<std::string> bytes = text::FromBase64(base64);
  if (bytes && bytes->size() == algorithm.bytes) return *std::move(bytes);
  return Refuse(Error::kInvalidRequest, "the value of " + std::string(algorithm.header) + " is not such a checksum in base64");
}

Result<Payload> Payload::Of(const S3Request& request, const Caller& caller, const PayloadOptions& options) {
  TUSK_ASSIGN(const ChecksumNames* const algorithm, AlgorithmOfPayload(request, options));
  Payload payload(algorithm);
  TUSK_TRY(payload.ChooseEncoding(request, caller));
  if (request.headers.contains("content-md5")) {
    payload.expected_md5_ = text::FromBase64(request.Header("content-md5")).value_or("");
    if (payload.expected_md5_.size() != 16) return Refuse(Error::kInvalidDigest, "Content-MD5 is not an MD5 in base64");
  }
  if (algorithm == nullptr || !options.has_own_checksum) return payload;
  payload.has_trailing_checksum_ = !request.Header("x-amz-trailer").empty();
  if (payload.has_trailing_checksum_ && (!payload.chunks_ || request.headers.contains(algorithm->header)))
    return Refuse(Error::kInvalidRequest, "x-amz-trailer needs the encoding aws-chunked, and no checksum in a header");
  if (request.headers.contains(algorithm->header)) {
    TUSK_ASSIGN(payload.expected_checksum_, DecodeChecksum(*algorithm, request.Header(algorithm->header)));
  }
  return payload;
}

Status Payload::ChooseEncoding(const S3Request& request, const Caller& caller) {
  const std::string hash(request.Header("x-amz-content-sha256"));
  const bool has_signed_chunks =
      hash == "STREAMING-AWS4-HMAC-SHA256-PAYLOAD" || hash == "STREAMING-AWS4-HMAC-SHA256-PAYLOAD-TRAILER";
  if (has_signed_chunks && caller.is_verified && !caller.chunks)
    return Refuse(Error::kInvalidRequest, "signed chunks need a signature of version 4");
  // An anonymous client says only in Content-Encoding that it sends chunks.
  const bool has_chunks = hash.empty() ? request.headers.contains("x-amz-decoded-content-length")
                                       : has_signed_chunks || hash == "STREAMING-UNSIGNED-PAYLOAD-TRAILER";
  if (has_chunks) {
    chunks_.emplace(has_signed_chunks ? caller.chunks : std::nullopt);
  } else if (text::ToLower(request.Header("content-encoding")).find("aws-chunked") != std::string::npos) {
    return Refuse(Error::kInvalidRequest, "the encoding aws-chunked needs a STREAMING value in x-amz-content-sha256");
  } else if (!hash.empty() && hash != "UNSIGNED-PAYLOAD") {
    expected_sha256_ = text::FromHex(hash).value_or("");
    if (expected_sha256_.size() != 32) return Refuse(Error::kInvalidArgument, "x-amz-content-sha256 has no supported value");
    sha256_.emplace(Algorithm::kSha256);
  }
  const std::string_view length = request.Header(has_chunks ? "x-amz-decoded-content-length" : "content-length");
  length_ = ParseCount(length);
  if (!length_ && !length.empty()) return Refuse(Error::kInvalidArgument, "the length of the content is not a number");
  return OkStatus();
}

Status Payload::Add(std::string_view body, const TakeBytes& take) {
  if (chunks_) return chunks_->Add(body, [&](std::string_view bytes) { return hasher_.Add(bytes, take); });
  return hasher_.Add(body, [&](std::string_view bytes) {
    if (sha256_) sha256_->Add(bytes);
    return take(bytes);
  });
}

Status Payload::ReadTrailer(const ContentSums& sums) {
  TUSK_ASSIGN(const Fields trailer, chunks_->Finish());
  if (has_trailing_checksum_ && !trailer.contains(sums.algorithm->header))
    return Refuse(Error::kIncompleteBody, "the body lacks the trailer that x-amz-trailer announces");
  if (trailer.size() > (has_trailing_checksum_ ? 1 : 0))
    return Refuse(Error::kInvalidRequest, "the body has a trailer that x-amz-trailer does not announce");
  if (!has_trailing_checksum_) return OkStatus();
  TUSK_ASSIGN(expected_checksum_, DecodeChecksum(*sums.algorithm, trailer.begin()->second));
  return OkStatus();
}

Result<ContentSums> Payload::Finish() {
  ContentSums sums = hasher_.Finish();
  if (chunks_) TUSK_TRY(ReadTrailer(sums));
  if (length_.value_or(sums.length) != sums.length) {
    return Refuse(Error::kIncompleteBody,
                  "the request announces " + std::to_string(*length_) + " bytes, but has " + std::to_string(sums.length));
  }
  if (sha256_ && sha256_->Finish() != expected_sha256_)
    return Refuse(Error::kSha256Mismatch, "the body does not have the hash in x-amz-content-sha256; send it again");
  if (!expected_md5_.empty() && expected_md5_ != sums.md5)
    return Refuse(Error::kBadDigest, "the body does not have the MD5 in Content-MD5; send it again");
  if (!expected_checksum_.empty() && expected_checksum_ != sums.checksum)
    return Refuse(Error::kBadDigest, "the body does not have the given " + std::string(sums.algorithm->name) + "; send it again");
  return sums;
}

}  // namespace tusk::dfs::s3gateway
