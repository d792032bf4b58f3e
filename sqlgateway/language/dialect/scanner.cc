#include "sqlgateway/language/dialect/scanner.h"

#include <algorithm>

#include "common/text/ascii.h"
#include "common/text/sql_span.h"

namespace tusk::sql::dialect {
namespace {

bool BeginsWord(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || (c & 0x80) != 0; }
bool ContinuesWord(char c) { return BeginsWord(c) || text::IsDigit(c) || c == '$'; }
bool IsSqlSpace(char c) { return c == ' ' || c == '\t' || c == '\n' || c == '\r' || c == '\f'; }
bool IsOperatorCharacter(char c) { return c != '\0' && std::string_view("~!@#^&|`?+-*/%<>=").find(c) != std::string_view::npos; }

// A string goes on after a line break: 'a' LF 'b' is 'ab'. This extends the span over all such parts.
void AddContinuations(std::string_view sql, text::SqlSpan* span) {
  bool line_ended = false;
  for (size_t at = span->end; at < sql.size();) {
    if (IsSqlSpace(sql[at])) {
      line_ended = line_ended || sql[at] == '\n' || sql[at] == '\r';
      ++at;
    } else if (sql.substr(at, 2) == "--") {
      at = text::ScanSqlSpan(sql, at, text::kPostgresSyntax).end;
    } else if (line_ended && sql[at] == '\'') {
      span->depth = 1;
      text::ContinueSqlSpan(sql, at + 1, span);
      at = span->end;
      line_ended = false;
    } else {
      return;
    }
  }
}

}  // namespace

bool Scanner::Is(const Token& token, std::string_view word) const {
  const std::string_view text = TextOf(token);
  return token.kind == Token::Kind::kWord && text.size() == word.size() &&
         std::equal(text.begin(), text.end(), word.begin(), [](char a, char b) { return text::ToLower(a) == b; });
}

void Scanner::SkipSpaceAndComments() {
  while (true) {
    while (IsSqlSpace(At(at_))) ++at_;
    if (At(at_) != '-' && At(at_) != '/') return;
    const text::SqlSpan span = text::ScanSqlSpan(text_, at_, text::kPostgresSyntax);
    if (!span.is_comment()) return;
    at_ = span.end;
  }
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
  while (IsOperatorCharacter(At(end)) && !IsQuotingBacktick(end) && text_.substr(end, 2) != "--" && text_.substr(end, 2) != "/*")
    ++end;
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
  if (text::SqlSpan span = text::ScanSqlSpan(text_, begin, text::kPostgresSyntax); span.kind != text::SqlSpan::Kind::kNone) {
    if (span.kind == text::SqlSpan::Kind::kString) AddContinuations(text_, &span);
    return token(span.kind == text::SqlSpan::Kind::kName ? Token::Kind::kQuotedName : Token::Kind::kText, span.end);
  }
  if (IsQuotingBacktick(begin)) {
    size_t last = text_.find('`', begin + 1);
    while (last != std::string_view::npos && At(last + 1) == '`') last = text_.find('`', last + 2);
    return last == std::string_view::npos ? token(Token::Kind::kOther, text_.size()) : token(Token::Kind::kQuotedName, last + 1);
  }
  const char first = text_[begin];
  if (first == '$' && text::IsDigit(At(begin + 1))) {
    size_t end = begin + 1;
    while (text::IsDigit(At(end))) ++end;
    return token(Token::Kind::kParameter, end);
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
