// The command line of `tusk hive`, which is also that of Hive's programs hive and beeline.
//
// Thread: main.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/base/status.h"
#include "sqlgateway/tools/shell/flags.h"
#include "sqlgateway/tools/shell/hive_output.h"

namespace tusk::sql::shell {

// `tusk hive` starts tusk_sql with this before its arguments.
inline constexpr char kHiveModeFlag[] = "--hive";
// As the first argument of `tusk hive`, this selects beeline's options and its output.
inline constexpr char kBeelineFlag[] = "--beeline";

struct HiveFlags {
  // Only its target and its configuration are used.
  SqlFlags connection{};
  bool is_beeline = false, silent = false, verbose = false, force = false;
  std::vector<std::string> statements{}, init_files{};
  std::string file{}, database{}, password_file{};
  // Each is NAME=VALUE.
  std::vector<std::string> variables{}, settings{};
  HiveDisplay display{};
  // These are for --import.
  std::string metastore{}, metastore_principal{};
  std::vector<std::string> location_map{};
  bool keeps_managed = false;
};

// Returns the exit code if the program should end, as ParseSqlFlags does.
std::optional<int> ParseHiveFlags(std::vector<std::string> arguments, HiveFlags* flags);

// Takes the database, the user, the settings and the variables from a JDBC URL. Only jdbc:postgresql: also names the gateway.
Status ApplyJdbcUrl(const std::string& url, HiveFlags* flags);

}  // namespace tusk::sql::shell
