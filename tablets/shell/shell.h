// `tusk tablets`: sorted tables from the command line, with the verbs of HBase's shell. `tusk` knows the flags, for its help.
// The verbs run in tusk_tablets, as clients of Bigtable's API.
//
// Thread: main.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/config/config.h"

namespace tusk::tablets {

// Rows, qualifiers and values are bytes here. On the command line, \xNN stands for a byte.
struct ShellFlags {
  std::string verb, table, row, value;
  // Each is FAMILY:QUALIFIER, or a family alone.
  std::vector<std::string> columns;
  std::vector<std::string> splits;
  std::string user, permission;
  std::string start, stop, prefix;
  int32_t versions = 1;
  int64_t ttl_seconds = 0, limit = 0, amount = 1, timestamp_us = -1;
  bool reversed = false, deletes_families = false, json = false;
  // Whether `alter` was given these.
  bool has_versions = false, has_ttl = false;
};

// Returns an exit code if there is nothing more to do.
std::optional<int> ParseShellFlags(const std::vector<std::string>& arguments, ShellFlags* flags);
// Returns the exit code.
int RunTabletShell(const ShellFlags& flags, const config::Config& config);

}  // namespace tusk::tablets
