// PostgreSQL's string functions (its manual, section 9.4), as far as the engine has no function with the same results.
//
// Positions count from 1. A result of type string_view points into the first argument.
// Errors: PostgreSQL's, with their SQLSTATE.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::sql::strings {

// Says whether a function works on text or on bytea.
enum class Unit { kCharacters, kBytes };
enum class Side { kLeft, kRight, kBoth };

Result<std::string_view> Substring(std::string_view text, int64_t start, std::optional<int64_t> count, Unit unit);
Result<std::string> Overlay(std::string_view text, std::string_view replacement, int32_t start, std::optional<int32_t> count,
                            Unit unit);
std::string_view Trim(std::string_view text, std::string_view removed, Side side, Unit unit);
Result<std::string> Pad(std::string_view text, int32_t length, std::string_view fill, Side side);
Result<std::string> Repeat(std::string_view text, int32_t count);
std::string Reverse(std::string_view text);
std::string Upper(std::string_view text);
std::string Lower(std::string_view text);
std::string Initcap(std::string_view text);
Result<std::string> Chr(int32_t code_point);
std::string ToHex(uint64_t number);

// Splits at each delimiter, or into characters if there is none. An empty text has no fields.
std::vector<std::string_view> Split(std::string_view text, std::optional<std::string_view> delimiter);
Result<std::string_view> SplitPart(std::string_view text, std::string_view delimiter, int32_t field);

}  // namespace tusk::sql::strings
