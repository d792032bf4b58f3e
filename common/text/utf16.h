// Byte order marks, the detection of UTF-16, and its conversion to UTF-8. The decoders of encoding.h and lenient_decoder.h use these.
//
// Thread: functions are pure; a decoder belongs to one thread.
#pragma once

#include <bit>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace tusk::text {

inline constexpr std::string_view kUtf8ByteOrderMark = "\xEF\xBB\xBF";

// Returns the length of the UTF-8 or UTF-16 byte order mark with which `head` begins, or 0.
size_t ByteOrderMarkBytes(std::string_view head);

// Returns the byte order if `head` has the mark of UTF-16, or the alternating zero bytes that Latin letters have in it.
std::optional<std::endian> SniffUtf16(std::string_view head);

void AppendUtf8(char32_t code_point, std::string* out);

// An unpaired surrogate, or half a code unit at the end, becomes U+FFFD and sets first_error().
class Utf16Decoder {
 public:
  explicit Utf16Decoder(std::endian order) : order_(order) {}

  // A character that is split between two calls is written by the second. `last` says that no input follows.
  void Decode(std::string_view bytes, bool last, std::string* out);

  // The offset of the first invalid byte in all input so far.
  std::optional<uint64_t> first_error() const { return first_error_; }
  const char* name() const { return order_ == std::endian::little ? "UTF-16LE" : "UTF-16BE"; }

 private:
  std::endian order_;
  std::string pending_;
  // The offset of pending_ in the input.
  uint64_t offset_ = 0;
  std::optional<uint64_t> first_error_;
};

}  // namespace tusk::text
