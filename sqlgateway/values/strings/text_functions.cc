#include "sqlgateway/values/strings/text_functions.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <limits>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/utf16.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/strings/utf8.h"

namespace tusk::sql::strings {
namespace {

size_t BytesOfUnits(std::string_view text, int64_t count, Unit unit) {
  const auto wanted = static_cast<size_t>(std::max<int64_t>(count, 0));
  return unit == Unit::kBytes ? std::min(wanted, text.size()) : PrefixBytes(text, wanted);
}

template <class Map>
std::string MapCharacters(std::string_view text, Map map) {
  std::string mapped;
  mapped.reserve(text.size());
  for (size_t at = 0; at < text.size();) text::AppendUtf8(map(ReadCharacter(text, &at)), &mapped);
  return mapped;
}

bool IsAsciiText(std::string_view text) {
  unsigned char bits = 0;
  for (const char byte : text) bits |= static_cast<unsigned char>(byte);
  return bits < 0x80;
}

}  // namespace

Result<std::string_view> Substring(std::string_view text, int64_t start, std::optional<int64_t> count, Unit unit) {
  if (count && *count < 0) return Refuse("22011", "negative substring length not allowed");
  text.remove_prefix(BytesOfUnits(text, std::max<int64_t>(start, 1) - 1, unit));
  if (!count) return text;
  // The positions before the first character count towards the length.
  return text.substr(0, start >= 1    ? BytesOfUnits(text, *count, unit)
                        : *count == 0 ? 0
                                      : BytesOfUnits(text, *count - 1 + start, unit));
}

Result<std::string> Overlay(std::string_view text, std::string_view replacement, int32_t start, std::optional<int32_t> count,
                            Unit unit) {
  if (start <= 0) return Refuse("22011", "negative substring length not allowed");
  const auto replacement_length = static_cast<int64_t>(unit == Unit::kBytes ? replacement.size() : CountCharacters(replacement));
  const int64_t end = start + (count ? int64_t{*count} : replacement_length);
  if (end > std::numeric_limits<int32_t>::max()) return Refuse(sqlstate::kNumberOutOfRange, "integer out of range");
  std::string result(text.substr(0, BytesOfUnits(text, start - 1, unit)));
  result.append(replacement).append(text.substr(BytesOfUnits(text, end - 1, unit)));
  return result;
}

std::string_view Trim(std::string_view text, std::string_view removed, Side side, Unit unit) {
  // In UTF-8, the bytes of a character never occur inside other characters.
  while (side != Side::kRight && !text.empty()) {
    const size_t size = std::max<size_t>(BytesOfUnits(text, 1, unit), 1);
    if (removed.find(text.substr(0, size)) == removed.npos) break;
    text.remove_prefix(size);
  }
  while (side != Side::kLeft && !text.empty()) {
    size_t last = text.size() - 1;
    while (unit == Unit::kCharacters && last > 0 && IsContinuationByte(text[last])) --last;
    if (removed.find(text.substr(last)) == removed.npos) break;
    text = text.substr(0, last);
  }
  return text;
}

Result<std::string> Pad(std::string_view text, int32_t length, std::string_view fill, Side side) {
  const auto wanted = static_cast<size_t>(std::max(length, 0));
  text = text.substr(0, PrefixBytes(text, wanted));
  const size_t fill_length = CountCharacters(fill);
  if (fill_length == 0) return std::string(text);
  TUSK_TRY(CheckValueSize(uint64_t{4} * wanted));
  const size_t missing = wanted - CountCharacters(text);
  std::string padded(side == Side::kRight ? text : "");
  for (size_t i = 0; i < missing / fill_length; ++i) padded.append(fill);
  padded.append(fill.substr(0, PrefixBytes(fill, missing % fill_length)));
  if (side == Side::kLeft) padded.append(text);
  return padded;
}

Result<std::string> Repeat(std::string_view text, int32_t count) {
  const size_t size = text.size() * static_cast<size_t>(std::max(count, 0));
  TUSK_TRY(CheckValueSize(size));
  std::string repeated(size == 0 ? "" : text);
  repeated.reserve(size);
  while (repeated.size() < size) repeated.append(repeated, 0, size - repeated.size());
  return repeated;
}

std::string Reverse(std::string_view text) {
  std::string reversed;
  reversed.reserve(text.size());
  for (size_t start = text.size(), end = start; start > 0; end = start) {
    ReadCharacterBackward(text, &start);
    reversed.append(text.substr(start, end - start));
  }
  return reversed;
}

std::string Upper(std::string_view text) { return IsAsciiText(text) ? text::ToUpper(text) : MapCharacters(text, UpperCase); }
std::string Lower(std::string_view text) { return IsAsciiText(text) ? text::ToLower(text) : MapCharacters(text, LowerCase); }

std::string Initcap(std::string_view text) {
  return MapCharacters(text, [is_in_word = false](char32_t character) mutable {
    const char32_t mapped = is_in_word ? LowerCase(character) : UpperCase(character);
    is_in_word = IsInClass(mapped, CharacterClass::kAlnum);
    return mapped;
  });
}

Result<std::string> Chr(int32_t code_point) {
  if (code_point < 0) return Refuse(sqlstate::kInvalidParameter, "character number must be positive");
  if (code_point == 0) return Refuse("54000", "null character not permitted");
  const auto character = static_cast<char32_t>(code_point);
  if (character > kMaxCodePoint)
    return Refuse("54000", "requested character too large for encoding: " + std::to_string(code_point));
  if (character >= 0xD800 && character <= 0xDFFF)
    return Refuse("54000", "requested character not valid for encoding: " + std::to_string(code_point));
  std::string encoded;
  text::AppendUtf8(character, &encoded);
  return encoded;
}

std::string ToHex(uint64_t number) {
  std::array<char, 16> digits{};
  return {digits.data(), std::to_chars(digits.data(), digits.data() + digits.size(), number, 16).ptr};
}

std::vector<std::string_view> Split(std::string_view text, std::optional<std::string_view> delimiter) {
  std::vector<std::string_view> fields;
  if (text.empty()) return fields;
  if (!delimiter) {
    for (size_t start = 0, end = 0; start < text.size(); start = end) {
      ReadCharacter(text, &end);
      fields.push_back(text.substr(start, end - start));
    }
    return fields;
  }
  for (size_t end = 0; !delimiter->empty() && (end = text.find(*delimiter)) != text.npos;
       text.remove_prefix(end + delimiter->size()))
    fields.push_back(text.substr(0, end));
  fields.push_back(text);
  return fields;
}

Result<std::string_view> SplitPart(std::string_view text, std::string_view delimiter, int32_t field) {
  if (field == 0) return Refuse(sqlstate::kInvalidParameter, "field position must not be zero");
  if (delimiter.empty()) return field == 1 || field == -1 ? text : std::string_view();
  int64_t skipped = int64_t{field} - 1;
  if (field < 0) {
    skipped += 2;
    for (size_t at = text.find(delimiter); at != text.npos; at = text.find(delimiter, at + delimiter.size())) ++skipped;
    if (skipped < 0) return std::string_view();
  }
  for (; skipped > 0; --skipped) {
    const size_t end = text.find(delimiter);
    if (end == text.npos) return std::string_view();
    text.remove_prefix(end + delimiter.size());
  }
  return text.substr(0, text.find(delimiter));
}

}  // namespace tusk::sql::strings
