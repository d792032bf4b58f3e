#include "sqlgateway/language/hive/string_functions.h"

#include <algorithm>
#include <numeric>
#include <vector>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "sqlgateway/language/hive/lexer.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/strings/utf8.h"

namespace tusk::sql::hive {
namespace {

std::u32string CodePointsOf(std::string_view text) {
  std::u32string characters;
  for (size_t at = 0; at < text.size();) characters += strings::ReadCharacter(text, &at);
  return characters;
}

// Removes the first `mark` and all that follows it from the text, and returns what followed.
std::optional<std::string_view> CutUrlAt(char mark, std::string_view* text) {
  const size_t at = text->find(mark);
  if (at == text->npos) return std::nullopt;
  const std::string_view rest = text->substr(at + 1);
  *text = text->substr(0, at);
  return rest;
}

std::optional<std::string_view> QueryParameter(std::optional<std::string_view> query, std::string_view key) {
  while (query) {
    std::string_view pair = *query;
    query = CutUrlAt('&', &pair);
    if (pair.starts_with(key) && pair.substr(key.size()).starts_with('=')) return pair.substr(key.size() + 1);
  }
  return std::nullopt;
}

}  // namespace

std::string_view Substring(std::string_view text, int64_t position, int64_t length) {
  const int64_t first =
      position < 0 ? static_cast<int64_t>(strings::CountCharacters(text)) + position : std::max<int64_t>(position - 1, 0);
  if (first < 0 || length <= 0) return "";
  text.remove_prefix(strings::PrefixBytes(text, static_cast<size_t>(first)));
  return text.substr(0, strings::PrefixBytes(text, static_cast<size_t>(length)));
}

std::string_view SubstringIndex(std::string_view text, std::string_view delimiter, int64_t count) {
  if (delimiter.empty() || count == 0) return "";
  size_t at = count > 0 ? text.find(delimiter) : text.rfind(delimiter);
  for (int64_t left = count; at != text.npos && left != 1 && left != -1; left += count > 0 ? -1 : 1)
    at = count > 0 ? text.find(delimiter, at + 1) : at == 0 ? text.npos : text.rfind(delimiter, at - 1);
  if (at == text.npos) return text;
  // From the right, Hive skips only the first character of the delimiter.
  return count > 0 ? text.substr(0, at) : text.substr(at + strings::PrefixBytes(delimiter, 1));
}

int64_t Locate(std::string_view part, std::string_view text, int64_t position) {
  if (position < 1 || static_cast<size_t>(position - 1) > strings::CountCharacters(text)) return 0;
  if (part.empty()) return 1;
  const size_t at = text.find(part, strings::PrefixBytes(text, static_cast<size_t>(position - 1)));
  return at == text.npos ? 0 : static_cast<int64_t>(strings::CountCharacters(text.substr(0, at))) + 1;
}

int64_t FindInSet(std::string_view item, std::string_view list) {
  int64_t number = 1;
  for (size_t begin = 0; begin <= list.size(); ++number) {
    const size_t end = std::min(list.find(',', begin), list.size());
    if (list.substr(begin, end - begin) == item) return number;
    begin = end + 1;
  }
  return 0;
}

int64_t EditDistance(std::string_view left, std::string_view right) {
  const std::u32string columns = CodePointsOf(right);
  std::vector<int64_t> row(columns.size() + 1);
  std::iota(row.begin(), row.end(), 0);
  for (const char32_t character : CodePointsOf(left)) {
    int64_t diagonal = row[0]++;
    for (size_t i = 1; i < row.size(); ++i) {
      const int64_t replaced = diagonal + (character == columns[i - 1] ? 0 : 1);
      diagonal = row[i];
      row[i] = std::min({replaced, row[i] + 1, row[i - 1] + 1});
    }
  }
  return row.back();
}

std::string ReverseCharacters(std::string_view text) {
  std::string reversed;
  for (size_t at = text.size(); at > 0;) AppendCodePoint(strings::ReadCharacterBackward(text, &at), &reversed);
  return reversed;
}

std::string CapitalizeWords(std::string_view text) {
  std::string capitalized;
  bool begins_word = true;
  for (const char32_t character : CodePointsOf(text)) {
    AppendCodePoint(begins_word ? strings::UpperCase(character) : strings::LowerCase(character), &capitalized);
    begins_word = strings::IsInClass(character, strings::CharacterClass::kSpace);
  }
  return capitalized;
}

Result<std::string> ReplaceText(std::string_view text, std::string_view old_part, std::string_view new_part) {
  std::string replaced;
  size_t copied = 0;
  for (size_t at = text.find(old_part); at != text.npos; at = text.find(old_part, at)) {
    replaced.append(text, copied, at - copied).append(new_part);
    TUSK_TRY(strings::CheckValueSize(replaced.size()));
    copied = at += old_part.size();
    // An empty part is found before each character, and at the end.
    if (old_part.empty()) at += std::max<size_t>(strings::PrefixBytes(text.substr(at), 1), 1);
  }
  return replaced.append(text, copied);
}

std::string StandardLikePattern(std::string_view pattern) {
  std::string standard;
  for (size_t at = 0; at < pattern.size(); ++at) {
    const bool is_escape = pattern.substr(at).starts_with("\\%") || pattern.substr(at).starts_with("\\_");
    standard.append(pattern[at] == '\\' && !is_escape ? 2 : 1, pattern[at]);
  }
  return standard;
}

std::optional<std::string_view> UrlPart(std::string_view url, std::string_view part) {
  // Java knows no other protocols.
  constexpr std::string_view kProtocols[] = {"http", "https", "ftp", "file", "mailto"};
  std::string_view scheme = text::Trim(url);
  const auto rest = CutUrlAt(':', &scheme);
  const auto* const protocol =
      std::ranges::find_if(kProtocols, [scheme](auto known) { return text::EqualsIgnoreCase(known, scheme); });
  if (!rest || protocol == std::end(kProtocols)) return std::nullopt;
  std::string_view file = *rest;
  const auto fragment = CutUrlAt('#', &file);
  std::optional<std::string_view> authority, user;
  if (file.starts_with("//")) {
    authority = file.substr(2, std::min(file.find_first_of("/?", 2), file.size()) - 2);
    file.remove_prefix(2 + authority->size());
  }
  std::string_view path = file, host = authority.value_or("");
  const auto query = CutUrlAt('?', &path);
  if (std::string_view before = host; const auto after = CutUrlAt('@', &before)) user = before, host = *after;
  const size_t colon = std::min(host.find(':', host.starts_with('[') ? host.find(']') : 0), host.size());
  if (colon < host.size() && !std::ranges::all_of(host.substr(colon + 1), text::IsDigit)) return std::nullopt;
  if (part == "PROTOCOL") return *protocol;
  if (part == "HOST") return host.substr(0, colon);
  if (part == "AUTHORITY") return authority;
  if (part == "USERINFO") return user;
  if (part == "PATH") return path;
  if (part == "FILE") return file;
  if (part == "REF") return fragment;
  if (part == "QUERY") return query;
  return part.starts_with("QUERY:") ? QueryParameter(query, part.substr(6)) : std::nullopt;
}

Result<std::string> DelimitedField(std::string_view text, std::string_view separators, std::string_view escape) {
  std::string field;
  for (const char c : text) {
    const bool is_line_break = c == '\n' || c == '\r', is_separator = separators.find(c) != separators.npos;
    if (is_line_break || (is_separator && escape.empty())) {
      return Refuse(sqlstate::kBadCopyFormat,
                    "cannot write " + strings::QuoteForMessage(text) + " to a text file, because it contains " +
                        (is_line_break ? "a line break" : "a delimiter"),
                    is_line_break ? "Remove it with regexp_replace, or store the rows as PARQUET."
                                  : "Choose another delimiter, or add ESCAPED BY '\\\\' to ROW FORMAT.");
    }
    if (is_separator || escape.starts_with(c)) field += escape;
    field += c;
  }
  return field;
}

}  // namespace tusk::sql::hive
