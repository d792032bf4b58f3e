// The arguments of backslash commands: words with quotes, names of tables with patterns, and the arguments of \copy.
//
// Errors: kInvalidArgument with a sentence for the user. Thread: pure functions.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::sql::shell {

// "\\dt sales.* 'a b'": the name without backslash, then the arguments: in single quotes with '' and \n, \t, \\ inside; double quotes
// stay, for they belong to names in SQL.
struct CommandWords {
  std::string name;
  std::vector<std::string> arguments;
  std::string rest;  // all arguments as they were written
};
CommandWords SplitCommand(std::string_view command);

// "sales.\"Q 1\"*": what LIKE shall find, with ESCAPE '!'; * and ? outside of quotes stand for any text and any character.
struct NamePattern {
  std::string schema;  // empty: those of the search path
  std::string name;    // empty: all
  bool operator==(const NamePattern&) const = default;
};
NamePattern ParseNamePattern(std::string_view text);

// \copy ORDERS: a COPY statement between the server and this side, and what to do with the data here.
struct CopyCommand {
  enum class Place { kFile, kProgram, kShell };  // kShell: standard input or output
  std::string statement;                         // COPY ... FROM STDIN or TO STDOUT
  bool from = false;
  Place place = Place::kFile;
  std::string path;  // or the program's command
  bool operator==(const CopyCommand&) const = default;
};
Result<CopyCommand> ParseCopyCommand(std::string_view arguments);

// "~/x" is in the home folder.
std::string ExpandHome(const std::string& path);

}  // namespace tusk::sql::shell
