// The options every command of `tusk` takes before its verb, which are Hadoop's generic options: where the configuration is and
// what overrides it.
//
//   tusk dfs --conf F --set dfs.replication=2 -ls /        Tusk's own form: names of settings, each of which must exist
//   tusk dfs -Ddfs.blocksize=1m -fs hdfs://h:8020 -put ...  Hadoop's: its names too (dfs/protocol/hadoop_settings.h), -conf, -jt
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "common/cli/command_tree.h"
#include "dfs/protocol/properties.h"

namespace tusk::cluster {

using dfs::NamedTexts;

struct GenericOptions {
  std::string config_file;                // of --conf, else TUSK_CONF, else empty
  std::vector<std::string> hadoop_files;  // of -conf, those whose names end in .xml
  NamedTexts settings;                    // of --set
  NamedTexts properties;                  // of -D, -fs and -jt
  std::vector<std::string> rest;          // the command's own arguments
};

// Takes the generic options at the front of `arguments`; stops at the first other word.
Result<GenericOptions> TakeGenericOptions(const std::vector<std::string>& arguments, const char* tusk_conf);

// Whether generic options may also follow the command's name. The other commands have flags of their own there, such as -D.
bool TakesGenericOptions(std::string_view command);

bool IsConfFlag(std::string_view word);
// Removes --conf FILE from anywhere among the command's own arguments, unless they claim it, and returns the last such file.
Result<std::optional<std::string>> TakeConfFlag(const cli::CommandTree& command, std::vector<std::string>* arguments);

}  // namespace tusk::cluster
