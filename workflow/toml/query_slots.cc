// Follows the strings, names and comments of PostgreSQL's language, of Hive's and of Pig Latin.
#include <algorithm>
#include <span>
#include <utility>

#include "common/text/ascii.h"
#include "common/text/sql_span.h"
#include "workflow/toml/quoting.h"

namespace tusk::flow {
namespace {

// Reads a placeholder outside all quotes, which becomes a literal. A neighbor could change how that literal is read.
bool TakeLiteral(SlotScanner& in, Quoting quoting, bool follows_string, std::string_view name_advice) {
  const char before = in.at == 0 ? ' ' : in.text[in.at - 1];
  if (!in.TakeSlot(quoting)) return false;
  const auto joins = [](char c) {
    return IsNameCharacter(c) || std::string_view("'\"`.$&:}\\").find(c) != std::string_view::npos;
  };
  if (follows_string || joins(before) || (joins(in.Peek()) && in.Peek() != ':' && in.Peek() != '}'))
    in.Refuse("is a value, and cannot be joined to the text beside it; put the whole string into single quotes" +
              std::string(name_advice));
  return true;
}

// Reads a string or a name that has just been opened. Quotes inside a placeholder do not count.
void ScanQuoted(SlotScanner& in, text::SqlSpan span, Quoting quoting, bool is_code) {
  in.at = span.end;
  while (!in.AtEnd()) {
    if (in.next_dollar < in.at) in.next_dollar = in.text.find('$', in.at);
    text::ContinueSqlSpan(in.text.substr(0, in.next_dollar), in.at, &span);
    in.at = span.end;
    if (!span.is_open()) return;
    if (!in.TakeSlot(quoting, is_code)) {
      ++in.at;
    } else if (span.ends_in_escape) {
      in.Refuse("follows a backslash; double the backslash");
    }
  }
}

// Reads up to and including `end`. Values are put in as they are.
void ScanCode(SlotScanner& in, std::string_view end) {
  while (!in.AtEnd() && (end.empty() || !in.Sees(end))) {
    if (!in.TakeSlot(Quoting::kNone, true)) ++in.at;
  }
  in.at += end.size();
}

bool SkipComment(SlotScanner& in, const text::SqlSyntax& syntax) {
  if (!text::OpenSqlSpan(in.text, in.at, syntax).is_comment()) return false;
  in.at = text::ScanSqlSpan(in.text, in.at, syntax).end;
  return true;
}

std::string TakeWord(SlotScanner& in) {
  const size_t begin = in.at;
  while (IsNameCharacter(in.Peek()) || (in.Peek() == '$' && in.Peek(1) != '{' && !in.Sees("$${"))) ++in.at;
  return text::ToLower(in.text.substr(begin, in.at - begin));
}

bool IsSpace(char c) { return text::kWhitespace.find(c) != std::string_view::npos; }

}  // namespace

void ScanSql(SlotScanner& in) {
  // A string continues the one on the line before it, with that one's kind of escapes.
  bool follows_string = false, has_escapes = false, is_unicode = false;
  while (!in.AtEnd()) {
    const char c = in.Peek();
    if (SkipComment(in, text::kPostgresSyntax)) continue;
    if (IsSpace(c)) {
      ++in.at;
      continue;
    }
    text::SqlSpan span = text::OpenSqlSpan(in.text, in.at, text::kPostgresSyntax);
    if (span.kind == text::SqlSpan::Kind::kString || span.kind == text::SqlSpan::Kind::kName) {
      if (IsNameCharacter(c)) {
        has_escapes = span.has_backslash_escapes;
        is_unicode = text::ToLower(c) == 'u';
      }
      follows_string = span.kind == text::SqlSpan::Kind::kString;
      span.has_backslash_escapes = follows_string && has_escapes;
      const Quoting of_string = has_escapes ? Quoting::kSqlEscapeString : Quoting::kSqlString;
      ScanQuoted(in, span, follows_string ? of_string : Quoting::kSqlName, is_unicode);
      if (!follows_string) has_escapes = is_unicode = false;
      continue;
    }
    has_escapes = is_unicode = false;
    if (TakeLiteral(in, Quoting::kSqlValue, std::exchange(follows_string, false), ", or the whole name into double quotes"))
      continue;
    if (span.kind == text::SqlSpan::Kind::kDollarString) {
      in.at = span.end;
      ScanCode(in, span.closer);
    } else if (c == '\\') {
      ScanCode(in, "\n");
    } else if (IsNameCharacter(c)) {
      // The rows of COPY follow in the script.
      if (TakeWord(in) == "stdin") ScanCode(in, "");
    } else {
      ++in.at;
    }
  }
}

void ScanHiveOrPig(SlotScanner& in, Language language) {
  constexpr std::string_view kHiveCommands[] = {"set", "dfs", "add", "source"};
  constexpr std::string_view kPigCommands[] = {"set",           "fs",         "sh",  "rm",       "rmf", "mv",   "cp",
                                               "mkdir",         "cd",         "cat", "register", "run", "exec", "ls",
                                               "copyfromlocal", "copytolocal"};
  const bool is_pig = language == Language::kPig;
  const std::span<const std::string_view> commands = is_pig ? std::span<const std::string_view>(kPigCommands) : kHiveCommands;
  bool at_start = true, follows_string = false;
  while (!in.AtEnd()) {
    const char c = in.Peek();
    if (SkipComment(in, text::kHiveSyntax)) continue;
    if (IsSpace(c)) {
      ++in.at;
      continue;
    }
    const bool was_at_start = std::exchange(at_start, c == ';');
    const bool was_string = std::exchange(follows_string, c == '\'' || c == '"');
    if (TakeLiteral(in, Quoting::kJavaValue, was_string, is_pig ? "" : ", or the whole name into backticks")) continue;
    // Commands have no string escapes, and the values of variables are pasted into later statements.
    const size_t begin = in.at;
    const std::string word = IsNameCharacter(c) ? TakeWord(in) : std::string(1, in.text[in.at++]);
    const bool is_line = is_pig ? c == '%' && (was_at_start || in.text[begin - 1] == '\n') : c == '!' && was_at_start;
    if (is_line || (was_at_start && std::find(commands.begin(), commands.end(), word) != commands.end())) {
      ScanCode(in, is_line || is_pig ? "\n" : ";");
      at_start = was_at_start;
    } else if (c == '`') {
      ScanQuoted(in, text::OpenSqlSpan(in.text, begin, text::kHiveSyntax), Quoting::kNone, true);
    } else if (c == '\'' || c == '"') {
      ScanQuoted(in, text::OpenSqlSpan(in.text, begin, text::kHiveSyntax), Quoting::kJavaString, false);
    }
  }
}

}  // namespace tusk::flow
