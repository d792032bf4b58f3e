#include "ingest/databases/binlog/tokens.h"

#include <algorithm>
#include <utility>

#include "common/text/ascii.h"
#include "common/text/sql_span.h"

namespace tusk::databases::binlog {
namespace {

bool IsWordByte(char c) {
  const char lower = text::ToLower(c);
  return (lower >= 'a' && lower <= 'z') || text::IsDigit(c) || c == '_' || c == '$' || (c & 0x80) != 0;
}

}  // namespace

bool Tokens::At(std::initializer_list<std::string_view> words) const {
  return (kind_ == Kind::kWord || kind_ == Kind::kSign) &&
         std::ranges::any_of(words, [&](std::string_view word) { return text::EqualsIgnoreCase(word, text_); });
}

bool Tokens::Skip(std::initializer_list<std::string_view> words) {
  if (!At(words)) return false;
  Take();
  return true;
}

void Tokens::SkipSpaceAndComments() {
  const auto drop = [this](size_t bytes) { rest_.remove_prefix(std::min(bytes, rest_.size())); };
  while (true) {
    drop(rest_.find_first_not_of(text::kWhitespace));
    if (rest_.starts_with("/*!") || rest_.starts_with("/*M!")) {
      drop(rest_.find_first_not_of("0123456789", rest_.find('!') + 1));
      in_executable_comment_ = true;
    } else if (in_executable_comment_ && rest_.starts_with("*/")) {
      drop(2);
      in_executable_comment_ = false;
    } else if (text::OpenSqlSpan(rest_, 0, text::kMysqlSyntax).is_comment()) {
      drop(text::ScanSqlSpan(rest_, 0, text::kMysqlSyntax).end);
    } else {
      return;
    }
  }
}

void Tokens::ReadQuoted() {
  const char quote = rest_[0];
  kind_ = quote == '\'' ? Kind::kString : Kind::kQuotedName;
  text::SqlSyntax syntax = text::kMysqlSyntax;
  syntax.has_backslash_escapes = has_backslash_escapes_;
  const text::SqlSpan span = text::ScanSqlSpan(rest_, 0, syntax);
  for (size_t at = 1; at < span.contents_end(); ++at) {
    const bool escapes = rest_[at] == quote || (rest_[at] == '\\' && span.has_backslash_escapes);
    if (escapes && at + 1 < span.contents_end()) ++at;
    text_ += rest_[at];
  }
  rest_.remove_prefix(span.end);
}

std::string Tokens::Take() {
  std::string taken = std::exchange(text_, {});
  SkipSpaceAndComments();
  if (rest_.empty()) {
    kind_ = Kind::kEnd;
  } else if (rest_[0] == '`' || rest_[0] == '"' || rest_[0] == '\'') {
    ReadQuoted();
  } else {
    kind_ = IsWordByte(rest_[0]) ? Kind::kWord : Kind::kSign;
    text_.assign(rest_.begin(), kind_ == Kind::kWord ? std::ranges::find_if_not(rest_, IsWordByte) : rest_.begin() + 1);
    rest_.remove_prefix(text_.size());
  }
  return taken;
}

}  // namespace tusk::databases::binlog
