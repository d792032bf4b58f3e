#include "sqlgateway/language/hive/script.h"

#include <algorithm>
#include <utility>

#include "common/text/ascii.h"
#include "common/text/sql_span.h"
#include "sqlgateway/language/hive/lexer.h"

namespace tusk::sql::hive {
namespace {

// This is Hive's default for hive.variable.substitute.depth.
constexpr int kMaxSubstitutionDepth = 40;
constexpr size_t kMaxSubstitutedGrowth = 16 << 20;

// In SET and dfs, "/*" is part of a path and "--" begins an option. Only quotes can hide a semicolon.
size_t EndOfCommand(std::string_view text) {
  for (size_t at = 0; at < text.size();) {
    const char c = text[at];
    if (c == ';') return at;
    if (c == '\'' || c == '"') {
      at = text::ScanSqlSpan(text, at, text::kHiveSyntax).end;
    } else {
      at += c == '\\' ? 2 : 1;
    }
  }
  return text.size();
}

}  // namespace

std::string FirstWord(std::string_view statement) {
  Token token = Lexer(statement).Next();
  return token.kind == Token::Kind::kWord || token.kind == Token::Kind::kSymbol ? std::move(token.text) : "";
}

std::vector<ScriptStatement> SplitScript(std::string_view script) {
  std::vector<ScriptStatement> statements;
  while (true) {
    Lexer lexer(script);
    Token token = lexer.Next();
    if (token.kind == Token::Kind::kEnd) return statements;
    const size_t begin = token.begin;
    const std::string first = FirstWord(script);
    size_t end = begin, next = 0;
    if (first == "!") {
      next = end = std::min(script.find('\n', begin), script.size());
    } else if (first == "set" || first == "dfs" || first == "source" || first == "add") {
      next = end = begin + EndOfCommand(script.substr(begin));
    } else {
      for (; token.kind != Token::Kind::kEnd && (token.kind != Token::Kind::kSymbol || token.text != ";"); token = lexer.Next())
        end = token.end;
      next = token.begin;
    }
    std::string_view text = text::Trim(script.substr(begin, end - begin));
    if (first == "!" && text.ends_with(';')) text.remove_suffix(1);
    if (!text.empty()) statements.push_back({text, next < script.size()});
    script.remove_prefix(std::min(next + 1, script.size()));
  }
}

Result<std::string> SubstituteVariables(std::string_view text, const FindVariable& find, std::vector<std::string>* undefined) {
  std::string current(text);
  for (int depth = 0; depth <= kMaxSubstitutionDepth; ++depth) {
    undefined->clear();
    std::string next;
    size_t copied = 0;
    for (size_t begin = current.find("${"); begin != current.npos; begin = current.find("${", begin + 2)) {
      const size_t end = current.find_first_of("}$ ", begin + 2);
      if (end == current.npos || current[end] != '}' || end == begin + 2) continue;
      std::string name = current.substr(begin + 2, end - begin - 2);
      if (const auto value = find(name)) {
        next.append(current, copied, begin - copied).append(*value);
        copied = end + 1;
      } else {
        undefined->push_back(std::move(name));
      }
      if (next.size() > text.size() + kMaxSubstitutedGrowth) return InvalidArgument("the variables make the statement too long");
    }
    if (copied == 0) return current;
    current = next.append(current, copied);
  }
  return InvalidArgument("variables are nested more than 40 deep; check whether one refers to itself");
}

}  // namespace tusk::sql::hive
