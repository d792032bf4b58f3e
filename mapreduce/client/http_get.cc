#include "mapreduce/client/http_get.h"

#include "common/base/try.h"
#include "common/http/http_client.h"

namespace tusk::mr {

Result<std::string> HttpGet(const std::string& url) { return HttpGetWithin(url, http::ClientOptions().idle_timeout); }

Result<std::string> HttpGetWithin(const std::string& url, std::chrono::milliseconds patience) {
  TUSK_ASSIGN(const http::ServerAndTarget page, http::SplitHttpUrl(url));
  const http::ClientOptions options{.connect_timeout = patience, .idle_timeout = patience, .propagate_trace = true};
  TUSK_ASSIGN(http::ClientResponse answer, http::GetFromDaemon(page.server, page.target, options));
  if (answer.status == 404) return NotFound(answer.body.empty() ? url + " does not exist" : answer.body);
  if (answer.status == 403 || answer.status == 410) {
    if (answer.body.ends_with('\n')) answer.body.pop_back();
    return Status(answer.status == 403 ? Code::kPermissionDenied : Code::kAborted, answer.body);
  }
  if (answer.status != 200) return IoError(url + " answers with HTTP status " + std::to_string(answer.status));
  return std::move(answer.body);
}

}  // namespace tusk::mr
