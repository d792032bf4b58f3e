#include "cluster/logs/page.h"

#include <algorithm>
#include <charconv>
#include <memory>

#include "cluster/logs/log_reader.h"
#include "mapreduce/client/job_access.h"
#include "mapreduce/client/page_refusal.h"

namespace tusk::cluster {
namespace {

constexpr size_t kMaxRecords = 5'000;

std::string Asked(const http::Request& request, const std::string& name) {
  const auto found = request.query.find(name);
  return found == request.query.end() ? std::string() : found->second;
}

int64_t AskedNumber(const http::Request& request, const std::string& name, int64_t otherwise) {
  const std::string text = Asked(request, name);
  int64_t number = otherwise;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

}  // namespace

void AddLogPage(http::HttpServer& server, const std::string& role, const config::Config& config) {
  const auto access = std::make_shared<mr::JobAccess>(config);
  server.Route("GET", "/log.json", [role, config, access](const http::Request& request) {
    const Status allowed = access->Check(request.user, "", "read the log of a daemon");
    if (!allowed.ok()) return mr::PageRefusal(allowed);
    const std::string file = OwnLogFile(role, config);
    if (file.empty()) {
      return http::Response::Error(404, "this daemon logs to no file; set log.directory, or read the journal of its machine");
    }
    LogQuery query;
    query.after_micros = AskedNumber(request, "after_us", 0);
    if (const std::string level = Asked(request, "level"); !level.empty()) query.level = level[0];
    query.request = Asked(request, "request");
    query.most = static_cast<size_t>(std::clamp<int64_t>(AskedNumber(request, "most", 1'000), 0, kMaxRecords));
    return http::Response::Json(ToJson(ReadLog(file, query)));
  });
}

}  // namespace tusk::cluster
