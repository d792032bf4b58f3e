#include <glog/logging.h>

#include "common/base/try.h"
#include "common/cli/daemon.h"
#include "common/config/live_settings.h"
#include "common/metadata/marker.h"
#include "common/observe/daemon_settings.h"
#include "common/observe/logging.h"
#include "common/observe/settings.h"
#include "common/storage/private_files.h"
#include "dfs/command/commands.h"
#include "dfs/namenode/namenode.h"
#include "dfs/namenode/storage_folder.h"
#include "dfs/pages/pages.h"
#include "dfs/protocol/settings.h"
#include "dfs/webhdfs/gateway.h"

namespace tusk::dfs {

int RunNameNode(const config::Config& config) {
  observe::InitLogging({.component = "namenode",
                        .node = "namenode",
                        .directory = config.Get(observe::kLogDirectory),
                        .json = config.Get(observe::kLogFormat) == "json",
                        .verbose = true});
  observe::SetLogLevel(static_cast<int>(config.Get(observe::kLogLevel)));
  storage::NarrowUmask();
  return cli::RunDaemon("tusk namenode", [&]() -> Result<std::function<void()>> {
    std::shared_ptr<webhdfs::Gateway> gateway;
    const auto add_pages = [&](http::HttpServer& server, const config::LiveSettings& settings) {
      webhdfs::Gateway::Options options = webhdfs::Gateway::OptionsFrom(config);
      options.trash_interval = [&settings] { return settings.Now().Get(kTrashInterval); };
      gateway = std::make_shared<webhdfs::Gateway>(std::move(options));
      gateway->AddRoutes(server);
      AddPages(server);
    };
    const std::string directory = config.Get(kNameNodeDir);
    TUSK_ASSIGN(const auto found, namenode::StorageFolder::Inspect(storage::Disk::Posix(), directory));
    TUSK_ASSIGN(auto marker, metadata::DirectoryMarker::Open(storage::Disk::Posix(), metadata::kNameNodeRole, directory));
    NameNode::Options options{.more_pages = add_pages, .reserve_bytes = config.Get(observe::kMetadataReserve)};
    options.may_start_empty = marker.Check(found);
    options.cancelled = cli::IsAskedToStop;
    // With peers, a directory that was lost is filled from them.
    if (found || config.Get(kNameNodeAddress).find(',') == std::string::npos) TUSK_TRY(options.may_start_empty);
    TUSK_TRY(storage::MakePrivateDirectory(directory, {.closed = {"audit.log*", "group", "identity", "image", "issued_tokens",
                                                                  "live.toml", "lock", "log", "state", "state.*", "tokens"}}));
    TUSK_ASSIGN(std::shared_ptr<NameNode> namenode, NameNode::StartWith(config, options));
    marker.Record(namenode->cluster_id());
    return std::function<void()>([namenode, gateway] {
      // systemd waits 90 s for a service to end.
      constexpr std::chrono::seconds kTransferPatience{60};
      const bool finished = gateway->FinishTransfers(kTransferPatience);
      LOG_IF(WARNING, !finished) << "breaks off WebHDFS transfers that have not ended within " << kTransferPatience.count()
                                 << " s";
      namenode->Stop();
    });
  });
}

}  // namespace tusk::dfs
