#include "cluster/cli/console_link.h"

#include "cluster/console/protocol/settings.h"
#include "common/http/page_files.h"
#include "common/http/url.h"
#include "common/net/wire_security.h"

namespace tusk::cluster {

void AddConsoleLink(http::HttpServer& server, const config::Config& config) {
  const auto address = net::ParseEndpoint(config.Get(console::kConsoleAddress), console::kConsolePort);
  if (!address.ok() || address->host.empty() || address->host == "0.0.0.0") return;
  const std::string scheme = net::WireSecurity::InUse() != nullptr ? "https://" : "http://";
  std::string script = "export const consoleAddress = \"" + scheme + http::PercentEncode(address->ToString(), ":") + "/\";\n";
  server.Route("GET", "/assets/console_address.js", [script = std::move(script)](const http::Request& request) {
    return http::ServePageFile(request, {"console_address.js", script});
  });
}

}  // namespace tusk::cluster
