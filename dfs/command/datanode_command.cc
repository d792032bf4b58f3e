#include <signal.h>
#include <unistd.h>

#include "common/base/try.h"
#include "common/cli/daemon.h"
#include "common/observe/logging.h"
#include "common/observe/settings.h"
#include "common/storage/private_files.h"
#include "dfs/command/commands.h"
#include "dfs/datanode/datanode.h"
#include "dfs/protocol/settings.h"

namespace tusk::dfs {

int RunDataNode(const config::Config& config) {
  observe::InitLogging({.component = "datanode",
                        .node = config.Get(kNodeName),
                        .directory = config.Get(observe::kLogDirectory),
                        .json = config.Get(observe::kLogFormat) == "json",
                        .verbose = true});
  observe::SetLogLevel(static_cast<int>(config.Get(observe::kLogLevel)));
  storage::NarrowUmask();
  return cli::RunDaemon("tusk datanode", [&]() -> Result<std::function<void()>> {
    // As a signal from outside would: RunDaemon waits for one.
    TUSK_ASSIGN(std::shared_ptr<DataNode> datanode, DataNode::Start(config, [] { ::kill(::getpid(), SIGTERM); }));
    return std::function<void()>([datanode] { datanode->Stop(); });
  });
}

}  // namespace tusk::dfs
