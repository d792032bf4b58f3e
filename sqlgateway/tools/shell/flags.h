// The command line of `tusk sql`, without what carries it out. Thread: main.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace tusk::sql::shell {

// Where to, and as whom. Empty: what psql's variables (PGHOST ...) say, else the cluster's configuration and the login name.
struct Target {
  std::string host = {}, port = {}, user = {};
  std::string database = {};  // or "host=... dbname=..." or "postgresql://..."
  std::string address = {};   // HOST:PORT of the configuration
  std::string token = {};     // the password at that address, and at no other
  bool ask_password = false;
  std::string password = {};
  bool requires_tls = false;
  std::optional<uint16_t> umask = {};  // This is dfs.umask of the configuration.
};

struct SqlFlags {
  std::vector<std::string> sets, settings, orders;
  std::string conf, output, separator = "|", positional_user;
  Target target;
  bool csv = false, json = false, tuples_only = false, expanded = false, unaligned = false, quiet = false, keep_going = false,
       list = false, no_file = false;
};

// nullopt: go on; else the exit code (common/cli/command_line.h).
std::optional<int> ParseSqlFlags(std::vector<std::string> arguments, SqlFlags* flags);

}  // namespace tusk::sql::shell
