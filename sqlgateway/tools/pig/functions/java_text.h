// The methods of Java's String on texts in UTF-8. As in Java, positions count UTF-16 units from 0.
//
// Errors: those of CompilePattern.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/tools/pig/functions/java_pattern.h"

namespace tusk::sql::pig::java {

int32_t Length(std::string_view text);
// An end beyond the text is cut. Half of a surrogate pair becomes a question mark, which is what Java writes for it.
std::optional<std::string> Substring(std::string_view text, int32_t begin, int32_t end);
int32_t IndexOf(std::string_view text, std::string_view part, int32_t from);
int32_t LastIndexOf(std::string_view text, std::string_view part);
std::string_view Trim(std::string_view text);

std::string ToUpperCase(std::string_view text);
std::string ToLowerCase(std::string_view text);
std::string ChangeFirstLetter(std::string_view text, bool to_upper);
bool EqualsIgnoreCase(std::string_view left, std::string_view right);

// Replaces `tokens` by those of StringTokenizer.
void Tokenize(std::string_view text, std::string_view delimiters, std::vector<std::string_view>* tokens);
Result<std::vector<std::string_view>> Split(std::string_view text, std::string_view pattern, int32_t limit);
Result<std::string> ReplaceAll(std::string_view text, std::string_view pattern, std::string_view replacement);

using Groups = std::vector<std::optional<std::string_view>>;
// Returns the groups of the first match from group 0 on, or none if there is no match.
Result<Groups> MatchGroups(std::string_view text, std::string_view pattern, PatternUse use);
// Returns group 1 of each match.
Result<Groups> FirstGroups(std::string_view text, std::string_view pattern);

}  // namespace tusk::sql::pig::java
