#include "sqlgateway/values/protocol/client_encoding.h"

#include <iconv.h>

#include <algorithm>
#include <bit>
#include <cstdint>
#include <utility>

#include "common/text/ascii.h"
#include "common/text/hex.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql {
namespace {

// `key` is a name in lower case and without punctuation. Returns iconv's name, or an empty one.
std::string IconvNameOfEncoding(const std::string& key) {
  constexpr int kLatinParts[] = {1, 2, 3, 4, 9, 10, 13, 14, 15, 16};
  for (int part = 1; part <= 16; ++part) {
    const bool is_latin = std::ranges::count(kLatinParts, part) > 0;
    const auto latin = std::ranges::find(kLatinParts, part) - std::begin(kLatinParts) + 1;
    if ((part <= 10 || is_latin) && key == "iso8859" + std::to_string(part)) return "ISO-8859-" + std::to_string(part);
    if (is_latin && key == "latin" + std::to_string(latin)) return "ISO-8859-" + std::to_string(part);
  }
  for (const std::string page : {"866", "874", "1250", "1251", "1252", "1253", "1254", "1255", "1256", "1257", "1258"}) {
    if (key == "win" + page || key == "windows" + page) return "CP" + page;
  }
  return key == "koi8" || key == "koi8r" ? "KOI8-R" : key == "koi8u" ? "KOI8-U" : "";
}

std::string ConvertByteToUtf8(iconv_t converter, char byte) {
  char converted[8];
  char *in = &byte, *out = converted;
  size_t in_left = 1, out_left = sizeof converted;
  iconv(converter, &in, &in_left, &out, &out_left);
  // Some converters hold a letter back until they know that no accent follows.
  iconv(converter, nullptr, nullptr, &out, &out_left);
  return {converted, out};
}

Status Untranslatable(std::string_view bytes, const std::string& from, const std::string& to) {
  std::string message = "character with byte sequence";
  for (const char c : bytes) text::AppendHexEscape(" 0x", c, &message);
  return Refuse("22P05", message + " in encoding \"" + from + "\" has no equivalent in encoding \"" + to + "\"");
}

}  // namespace

Result<std::shared_ptr<const ClientEncoding>> ClientEncoding::Find(std::string_view name) {
  std::string key = text::ToLower(name);
  std::erase_if(key, [](char c) { return !text::IsDigit(c) && (c < 'a' || c > 'z'); });
  if (key == "utf8" || key == "unicode" || key == "sqlascii") return std::shared_ptr<const ClientEncoding>();
  const std::string iconv_name = IconvNameOfEncoding(key);
  constexpr std::string_view kMultibyte[] = {"big5", "euc", "gb", "johab", "mule", "shiftjis", "sjis", "uhc", "win9"};
  if (iconv_name.empty() && std::ranges::none_of(kMultibyte, [&](std::string_view prefix) { return key.starts_with(prefix); }))
    return Refuse(sqlstate::kInvalidParameter, "argument to option \"encoding\" must be a valid encoding name");
  const auto failed = std::bit_cast<iconv_t>(intptr_t{-1});
  const iconv_t converter = iconv_name.empty() ? failed : iconv_open("UTF-8", iconv_name.c_str());
  if (converter == failed) {
    return Refuse(sqlstate::kNotSupported, "COPY with the encoding \"" + std::string(name) + "\" is not supported",
                  "Convert the data to UTF-8, or load the file with tusk ingest load.");
  }
  const auto encoding = std::make_shared<ClientEncoding>();
  encoding->name_ = text::ToUpper(name);
  for (size_t i = 0; i < encoding->characters_.size(); ++i) {
    const auto byte = static_cast<char>(128 + i);
    encoding->characters_[i] = ConvertByteToUtf8(converter, byte);
    encoding->bytes_.emplace(encoding->characters_[i], byte);
  }
  iconv_close(converter);
  return std::shared_ptr<const ClientEncoding>(encoding);
}

Status ClientEncoding::ToUtf8(std::string* text) const {
  std::string converted;
  converted.reserve(text->size());
  for (const char& c : *text) {
    const auto byte = static_cast<uint8_t>(c);
    if (byte >= 128 && characters_[byte - 128U].empty()) return Untranslatable({&c, 1}, name_, "UTF8");
    byte < 128 ? converted += c : converted += characters_[byte - 128U];
  }
  *text = std::move(converted);
  return OkStatus();
}

Status ClientEncoding::FromUtf8(std::string* text) const {
  size_t written = 0;
  for (size_t at = 0; at < text->size();) {
    char byte = (*text)[at];
    const auto length = static_cast<size_t>(std::countl_one(static_cast<uint8_t>(byte)));
    if (length > 0) {
      const std::string_view character = std::string_view(*text).substr(at, length);
      const auto found = bytes_.find(character);
      if (found == bytes_.end()) return Untranslatable(character, "UTF8", name_);
      byte = found->second;
    }
    (*text)[written++] = byte;
    at += std::max<size_t>(length, 1);
  }
  text->resize(written);
  return OkStatus();
}

}  // namespace tusk::sql
