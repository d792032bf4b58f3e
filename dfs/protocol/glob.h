// Patterns of names for the shell, jobs and SQL: * any run, ? one character, [abc] [a-z] [^a] [!a] [[:digit:]] one of them,
// within a component of a path; {a,b} either; a backslash takes the next character as it is.
//
// Characters are those of UTF-8; a byte that is no part of one is a character by itself. Thread: pure functions.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::dfs {

bool HasGlob(std::string_view path);
// Of one name, against a pattern without braces. An unclosed bracket stands for itself.
bool GlobMatches(std::string_view pattern, std::string_view name);
// "/a/{b,c{d,e}}" gives "/a/b", "/a/cd", "/a/ce"; at most 1024 of them, else kInvalidArgument.
Result<std::vector<std::string>> ExpandBraces(std::string_view pattern);

}  // namespace tusk::dfs
