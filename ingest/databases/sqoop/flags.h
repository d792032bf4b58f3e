// The command line of a tool of `tusk sqoop`, in the spelling of Sqoop 1.4.7.
//
// Errors: kInvalidArgument. A message never repeats a value, because any value may be a misplaced password.
// Thread: values and pure functions.
#pragma once

#include <functional>
#include <initializer_list>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "common/cli/command_tree.h"

namespace tusk::databases {

struct Flag {
  // The name has no dashes. `value` stands for the value in the help, and is empty if the flag takes none.
  std::string_view name, value, help;
};
using FlagGroups = std::initializer_list<std::span<const Flag>>;

inline constexpr Flag kConnectionFlags[] = {
    {"connect", "URL", "jdbc:postgresql://HOST/DATABASE, jdbc:mysql://HOST/DATABASE or odbc:DATA_SOURCE"},
    {"username", "NAME", "The user of the database"},
    {"password-file", "PATH", "A file of the DFS, or file:///PATH"},
    {"P", "", "Asks for the password"},
    {"password", "TEXT", "Stays in the shell's history; prefer --password-file"},
    {"schema", "NAME", "The schema in the database"},
};

struct Flags {
  bool Has(std::string_view name) const { return values.contains(name); }
  std::string Get(std::string_view name, std::string_view otherwise = "") const;

  std::map<std::string, std::string, std::less<>> values;
  // Those that were given of the flags which only concern Java, such as --bindir.
  std::vector<std::string> without_effect;
};

// Takes one dash or two, --name=value, the short forms -m, -e and -z, and a lone --. Of two equal flags, the later one counts.
Result<Flags> ParseFlags(const std::vector<std::string>& words, FlagGroups groups);
cli::CommandTree DescribeFlags(FlagGroups groups);

// Returns the words of a file for --options-file: one on each line, with # for comments, quotes, and \ to continue a line.
Result<std::vector<std::string>> ParseOptionsFile(std::string_view text);

// Replaces each --options-file and its path by the words of that file, which `read` returns.
Result<std::vector<std::string>> ExpandOptionsFiles(const std::vector<std::string>& words,
                                                    const std::function<Result<std::string>(const std::string&)>& read);

// Splits at `separator`, and trims the parts. An empty text has no parts.
std::vector<std::string> SplitList(const std::string& list, char separator = ',');

}  // namespace tusk::databases
