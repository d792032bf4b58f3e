// Runs a Python program whose only sinks are print() and execute_and_collect(): in this process, without a log, until its sources
// end or the first error. It needs a cluster only for sources in the DFS.
//
// Thread: main.
#pragma once

#include <string>
#include <vector>

namespace tusk::python {

// `words` are --program=DIRECTORY, --parallelism=N and optionally --collect-descriptor=N and --reads-dfs=true. Returns the exit code.
int RunInMemory(const std::vector<std::string>& words);

}  // namespace tusk::python
