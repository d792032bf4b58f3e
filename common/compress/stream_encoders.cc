// Encoders whose libraries know streams. Levels are those that Hadoop's codecs have unless told otherwise.
#include <bzlib.h>
#include <zlib.h>
#include <zstd.h>

#include <algorithm>
#include <vector>

#include "common/base/try.h"
#include "common/compress/encoder.h"

namespace tusk::compress {
namespace {

constexpr size_t kEncodedBytes = 256 << 10;  // given to the sink at a time
constexpr size_t kMaxEncodedAtOnce = 1 << 30;
constexpr int kZstdLevel = 3;
constexpr int kBzip2Level = 9;

class ZlibEncoder final : public Encoder {
 public:
  explicit ZlibEncoder(bool gzip)
      : ready_(::deflateInit2(&stream_, Z_DEFAULT_COMPRESSION, Z_DEFLATED, gzip ? 15 + 16 : 15, 8, Z_DEFAULT_STRATEGY) == Z_OK),
        out_(kEncodedBytes) {}
  ~ZlibEncoder() override {
    if (ready_) ::deflateEnd(&stream_);
  }

  Status Write(std::span<const std::byte> text, const Sink& sink) override {
    while (!text.empty()) {
      const auto part = text.first(std::min(text.size(), kMaxEncodedAtOnce));
      TUSK_TRY(Run(part, Z_NO_FLUSH, sink));
      text = text.subspan(part.size());
    }
    return OkStatus();
  }
  Status Finish(const Sink& sink) override { return Run({}, Z_FINISH, sink); }

 private:
  Status Run(std::span<const std::byte> text, int flush, const Sink& sink) {
    if (!ready_) return ResourceExhausted("there is no memory to compress");
    stream_.next_in = reinterpret_cast<Bytef*>(const_cast<std::byte*>(text.data()));
    stream_.avail_in = static_cast<uInt>(text.size());
    do {
      stream_.next_out = reinterpret_cast<Bytef*>(out_.data());
      stream_.avail_out = static_cast<uInt>(out_.size());
      if (::deflate(&stream_, flush) == Z_STREAM_ERROR) return Internal("zlib cannot compress");
      const size_t made = out_.size() - stream_.avail_out;
      if (made > 0) TUSK_TRY(sink(std::span(out_).first(made)));
    } while (stream_.avail_out == 0);
    return OkStatus();
  }
  z_stream stream_{};
  const bool ready_;
  std::vector<std::byte> out_;
};

class ZstdEncoder final : public Encoder {
 public:
  ZstdEncoder() : stream_(::ZSTD_createCStream(), &::ZSTD_freeCStream), out_(kEncodedBytes) {
    if (stream_) ::ZSTD_initCStream(stream_.get(), kZstdLevel);
  }

  Status Write(std::span<const std::byte> text, const Sink& sink) override { return Run(text, ZSTD_e_continue, sink); }
  Status Finish(const Sink& sink) override { return Run({}, ZSTD_e_end, sink); }

 private:
  Status Run(std::span<const std::byte> text, ZSTD_EndDirective directive, const Sink& sink) {
    if (!stream_) return ResourceExhausted("there is no memory to compress with zstd");
    ZSTD_inBuffer from{text.data(), text.size(), 0};
    for (;;) {
      ZSTD_outBuffer to{out_.data(), out_.size(), 0};
      const size_t left = ::ZSTD_compressStream2(stream_.get(), &to, &from, directive);
      if (::ZSTD_isError(left) != 0) return Internal(std::string("zstd cannot compress: ") + ::ZSTD_getErrorName(left));
      if (to.pos > 0) TUSK_TRY(sink(std::span(out_).first(to.pos)));
      if (directive == ZSTD_e_end ? left == 0 : from.pos == from.size) return OkStatus();
    }
  }
  std::unique_ptr<ZSTD_CStream, size_t (*)(ZSTD_CStream*)> stream_;
  std::vector<std::byte> out_;
};

class Bzip2Encoder final : public Encoder {
 public:
  Bzip2Encoder() : ready_(::BZ2_bzCompressInit(&stream_, kBzip2Level, 0, 0) == BZ_OK), out_(kEncodedBytes) {}
  ~Bzip2Encoder() override {
    if (ready_) ::BZ2_bzCompressEnd(&stream_);
  }

  Status Write(std::span<const std::byte> text, const Sink& sink) override {
    while (!text.empty()) {
      const auto part = text.first(std::min(text.size(), kMaxEncodedAtOnce));
      TUSK_TRY(Run(part, BZ_RUN, sink));
      text = text.subspan(part.size());
    }
    return OkStatus();
  }
  Status Finish(const Sink& sink) override { return Run({}, BZ_FINISH, sink); }

 private:
  Status Run(std::span<const std::byte> text, int action, const Sink& sink) {
    if (!ready_) return ResourceExhausted("there is no memory to compress with bzip2");
    stream_.next_in = reinterpret_cast<char*>(const_cast<std::byte*>(text.data()));
    stream_.avail_in = static_cast<unsigned>(text.size());
    for (;;) {
      stream_.next_out = reinterpret_cast<char*>(out_.data());
      stream_.avail_out = static_cast<unsigned>(out_.size());
      const int code = ::BZ2_bzCompress(&stream_, action);
      if (code < 0) return Internal("bzip2 cannot compress (error " + std::to_string(code) + ")");
      const size_t made = out_.size() - stream_.avail_out;
      if (made > 0) TUSK_TRY(sink(std::span(out_).first(made)));
      if (action == BZ_FINISH ? code == BZ_STREAM_END : stream_.avail_in == 0) return OkStatus();
    }
  }
  bz_stream stream_{};
  const bool ready_;
  std::vector<std::byte> out_;
};

}  // namespace

std::unique_ptr<Encoder> MakeGzipEncoder() { return std::make_unique<ZlibEncoder>(true); }
std::unique_ptr<Encoder> MakeZlibEncoder() { return std::make_unique<ZlibEncoder>(false); }
std::unique_ptr<Encoder> MakeZstdEncoder() { return std::make_unique<ZstdEncoder>(); }
std::unique_ptr<Encoder> MakeBzip2Encoder() { return std::make_unique<Bzip2Encoder>(); }

Result<std::string> EncodeWhole(Encoder& encoder, std::string_view text) {
  std::string out;
  const Encoder::Sink sink = [&out](std::span<const std::byte> bytes) {
    out.append(reinterpret_cast<const char*>(bytes.data()), bytes.size());
    return OkStatus();
  };
  TUSK_TRY(encoder.Write(std::as_bytes(std::span(text)), sink));
  TUSK_TRY(encoder.Finish(sink));
  return out;
}

}  // namespace tusk::compress
