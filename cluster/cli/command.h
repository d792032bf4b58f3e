// What a command of the `tusk` binary is, and what all of them share. Thread: main.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "common/config/config.h"

namespace tusk::cluster {

using Arguments = std::vector<std::string>;

struct Command {
  std::string name;
  std::string help;
  // Of a daemon or tool that needs the configuration; null for those that do not.
  std::function<int(const Arguments&, const config::Config&)> run;
  bool daemon = false;
  std::string example = {};            // of a daemon: its settings in the example of --help
  bool works_without_cluster = false;  // even if this process cannot prove who it is
  // The heading under which `tusk --help` lists the command.
  std::string task = {};
};

config::Config::Schema AllSettings();

// A daemon takes only --conf and --set, which TakeGenericOptions has taken unless something unknown came before them.
// An exit code if it shall not start.
std::optional<int> ParseDaemon(const Command& command, const Arguments& arguments);

}  // namespace tusk::cluster
