// Hive's functions of strings whose results differ from those of the engine's. Positions count characters from 1.
//
// Errors: SQL errors.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::sql::hive {

std::string_view Substring(std::string_view text, int64_t position, int64_t length);
std::string_view SubstringIndex(std::string_view text, std::string_view delimiter, int64_t count);
int64_t Locate(std::string_view part, std::string_view text, int64_t position);
int64_t FindInSet(std::string_view item, std::string_view list);
int64_t EditDistance(std::string_view left, std::string_view right);
std::string ReverseCharacters(std::string_view text);
std::string CapitalizeWords(std::string_view text);
Result<std::string> ReplaceText(std::string_view text, std::string_view old_part, std::string_view new_part);

// In Hive a backslash escapes only % and _. Returns the pattern in which it escapes any character.
std::string StandardLikePattern(std::string_view pattern);

// `part` is a name such as HOST, or QUERY:key. Returns nothing if the URL is invalid or lacks that part.
std::optional<std::string_view> UrlPart(std::string_view url, std::string_view part);

// Returns the text as a field of a delimited file, with `escape` (which may be empty) before separators.
// Errors: 22P04 if the field could not be read back, because it has a line break or a separator that cannot be escaped.
Result<std::string> DelimitedField(std::string_view text, std::string_view separators, std::string_view escape);

}  // namespace tusk::sql::hive
