#include "mapreduce/datastream/connectors/text_unpacker.h"

#include <span>
#include <utility>

#include "common/base/try.h"
#include "common/compress/xz.h"
#include "common/text/utf16.h"

namespace tusk::stream {
namespace {

constexpr size_t kUnpackedStepBytes = 256 << 10;
// Only the first two code units decide, so that the answer stays the same while a file grows.
constexpr size_t kUtf16SniffBytes = 4;

std::optional<std::endian> Utf16OrderOf(std::string_view head) {
  if (head.size() < kUtf16SniffBytes && text::ByteOrderMarkBytes(head) == 0) return std::nullopt;
  return text::SniffUtf16(head.substr(0, kUtf16SniffBytes));
}

}  // namespace

Result<FileForm> SniffFileForm(std::string_view path, std::string_view head) {
  if (head.starts_with("PK\x03\x04") || head.starts_with("7z\xBC\xAF"))
    return InvalidArgument("it is a zip or 7z archive; unpack it, or compress it with gzip, zstd, bzip2, lz4 or xz");
  if (head.starts_with(std::string_view("\xFF\xFE\0\0", 4)) || head.starts_with(std::string_view("\0\0\xFE\xFF", 4)))
    return InvalidArgument("it is UTF-32; convert it to UTF-8");
  const compress::Format* format = compress::ReadableFormatOfMark(head);
  if (format == nullptr) format = compress::ReadableFormatOfFile(path);
  return FileForm{format, format == nullptr && Utf16OrderOf(head).has_value()};
}

TextUnpacker::TextUnpacker(const compress::Format* compression, std::string encoding)
    : decompressor_(compression == nullptr ? nullptr : compression->decoder()), encoding_(std::move(encoding)) {}

void TextUnpacker::Add(std::string_view bytes) {
  input_.erase(0, std::exchange(input_taken_, 0));
  input_.append(bytes);
  has_bytes_ = has_bytes_ || !bytes.empty();
}

Result<bool> TextUnpacker::Unpack(std::string* text) {
  const std::string_view input = std::string_view(input_).substr(input_taken_);
  if (!decompressor_) {
    input_taken_ = input_.size();
    TUSK_TRY(Convert(input, false, text));
    return !input.empty();
  }
  decompressed_.resize(kUnpackedStepBytes);
  const auto step = decompressor_->Run(std::as_bytes(std::span(input)), std::as_writable_bytes(std::span(decompressed_)));
  if (!step.ok()) return InvalidArgument(step.status().message());
  input_taken_ += step->taken;
  TUSK_TRY(Convert(std::string_view(decompressed_).substr(0, step->made), false, text));
  return step->taken > 0 || step->made > 0;
}

Status TextUnpacker::Finish(std::string* text) {
  if (decompressor_ && has_bytes_) {
    if (const Status end = decompressor_->Finish(); !end.ok()) return InvalidArgument(end.message());
  }
  // A stream can follow many finished files.
  input_.erase(0, std::exchange(input_taken_, 0));
  input_.shrink_to_fit();
  std::string().swap(decompressed_);
  return Convert({}, true, text);
}

Status TextUnpacker::Convert(std::string_view bytes, bool is_last, std::string* text) {
  if (!is_encoding_known_) {
    head_.append(bytes);
    if (head_.size() < kUtf16SniffBytes && !is_last) return OkStatus();
    is_encoding_known_ = true;
    const auto order = Utf16OrderOf(head_);
    if (order && (encoding_.empty() || text::ByteOrderMarkBytes(head_) > 0))
      encoding_ = *order == std::endian::little ? "UTF-16LE" : "UTF-16BE";
    if (!encoding_.empty()) {
      TUSK_ASSIGN(text::TextDecoder converter, text::TextDecoder::Make(encoding_));
      converter_.emplace(std::move(converter));
    }
    return Convert(std::exchange(head_, {}), is_last, text);
  }
  if (converter_) return converter_->Decode(bytes, is_last, text);
  text->append(bytes);
  return OkStatus();
}

}  // namespace tusk::stream
