#include "common/avro/block_codec.h"

#include <isa-l/crc.h>
#include <isa-l/igzip_lib.h>
#include <lzma.h>
#include <snappy.h>

#include <algorithm>

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "common/compress/decoder.h"
#include "common/compress/encoder.h"

namespace tusk::avro {
namespace {

constexpr std::string_view kCodecNames[] = {"null", "deflate", "snappy", "bzip2", "xz", "zstandard"};
// This is enough for the highest preset of xz.
constexpr uint64_t kMaxXzMemoryBytes = 128 << 20;

// Deflate without a header or checksum. ISA-L inflates about twice as fast as zlib.
class RawDeflateDecoder final : public compress::Decoder {
 public:
  RawDeflateDecoder() { ::isal_inflate_init(state_.get()); }

  Result<Step> Run(std::span<const std::byte> in, std::span<std::byte> out) override {
    // Some writers leave part of zlib's checksum behind the data.
    if (state_->block_state == ISAL_BLOCK_FINISH) return Step{};
    state_->next_in = reinterpret_cast<uint8_t*>(const_cast<std::byte*>(in.data()));
    state_->avail_in = static_cast<uint32_t>(in.size());
    state_->next_out = reinterpret_cast<uint8_t*>(out.data());
    state_->avail_out = static_cast<uint32_t>(out.size());
    if (::isal_inflate(state_.get()) != ISAL_DECOMP_OK) return Corruption("the deflate data is damaged");
    return Step{in.size() - std::min<size_t>(state_->avail_in, in.size()), out.size() - state_->avail_out};
  }
  Status Finish() override {
    return state_->block_state == ISAL_BLOCK_FINISH ? OkStatus() : Corruption("the deflate data ends too early");
  }

 private:
  const std::unique_ptr<inflate_state> state_ = std::make_unique<inflate_state>();
};

class XzDecoder final : public compress::Decoder {
 public:
  XzDecoder() : code_(::lzma_stream_decoder(&stream_, kMaxXzMemoryBytes, LZMA_CONCATENATED)) {}
  ~XzDecoder() override { ::lzma_end(&stream_); }

  // `in` is always all of the remaining input.
  Result<Step> Run(std::span<const std::byte> in, std::span<std::byte> out) override {
    if (code_ != LZMA_OK) return Step{};
    stream_.next_in = reinterpret_cast<const uint8_t*>(in.data());
    stream_.avail_in = in.size();
    stream_.next_out = reinterpret_cast<uint8_t*>(out.data());
    stream_.avail_out = out.size();
    code_ = ::lzma_code(&stream_, LZMA_FINISH);
    return Step{in.size() - stream_.avail_in, out.size() - stream_.avail_out};
  }
  Status Finish() override {
    return code_ == LZMA_STREAM_END ? OkStatus() : Corruption("the xz data is damaged (error " + std::to_string(code_) + ")");
  }

 private:
  lzma_stream stream_{};
  lzma_ret code_;
};

uint32_t ChecksumOf(std::string_view bytes) {
  return ::crc32_gzip_refl(0, reinterpret_cast<const uint8_t*>(bytes.data()), bytes.size());
}

// Snappy's data is followed by the CRC-32 of the uncompressed bytes.
Status DecompressSnappy(std::string_view stored, std::string* out) {
  constexpr size_t kMaxExpansion = 32;
  size_t size = 0;
  const std::string_view data = stored.substr(0, stored.size() - std::min<size_t>(stored.size(), 4));
  if (!snappy::GetUncompressedLength(data.data(), data.size(), &size) || size > kMaxExpansion * data.size())
    return Corruption("the snappy data is damaged");
  if (size > kMaxBlockBytes) return ResourceExhausted("it becomes more than " + std::to_string(kMaxBlockBytes) + " bytes");
  out->resize(size);
  if (!snappy::RawUncompress(data.data(), data.size(), out->data())) return Corruption("the snappy data is damaged");
  return ChecksumOf(*out) == BigEndian32(stored.substr(data.size())) ? OkStatus()
                                                                     : Corruption("the snappy data does not match its checksum");
}

Result<std::string> CompressXz(std::string_view records) {
  constexpr uint32_t kPreset = 3;
  std::string out(::lzma_stream_buffer_bound(records.size()), '\0');
  size_t size = 0;
  if (::lzma_easy_buffer_encode(kPreset, LZMA_CHECK_CRC64, nullptr, reinterpret_cast<const uint8_t*>(records.data()),
                                records.size(), reinterpret_cast<uint8_t*>(out.data()), &size, out.size()) != LZMA_OK)
    return ResourceExhausted("there is no memory to compress with xz");
  out.resize(size);
  return out;
}

}  // namespace

std::string_view NameOf(BlockCodec codec) { return kCodecNames[static_cast<size_t>(codec)]; }

Result<BlockCodec> BlockCodecNamed(std::string_view name) {
  const std::string_view wanted = name == "none" ? "null" : name == "gzip" ? "deflate" : name == "zstd" ? "zstandard" : name;
  const auto* const found = std::ranges::find(kCodecNames, wanted);
  if (found != std::end(kCodecNames)) return static_cast<BlockCodec>(found - kCodecNames);
  return Status(Code::kUnimplemented, "the Avro codec \"" + std::string(name.substr(0, 64)) +
                                          "\" is not supported; the codecs are null, deflate, snappy, bzip2, xz and zstandard");
}

Result<std::string> CompressBlock(BlockCodec codec, std::string_view records) {
  std::string out;
  switch (codec) {
    case BlockCodec::kNull: return std::string(records);
    case BlockCodec::kDeflate: {
      // The zlib format has a header of two bytes and a checksum of four.
      TUSK_ASSIGN(out, compress::EncodeWhole(*compress::MakeZlibEncoder(), records));
      return out.substr(2, out.size() - 6);
    }
    case BlockCodec::kSnappy:
      snappy::Compress(records.data(), records.size(), &out);
      AppendBigEndian32(ChecksumOf(records), &out);
      return out;
    case BlockCodec::kBzip2: return compress::EncodeWhole(*compress::MakeBzip2Encoder(), records);
    case BlockCodec::kXz: return CompressXz(records);
    case BlockCodec::kZstandard: break;
  }
  return compress::EncodeWhole(*compress::MakeZstdEncoder(), records);
}

Result<std::string_view> DecompressBlock(BlockCodec codec, std::string_view stored, std::string* buffer) {
  std::unique_ptr<compress::Decoder> decoder;
  switch (codec) {
    case BlockCodec::kNull: return stored;
    case BlockCodec::kSnappy: TUSK_TRY(DecompressSnappy(stored, buffer)); return std::string_view(*buffer);
    case BlockCodec::kDeflate: decoder = std::make_unique<RawDeflateDecoder>(); break;
    case BlockCodec::kBzip2: decoder = compress::MakeBzip2Decoder(); break;
    case BlockCodec::kXz: decoder = std::make_unique<XzDecoder>(); break;
    case BlockCodec::kZstandard: decoder = compress::MakeZstdDecoder(); break;
  }
  TUSK_ASSIGN(*buffer, compress::DecodeWhole(*decoder, stored, kMaxBlockBytes));
  return std::string_view(*buffer);
}

}  // namespace tusk::avro
