// Finds where a string, a quoted name or a comment of SQL ends. The scanners of all dialects skip them with ScanSqlSpan, and keep
// only their own grammar and the meaning of their escapes.
//
// Thread: pure functions.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace tusk::text {

struct SqlSyntax {
  // Double quotes enclose a string where they do not enclose a name.
  char name_quote = '`';
  bool has_backslash_escapes = true;
  // Whether '' inside a string is a quote. In a name, a doubled quote always is.
  bool has_doubled_quotes = true;
  // E'...', B'...', X'...', U&'...', U&"..." and $tag$...$tag$.
  bool has_postgres_strings = false;
  bool has_nested_comments = false;
  // # begins a comment, and -- does so only before a space or a control character.
  bool has_mysql_comments = false;
  std::string_view line_ends = "\n";
};

inline constexpr SqlSyntax kPostgresSyntax{.name_quote = '"',
                                           .has_backslash_escapes = false,
                                           .has_postgres_strings = true,
                                           .has_nested_comments = true,
                                           .line_ends = "\r\n"};
inline constexpr SqlSyntax kHiveSyntax{.has_doubled_quotes = false};
inline constexpr SqlSyntax kSparkSyntax{.has_nested_comments = true, .line_ends = "\r\n"};
inline constexpr SqlSyntax kMysqlSyntax{.has_mysql_comments = true};

struct SqlSpan {
  enum class Kind { kNone, kString, kDollarString, kName, kLineComment, kBlockComment };
  Kind kind = Kind::kNone;
  // The position after the closing delimiter, or the end of the text if there is none. A line comment ends before the line break.
  size_t end = 0;
  // The number of closing delimiters that are missing. Only nested comments can lack several.
  size_t depth = 0;
  // The text ends with a backslash that escapes what would follow.
  bool ends_in_escape = false;

  // How the contents are read. A line comment ends at any one character of `closer`.
  std::string closer{};
  bool has_backslash_escapes = false, has_doubled_quotes = false, nests = false;

  bool is_open() const { return depth > 0; }
  bool is_comment() const { return kind == Kind::kLineComment || kind == Kind::kBlockComment; }
  // The position of the closing delimiter. It does not apply to comments.
  size_t contents_end() const { return is_open() ? end : end - closer.size(); }
};

// Returns the span that begins at `at`, or one of kind kNone that ends there. `at` is at most the size of the text, and is not
// inside a word.
SqlSpan ScanSqlSpan(std::string_view text, size_t at, const SqlSyntax& syntax);

// The two halves of ScanSqlSpan, for text that arrives line by line or has placeholders. OpenSqlSpan reads only the opening
// delimiter. ContinueSqlSpan reads the contents of an open span from `at` on, which may be in another text.
SqlSpan OpenSqlSpan(std::string_view text, size_t at, const SqlSyntax& syntax);
void ContinueSqlSpan(std::string_view text, size_t at, SqlSpan* span);

}  // namespace tusk::text
