// Converts a file in any encoding to valid UTF-8, piece by piece.
//
// If no encoding is named, a byte order mark or zero bytes indicate UTF-16. Any other file is UTF-8, unless its first byte beyond
// ASCII is invalid there; then it is Windows-1252, the usual superset of Latin-1. Valid UTF-8 sequences are kept even in Latin-1
// text, where they would make no sense.
//
// Errors: kInvalidArgument for an unknown encoding, or for invalid bytes, with their offset.
// Thread: one.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "common/text/utf16.h"

namespace tusk::text {

class TextDecoder {
 public:
  // Accepts "latin-1" and every name that iconv knows. With an empty name, it detects the encoding.
  static Result<TextDecoder> Make(std::string_view encoding);
  TextDecoder(TextDecoder&&) noexcept;
  ~TextDecoder();

  // A character that is split between two calls is written by the second. `last` says that no input follows.
  Status Decode(std::string_view bytes, bool last, std::string* out);
  // Whether no encoding was named, and the text has been taken for Windows-1252, which others such as Windows-1250 resemble.
  bool has_assumed_latin() const { return may_become_latin_ && is_latin_; }

 private:
  struct Iconv;
  TextDecoder();
  void Detect();
  Status DecodeUtf8(bool last, std::string* out);
  Status DecodeUtf16(bool last, std::string* out);
  Status DecodeWithIconv(bool last, std::string* out);

  bool needs_detection_ = false;
  // No encoding was named, and all bytes so far were ASCII.
  bool may_become_latin_ = false;
  bool is_latin_ = false;
  std::optional<Utf16Decoder> utf16_;
  std::unique_ptr<Iconv> iconv_;
  std::string pending_;
  // The offset in the file of pending_, or of the first byte that utf16_ was given.
  uint64_t offset_ = 0;
};

// Returns valid UTF-8, in which each byte that was not part of a valid sequence is read as Windows-1252.
std::string RepairUtf8(std::string_view bytes);
// Returns valid UTF-8, with U+FFFD in the place of each invalid sequence, as Java decodes it.
std::string ReplaceInvalidUtf8(std::string_view bytes);

}  // namespace tusk::text
