// The characters of UTF-8 text: stepping over them, counting them, and their classes and cases in the locale C.UTF-8.
//
// The functions expect valid UTF-8. Invalid bytes give meaningless characters, but are never read out of bounds.
// Thread: any.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "common/base/status.h"

namespace tusk::sql::strings {

inline constexpr char32_t kMaxCodePoint = 0x10FFFF;
// PostgreSQL's limit for the size of one value.
inline constexpr size_t kMaxValueBytes = (size_t{1} << 30) - 5;

constexpr bool IsContinuationByte(char byte) { return (static_cast<unsigned char>(byte) & 0xC0) == 0x80; }

// Returns the character that starts at the offset `*at`, which must be inside the text, and moves past it.
inline char32_t ReadCharacter(std::string_view text, size_t* at) {
  const auto first = static_cast<unsigned char>(text[(*at)++]);
  if (first < 0x80) return first;
  char32_t character = first & (first >= 0xF0 ? 0x07U : first >= 0xE0 ? 0x0FU : 0x1FU);
  while (*at < text.size() && IsContinuationByte(text[*at]))
    character = character << 6 | (static_cast<unsigned char>(text[(*at)++]) & 0x3FU);
  return character;
}

// Returns the character that ends at the offset `*at`, which must not be 0, and moves to its start.
inline char32_t ReadCharacterBackward(std::string_view text, size_t* at) {
  do {
    --*at;
  } while (*at > 0 && IsContinuationByte(text[*at]));
  size_t start = *at;
  return ReadCharacter(text, &start);
}

size_t CountCharacters(std::string_view text);
// Returns the number of bytes of the first `count` characters, or of the whole text if it has fewer.
size_t PrefixBytes(std::string_view text, size_t count);
// Returns the first 200 characters in double quotes, for an error message.
std::string QuoteForMessage(std::string_view text);

// Fails with SQLSTATE 54000 if a value of this size would exceed kMaxValueBytes.
Status CheckValueSize(uint64_t bytes);

char32_t UpperCase(char32_t character);
char32_t LowerCase(char32_t character);

enum class CharacterClass {
  kAlnum,
  kAlpha,
  kAscii,
  kBlank,
  kCntrl,
  kDigit,
  kGraph,
  kLower,
  kPrint,
  kPunct,
  kSpace,
  kUpper,
  kWord,
  kXdigit
};
bool IsInClass(char32_t character, CharacterClass character_class);

}  // namespace tusk::sql::strings
