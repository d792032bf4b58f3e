// Divides HiveQL into tokens. It keeps no more than one token, so a text of any size can be scanned.
//
// Thread: one.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace tusk::sql::hive {

struct Token {
  // kInvalid is an unterminated string, name or comment.
  enum class Kind { kEnd, kWord, kQuotedName, kString, kNumber, kSymbol, kInvalid };
  Kind kind = Kind::kEnd;
  // Words, names and numbers are in lower case. A string has its escapes resolved.
  std::string text{};
  size_t begin = 0, end = 0;
};

class Lexer {
 public:
  explicit Lexer(std::string_view text) : text_(text) {}
  // Skips whitespace, comments and hints. After the last token it always returns kEnd.
  Token Next();

 private:
  char At(size_t position) const { return position < text_.size() ? text_[position] : '\0'; }
  bool SkipSpaceAndComments();
  void ReadQuoted(Token* token);
  void ReadEscape(std::string* out);
  size_t EndOfNumber() const;

  std::string_view text_;
  size_t at_ = 0;
  // A dot directly after a name or a bracket selects a field, and does not begin a number.
  size_t end_of_operand_ = std::string_view::npos;
};

// Appends the UTF-8 form of a code point.
void AppendCodePoint(char32_t code, std::string* out);

}  // namespace tusk::sql::hive
