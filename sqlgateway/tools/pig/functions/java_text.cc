#include "sqlgateway/tools/pig/functions/java_text.h"

#include <algorithm>
#include <bitset>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/utf16.h"
#include "sqlgateway/language/hive/regex.h"
#include "sqlgateway/values/strings/utf8.h"

namespace tusk::sql::pig::java {
namespace {

bool IsAscii(std::string_view text) {
  return std::ranges::all_of(text, [](char c) { return static_cast<unsigned char>(c) < 0x80; });
}

int32_t UnitsOfByte(char byte) {
  return strings::IsContinuationByte(byte) ? 0 : static_cast<unsigned char>(byte) >= 0xF0 ? 2 : 1;
}

// Returns the offset of the first character that begins at this position or later. `splits` says whether it begins later.
size_t OffsetOfUnit(std::string_view text, int32_t position, bool* splits) {
  size_t at = 0;
  int64_t units = 0;
  for (; at < text.size() && (units < position || strings::IsContinuationByte(text[at])); ++at) units += UnitsOfByte(text[at]);
  *splits = units > position;
  return at;
}

bool IsCased(char32_t character) { return strings::UpperCase(character) != strings::LowerCase(character); }

}  // namespace

int32_t Length(std::string_view text) {
  int32_t units = 0;
  for (const char byte : text) units += UnitsOfByte(byte);
  return units;
}

std::optional<std::string> Substring(std::string_view text, int32_t begin, int32_t end) {
  end = std::min(end, Length(text));
  if (begin < 0 || begin > end) return std::nullopt;
  if (begin == end) return "";
  bool splits_first = false, splits_last = false;
  const size_t first = OffsetOfUnit(text, begin, &splits_first);
  size_t last = OffsetOfUnit(text, end, &splits_last);
  if (splits_last) strings::ReadCharacterBackward(text, &last);
  return (splits_first ? "?" : "") + std::string(text.substr(first, last - first)) + (splits_last ? "?" : "");
}

int32_t IndexOf(std::string_view text, std::string_view part, int32_t from) {
  bool splits = false;
  const size_t found = text.find(part, OffsetOfUnit(text, from, &splits));
  return found == text.npos ? -1 : Length(text.substr(0, found));
}

int32_t LastIndexOf(std::string_view text, std::string_view part) {
  const size_t found = text.rfind(part);
  return found == text.npos ? -1 : Length(text.substr(0, found));
}

std::string_view Trim(std::string_view text) {
  while (!text.empty() && static_cast<unsigned char>(text.front()) <= ' ') text.remove_prefix(1);
  while (!text.empty() && static_cast<unsigned char>(text.back()) <= ' ') text.remove_suffix(1);
  return text;
}

std::string ToUpperCase(std::string_view text) {
  if (IsAscii(text)) return text::ToUpper(text);
  // These are the Latin ligatures from U+FB00 on, in Unicode's SpecialCasing.txt.
  constexpr std::string_view kLigatures[] = {"FF", "FI", "FL", "FFI", "FFL", "ST", "ST"};
  std::string upper;
  for (size_t at = 0; at < text.size();) {
    const char32_t character = strings::ReadCharacter(text, &at);
    if (character == U'ß') {
      upper += "SS";
    } else if (character >= 0xFB00 && character <= 0xFB06) {
      upper += kLigatures[character - 0xFB00];
    } else {
      text::AppendUtf8(strings::UpperCase(character), &upper);
    }
  }
  return upper;
}

std::string ToLowerCase(std::string_view text) {
  if (IsAscii(text)) return text::ToLower(text);
  std::string lower;
  char32_t previous = 0;
  for (size_t at = 0; at < text.size();) {
    const char32_t character = strings::ReadCharacter(text, &at);
    size_t next = at;
    const bool is_final_sigma =
        character == U'Σ' && IsCased(previous) && (at == text.size() || !IsCased(strings::ReadCharacter(text, &next)));
    text::AppendUtf8(is_final_sigma ? U'ς' : strings::LowerCase(character), &lower);
    if (character == U'İ') text::AppendUtf8(0x307, &lower);
    previous = character;
  }
  return lower;
}

std::string ChangeFirstLetter(std::string_view text, bool to_upper) {
  if (text.empty()) return "";
  size_t at = 0;
  const char32_t first = strings::ReadCharacter(text, &at);
  std::string changed;
  text::AppendUtf8(to_upper ? strings::UpperCase(first) : strings::LowerCase(first), &changed);
  return changed.append(text.substr(at));
}

bool EqualsIgnoreCase(std::string_view left, std::string_view right) {
  const auto folded = [](std::string_view text, size_t* at) {
    return strings::LowerCase(strings::UpperCase(strings::ReadCharacter(text, at)));
  };
  size_t in_left = 0, in_right = 0;
  while (in_left < left.size() && in_right < right.size()) {
    if (folded(left, &in_left) != folded(right, &in_right)) return false;
  }
  return in_left == left.size() && in_right == right.size();
}

void Tokenize(std::string_view text, std::string_view delimiters, std::vector<std::string_view>* tokens) {
  std::bitset<256> begins_delimiter;
  for (const char byte : delimiters) begins_delimiter[static_cast<unsigned char>(byte)] = !strings::IsContinuationByte(byte);
  tokens->clear();
  size_t begin = 0;
  for (size_t at = 0; at < text.size(); ++at) {
    if (!begins_delimiter[static_cast<unsigned char>(text[at])]) continue;
    size_t end = at;
    if (strings::ReadCharacter(text, &end) >= 0x80 && delimiters.find(text.substr(at, end - at)) == delimiters.npos) continue;
    if (at > begin) tokens->push_back(text.substr(begin, at - begin));
    begin = end;
  }
  if (begin < text.size()) tokens->push_back(text.substr(begin));
}

Result<std::vector<std::string_view>> Split(std::string_view text, std::string_view pattern, int32_t limit) {
  TUSK_ASSIGN(const std::shared_ptr<hive::Regex> regex, CompilePattern(pattern, PatternUse::kSearch));
  if (limit == 1 || text.empty()) return std::vector{text};
  TUSK_ASSIGN(std::vector<std::string_view> parts, regex->Split(text, limit > 0 ? static_cast<size_t>(limit) : SIZE_MAX));
  while (limit == 0 && !parts.empty() && parts.back().empty()) parts.pop_back();
  return parts;
}

Result<std::string> ReplaceAll(std::string_view text, std::string_view pattern, std::string_view replacement) {
  TUSK_ASSIGN(const std::shared_ptr<hive::Regex> regex, CompilePattern(pattern, PatternUse::kSearch));
  return regex->Replace(text, replacement);
}

Result<Groups> MatchGroups(std::string_view text, std::string_view pattern, PatternUse use) {
  TUSK_ASSIGN(const std::shared_ptr<hive::Regex> regex, CompilePattern(pattern, use));
  TUSK_ASSIGN(const bool is_found, regex->Finds(text));
  Groups groups;
  for (int64_t i = 0; is_found && i <= regex->group_count(); ++i) {
    TUSK_ASSIGN(groups.emplace_back(), regex->Group(text, i));
  }
  return groups;
}

Result<Groups> FirstGroups(std::string_view text, std::string_view pattern) {
  TUSK_ASSIGN(const std::shared_ptr<hive::Regex> regex, CompilePattern(pattern, PatternUse::kSearch));
  Groups groups;
  const auto keep = [&](size_t, size_t) -> Result<bool> {
    TUSK_ASSIGN(groups.emplace_back(), regex->Group(text, 1));
    return true;
  };
  TUSK_TRY(regex->ForEachMatch(text, keep));
  return groups;
}

}  // namespace tusk::sql::pig::java
