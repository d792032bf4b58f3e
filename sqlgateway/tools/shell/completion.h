// What the Tab key can add to a statement or backslash command: first what fits at this place, then which words begin like what is
// typed. The names come from the server in between (name_source.h).
//
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace tusk::sql::shell {

struct CompletionPlace {
  std::string word;                // what is typed of it, with an opening quote; behind the last point
  std::string qualifier;           // the schema, table or alias before that point
  std::string_view keywords = {};  // of SQL, between commas: those that stand at such a place
  bool commands = false;           // backslash commands
  bool files = false;              // of this machine
  bool relations = false;          // tables and views, and schemas to qualify them
  bool schemas = false;            // alone
  bool columns = false;            // of `tables`
  // That the statement names, or the one that `qualifier` is an alias of; as written, with schema.
  std::vector<std::string> tables;
};

// `before` and `after`: of the statement, on both sides of the cursor.
CompletionPlace FindCompletionPlace(std::string_view before, std::string_view after);

// Those that begin with `word`: keywords in its case, names quoted where they must be.
std::vector<std::string> MatchingKeywords(std::string_view word, std::string_view keywords);
std::vector<std::string> MatchingCommands(std::string_view word);
std::vector<std::string> MatchingNames(std::string_view word, const std::vector<std::string>& names);

std::string CommonPrefix(const std::vector<std::string>& words);

}  // namespace tusk::sql::shell
