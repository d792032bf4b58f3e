#include "common/http/client_message.h"
#include "common/http/common_pages.h"
#include "common/http/http_server.h"
#include "common/http/page_files.h"
#include "common/http/status_page.h"
#include "common/http/user_status.h"
#include "common/net/tls_reload.h"
#include "common/observe/draining.h"
#include "common/observe/metrics.h"
#include "common/observe/process_metrics.h"

namespace tusk::http {
namespace {

Response Text(std::string body, int status = 200) {
  Response response;
  response.status = status;
  response.body = std::move(body);
  return response;
}

Response Uncached(Response response) {
  response.headers["Cache-Control"] = "no-store";
  return response;
}

std::string CertificateMetricsText() {
  observe::Metrics metrics;
  const net::CertificateExpiry expiry = net::EarliestCertificateExpiry();
  for (const auto& [kind, seconds] : {std::pair{"daemon", expiry.certificate_s}, std::pair{"authority", expiry.authority_s}}) {
    if (!seconds) continue;
    metrics
        .Gauge("tusk_certificate_expiry_timestamp_seconds", "When the first certificate of this kind in use expires, since 1970.",
               {{"certificate", kind}})
        .Set(static_cast<double>(*seconds));
  }
  return metrics.Text();
}

Status Readiness(const std::function<Status()>& ready) {
  if (observe::IsDraining()) return Unavailable("it was told to stop, and serves only until load balancers have noticed");
  return ready ? ready() : Status();
}

}  // namespace

void AddDaemonPages(HttpServer& server, DaemonPages pages) {
  auto for_all = [status_json = pages.status_json](const std::string&) {
    return status_json ? status_json() : std::string("{}");
  };
  AddDaemonPagesForUsers(server, std::move(pages), std::move(for_all));
}

void AddDaemonPagesForUsers(HttpServer& server, DaemonPages pages,
                            std::function<std::string(const std::string& user)> status_json) {
  AddPageFiles(server, SharedPageFiles());
  AddCommonPages(server);
  server.Route("GET", "/metrics", [metrics = pages.metrics](const Request&) {
    Response response =
        Text((metrics == nullptr ? std::string() : metrics->Text()) + observe::ProcessMetricsText() + CertificateMetricsText());
    response.content_type = "text/plain; version=0.0.4; charset=utf-8";
    return Uncached(std::move(response));
  });
  server.Route("GET", "/healthz", [](const Request&) { return Uncached(Text("ok\n")); });
  server.Route("GET", "/readyz", [ready = pages.ready](const Request&) {
    const Status status = Readiness(ready);
    if (status.ok()) return Uncached(Text("ready\n"));
    Response response = Text("not ready: " + status.message() + "\n", 503);
    response.headers[kReasonHeader] = std::to_string(static_cast<int>(status.reason()));
    return Uncached(std::move(response));
  });
  server.Route("GET", "/status.json",
               [status_json](const Request& request) { return Uncached(Response::Json(status_json(request.user))); });
  server.Route("GET", "/", [title = pages.title, ready = pages.ready, status_json](const Request& request) {
    if (request.path != "/") return Response::Error(404, "there is no page " + request.path + "; / lists what this server has");
    Response response = Text(StatusPage(title, Readiness(ready), status_json(request.user)));
    response.content_type = "text/html; charset=utf-8";
    Protect(response);
    return Uncached(std::move(response));
  });
}

}  // namespace tusk::http
