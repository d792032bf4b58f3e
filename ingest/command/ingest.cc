#include "ingest/command/ingest.h"

#include <iostream>

#include "common/base/json_writer.h"
#include "common/base/try.h"
#include "common/cli/daemon.h"
#include "common/cli/exit_code.h"
#include "common/observe/logging.h"
#include "common/observe/settings.h"
#include "ingest/write_api/retry.h"
#include "ingest/write_api/server.h"
#include "sqlgateway/values/protocol/settings.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql {
namespace {

int ServeIngest(const config::Config& config) {
  observe::InitLogging({.component = "ingest",
                        .node = "ingest",
                        .directory = config.Get(observe::kLogDirectory),
                        .json = config.Get(observe::kLogFormat) == "json",
                        .verbose = true});
  observe::SetLogLevel(static_cast<int>(config.Get(observe::kLogLevel)));
  std::unique_ptr<ingest::Server> server;
  return cli::RunDaemon("tusk ingest", [&]() -> Result<std::function<void()>> {
    TUSK_ASSIGN(server, ingest::Server::Start(config));
    return std::function<void()>([&server] { server.reset(); });
  });
}

Status Retry(const IngestFlags& flags, const config::Config& config) {
  TUSK_ASSIGN(const dfs::ClientOptions options, dfs::ClientOptions::FromConfig(config));
  TUSK_ASSIGN(const auto files, dfs::FileSystem::Connect(options));
  ingest::EnginePool engines(config.Get(kWarehouse));
  TUSK_ASSIGN(const ingest::Retried retried, ingest::RetryDeadLetters(engines, files, flags.table));
  if (flags.json) {
    std::cout << JsonObject([&](JsonWriter& json) { json.Add("rows", retried.rows, "left", retried.left); }) << '\n';
  } else {
    std::cout << "rows added to " << flags.table << ": " << retried.rows << "; dead letters left: " << retried.left << '\n';
  }
  return OkStatus();
}

}  // namespace

int RunIngest(const IngestFlags& flags, const config::Config& config) {
  if (flags.verb == IngestFlags::Verb::kServe) return ServeIngest(config);
  if (flags.verb == IngestFlags::Verb::kLoad) return RunIngestLoad(flags, config);
  const Status retried = ToPlainStatus(Retry(flags, config));
  return retried.ok() ? cli::kExitOk : cli::Fail("tusk ingest retry", retried);
}

}  // namespace tusk::sql
