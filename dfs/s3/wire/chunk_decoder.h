// Decodes a body in the content encoding aws-chunked, and checks the signatures of its chunks and its trailer.
//
// A chunk's bytes are passed on before its signature is checked, so the receiver must keep nothing unless Finish succeeds.
// Source: Amazon S3 API Reference, "Transferring Payload in Multiple Chunks" and "Including Trailing Headers".
// Thread: one.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "dfs/s3/wire/authentication.h"
#include "dfs/s3/wire/digest.h"

namespace tusk::dfs::s3gateway {

using TakeBytes = std::function<Status(std::string_view bytes)>;

class ChunkDecoder {
 public:
  // Without `signing`, no signature is checked.
  explicit ChunkDecoder(std::optional<ChunkSigning> signing) : signing_(std::move(signing)) {}

  // The input can be cut anywhere.
  Status Add(std::string_view input, const TakeBytes& take);
  // Returns the headers of the trailer.
  Result<Fields> Finish();

 private:
  enum class State { kSize, kData, kAfterData, kTrailer };

  Status OnLine(std::string_view line);
  Status BeginChunk(std::string_view line);
  Status CheckSignature(std::string_view algorithm, const std::string& hashes, std::string_view signature);
  Status CheckChunkSignature();

  std::optional<ChunkSigning> signing_;
  State state_ = State::kSize;
  std::string line_, chunk_signature_;
  uint64_t chunk_bytes_left_ = 0;
  size_t trailer_lines_ = 0;
  Digest chunk_hash_{Algorithm::kSha256};
  Fields trailer_;
};

}  // namespace tusk::dfs::s3gateway
