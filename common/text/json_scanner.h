// The tokens of JSON (RFC 8259), for parsers that keep the text of each value.
//
// Errors: a function that fails leaves the position at the first byte that is wrong.
// Thread: one. Owner: the text must outlive the scanner.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "common/text/ascii.h"

namespace tusk::text {

// After a backslash, each letter stands for the character at the same index.
inline constexpr std::string_view kJsonEscapeLetters = "\"\\bfnrt/", kJsonEscapedCharacters = "\"\\\b\f\n\r\t/";

constexpr bool IsSurrogate(char32_t code_point) { return code_point >= 0xD800 && code_point < 0xE000; }

class JsonScanner {
 public:
  explicit JsonScanner(std::string_view text) : text_(text) {}

  size_t position() const { return at_; }
  std::string_view input() const { return text_; }
  std::string_view TextSince(size_t begin) const { return text_.substr(begin, at_ - begin); }
  bool AtEnd() const { return at_ == text_.size(); }

  // Returns NUL at the end.
  char Peek() const { return at_ < text_.size() ? text_[at_] : '\0'; }
  // `c` must not be NUL.
  bool Take(char c) {
    if (Peek() != c) return false;
    ++at_;
    return true;
  }
  void SkipWhitespace() {
    for (char c = Peek(); c == ' ' || c == '\n' || c == '\r' || c == '\t'; c = Peek()) ++at_;
  }
  bool TakeWord(std::string_view word) {
    for (const char c : word) {
      if (!Take(c)) return false;
    }
    return true;
  }
  bool TakeUnsignedNumber() {
    if (!Take('0') && !TakeDigits()) return false;
    if (Take('.') && !TakeDigits()) return false;
    if (!Take('e') && !Take('E')) return true;
    if (!Take('+')) Take('-');
    return TakeDigits();
  }

  // Inside a string, this moves to the next quote, backslash or control character.
  void SkipUnescaped() {
    size_t end = at_;
    while (end < text_.size() && static_cast<unsigned char>(text_[end]) >= ' ' && text_[end] != '"' && text_[end] != '\\') ++end;
    at_ = end;
  }
  // Takes an escape with its backslash, or the two escapes of a surrogate pair. An unpaired surrogate is returned as it is.
  std::optional<char32_t> TakeEscape();

 private:
  bool TakeDigits() {
    const size_t begin = at_;
    while (IsDigit(Peek())) ++at_;
    return at_ > begin;
  }
  std::optional<char32_t> TakeCodeUnit();

  const std::string_view text_;
  size_t at_ = 0;
};

// Takes what stands between the quotes of a well-formed string. Returns false if it has appended an unpaired surrogate.
bool AppendUnescapedJson(std::string_view escaped, std::string* out);

}  // namespace tusk::text
