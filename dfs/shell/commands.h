// `tusk dfs`, `dfsadmin`, `balancer`, `fsck`, `storagepolicies`, `ec`, `debug`, `lsSnapshottableDir`, `lsSnapshot`, `snapshotDiff`:
// Hadoop's verbs, outputs and exit codes.
//
// Each takes the words after its own name and answers the exit code (common/cli/command_line.h): 0 done, 1 failed (-test: no),
// 2 wrong command line, 3 the NameNode cannot be reached, 4 a check found something. Thread: main.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/config/config.h"

namespace tusk::dfs {

int RunDfs(std::vector<std::string> args, const config::Config& config);
int RunDfsAdmin(std::vector<std::string> args, const config::Config& config);
int RunBalancer(std::vector<std::string> args, const config::Config& config);
// `tusk config ORDER ...`; nothing: no order, but a question about this program's own configuration.
std::optional<int> RunSettings(std::vector<std::string> args, const config::Config& config);
int RunStoragePolicies(std::vector<std::string> args, const config::Config& config);
int RunErasureCoding(std::vector<std::string> args, const config::Config& config);
int RunDebug(std::vector<std::string> args, const config::Config& config);
int RunFsck(std::vector<std::string> args, const config::Config& config);
int RunSnapshots(std::string_view command, std::vector<std::string> args, const config::Config& config);

}  // namespace tusk::dfs
