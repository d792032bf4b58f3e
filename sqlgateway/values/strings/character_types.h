// The rules of the character types varchar(n), char(n), name and "char".
//
// A char(n) value is held without its trailing spaces, so that it compares and hashes as plain text. It is padded when it is written.
// A "char" value is one byte. It is held as the empty string for 0, as itself up to 127, and otherwise as the private-use character
// U+E000 plus the byte, which is valid UTF-8 and sorts as the byte does.
//
// Thread: pure functions.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::sql::strings {

// Limits a text to `length` characters. An explicit cast cuts it. Otherwise only spaces may be cut, or it fails with SQLSTATE 22001.
// A negative length means no limit. The result points into `text`.
Result<std::string_view> FitVarchar(std::string_view text, int32_t length, bool is_explicit);
// Does the same for char(n), and removes the trailing spaces.
Result<std::string_view> FitBpchar(std::string_view text, int32_t length, bool is_explicit);

constexpr std::string_view WithoutPadding(std::string_view text) { return text.substr(0, text.find_last_not_of(' ') + 1); }
void AppendPadded(std::string_view text, int32_t length, std::string* out);

// Cuts a text to the 63 bytes of a name, at the start of a character.
std::string_view TruncateName(std::string_view text);

std::string CharFromByte(uint8_t byte);
uint8_t ByteOfChar(std::string_view value);
// Reads the text form of a "char": an octal escape such as \302, or else the first byte.
std::string ParseChar(std::string_view text);
void AppendChar(std::string_view value, std::string* out);

}  // namespace tusk::sql::strings
