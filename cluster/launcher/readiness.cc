#include "cluster/launcher/readiness.h"

#include <array>
#include <charconv>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "common/net/socket.h"

namespace tusk::cluster {
namespace {

constexpr size_t kMaxAnswerBytes = 16u << 20;
constexpr int kTemporaryRedirect = 307;

Result<HttpAnswer> AskPage(const net::Endpoint& server, const std::string& path, std::chrono::milliseconds timeout,
                           bool secured) {
  const std::string what = "http://" + server.ToString() + path;
  const TimePoint end = Clock::System().Now() + timeout;
  const auto left = [&] { return std::chrono::ceil<std::chrono::milliseconds>(end - Clock::System().Now()); };
  TUSK_ASSIGN(net::Socket socket, net::Socket::Connect(server, timeout, {.foreign = !secured}));
  TUSK_TRY(socket.SetTimeout(std::max(left(), std::chrono::milliseconds(1))));
  const std::string request = "GET " + path + " HTTP/1.1\r\nHost: " + server.ToString() + "\r\nConnection: close\r\n\r\n";
  TUSK_TRY(socket.WriteFully(std::as_bytes(std::span(request))));
  std::string answer;
  std::array<std::byte, 16384> buffer;
  while (answer.size() < kMaxAnswerBytes) {
    if (left().count() <= 0)
      return DeadlineExceeded("no whole answer from " + what + " within " + std::to_string(timeout.count()) + " ms");
    TUSK_TRY(socket.SetTimeout(left()));
    TUSK_ASSIGN(const size_t got, socket.ReadSome(buffer));
    if (got == 0) break;
    answer.append(reinterpret_cast<const char*>(buffer.data()), got);
  }
  const auto body = answer.find("\r\n\r\n");
  if (body == std::string::npos || !answer.starts_with("HTTP/1.") || answer.size() < 12) {
    return Unavailable("no HTTP answer from " + what);
  }
  HttpAnswer result;
  std::from_chars(answer.data() + 9, answer.data() + 12, result.status);
  result.body = answer.substr(body + 4);
  return result;
}

}  // namespace

// A secured daemon sends everybody to https; there this process proves who it is.
Result<HttpAnswer> HttpAsk(const net::Endpoint& server, const std::string& path, std::chrono::milliseconds timeout) {
  TUSK_ASSIGN(HttpAnswer answer, AskPage(server, path, timeout, false));
  if (answer.status == kTemporaryRedirect) return AskPage(server, path, timeout, true);
  return answer;
}

Result<std::string> HttpGet(const net::Endpoint& server, const std::string& path, std::chrono::milliseconds timeout) {
  TUSK_ASSIGN(HttpAnswer answer, HttpAsk(server, path, timeout));
  if (answer.status != 200) return Unavailable(std::move(answer.body));
  return std::move(answer.body);
}

Status CheckPortFree(const net::Endpoint& endpoint) { return net::Listener::Listen(endpoint).status(); }

}  // namespace tusk::cluster
