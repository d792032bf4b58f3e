#include "common/compress/xz.h"

#include <lzma.h>

#include <algorithm>

namespace tusk::compress {
namespace {

constexpr uint64_t kXzMemoryLimit = 256 << 20;
constexpr std::string_view kXzMark("\xFD\x37\x7A\x58\x5A\x00", 6);

// Several streams in one file are one text. Each gets a decoder of its own, so that Finish knows whether the last one is whole.
class XzDecoder final : public Decoder {
 public:
  ~XzDecoder() override { lzma_end(&stream_); }

  Result<Step> Run(std::span<const std::byte> in, std::span<std::byte> out) override {
    if (!is_in_stream_) {
      // Zeros may pad a stream.
      const auto padding =
          static_cast<size_t>(std::ranges::find_if(in, [](std::byte b) { return b != std::byte{0}; }) - in.begin());
      if (padding > 0 || in.empty()) return Step{padding, 0};
      if (lzma_stream_decoder(&stream_, kXzMemoryLimit, 0) != LZMA_OK) return ResourceExhausted("no memory to decompress xz");
      is_in_stream_ = true;
    }
    stream_.next_in = reinterpret_cast<const uint8_t*>(in.data());
    stream_.avail_in = in.size();
    stream_.next_out = reinterpret_cast<uint8_t*>(out.data());
    stream_.avail_out = out.size();
    const lzma_ret result = lzma_code(&stream_, LZMA_RUN);
    if (result == LZMA_MEMLIMIT_ERROR || result == LZMA_MEM_ERROR)
      return ResourceExhausted("the xz data needs over 256 MiB of memory");
    if (result != LZMA_OK && result != LZMA_STREAM_END && result != LZMA_BUF_ERROR) return Corruption("the xz data is damaged");
    is_in_stream_ = result != LZMA_STREAM_END;
    return Step{in.size() - stream_.avail_in, out.size() - stream_.avail_out};
  }
  Status Finish() override { return is_in_stream_ ? Corruption("the xz data ends too early") : OkStatus(); }

 private:
  lzma_stream stream_{};
  bool is_in_stream_ = false;
};

std::unique_ptr<Decoder> MakeXzDecoder() { return std::make_unique<XzDecoder>(); }

}  // namespace

const Format& XzFormat() {
  static constexpr Format kXz{"xz", ".xz", "", MakeXzDecoder, nullptr};
  return kXz;
}

const Format* ReadableFormatOfMark(std::string_view start) {
  return start.starts_with(kXzMark) ? &XzFormat() : FormatOfMark(start);
}

const Format* ReadableFormatOfFile(std::string_view path) {
  return path.ends_with(XzFormat().extension) ? &XzFormat() : FormatOfFile(path);
}

}  // namespace tusk::compress
