#include "sqlgateway/tools/pig/parser/parameters.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/text/ascii.h"

namespace tusk::sql::pig {
namespace {

bool IsAsciiLetter(char c) { return text::ToLower(c) != text::ToUpper(c); }

size_t WordLength(std::string_view rest) {
  size_t length = 0;
  while (length < rest.size() && (IsAsciiLetter(rest[length]) || text::IsDigit(rest[length]) || rest[length] == '_')) ++length;
  return length;
}

// A parameter's name begins with a letter, after any underscores.
size_t ParameterNameLength(std::string_view rest) {
  const size_t first = rest.find_first_not_of('_');
  return first != rest.npos && IsAsciiLetter(rest[first]) ? WordLength(rest) : 0;
}

// Returns the length of the quoted text at the beginning of `rest`, or 0 if there is none or it is not closed.
size_t QuotedLength(std::string_view rest) {
  if (rest.empty() || (rest[0] != '\'' && rest[0] != '"' && rest[0] != '`')) return 0;
  for (size_t at = 1; at < rest.size(); ++at) {
    if (rest[at] == rest[0]) return at + 1;
    if (rest[at] == '\\' && rest[0] != '`') ++at;
  }
  return 0;
}

size_t CommentLength(std::string_view rest) {
  if (rest.starts_with("--") || rest.starts_with("#!")) return std::min(rest.find_first_of("\r\n"), rest.size());
  if (!rest.starts_with("/*")) return 0;
  const size_t end = rest.find("*/", 2);
  return end == rest.npos ? rest.size() : end + 2;
}

std::string_view AfterBlanks(std::string_view rest, std::string_view blanks) {
  return rest.substr(std::min(rest.find_first_not_of(blanks), rest.size()));
}

// `rest` follows the word DEFINE. Returns the length up to the end of the body if a macro is defined, and otherwise 0.
size_t MacroLength(std::string_view rest) {
  const std::string_view name = AfterBlanks(rest, text::kWhitespace);
  if (WordLength(name) == 0 || !AfterBlanks(name.substr(WordLength(name)), text::kWhitespace).starts_with('(')) return 0;
  size_t at = 0;
  for (size_t depth = 0; at < rest.size();) {
    const char c = rest[at];
    const size_t quoted = QuotedLength(rest.substr(at));
    if (quoted == 0 && (c == '\'' || c == '"' || c == '`')) return rest.size();
    at += std::max({quoted, CommentLength(rest.substr(at)), size_t{1}});
    if (c == '{') ++depth;
    if (c == '}' && depth-- <= 1) break;
  }
  return at;
}

}  // namespace

bool IsShellVerb(std::string_view word) {
  constexpr std::string_view kVerbs[] = {
      "aliases", "cat",      "cd",   "clear",   "copyfromlocal", "copytolocal", "cp", "describe", "dump", "exec",
      "explain", "fs",       "help", "history", "illustrate",    "kill",        "ls", "mkdir",    "mv",   "pwd",
      "quit",    "register", "rm",   "rmf",     "run",           "set",         "sh", "sql"};
  return std::ranges::count(kVerbs, word) > 0;
}

struct Parameters::Cursor {
  const SourceText& source;
  size_t at = 0;

  std::string_view rest() const { return std::string_view(source.text()).substr(at); }
  void Skip(std::string_view blanks) { at = source.text().size() - AfterBlanks(rest(), blanks).size(); }
  void SkipLine() { at += std::min(rest().find_first_of("\r\n"), rest().size()); }
  Status Error(std::string_view message) const { return ErrorAt(source.PositionOf(at), message); }
  std::string TakeName() {
    std::string name(rest().substr(0, ParameterNameLength(rest())));
    at += name.size();
    return name;
  }
};

Status Parameters::Replace(const SourceText& source, size_t begin, size_t end, SourceText* out) const {
  const std::string_view all = std::string_view(source.text()).substr(0, end);
  size_t copied = begin;
  for (size_t at = all.find('$', begin); at != all.npos; at = all.find('$', at + 1)) {
    if (at > begin && all[at - 1] == '\\') {
      out->AppendPart(source, copied, at - 1);
      copied = at;
      continue;
    }
    const bool has_braces = all.substr(at + 1).starts_with('{');
    const std::string_view rest = all.substr(at + (has_braces ? 2 : 1)), name = rest.substr(0, ParameterNameLength(rest));
    if (name.empty() || (has_braces && !rest.substr(name.size()).starts_with('}'))) continue;
    const auto value = values_.find(name);
    if (value == values_.end()) {
      return ErrorAt(source.PositionOf(at), "Undefined parameter : " + std::string(name) + "; pass -p " + std::string(name) +
                                                "=VALUE, or write \\$ for a dollar sign");
    }
    out->AppendPart(source, copied, at);
    out->AppendValue(value->second, source.PositionOf(at));
    if (out->text().size() > kMaxScriptBytes) {
      return ErrorAt(source.PositionOf(at), "with its parameters replaced, the text is larger than 4 MiB",
                     Code::kResourceExhausted);
    }
    copied = at + name.size() + (has_braces ? 3 : 1);
  }
  out->AppendPart(source, copied, end);
  return OkStatus();
}

Status Parameters::TakeValue(Cursor* cursor, bool is_directive, const std::string& name, bool overwrite) {
  const Position start = cursor->source.PositionOf(cursor->at);
  const std::string_view rest = cursor->rest();
  const char quote = rest.substr(0, 1).find_first_of("'\"`") == 0 ? rest[0] : '\0';
  std::string value;
  if (quote != '\0') {
    // Unlike in a script, a backslash escapes only the quote.
    size_t at = 1;
    for (; at < rest.size() && rest[at] != quote; ++at) {
      if (rest[at] == '\\' && quote != '`' && at + 1 < rest.size() && rest[at + 1] == quote) ++at;
      value += rest[at];
    }
    if (at == rest.size()) return cursor->Error("the quote of the value of " + name + " is not closed");
    cursor->at += at + 1;
  } else {
    const std::string_view word = rest.substr(0, ParameterNameLength(rest));
    const bool has_comment = !is_directive && !word.empty() && AfterBlanks(rest.substr(word.size()), " \t").starts_with("# ");
    value = has_comment ? word : text::Trim(rest.substr(0, rest.find_first_of(is_directive ? text::kWhitespace : "\r\n")));
    if (value.empty() && is_directive) return cursor->Error("the parameter " + name + " has no value; write '' for an empty one");
    cursor->at += value.size();
    cursor->Skip(" \t");
    if (is_directive && CommentLength(cursor->rest()) == 0 && cursor->rest().find_first_not_of("\r\n;") == 0)
      return cursor->Error("the value of " + name + " is more than one word; write its name, a space, and the value in quotes");
  }
  if (!overwrite && values_.contains(name)) return OkStatus();
  SourceText replaced(start.file);
  TUSK_TRY(Replace(SourceText(start, value), 0, value.size(), &replaced));
  value = replaced.text();
  if (quote == '`') {
    const Result<std::string> output = run_(value);
    if (!output.ok()) return ErrorAt(start, output.status().message());
    value = text::Trim(*output);
  }
  size_t bytes = value.size();
  for (const auto& known : values_) bytes += known.second.size() + 1024;
  if (bytes > 2 * kMaxScriptBytes) return ErrorAt(start, "the parameters take more than 8 MiB", Code::kResourceExhausted);
  Set(name, std::move(value));
  return OkStatus();
}

Status Parameters::ReadAssignments(const SourceText& source) {
  Cursor cursor{source};
  for (cursor.Skip(text::kWhitespace); !cursor.rest().empty(); cursor.Skip(text::kWhitespace)) {
    if (cursor.rest().starts_with('#')) {
      cursor.SkipLine();
      continue;
    }
    const std::string name = cursor.TakeName();
    cursor.Skip(" \t");
    if (name.empty() || !cursor.rest().starts_with('='))
      return cursor.Error("expected NAME=VALUE, with a name of letters, digits and underscores");
    ++cursor.at;
    cursor.Skip(" \t");
    TUSK_TRY(TakeValue(&cursor, false, name, true));
  }
  return OkStatus();
}

Status Parameters::TakeDirective(Cursor* cursor) {
  ++cursor->at;
  const bool overwrite = text::EqualsIgnoreCase(cursor->TakeName(), "declare");
  cursor->Skip(" \t");
  const std::string name = cursor->TakeName();
  if (name.empty()) return cursor->Error("expected the name of a parameter");
  cursor->Skip(" \t");
  return TakeValue(cursor, true, name, overwrite);
}

Result<SourceText> Parameters::Substitute(const SourceText& source) {
  SourceText out(source.file());
  const std::string_view all = source.text();
  size_t pending = 0;
  // The words of a shell verb are paths, inside which /* and -- begin no comment.
  bool in_verb = false, begins_statement = true;
  // After one quote without an end, the search for another would take quadratic time.
  std::string unclosed_quotes;
  for (Cursor cursor{source}; cursor.at < all.size();) {
    const std::string_view rest = cursor.rest();
    const std::string word = text::ToLower(rest.substr(0, WordLength(rest)));
    const bool in_word = in_verb && text::kWhitespace.find(all[cursor.at - 1]) == std::string_view::npos;
    const size_t verbatim = word == "define" ? MacroLength(rest.substr(word.size())) : in_word ? 0 : CommentLength(rest);
    const bool is_directive = (text::StartsWithIgnoreCase(rest, "%declare") || text::StartsWithIgnoreCase(rest, "%default")) &&
                              WordLength(rest.substr(1)) == 7;
    if (verbatim > 0 || is_directive) {
      TUSK_TRY(Replace(source, pending, cursor.at, &out));
      if (is_directive) {
        TUSK_TRY(TakeDirective(&cursor));
      } else {
        out.AppendPart(source, cursor.at, cursor.at + word.size() + verbatim);
        cursor.at += word.size() + verbatim;
      }
      pending = cursor.at;
      continue;
    }
    if (begins_statement && IsShellVerb(word)) in_verb = !AfterBlanks(rest.substr(word.size()), " \t").starts_with('=');
    if (rest[0] == '\n' || rest[0] == ';') in_verb = false;
    if (rest[0] != ' ' && rest[0] != '\t') begins_statement = rest[0] == '\n' || rest[0] == ';';
    const bool may_quote = rest.substr(0, 1).find_first_of("'\"`") == 0 && unclosed_quotes.find(rest[0]) == std::string::npos;
    const size_t quoted = may_quote ? QuotedLength(rest) : 0;
    if (may_quote && quoted == 0) unclosed_quotes += rest[0];
    cursor.at += std::max({word.size(), quoted, size_t{1}});
  }
  TUSK_TRY(Replace(source, pending, all.size(), &out));
  return out;
}

}  // namespace tusk::sql::pig
