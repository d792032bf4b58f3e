// The command line of a program with streams: submits it to the cluster, or runs it in this process.
//
// Exit codes: common/cli/command_line.h.
// Thread: main.
#pragma once

#include <string>
#include <vector>

#include "mapreduce/datastream/main.h"

namespace tusk::stream {

int RunStreamClient(const Define& define, const mr::UsageText& usage, const MoreSettings& more, const std::string& program,
                    std::vector<std::string> arguments);

}  // namespace tusk::stream
