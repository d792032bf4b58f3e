#include "sqlgateway/values/strings/character_types.h"

#include "common/base/try.h"
#include "common/text/utf16.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/strings/utf8.h"

namespace tusk::sql::strings {
namespace {

constexpr char32_t kHighCharBase = 0xE000;

Result<std::string_view> FitCharacters(std::string_view text, int32_t length, bool is_explicit, std::string_view type) {
  if (length < 0) return text;
  const size_t kept = PrefixBytes(text, static_cast<size_t>(length));
  if (is_explicit || text.find_first_not_of(' ', kept) == text.npos) return text.substr(0, kept);
  return Refuse(sqlstate::kStringTooLong, "value too long for type " + std::string(type) + "(" + std::to_string(length) + ")");
}

bool IsHighChar(std::string_view value) {
  size_t end = 0;
  return value.size() == 3 && (ReadCharacter(value, &end) | 0x7F) == kHighCharBase + 0xFF;
}

}  // namespace

Result<std::string_view> FitVarchar(std::string_view text, int32_t length, bool is_explicit) {
  return FitCharacters(text, length, is_explicit, "character varying");
}

Result<std::string_view> FitBpchar(std::string_view text, int32_t length, bool is_explicit) {
  TUSK_ASSIGN(const std::string_view fitted, FitCharacters(text, length, is_explicit, "character"));
  return WithoutPadding(fitted);
}

void AppendPadded(std::string_view text, int32_t length, std::string* out) {
  out->append(text);
  const size_t characters = CountCharacters(text);
  if (length > 0 && characters < static_cast<size_t>(length)) out->append(static_cast<size_t>(length) - characters, ' ');
}

std::string_view TruncateName(std::string_view text) {
  size_t size = 63;
  if (text.size() <= size) return text;
  while (size > 0 && IsContinuationByte(text[size])) --size;
  return text.substr(0, size);
}

std::string CharFromByte(uint8_t byte) {
  std::string value;
  if (byte != 0) text::AppendUtf8(byte < 0x80 ? char32_t{byte} : kHighCharBase + byte, &value);
  return value;
}

uint8_t ByteOfChar(std::string_view value) {
  size_t end = 0;
  return value.empty()       ? 0
         : IsHighChar(value) ? static_cast<uint8_t>(ReadCharacter(value, &end))
                             : static_cast<uint8_t>(value[0]);
}

std::string ParseChar(std::string_view text) {
  if (text.size() == 4 && text[0] == '\\' && text.find_first_not_of("01234567", 1) == text.npos)
    return CharFromByte(static_cast<uint8_t>((text[1] - '0') << 6 | (text[2] - '0') << 3 | (text[3] - '0')));
  return CharFromByte(text.empty() ? 0 : static_cast<uint8_t>(text[0]));
}

void AppendChar(std::string_view value, std::string* out) {
  if (!IsHighChar(value)) {
    out->append(value);
    return;
  }
  out->push_back('\\');
  for (const int shift : {6, 3, 0}) out->push_back(static_cast<char>('0' + (ByteOfChar(value) >> shift & 7)));
}

}  // namespace tusk::sql::strings
