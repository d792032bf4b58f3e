// The command line of `tusk pig`, which is that of Apache Pig.
//
// Thread: main.
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace tusk::sql::pig {

inline constexpr char kPigProgram[] = "tusk pig";

// These are Pig's exit codes.
enum PigExit : int {
  kPigSucceeded = 0,
  kPigJobFailed = 2,
  kPigSomeJobsFailed = 3,
  kPigWrongArguments = 4,
  kPigIoFailed = 5,
  kPigScriptRefused = 6,
  kPigUnknownFlag = 7,
};

struct PigFlags {
  std::string file{};
  std::optional<std::string> statements{};
  std::optional<bool> is_local{};
  bool check = false, dry_run = false;
  std::vector<std::string> parameters{}, parameter_files{};
  // These come from -D as NAME=VALUE, and from -P.
  std::vector<std::string> properties{}, property_files{};
  std::string conf{};
  std::vector<std::string> settings{};
};

// Returns the exit code if the program is done, because it has printed its help or an error.
std::optional<int> ParsePigFlags(std::vector<std::string> arguments, PigFlags* flags);

}  // namespace tusk::sql::pig
