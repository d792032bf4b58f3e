#include "sqlgateway/language/hive/lexer.h"

#include <algorithm>
#include <optional>

#include "common/text/ascii.h"
#include "common/text/sql_span.h"

namespace tusk::sql::hive {
namespace {

bool IsWordCharacter(char c) { return text::IsDigit(c) || c == '_' || (text::ToLower(c) >= 'a' && text::ToLower(c) <= 'z'); }

// Reads the digits of \uXXXX at the beginning of the text.
std::optional<char32_t> UnicodeEscape(std::string_view text) {
  if (text.size() < 6 || !text.starts_with("\\u")) return std::nullopt;
  char32_t code = 0;
  for (const char c : text.substr(2, 4)) {
    if (text::HexDigitValue(c) < 0) return std::nullopt;
    code = code * 16 + static_cast<char32_t>(text::HexDigitValue(c));
  }
  return code;
}

}  // namespace

void AppendCodePoint(char32_t code, std::string* out) {
  const int trailing = code < 0x80 ? 0 : code < 0x800 ? 1 : code < 0x10000 ? 2 : 3;
  constexpr char32_t kLeads[] = {0, 0xC0, 0xE0, 0xF0};
  *out += static_cast<char>(kLeads[trailing] | code >> (6 * trailing));
  for (int i = trailing - 1; i >= 0; --i) *out += static_cast<char>(0x80 | ((code >> (6 * i)) & 0x3F));
}

bool Lexer::SkipSpaceAndComments() {
  while (true) {
    at_ = std::min(text_.find_first_not_of(text::kWhitespace, at_), text_.size());
    const text::SqlSpan span = text::ScanSqlSpan(text_, at_, text::kHiveSyntax);
    if (!span.is_comment()) return true;
    if (span.is_open()) return false;
    at_ = span.end;
  }
}

void Lexer::ReadEscape(std::string* out) {
  if (auto code = UnicodeEscape(text_.substr(at_))) {
    at_ += 6;
    const auto low = UnicodeEscape(text_.substr(at_));
    if (*code >> 10 == 0x36 && low && *low >> 10 == 0x37) {
      code = 0x10000 + ((*code & 0x3FF) << 10) + (*low & 0x3FF);
      at_ += 6;
    }
    // Java writes a question mark for half of a surrogate pair.
    return AppendCodePoint(*code >> 11 == 0x1B ? U'?' : *code, out);
  }
  const auto is_octal = [this](size_t offset, char highest) { return At(at_ + offset) >= '0' && At(at_ + offset) <= highest; };
  if (is_octal(1, '1') && is_octal(2, '7') && is_octal(3, '7')) {
    *out += static_cast<char>((At(at_ + 1) - '0') * 64 + (At(at_ + 2) - '0') * 8 + At(at_ + 3) - '0');
    at_ += 4;
    return;
  }
  const char c = At(at_ + 1);
  at_ = std::min(at_ + 2, text_.size());
  // The backslash stays before the wildcards of LIKE.
  if (c == '%' || c == '_') *out += '\\';
  *out += c == '0' ? '\0' : c == 'b' ? '\b' : c == 'n' ? '\n' : c == 'r' ? '\r' : c == 't' ? '\t' : c == 'Z' ? '\x1A' : c;
}

void Lexer::ReadQuoted(Token* token) {
  const text::SqlSpan span = text::ScanSqlSpan(text_, at_, text::kHiveSyntax);
  const bool is_name = span.kind == text::SqlSpan::Kind::kName;
  token->kind = is_name ? Token::Kind::kQuotedName : Token::Kind::kString;
  if (span.is_open()) token->kind = Token::Kind::kInvalid;
  for (++at_; at_ < span.contents_end();) {
    const char c = text_[at_];
    if (!is_name && c == '\\') {
      ReadEscape(&token->text);
      continue;
    }
    token->text += is_name ? text::ToLower(c) : c;
    at_ += is_name && c == '`' ? 2 : 1;
  }
  at_ = span.end;
}

// Returns at_ if no number begins there. A name may begin with digits, as in 7day.
size_t Lexer::EndOfNumber() const {
  size_t end = at_;
  const auto skip_digits = [&] {
    while (text::IsDigit(At(end))) ++end;
  };
  if (!text::IsDigit(At(at_)) && (At(at_) != '.' || !text::IsDigit(At(at_ + 1)) || at_ == end_of_operand_)) return at_;
  skip_digits();
  const bool has_point = At(end) == '.';
  if (has_point) ++end, skip_digits();
  const size_t exponent = end + (At(end + 1) == '+' || At(end + 1) == '-' ? 2 : 1);
  if (text::ToLower(At(end)) == 'e' && text::IsDigit(At(exponent))) end = exponent, skip_digits();
  size_t word_end = end;
  while (IsWordCharacter(At(word_end))) ++word_end;
  const std::string suffix = text::ToLower(text_.substr(end, word_end - end));
  if (suffix.empty() || suffix == "bd" || suffix == "d" || suffix == "f" || suffix == "l" || suffix == "s" || suffix == "y")
    return word_end;
  return has_point ? end : at_;
}

Token Lexer::Next() {
  const bool is_complete = SkipSpaceAndComments();
  Token token{.begin = at_, .end = at_};
  if (at_ == text_.size()) return token;
  const char first = text_[at_];
  if (!is_complete) {
    token.kind = Token::Kind::kInvalid;
    at_ = text_.size();
  } else if (first == '\'' || first == '"' || first == '`') {
    ReadQuoted(&token);
  } else {
    if (const size_t end = EndOfNumber(); end != at_) {
      token.kind = Token::Kind::kNumber;
      at_ = end;
    } else if (IsWordCharacter(first)) {
      token.kind = Token::Kind::kWord;
      while (IsWordCharacter(At(at_))) ++at_;
    } else {
      token.kind = Token::Kind::kSymbol;
      size_t length = 1;
      for (const std::string_view symbol : {"<=", ">=", "<>", "!=", "==", "||", "&&", "<=>"}) {
        if (text_.substr(at_).starts_with(symbol)) length = symbol.size();
      }
      for (at_ += length; (At(at_) & 0xC0) == 0x80;) ++at_;
    }
    token.text = text::ToLower(text_.substr(token.begin, at_ - token.begin));
  }
  token.end = at_;
  if (token.kind == Token::Kind::kWord || first == '`' || first == ')' || first == ']') end_of_operand_ = at_;
  return token;
}

}  // namespace tusk::sql::hive
