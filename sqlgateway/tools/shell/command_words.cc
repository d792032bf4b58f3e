#include "sqlgateway/tools/shell/command_words.h"

#include <algorithm>
#include <cstdlib>
#include <optional>

#include "common/base/try.h"
#include "common/text/ascii.h"

namespace tusk::sql::shell {
namespace {

constexpr std::string_view kBlanks = " \t\r\n\f\v";

// Takes a text in single quotes off the front.
std::string TakeQuoted(std::string_view* rest) {
  std::string text;
  size_t at = 1;
  for (; at < rest->size(); ++at) {
    const char c = (*rest)[at];
    if (c == '\'') {
      if (at + 1 < rest->size() && (*rest)[at + 1] == '\'') {
        ++at;
      } else {
        ++at;
        break;
      }
    } else if (c == '\\' && at + 1 < rest->size()) {
      const char escaped = (*rest)[++at];
      text += escaped == 'n' ? '\n' : escaped == 't' ? '\t' : escaped == 'r' ? '\r' : escaped;
      continue;
    }
    text += c;
  }
  rest->remove_prefix(std::min(at, rest->size()));
  return text;
}

void SkipBlanks(std::string_view* rest) { rest->remove_prefix(std::min(rest->find_first_not_of(kBlanks), rest->size())); }

// What stands in COPY before FROM or TO: up to a blank outside of quotes and parentheses.
std::string_view TakeSqlWord(std::string_view* rest) {
  SkipBlanks(rest);
  size_t depth = 0, at = 0;
  char quote = '\0';
  for (; at < rest->size(); ++at) {
    const char c = (*rest)[at];
    if (quote != '\0') {
      if (c == quote) quote = '\0';
    } else if (c == '\'' || c == '"') {
      quote = c;
    } else if (c == '(') {
      ++depth;
    } else if (c == ')' && depth > 0) {
      --depth;
    } else if (depth == 0 && kBlanks.find(c) != std::string_view::npos) {
      break;
    }
  }
  const std::string_view word = rest->substr(0, at);
  rest->remove_prefix(at);
  return word;
}

}  // namespace

CommandWords SplitCommand(std::string_view command) {
  CommandWords words;
  command.remove_prefix(std::min<size_t>(1, command.size()));
  const size_t end = std::min(command.find_first_of(kBlanks), command.size());
  words.name = command.substr(0, end);
  std::string_view rest = command.substr(end);
  SkipBlanks(&rest);
  words.rest = rest;
  while (!rest.empty()) {
    std::string& word = words.arguments.emplace_back();
    while (!rest.empty() && kBlanks.find(rest[0]) == std::string_view::npos) {
      if (rest[0] == '\'') {
        word += TakeQuoted(&rest);
      } else {
        const size_t size = rest[0] == '"' ? std::min(rest.find('"', 1), rest.size() - 1) + 1 : 1;
        word += rest.substr(0, size);
        rest.remove_prefix(size);
      }
    }
    SkipBlanks(&rest);
  }
  return words;
}

NamePattern ParseNamePattern(std::string_view text) {
  NamePattern pattern;
  bool quoted = false;
  for (size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (c == '"') {
      if (quoted && i + 1 < text.size() && text[i + 1] == '"') {
        pattern.name += text[++i];
      } else {
        quoted = !quoted;
      }
    } else if (!quoted && c == '.') {
      pattern.schema = std::exchange(pattern.name, "");
    } else if (!quoted && (c == '*' || c == '?')) {
      pattern.name += c == '*' ? '%' : '_';
    } else {
      if (c == '%' || c == '_' || c == '!') pattern.name += '!';
      pattern.name += quoted ? c : text::ToLower(c);
    }
  }
  return pattern;
}

Result<CopyCommand> ParseCopyCommand(std::string_view arguments) {
  static constexpr char kUsage[] =
      "\\copy wants TABLE [(COLUMNS)] FROM FILE, or TABLE or (QUERY) TO FILE, and then options of COPY, such as (format csv, "
      "header)";
  while (!arguments.empty() && (kBlanks.find(arguments.back()) != std::string_view::npos || arguments.back() == ';'))
    arguments.remove_suffix(1);
  std::string_view rest = arguments;
  std::string source;
  CopyCommand order;
  while (true) {
    const std::string_view word = TakeSqlWord(&rest);
    if (word.empty()) return InvalidArgument(kUsage);
    if (!source.empty() && (text::EqualsIgnoreCase(word, "from") || text::EqualsIgnoreCase(word, "to"))) {
      order.from = text::EqualsIgnoreCase(word, "from");
      break;
    }
    source.append(source.empty() ? "" : " ").append(word);
  }
  SkipBlanks(&rest);
  const auto take_path = [&rest] { return rest.starts_with('\'') ? TakeQuoted(&rest) : std::string(TakeSqlWord(&rest)); };
  const bool quoted = rest.starts_with('\'');
  order.path = take_path();
  if (order.path.empty()) return InvalidArgument(kUsage);
  const auto is = [&](std::string_view word) { return !quoted && text::EqualsIgnoreCase(order.path, word); };
  if (is("program")) {
    SkipBlanks(&rest);
    if (!rest.starts_with('\''))
      return InvalidArgument("\\copy wants the program's command in single quotes: program 'gzip -dc x.gz'");
    order.place = CopyCommand::Place::kProgram;
    order.path = take_path();
  } else if (is("stdin") || is("stdout") || is("pstdin") || is("pstdout")) {
    order.place = CopyCommand::Place::kShell;
    order.path.clear();
  }
  SkipBlanks(&rest);
  order.statement = "COPY " + source + (order.from ? " FROM STDIN" : " TO STDOUT");
  if (!rest.empty()) order.statement.append(" ").append(rest);
  return order;
}

std::string ExpandHome(const std::string& path) {
  const char* home = std::getenv("HOME");
  return home != nullptr && (path == "~" || path.starts_with("~/")) ? home + path.substr(1) : path;
}

}  // namespace tusk::sql::shell
