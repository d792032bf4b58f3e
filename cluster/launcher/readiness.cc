#include "cluster/launcher/readiness.h"

#include "common/base/released_wording.h"
#include "common/base/try.h"
#include "common/http/http_client.h"
#include "common/net/socket.h"

namespace tusk::cluster {

Result<http::ClientResponse> HttpAsk(const net::Endpoint& server, const std::string& path, std::chrono::milliseconds timeout) {
  const http::ClientOptions options{
      .connect_timeout = timeout, .idle_timeout = timeout, .total_timeout = timeout, .max_body_bytes = 16 << 20};
  auto answer = http::GetFromDaemon(server, path, options);
  if (answer.status().code() == Code::kCorruption) return Unavailable("no HTTP answer from http://" + server.ToString() + path);
  return answer;
}

Result<std::string> HttpGet(const net::Endpoint& server, const std::string& path, std::chrono::milliseconds timeout) {
  TUSK_ASSIGN(http::ClientResponse answer, HttpAsk(server, path, timeout));
  if (answer.status == 200) return std::move(answer.body);
  // Only the reasons of safe mode matter here.
  const Reason reason = answer.reason ? *answer.reason : StatusOfReleasedWording(Code::kSafeMode, answer.body).reason();
  return Status(Code::kUnavailable, reason, std::move(answer.body));
}

bool HasStarted(const Result<std::string>& readiness) {
  return readiness.ok() || readiness.status().reason() == Reason::kEnteredByOperator;
}

Status CheckPortFree(const net::Endpoint& endpoint) { return net::Listener::Listen(endpoint).status(); }

}  // namespace tusk::cluster
