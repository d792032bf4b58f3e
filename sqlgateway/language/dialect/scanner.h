// The words of an SQL text, as PostgreSQL's scanner divides them.
//
// pg_query_scan() makes a protobuf message of them, 100 bytes and more for each: this one keeps nothing, so a text can be judged before anything is
// built from it. tests/fuzz compares the two.
// Thread: values.
#pragma once

#include <cstddef>
#include <string_view>

namespace tusk::sql::dialect {

struct Token {
  enum class Kind { kEnd, kWord, kQuotedName, kText, kNumber, kParameter, kOperator, kOther };
  Kind kind = Kind::kEnd;
  size_t begin = 0, end = 0;  // bytes
};

class Scanner {
 public:
  // In PostgreSQL, a backtick is a character of operators.
  enum class Backticks { kOperator, kQuote };
  explicit Scanner(std::string_view text, Backticks backticks = Backticks::kOperator) : text_(text), backticks_(backticks) {}
  Token Next();  // past whitespace and comments; kEnd for ever after the last
  std::string_view TextOf(const Token& token) const { return text_.substr(token.begin, token.end - token.begin); }
  // A word without regard to case; `word` in lower case.
  bool Is(const Token& token, std::string_view word) const;

 private:
  char At(size_t position) const { return position < text_.size() ? text_[position] : '\0'; }
  void SkipSpaceAndComments();
  size_t EndOfNumber(size_t begin) const;
  size_t EndOfOperator(size_t begin) const;
  bool IsQuotingBacktick(size_t position) const { return backticks_ == Backticks::kQuote && At(position) == '`'; }

  std::string_view text_;
  Backticks backticks_;
  size_t at_ = 0;
};

}  // namespace tusk::sql::dialect
