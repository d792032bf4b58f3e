#include "common/text/sql_span.h"

#include <algorithm>

#include "common/text/ascii.h"

namespace tusk::text {
namespace {

bool BeginsLineComment(std::string_view rest, const SqlSyntax& syntax) {
  if (!syntax.has_mysql_comments) return rest.starts_with("--");
  return rest.starts_with('#') || (rest.starts_with("--") && (rest.size() == 2 || static_cast<unsigned char>(rest[2]) <= ' '));
}

// Returns $$ or $tag$, or an empty text if neither begins here.
std::string_view DollarTagOf(std::string_view rest) {
  if (!rest.starts_with('$')) return {};
  for (size_t at = 1; at < rest.size(); ++at) {
    const char c = ToLower(rest[at]);
    if (c == '$') return rest.substr(0, at + 1);
    const bool is_letter = (c >= 'a' && c <= 'z') || c == '_' || (c & 0x80) != 0;
    if (!is_letter && (at == 1 || !IsDigit(c))) break;
  }
  return {};
}

// Returns the length of E, B, X or U& before a quote, or 0. The text is not empty.
size_t StringPrefixLength(std::string_view rest) {
  const char first = ToLower(rest[0]);
  rest.remove_prefix(1);
  if (first == 'e' || first == 'b' || first == 'x') return rest.starts_with('\'') ? 1 : 0;
  return first == 'u' && (rest.starts_with("&'") || rest.starts_with("&\"")) ? 2 : 0;
}

void ContinueBlockComment(std::string_view text, size_t at, SqlSpan* span) {
  while (span->is_open() && at < text.size()) {
    const std::string_view pair = text.substr(at, 2);
    const bool opens = span->nests && pair == "/*", closes = pair == "*/";
    if (opens) ++span->depth;
    if (closes) --span->depth;
    at += opens || closes ? 2 : 1;
  }
  span->end = at;
}

void ContinueDelimited(std::string_view text, size_t at, SqlSpan* span) {
  const char stops[] = {span->closer[0], '\\'};
  while (true) {
    at = span->has_backslash_escapes ? text.find_first_of(stops, at, 2) : text.find(span->closer, at);
    if (at == text.npos) break;
    const bool is_last = at + 1 == text.size();
    if (text[at] == '\\') {
      span->ends_in_escape = is_last;
    } else if (!span->has_doubled_quotes || is_last || text[at + 1] != text[at]) {
      span->depth = 0;
      span->end = at + span->closer.size();
      return;
    }
    at += 2;
  }
  span->end = text.size();
}

}  // namespace

SqlSpan OpenSqlSpan(std::string_view text, size_t at, const SqlSyntax& syntax) {
  using Kind = SqlSpan::Kind;
  const std::string_view rest = text.substr(at);
  if (rest.empty()) return {.end = at};
  if (BeginsLineComment(rest, syntax)) {
    return {
        .kind = Kind::kLineComment, .end = at + (rest[0] == '#' ? 1 : 2), .depth = 1, .closer = std::string(syntax.line_ends)};
  }
  if (rest.starts_with("/*")) {
    return {.kind = Kind::kBlockComment, .end = at + 2, .depth = 1, .closer = "*/", .nests = syntax.has_nested_comments};
  }
  size_t prefix_length = 0;
  if (syntax.has_postgres_strings) {
    const std::string_view tag = DollarTagOf(rest);
    if (!tag.empty()) return {.kind = Kind::kDollarString, .end = at + tag.size(), .depth = 1, .closer = std::string(tag)};
    prefix_length = StringPrefixLength(rest);
  }
  const char quote = rest[prefix_length], first = ToLower(rest[0]);
  const bool is_name = quote == syntax.name_quote;
  if (!is_name && quote != '\'' && quote != '"') return {.end = at};
  const bool is_bit_string = first == 'b' || first == 'x';
  return {.kind = is_name ? Kind::kName : Kind::kString,
          .end = at + prefix_length + 1,
          .depth = 1,
          .closer = std::string(1, quote),
          .has_backslash_escapes = !is_name && (syntax.has_backslash_escapes || first == 'e'),
          .has_doubled_quotes = is_name || (syntax.has_doubled_quotes && !is_bit_string)};
}

void ContinueSqlSpan(std::string_view text, size_t at, SqlSpan* span) {
  span->ends_in_escape = false;
  if (span->kind == SqlSpan::Kind::kLineComment) {
    span->depth = 0;
    span->end = std::min(text.find_first_of(span->closer, at), text.size());
  } else if (span->kind == SqlSpan::Kind::kBlockComment) {
    ContinueBlockComment(text, at, span);
  } else {
    ContinueDelimited(text, at, span);
  }
}

SqlSpan ScanSqlSpan(std::string_view text, size_t at, const SqlSyntax& syntax) {
  SqlSpan span = OpenSqlSpan(text, at, syntax);
  if (span.is_open()) ContinueSqlSpan(text, span.end, &span);
  return span;
}

}  // namespace tusk::text
