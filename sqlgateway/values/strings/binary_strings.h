// The text forms of bytea, and PostgreSQL's functions for binary strings (its manual, sections 8.4 and 9.5).
//
// Errors: PostgreSQL's, with their SQLSTATE.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::sql::strings {

// Reads the hex format, which starts with \x, or the escape format.
Result<std::string> ParseBytea(std::string_view text);
// These write the hex format and the escape format.
void AppendBytea(std::string_view bytes, std::string* out);
void AppendEscapedBytea(std::string_view bytes, std::string* out);

// The format is base64, escape or hex, in any case.
Result<std::string> Encode(std::string_view bytes, std::string_view format);
Result<std::string> Decode(std::string_view text, std::string_view format);

// Returns the SHA-2 digest that has 224, 256, 384 or 512 bits.
Result<std::string> Sha2(std::string_view bytes, int32_t bits);

// Indexes count from 0, and bits count from the right within each byte.
Result<int32_t> GetByte(std::string_view bytes, int64_t index);
Result<int32_t> GetBit(std::string_view bytes, int64_t index);
Result<std::string> SetByte(std::string_view bytes, int64_t index, int32_t value);
Result<std::string> SetBit(std::string_view bytes, int64_t index, int32_t value);
int64_t CountBits(std::string_view bytes);

}  // namespace tusk::sql::strings
