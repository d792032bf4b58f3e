#include "dfs/shell/text/decompress.h"

#include "common/base/try.h"
#include "common/compress/format.h"

namespace tusk::dfs::shell {
namespace {

constexpr size_t kDecodedBytes = 256 << 10;

class AsItIs final : public Codec {
 public:
  Status Write(std::span<const std::byte> bytes, const Sink& sink) override { return sink(bytes); }
  Status Finish() override { return OkStatus(); }
};

class CompressedText final : public Codec {
 public:
  explicit CompressedText(std::unique_ptr<compress::Decoder> decoder) : decoder_(std::move(decoder)) {}

  Status Write(std::span<const std::byte> bytes, const Sink& sink) override {
    const std::span<std::byte> out(out_.get(), kDecodedBytes);
    for (;;) {
      TUSK_ASSIGN(const auto step, decoder_->Run(bytes, out));
      if (step.made > 0) TUSK_TRY(sink(out.first(step.made)));
      if (step.made == 0 && step.taken == 0) return OkStatus();
      bytes = bytes.subspan(step.taken);
    }
  }
  Status Finish() override { return decoder_->Finish(); }

 private:
  const std::unique_ptr<compress::Decoder> decoder_;
  const std::unique_ptr<std::byte[]> out_ = std::make_unique_for_overwrite<std::byte[]>(kDecodedBytes);
};

std::unique_ptr<Codec> CodecOf(std::string_view start, std::string_view name) {
  if (start.starts_with("SEQ\x06")) return MakeSequenceFile();
  if (start.starts_with("Obj\x01")) return MakeAvroFile();
  const compress::Format* format = compress::FormatOfMark(start);
  // These have no mark of their own.
  if (format == nullptr && !start.empty() && !name.ends_with(".gz") && !name.ends_with(".zst"))
    format = compress::FormatOfFile(name);
  if (format == nullptr) return std::make_unique<AsItIs>();
  return std::make_unique<CompressedText>(format->decoder());
}

}  // namespace

Status Decompressor::Write(std::span<const std::byte> bytes) {
  if (codec_) return codec_->Write(bytes, sink_);
  start_.insert(start_.end(), bytes.begin(), bytes.end());
  return start_.size() >= compress::kMarkBytes ? Choose() : OkStatus();
}

Status Decompressor::Choose() {
  codec_ = CodecOf({reinterpret_cast<const char*>(start_.data()), start_.size()}, name_);
  const std::vector<std::byte> start = std::move(start_);
  return codec_->Write(start, sink_);
}

Status Decompressor::Finish() {
  if (!codec_) TUSK_TRY(Choose());
  return codec_->Finish();
}

}  // namespace tusk::dfs::shell
