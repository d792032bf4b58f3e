#include "dfs/s3/wire/chunk_decoder.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/hex.h"
#include "dfs/s3/wire/errors.h"

namespace tusk::dfs::s3gateway {
namespace {

constexpr size_t kMaxChunkLineBytes = 512, kMaxTrailerLines = 16;

Status MalformedChunks(const std::string& why) {
  return Refuse(Error::kIncompleteBody, "the body's aws-chunked encoding " + why);
}

}  // namespace

Status ChunkDecoder::Add(std::string_view input, const TakeBytes& take) {
  while (!input.empty()) {
    if (state_ == State::kData) {
      const std::string_view data = input.substr(0, std::min<uint64_t>(chunk_bytes_left_, input.size()));
      input.remove_prefix(data.size());
      chunk_bytes_left_ -= data.size();
      if (chunk_bytes_left_ == 0) state_ = State::kAfterData;
      if (signing_) chunk_hash_.Add(data);
      TUSK_TRY(take(data));
      continue;
    }
    const size_t length = std::min(input.find('\n'), input.size());
    if (line_.size() + length > kMaxChunkLineBytes) return MalformedChunks("has a line that is too long");
    line_.append(input.substr(0, length));
    if (length == input.size()) break;
    input.remove_prefix(length + 1);
    const std::string line = std::exchange(line_, {});
    TUSK_TRY(OnLine(std::string_view(line).substr(0, line.size() - (line.ends_with('\r') ? 1 : 0))));
  }
  return OkStatus();
}

Status ChunkDecoder::OnLine(std::string_view line) {
  if (state_ == State::kSize) return BeginChunk(line);
  if (state_ == State::kAfterData) {
    state_ = State::kSize;
    return line.empty() ? CheckChunkSignature() : MalformedChunks("has a chunk that is longer than its size");
  }
  if (++trailer_lines_ > kMaxTrailerLines) return MalformedChunks("has a trailer that is too long");
  // Some clients write an empty line before the trailer's signature.
  if (line.empty()) return OkStatus();
  const size_t colon = line.find(':');
  if (colon == line.npos) return MalformedChunks("goes on after its last chunk");
  const bool is_new = trailer_.emplace(text::ToLower(line.substr(0, colon)), text::Trim(line.substr(colon + 1))).second;
  return is_new ? OkStatus() : MalformedChunks("repeats a header in its trailer");
}

Status ChunkDecoder::BeginChunk(std::string_view line) {
  constexpr std::string_view kSignatureMark = ";chunk-signature=";
  const auto [end, error] = std::from_chars(line.data(), line.data() + line.size(), chunk_bytes_left_, 16);
  const std::string_view rest = line.substr(static_cast<size_t>(end - line.data()));
  if (error != std::errc() || (!rest.empty() && !rest.starts_with(kSignatureMark)))
    return MalformedChunks("has a chunk without a size");
  chunk_signature_ = rest.substr(std::min(kSignatureMark.size(), rest.size()));
  state_ = chunk_bytes_left_ == 0 ? State::kTrailer : State::kData;
  return chunk_bytes_left_ == 0 ? CheckChunkSignature() : OkStatus();
}

Status ChunkDecoder::CheckSignature(std::string_view algorithm, const std::string& hashes, std::string_view signature) {
  signing_->previous_signature = signing_->signer.Sign(algorithm, signing_->previous_signature + "\n" + hashes);
  if (IsSameSignature(signature, signing_->previous_signature)) return OkStatus();
  return Refuse(Error::kSignatureDoesNotMatch, "the signature of a chunk of the body, or of its trailer, does not match");
}

Status ChunkDecoder::CheckChunkSignature() {
  if (!signing_) return OkStatus();
  static const std::string hash_of_nothing = s3::HexSha256("");
  return CheckSignature("AWS4-HMAC-SHA256-PAYLOAD", hash_of_nothing + "\n" + text::ToHex(chunk_hash_.Finish()), chunk_signature_);
}

Result<Fields> ChunkDecoder::Finish() {
  if (state_ != State::kTrailer || !line_.empty()) return MalformedChunks("ends early");
  const std::string signature(FieldOf(trailer_, "x-amz-trailer-signature"));
  trailer_.erase("x-amz-trailer-signature");
  if (!signing_ || trailer_.empty()) return trailer_;
  std::string lines;
  for (const auto& [name, value] : trailer_) lines.append(name).append(":").append(value).append("\n");
  TUSK_TRY(CheckSignature("AWS4-HMAC-SHA256-TRAILER", s3::HexSha256(lines), signature));
  return trailer_;
}

}  // namespace tusk::dfs::s3gateway
