// Values as the protocol frames them in rows, binary COPY, arrays and records: a length of four bytes, which is -1 for NULL, and
// then the value.
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/byte_codec.h"

namespace tusk::sql {

// These remove what they read from the front of `bytes`. They return false if it is cut off or has an invalid length.
inline bool TakeInt32(std::string_view* bytes, int32_t* number) {
  if (bytes->size() < 4) return false;
  *number = static_cast<int32_t>(BigEndian32(*bytes));
  bytes->remove_prefix(4);
  return true;
}
inline bool TakeValue(std::string_view* bytes, std::optional<std::string_view>* value) {
  int32_t length = 0;
  if (!TakeInt32(bytes, &length) || length < -1 || length > static_cast<int64_t>(bytes->size())) return false;
  value->reset();
  if (length == -1) return true;
  *value = bytes->substr(0, static_cast<size_t>(length));
  bytes->remove_prefix(static_cast<size_t>(length));
  return true;
}

// Appends NULL, and returns its offset. If a value is appended after it, EndValue replaces the NULL by the value's length.
inline size_t BeginValue(std::string* out) {
  out->append("\xFF\xFF\xFF\xFF", 4);
  return out->size() - 4;
}
inline void EndValue(size_t offset, std::string* out) {
  const size_t length = out->size() - offset - 4;
  char* const bytes = out->data() + offset;
  for (int i = 0; i < 4; ++i) bytes[i] = static_cast<char>(length >> (24 - 8 * i));
}

// Quotes the beginning of a value for an error message, without cutting a UTF-8 character in two.
inline std::string QuoteForError(std::string_view text) {
  size_t shown = 200;
  while (shown < text.size() && (text[shown] & 0xC0) == 0x80) ++shown;
  return "\"" + std::string(text.substr(0, shown)) + (shown < text.size() ? "...\"" : "\"");
}

}  // namespace tusk::sql
