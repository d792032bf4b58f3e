// The text and binary forms of tsvector, such as 'cat':3 'fat':2A,4. Tusk stores such values, so that dumps can be restored, but
// has no text search.
//
// Source: PostgreSQL 15, section 8.11.1.
// Errors: 42601 for a malformed text, 22P03 for a malformed binary form, and 54000 for a lexeme that is too long.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::sql::types {

inline constexpr uint32_t kTsVectorOid = 3614;

// For each lexeme, the weight of each of its positions: from 0 for D to 3 for A.
using TsVector = std::map<std::string, std::map<uint16_t, uint8_t>>;

Result<TsVector> ParseTsVector(std::string_view text);
// Equal values have equal texts.
std::string TsVectorText(const TsVector& vector);

// The lexemes are not checked for valid UTF-8.
Result<TsVector> DecodeTsVector(std::string_view bytes);
std::string EncodeTsVector(const TsVector& vector);

}  // namespace tusk::sql::types
