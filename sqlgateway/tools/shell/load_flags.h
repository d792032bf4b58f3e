// The command line of `tusk load`, without what carries it out.
//
// Thread: main.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sqlgateway/tools/shell/flags.h"

namespace tusk::sql::shell {

// As its first argument, this makes the program tusk_sql act as `tusk load`.
inline constexpr char kLoadModeFlag[] = "--as-load";
inline constexpr char kLoadProgram[] = "tusk load";

struct LoadFlags {
  SqlFlags connection;
  std::string file;
  std::optional<std::string> schema;
  std::string table;
  std::vector<std::string> columns;
  // The names of columns, with the types that the user has chosen for them.
  std::vector<std::pair<std::string, std::string>> types;
  // These have the names of an external table's options.
  std::vector<std::pair<std::string, std::string>> options;
  bool keeps_headings = false, json = false;
};

// Returns an exit code if there is nothing more to do.
std::optional<int> ParseLoadFlags(std::vector<std::string> arguments, LoadFlags* flags);

// Returns the flags for the options that an error of the file readers asks for, separated by commas.
std::string FlagsAskedForBy(std::string_view message);

}  // namespace tusk::sql::shell
