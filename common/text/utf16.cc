#include "common/text/utf16.h"

#include <algorithm>

namespace tusk::text {
namespace {

constexpr std::string_view kUtf16LittleMark = "\xFF\xFE", kUtf16BigMark = "\xFE\xFF";
constexpr char32_t kReplacementCharacter = 0xFFFD;

bool IsHighSurrogate(char32_t unit) { return unit >= 0xD800 && unit < 0xDC00; }
bool IsLowSurrogate(char32_t unit) { return unit >= 0xDC00 && unit < 0xE000; }

}  // namespace

size_t ByteOrderMarkBytes(std::string_view head) {
  for (const std::string_view mark : {kUtf8ByteOrderMark, kUtf16LittleMark, kUtf16BigMark}) {
    if (head.starts_with(mark)) return mark.size();
  }
  return 0;
}

std::optional<std::endian> SniffUtf16(std::string_view head) {
  if (head.starts_with(kUtf16LittleMark)) return std::endian::little;
  if (head.starts_with(kUtf16BigMark)) return std::endian::big;
  size_t zeros[2] = {0, 0};
  for (size_t i = 0; i < head.size(); ++i) zeros[i % 2] += head[i] == '\0' ? 1 : 0;
  const size_t units = head.size() / 2;
  if (units == 0 || std::max(zeros[0], zeros[1]) * 4 < units * 3 || std::min(zeros[0], zeros[1]) * 4 > units) return std::nullopt;
  return zeros[1] > zeros[0] ? std::endian::little : std::endian::big;
}

void AppendUtf8(char32_t code_point, std::string* out) {
  if (code_point < 0x80) return out->push_back(static_cast<char>(code_point));
  const int continuations = code_point < 0x800 ? 1 : code_point < 0x10000 ? 2 : 3;
  constexpr char32_t kLeadBits[] = {0, 0xC0, 0xE0, 0xF0};
  out->push_back(static_cast<char>(kLeadBits[continuations] | code_point >> (6 * continuations)));
  for (int i = continuations - 1; i >= 0; --i) out->push_back(static_cast<char>(0x80 | (code_point >> (6 * i) & 0x3F)));
}

void Utf16Decoder::Decode(std::string_view bytes, bool last, std::string* out) {
  pending_ += bytes;
  const std::string_view input = pending_;
  const size_t low_byte = order_ == std::endian::little ? 0 : 1;
  const auto unit_at = [input, low_byte](size_t i) {
    return static_cast<char32_t>(static_cast<uint8_t>(input[i + low_byte]) | static_cast<uint8_t>(input[i + 1 - low_byte]) << 8);
  };
  const auto replace = [&](size_t i) {
    if (!first_error_) first_error_ = offset_ + i;
    AppendUtf8(kReplacementCharacter, out);
  };
  size_t at = 0;
  for (; at + 2 <= input.size(); at += 2) {
    const char32_t unit = unit_at(at);
    if (!IsHighSurrogate(unit) && !IsLowSurrogate(unit)) {
      AppendUtf8(unit, out);
    } else if (IsHighSurrogate(unit) && at + 4 > input.size()) {
      break;
    } else if (IsHighSurrogate(unit) && IsLowSurrogate(unit_at(at + 2))) {
      at += 2;
      AppendUtf8(0x10000 + ((unit - 0xD800) << 10) + (unit_at(at) - 0xDC00), out);
    } else {
      replace(at);
    }
  }
  if (last && at < input.size()) {
    replace(at);
    at = input.size();
  }
  offset_ += at;
  pending_.erase(0, at);
}

}  // namespace tusk::text
