// The route to the rows of sorted tables. The tablet servers apply the user's permissions.
#include <chrono>
#include <memory>
#include <semaphore>

#include "cluster/console/operations/json_route.h"
#include "cluster/console/operations/operation_routes.h"
#include "cluster/console/operations/row_browser.h"
#include "common/base/try.h"

namespace tusk::console {
namespace {

// Each scan holds a whole row, which may have 256 MiB.
constexpr int kMaxConcurrentScans = 4;
constexpr std::chrono::seconds kScanTimeout{15};

Result<std::string> ScanAsUser(const config::Config& config, const RowQuery& query, const Caller& caller) {
  TUSK_ASSIGN(auto options, tablets::ClientOptions::FromConfig(config, caller.is_daemon ? "" : caller.user));
  options.timeout = kScanTimeout;
  if (!caller.is_daemon) {
    options.credentials.signing_key.reset();
    options.credentials.token = caller.token;
  }
  TUSK_ASSIGN(const auto client, tablets::Client::Connect(options));
  return RowPageJson(query, *client.Scan(query.table, query.scan));
}

}  // namespace

void AddRowRoutes(Routes& routes, const config::Config& config, DaemonDirectory& directory) {
  const auto slots = std::make_shared<std::counting_semaphore<>>(kMaxConcurrentScans);
  const auto scan = [&, slots](const http::Request& request, const Caller& caller) -> Result<std::string> {
    TUSK_ASSIGN(const RowQuery query, ParseRowQuery(request));
    TUSK_TRY(RequireService(directory, "tabletserver"));
    if (!slots->try_acquire_for(kScanTimeout)) return Unavailable("the console is busy with other scans; try again");
    Result<std::string> page = ScanAsUser(config, query, caller);
    slots->release();
    return page;
  };
  AddJsonRoute(routes, "GET", "/api/sorted-tables/rows", scan);
}

}  // namespace tusk::console
