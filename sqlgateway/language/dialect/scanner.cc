#include "sqlgateway/language/dialect/scanner.h"

#include <algorithm>

#include "common/text/ascii.h"

namespace tusk::sql::dialect {
namespace {

bool BeginsWord(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || (c & 0x80) != 0; }
bool ContinuesWord(char c) { return BeginsWord(c) || text::IsDigit(c) || c == '$'; }
bool IsSqlSpace(char c) { return c == ' ' || c == '\t' || c == '\n' || c == '\r' || c == '\f'; }
bool IsOperatorCharacter(char c) { return c != '\0' && std::string_view("~!@#^&|`?+-*/%<>=").find(c) != std::string_view::npos; }

}  // namespace

bool Scanner::Is(const Token& token, std::string_view word) const {
  const std::string_view text = TextOf(token);
  return token.kind == Token::Kind::kWord && text.size() == word.size() &&
         std::equal(text.begin(), text.end(), word.begin(), [](char a, char b) { return text::ToLower(a) == b; });
}

void Scanner::SkipSpaceAndComments() {
  while (at_ < text_.size()) {
    if (IsSqlSpace(text_[at_])) {
      ++at_;
    } else if (text_.substr(at_, 2) == "--") {
      at_ = std::min(text_.find_first_of("\n\r", at_), text_.size());
    } else if (text_.substr(at_, 2) == "/*") {
      size_t depth = 1;  // comments nest
      for (at_ += 2; depth > 0 && at_ < text_.size();) {
        const std::string_view pair = text_.substr(at_, 2);
        depth += pair == "/*" ? 1 : pair == "*/" ? -1 : 0;
        at_ += pair == "/*" || pair == "*/" ? 2 : 1;
      }
    } else {
      return;
    }
  }
}

size_t Scanner::EndOfQuoted(size_t begin, Quoting quoting) const {
  const char quote = text_[begin];
  const auto stop = [&](size_t from) {
    return quoting == Quoting::kBackslashes ? text_.find_first_of("'\\", from) : text_.find(quote, from);
  };
  for (size_t at = stop(begin + 1), next; at != std::string_view::npos; at = stop(next)) {
    next = at + 2;  // behind \x or ''
    // '' is a quote, but not between bits.
    if (text_[at] == quote && (At(at + 1) != quote || quoting == Quoting::kBits)) {
      const size_t part = quote == '\'' ? NextPart(at + 1) : at + 1;
      if (part == at + 1) return part;
      next = part + 1;
    }
  }
  return text_.size();
}

// A text goes on behind a line's end: 'a' LF 'b' is 'ab'. The position of the next part's quote, or `end`.
size_t Scanner::NextPart(size_t end) const {
  bool line_ended = false;
  for (size_t at = end; at < text_.size();) {
    if (text_[at] == '\n' || text_[at] == '\r') {
      line_ended = true;
      ++at;
    } else if (IsSqlSpace(text_[at])) {
      ++at;
    } else if (text_.substr(at, 2) == "--") {
      at = std::min(text_.find_first_of("\n\r", at), text_.size());
    } else {
      return line_ended && text_[at] == '\'' ? at : end;
    }
  }
  return end;
}

// $tag$ ... $tag$; `begin` itself where none begins there.
size_t Scanner::EndOfDollarQuoted(size_t begin) const {
  size_t end = begin + 1;
  if (BeginsWord(At(end))) {
    while (BeginsWord(At(end)) || text::IsDigit(At(end))) ++end;
  }
  if (At(end) != '$') return begin;
  const std::string_view tag = text_.substr(begin, end + 1 - begin);
  const size_t closing = text_.find(tag, end + 1);
  return closing == std::string_view::npos ? text_.size() : closing + tag.size();
}

size_t Scanner::EndOfNumber(size_t begin) const {
  size_t end = begin;
  while (text::IsDigit(At(end))) ++end;
  // 1..2 is a number, two dots and a number.
  if (At(end) == '.' && At(end + 1) != '.') {
    ++end;
    while (text::IsDigit(At(end))) ++end;
  }
  if (text::ToLower(At(end)) == 'e') {
    const size_t exponent = end + (At(end + 1) == '+' || At(end + 1) == '-' ? 2 : 1);
    if (text::IsDigit(At(exponent))) {
      end = exponent;
      while (text::IsDigit(At(end))) ++end;
    }
  }
  return end;
}

size_t Scanner::EndOfOperator(size_t begin) const {
  size_t end = begin;
  while (IsOperatorCharacter(At(end)) && text_.substr(end, 2) != "--" && text_.substr(end, 2) != "/*") ++end;
  // =-1 is an operator and a sign; only those with a character that the standard does not know may end with one.
  if (text_.substr(begin, end - begin).find_first_of("~!@#^&|`?%") == std::string_view::npos) {
    while (end - begin > 1 && (text_[end - 1] == '+' || text_[end - 1] == '-')) --end;
  }
  return end;
}

Token Scanner::Next() {
  SkipSpaceAndComments();
  const size_t begin = at_;
  if (begin >= text_.size()) return {Token::Kind::kEnd, text_.size(), text_.size()};
  const auto token = [&](Token::Kind kind, size_t end) {
    at_ = std::min(std::max(end, begin + 1), text_.size());
    return Token{kind, begin, at_};
  };
  const char first = text_[begin], prefix = text::ToLower(first);
  if (first == '\'') return token(Token::Kind::kText, EndOfQuoted(begin, Quoting::kPlain));
  if (first == '"') return token(Token::Kind::kQuotedName, EndOfQuoted(begin, Quoting::kPlain));
  if (At(begin + 1) == '\'' && (prefix == 'e' || prefix == 'b' || prefix == 'x')) {
    return token(Token::Kind::kText, EndOfQuoted(begin + 1, prefix == 'e' ? Quoting::kBackslashes : Quoting::kBits));
  }
  if (prefix == 'u' && At(begin + 1) == '&' && (At(begin + 2) == '\'' || At(begin + 2) == '"')) {
    return token(At(begin + 2) == '"' ? Token::Kind::kQuotedName : Token::Kind::kText, EndOfQuoted(begin + 2, Quoting::kPlain));
  }
  if (first == '$') {
    if (text::IsDigit(At(begin + 1))) {
      size_t end = begin + 1;
      while (text::IsDigit(At(end))) ++end;
      return token(Token::Kind::kParameter, end);
    }
    const size_t end = EndOfDollarQuoted(begin);
    return token(end == begin ? Token::Kind::kOther : Token::Kind::kText, end);
  }
  if (BeginsWord(first)) {
    size_t end = begin + 1;
    while (ContinuesWord(At(end))) ++end;
    return token(Token::Kind::kWord, end);
  }
  if (text::IsDigit(first) || (first == '.' && text::IsDigit(At(begin + 1))))
    return token(Token::Kind::kNumber, EndOfNumber(begin));
  if (IsOperatorCharacter(first)) return token(Token::Kind::kOperator, EndOfOperator(begin));
  const std::string_view pair = text_.substr(begin, 2);
  return token(Token::Kind::kOther, begin + (pair == "::" || pair == ":=" || pair == ".." ? 2 : 1));
}

}  // namespace tusk::sql::dialect
