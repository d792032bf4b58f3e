#include "common/base/try.h"
#include "common/cli/daemon.h"
#include "common/metadata/directory.h"
#include "common/metadata/marker.h"
#include "common/observe/daemon_settings.h"
#include "common/observe/logging.h"
#include "common/observe/settings.h"
#include "common/storage/private_files.h"
#include "coordination/command/commands.h"
#include "coordination/protocol/settings.h"
#include "coordination/server/coordinator.h"

namespace tusk::coordination {

int RunCoordinator(const config::Config& config) {
  observe::InitLogging({.component = "coordinator",
                        .node = "coordinator",
                        .directory = config.Get(observe::kLogDirectory),
                        .json = config.Get(observe::kLogFormat) == "json",
                        .verbose = true});
  observe::SetLogLevel(static_cast<int>(config.Get(observe::kLogLevel)));
  storage::NarrowUmask();
  return cli::RunDaemon("tusk coordinator", [&]() -> Result<std::function<void()>> {
    std::shared_ptr<metadata::DirectoryMarker> marker;
    if (const std::string directory = config.Get(kCoordinatorDir); !directory.empty()) {
      TUSK_ASSIGN(auto opened, metadata::DirectoryMarker::Open(storage::Disk::Posix(), metadata::kCoordinatorRole, directory));
      marker = std::make_shared<metadata::DirectoryMarker>(std::move(opened));
      TUSK_TRY(metadata::CheckDirectory(storage::Disk::Posix(), metadata::kCoordinatorRole, directory));
      TUSK_TRY(storage::MakePrivateDirectory(
          directory, {.closed = {"damaged", "identity", "lock", "log", "repair", "restored", "snapshots", "wrong-state"}}));
    }
    TUSK_ASSIGN(std::shared_ptr<Coordinator> coordinator,
                Coordinator::Start(config, marker, config.Get(observe::kMetadataReserve)));
    return std::function<void()>([coordinator] { coordinator->Stop(); });
  });
}

}  // namespace tusk::coordination
