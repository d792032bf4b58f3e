#include "sqlgateway/values/strings/character_sets.h"

#include <iconv.h>

#include <algorithm>
#include <array>
#include <cstdint>

#include "common/base/try.h"
#include "common/base/utf8.h"
#include "common/text/ascii.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/strings/utf8.h"

namespace tusk::sql::strings {
namespace {

struct CharacterSet {
  // The names are written in lower case and without punctuation, as they are compared.
  std::string_view name, alias;
  // This is empty for SQL_ASCII, which converts nothing, and null for a character set that is not supported.
  const char* iconv_name;
};

constexpr auto kCharacterSets = std::to_array<CharacterSet>({
    {"utf8", "unicode", "UTF-8"},
    {"sqlascii", "sqlascii", ""},
    {"latin1", "iso88591", "ISO-8859-1"},
    {"latin2", "iso88592", "ISO-8859-2"},
    {"latin3", "iso88593", "ISO-8859-3"},
    {"latin4", "iso88594", "ISO-8859-4"},
    {"latin5", "iso88599", "ISO-8859-9"},
    {"latin6", "iso885910", "ISO-8859-10"},
    {"latin7", "iso885913", "ISO-8859-13"},
    {"latin8", "iso885914", "ISO-8859-14"},
    {"latin9", "iso885915", "ISO-8859-15"},
    {"latin10", "iso885916", "ISO-8859-16"},
    {"iso88595", "iso88595", "ISO-8859-5"},
    {"iso88596", "iso88596", "ISO-8859-6"},
    {"iso88597", "iso88597", "ISO-8859-7"},
    {"iso88598", "iso88598", "ISO-8859-8"},
    {"koi8r", "koi8", "KOI8-R"},
    {"koi8u", "koi8u", "KOI8-U"},
    {"win866", "windows866", "CP866"},
    {"win874", "windows874", "CP874"},
    {"win1250", "windows1250", "CP1250"},
    {"win1251", "windows1251", "CP1251"},
    {"win1252", "windows1252", "CP1252"},
    {"win1253", "windows1253", "CP1253"},
    {"win1254", "windows1254", "CP1254"},
    {"win1256", "windows1256", "CP1256"},
    {"win1257", "windows1257", "CP1257"},
    // For these, iconv composes characters or has other tables than PostgreSQL.
    {"win1255", "windows1255", nullptr},
    {"win1258", "windows1258", nullptr},
    {"big5", "win950", nullptr},
    {"euccn", "euccn", nullptr},
    {"eucjp", "eucjis2004", nullptr},
    {"euckr", "johab", nullptr},
    {"euctw", "euctw", nullptr},
    {"gbk", "gb18030", nullptr},
    {"sjis", "shiftjis", nullptr},
    {"uhc", "win949", nullptr},
    {"muleinternal", "shiftjis2004", nullptr},
});

Result<const char*> IconvNameOf(std::string_view name, std::string_view role) {
  std::string key = text::ToLower(name);
  std::erase_if(key, [](char c) { return !text::IsDigit(c) && (c < 'a' || c > 'z'); });
  const auto found =
      std::ranges::find_if(kCharacterSets, [&](const CharacterSet& set) { return set.name == key || set.alias == key; });
  if (found == kCharacterSets.end())
    return Refuse(sqlstate::kInvalidParameter, "invalid " + std::string(role) + " encoding name " + QuoteForMessage(name));
  if (found->iconv_name == nullptr)
    return Refuse(sqlstate::kNotSupported, "the encoding " + QuoteForMessage(name) + " is not supported",
                  "Convert the text in the client.");
  return found->iconv_name;
}

}  // namespace

Result<std::string> ConvertCharacterSet(std::string_view bytes, std::string_view source, std::string_view target) {
  TUSK_ASSIGN(const std::string_view from, IconvNameOf(source, "source"));
  TUSK_ASSIGN(const std::string_view to, IconvNameOf(target, "destination"));
  const bool must_be_utf8 = from == "UTF-8" || (from.empty() && to == "UTF-8");
  if (bytes.find('\0') != bytes.npos || (must_be_utf8 && !IsUtf8(bytes)))
    return Refuse(sqlstate::kBadEncoding,
                  "invalid byte sequence for encoding " + QuoteForMessage(must_be_utf8 ? "UTF8" : source));
  if (from == to || from.empty() || to.empty()) return std::string(bytes);

  const iconv_t converter = iconv_open(to.data(), from.data());
  if (reinterpret_cast<intptr_t>(converter) == -1)
    return Refuse(sqlstate::kNotSupported, "the C library cannot convert " + std::string(from) + " to " + std::string(to));
  std::string converted(bytes.size() * 3, '\0');
  char* input = const_cast<char*>(bytes.data());
  char* output = converted.data();
  size_t input_left = bytes.size(), output_left = converted.size();
  const size_t inexact = bytes.empty() ? 0 : iconv(converter, &input, &input_left, &output, &output_left);
  iconv_close(converter);
  if (inexact != 0) {
    return Refuse("22P05", "the character at byte " + std::to_string(bytes.size() - input_left + 1) + " in encoding " +
                               QuoteForMessage(source) + " has no equivalent in encoding " + QuoteForMessage(target));
  }
  converted.resize(converted.size() - output_left);
  return converted;
}

}  // namespace tusk::sql::strings
