// tusk_sqlsubscriptions: the process of the SQL gateway that runs a job for each subscription. It ends when the gateway kills it,
// or after some time without subscriptions. With --request, it does one statement's work at the source instead.
#include <glog/logging.h>
#include <unistd.h>

#include <array>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <thread>

#include "common/base/try.h"
#include "common/config/config.h"
#include "common/security/use_security.h"
#include "dfs/protocol/settings.h"
#include "ingest/databases/capture/requests.h"
#include "ingest/databases/capture/supervisor.h"
#include "mapreduce/protocol/settings.h"
#include "sqlgateway/storage/remote/environment.h"
#include "sqlgateway/values/protocol/settings.h"
#include "sqlgateway/values/protocol/worker_link.h"

namespace tusk::databases::capture {
namespace {

constexpr std::chrono::milliseconds kSupervisionInterval{250};
constexpr std::chrono::seconds kExitWithoutSubscriptions{30};

Result<config::Config> LoadConfig() {
  config::Config::Sources sources;
  if (const char* const file = std::getenv("TUSK_CONF")) sources.file = file;
  sources.allow_unknown_sections = true;
  return security::LoadAndUse({dfs::kDfsSettings, mr::kMapReduceSettings, sql::kSqlSettings}, sources);
}

Result<std::vector<std::string>> Serve(const sql::remote::SubscriptionRequest& request) {
  TUSK_ASSIGN(const config::Config config, LoadConfig());
  return ServeRequest(request, config.Get(sql::kAllowedDatabases));
}

Status RunSubscriptions() {
  TUSK_ASSIGN(const config::Config config, LoadConfig());
  TUSK_ASSIGN(const dfs::ClientOptions client, dfs::ClientOptions::FromConfig(config));
  std::array<char, 256> host{};
  ::gethostname(host.data(), host.size() - 1);
  const char* const last_end = std::getenv(sql::link::kLastViewProcessEnd);
  Supervisor supervisor({client, config.Get(sql::kWarehouse), config.Get(sql::kAllowedDatabases),
                         std::string(host.data()) + " " + config.Get(sql::kGatewayAddress), last_end != nullptr ? last_end : ""});
  auto needed_at = std::chrono::steady_clock::now();
  for (std::string reported;; std::this_thread::sleep_for(kSupervisionInterval)) {
    const std::string error = supervisor.Supervise().message();
    if (!error.empty() && error != reported) LOG(WARNING) << "cannot look after the subscriptions: " << error;
    reported = error;
    if (supervisor.has_subscriptions() || !error.empty()) needed_at = std::chrono::steady_clock::now();
    if (std::chrono::steady_clock::now() - needed_at > kExitWithoutSubscriptions) return OkStatus();
  }
}

}  // namespace
}  // namespace tusk::databases::capture

int main(int argc, char** argv) {
  // The gateway's log takes the standard error of its processes.
  FLAGS_logtostderr = true;
  google::InitGoogleLogging(argv[0]);
  tusk::sql::remote::ForgetDatabaseEnvironment();
  if (argc == 2 && argv[1] == tusk::sql::remote::kSubscriptionRequestFlag)
    return tusk::sql::remote::ServeSubscriptionRequest(tusk::databases::capture::Serve);
  const tusk::Status status = argc == 1 ? tusk::databases::capture::RunSubscriptions()
                                        : tusk::InvalidArgument("only the SQL gateway starts this program");
  if (!status.ok()) std::fprintf(stderr, "tusk_sqlsubscriptions: %s\n", status.message().c_str());
  return status.ok() ? 0 : 1;
}
