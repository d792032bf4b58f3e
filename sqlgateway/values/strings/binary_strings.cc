#include "sqlgateway/values/strings/binary_strings.h"

#include <algorithm>
#include <array>
#include <bit>

#include <openssl/evp.h>
#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/base64.h"
#include "common/text/hex.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/strings/utf8.h"

namespace tusk::sql::strings {
namespace {

constexpr std::string_view kEncodingSpaces = " \t\r\n";

std::string QuoteCharacterAt(std::string_view text, size_t at) {
  return QuoteForMessage(text.substr(at, PrefixBytes(text.substr(at), 1)));
}

// White space may stand between two bytes, but not between the digits of one.
Result<std::string> DecodeHexDigits(std::string_view text) {
  std::string bytes;
  bytes.reserve(text.size() / 2);
  int high = -1;
  for (size_t at = 0; at < text.size(); ++at) {
    const int digit = text::HexDigitValue(text[at]);
    if (digit < 0) {
      if (high < 0 && kEncodingSpaces.find(text[at]) != text.npos) continue;
      return Refuse(sqlstate::kInvalidParameter, "invalid hexadecimal digit: " + QuoteCharacterAt(text, at));
    }
    if (high >= 0) bytes.push_back(static_cast<char>(high << 4 | digit));
    high = high < 0 ? digit : -1;
  }
  if (high >= 0) return Refuse(sqlstate::kInvalidParameter, "invalid hexadecimal data: odd number of digits");
  return bytes;
}

std::string EncodeByteEscapes(std::string_view bytes, bool escapes_controls = false) {
  std::string text;
  for (const char byte : bytes) {
    const auto value = static_cast<unsigned char>(byte);
    if (value == 0 || value >= 0x80 || (escapes_controls && (value < 0x20 || value == 0x7F))) {
      text.push_back('\\');
      for (const int shift : {6, 3, 0}) text.push_back(static_cast<char>('0' + (value >> shift & 7)));
    } else {
      text.append(byte == '\\' ? 2 : 1, byte);
    }
  }
  return text;
}

Result<std::string> DecodeByteEscapes(std::string_view text) {
  std::string bytes;
  for (size_t plain = 0; (plain = text.find('\\')) != text.npos;) {
    bytes.append(text.substr(0, plain));
    text.remove_prefix(plain + 1);
    if (text.starts_with('\\')) {
      bytes.push_back('\\');
      text.remove_prefix(1);
    } else if (text.size() >= 3 && text[0] <= '3' && text.substr(0, 3).find_first_not_of("01234567") == text.npos) {
      bytes.push_back(static_cast<char>((text[0] - '0') << 6 | (text[1] - '0') << 3 | (text[2] - '0')));
      text.remove_prefix(3);
    } else {
      return Refuse(sqlstate::kInvalidText, "invalid input syntax for type bytea",
                    "A backslash must be followed by another backslash or by three octal digits.");
    }
  }
  bytes.append(text);
  return bytes;
}

// Ends each full line of 76 digits with a newline, as RFC 2045 does.
std::string EncodeMimeBase64(std::string_view bytes) {
  std::string text;
  for (size_t at = 0; at < bytes.size(); at += text::kBase64LineBytes) {
    const std::string_view line = bytes.substr(at, text::kBase64LineBytes);
    text::AppendBase64(line, &text);
    if (line.size() == text::kBase64LineBytes) text.push_back('\n');
  }
  return text;
}

Result<std::string> DecodeMimeBase64(std::string_view text) {
  std::string bytes;
  uint32_t group = 0;
  size_t digits = 0, group_bytes = 3;
  for (size_t at = 0; at < text.size(); ++at) {
    if (kEncodingSpaces.find(text[at]) != text.npos) continue;
    int digit = 0;
    if (text[at] != '=') {
      digit = text::Base64DigitValue(text[at]);
      if (digit < 0)
        return Refuse(sqlstate::kInvalidParameter,
                      "invalid symbol " + QuoteCharacterAt(text, at) + " found while decoding base64 sequence");
    } else if (group_bytes == 3) {
      if (digits < 2) return Refuse(sqlstate::kInvalidParameter, "unexpected \"=\" while decoding base64 sequence");
      group_bytes = digits - 1;
    }
    group = group << 6 | static_cast<uint32_t>(digit);
    if (++digits < 4) continue;
    for (size_t i = 0; i < group_bytes; ++i) bytes.push_back(static_cast<char>(group >> (16 - 8 * i)));
    digits = 0;
  }
  if (digits != 0)
    return Refuse(sqlstate::kInvalidParameter, "invalid base64 end sequence",
                  "Input data is missing padding, is truncated, or is otherwise corrupted.");
  return bytes;
}

Status UnknownBinaryFormat(std::string_view format) {
  return Refuse(sqlstate::kInvalidParameter, "unrecognized encoding: " + QuoteForMessage(format), "Use base64, escape or hex.");
}

Status CheckByteaIndex(int64_t index, size_t count) {
  if (index >= 0 && static_cast<size_t>(index) < count) return OkStatus();
  return Refuse("2202E",
                "index " + std::to_string(index) + " out of valid range, 0.." + std::to_string(static_cast<int64_t>(count) - 1));
}

}  // namespace

Result<std::string> ParseBytea(std::string_view text) {
  return text.starts_with("\\x") ? DecodeHexDigits(text.substr(2)) : DecodeByteEscapes(text);
}

void AppendEscapedBytea(std::string_view bytes, std::string* out) { out->append(EncodeByteEscapes(bytes, true)); }

void AppendBytea(std::string_view bytes, std::string* out) {
  out->append("\\x");
  text::AppendHex(bytes, out);
}

Result<std::string> Encode(std::string_view bytes, std::string_view format) {
  if (text::EqualsIgnoreCase(format, "base64")) return EncodeMimeBase64(bytes);
  if (text::EqualsIgnoreCase(format, "escape")) return EncodeByteEscapes(bytes);
  if (!text::EqualsIgnoreCase(format, "hex")) return UnknownBinaryFormat(format);
  std::string digits;
  text::AppendHex(bytes, &digits);
  return digits;
}

Result<std::string> Decode(std::string_view text, std::string_view format) {
  if (text::EqualsIgnoreCase(format, "base64")) return DecodeMimeBase64(text);
  if (text::EqualsIgnoreCase(format, "escape")) return DecodeByteEscapes(text);
  if (text::EqualsIgnoreCase(format, "hex")) return DecodeHexDigits(text);
  return UnknownBinaryFormat(format);
}

Result<std::string> Sha2(std::string_view bytes, int32_t bits) {
  const EVP_MD* const method = bits == 224   ? EVP_sha224()
                               : bits == 256 ? EVP_sha256()
                               : bits == 384 ? EVP_sha384()
                                             : EVP_sha512();
  std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
  unsigned size = 0;
  if (EVP_Digest(bytes.data(), bytes.size(), digest.data(), &size, method, nullptr) != 1)
    return Refuse(sqlstate::kInternal, "OpenSSL could not compute a SHA-" + std::to_string(bits) + " digest");
  return std::string(digest.begin(), digest.begin() + size);
}

Result<int32_t> GetByte(std::string_view bytes, int64_t index) {
  TUSK_TRY(CheckByteaIndex(index, bytes.size()));
  return int32_t{static_cast<unsigned char>(bytes[static_cast<size_t>(index)])};
}

Result<int32_t> GetBit(std::string_view bytes, int64_t index) {
  TUSK_TRY(CheckByteaIndex(index, bytes.size() * 8));
  return static_cast<unsigned char>(bytes[static_cast<size_t>(index / 8)]) >> (index % 8) & 1;
}

Result<std::string> SetByte(std::string_view bytes, int64_t index, int32_t value) {
  TUSK_TRY(CheckByteaIndex(index, bytes.size()));
  std::string changed(bytes);
  changed[static_cast<size_t>(index)] = static_cast<char>(value);
  return changed;
}

Result<std::string> SetBit(std::string_view bytes, int64_t index, int32_t value) {
  TUSK_TRY(CheckByteaIndex(index, bytes.size() * 8));
  if (value != 0 && value != 1) return Refuse(sqlstate::kInvalidParameter, "new bit must be 0 or 1");
  const int byte = static_cast<unsigned char>(bytes[static_cast<size_t>(index / 8)]);
  return SetByte(bytes, index / 8, (byte & ~(1 << (index % 8))) | value << (index % 8));
}

int64_t CountBits(std::string_view bytes) {
  int64_t count = 0;
  for (const char byte : bytes) count += std::popcount(static_cast<unsigned char>(byte));
  return count;
}

}  // namespace tusk::sql::strings
