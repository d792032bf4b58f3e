#include "sqlgateway/values/strings/utf8.h"

#include <algorithm>
#include <clocale>
#include <cwctype>

#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::strings {
namespace {

// The C library always comes with C.UTF-8 on the supported systems. Elsewhere, only ASCII characters have classes and cases.
locale_t UnicodeLocale() {
  static const locale_t kLocale = [] {
    const locale_t unicode = newlocale(LC_CTYPE_MASK, "C.UTF-8", nullptr);
    return unicode != nullptr ? unicode : newlocale(LC_CTYPE_MASK, "C", nullptr);
  }();
  return kLocale;
}

}  // namespace

size_t CountCharacters(std::string_view text) {
  return static_cast<size_t>(std::count_if(text.begin(), text.end(), [](char byte) { return !IsContinuationByte(byte); }));
}

size_t PrefixBytes(std::string_view text, size_t count) {
  if (count >= text.size()) return text.size();
  for (size_t at = 0; at < text.size(); ++at) {
    if (!IsContinuationByte(text[at]) && count-- == 0) return at;
  }
  return text.size();
}

std::string QuoteForMessage(std::string_view text) { return "\"" + std::string(text.substr(0, PrefixBytes(text, 200))) + "\""; }

Status CheckValueSize(uint64_t bytes) {
  return bytes <= kMaxValueBytes ? OkStatus() : Refuse("54000", "requested length too large", "A value can have at most 1 GB.");
}

char32_t UpperCase(char32_t character) {
  if (character < 0x80) return character >= 'a' && character <= 'z' ? character - 32 : character;
  return towupper_l(character, UnicodeLocale());
}

char32_t LowerCase(char32_t character) {
  if (character < 0x80) return character >= 'A' && character <= 'Z' ? character + 32 : character;
  return towlower_l(character, UnicodeLocale());
}

bool IsInClass(char32_t character, CharacterClass character_class) {
  const locale_t locale = UnicodeLocale();
  switch (character_class) {
    case CharacterClass::kAlnum: return iswalnum_l(character, locale) != 0;
    case CharacterClass::kAlpha: return iswalpha_l(character, locale) != 0;
    case CharacterClass::kAscii: return character < 0x80;
    case CharacterClass::kBlank: return character == ' ' || character == '\t';
    case CharacterClass::kCntrl: return character < 0x20 || (character >= 0x7F && character <= 0x9F);
    case CharacterClass::kDigit: return character >= '0' && character <= '9';
    case CharacterClass::kGraph: return iswgraph_l(character, locale) != 0;
    case CharacterClass::kLower: return iswlower_l(character, locale) != 0;
    case CharacterClass::kPrint: return iswprint_l(character, locale) != 0;
    case CharacterClass::kPunct: return iswpunct_l(character, locale) != 0;
    case CharacterClass::kSpace: return iswspace_l(character, locale) != 0;
    case CharacterClass::kUpper: return iswupper_l(character, locale) != 0;
    case CharacterClass::kWord: return character == '_' || iswalnum_l(character, locale) != 0;
    case CharacterClass::kXdigit: return character < 0x80 && iswxdigit_l(character, locale) != 0;
  }
  return false;
}

}  // namespace tusk::sql::strings
