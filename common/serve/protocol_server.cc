#include "common/serve/protocol_server.h"

#include <glog/logging.h>
#include <netinet/tcp.h>
#include <openssl/ssl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <boost/asio/steady_timer.hpp>

#include "common/base/try.h"
#include "common/net/admission.h"
#include "common/net/socket_address.h"
#include "common/runtime/loop_thread.h"
#include "common/serve/protocol_connection.h"

namespace tusk::serve {
namespace {

int SelectHttp2(SSL*, const unsigned char** out, unsigned char* length, const unsigned char* offered, unsigned offered_bytes,
                void*) {
  static constexpr unsigned char kHttp2[] = {2, 'h', '2'};
  unsigned char* selected = nullptr;
  const int found = SSL_select_next_proto(&selected, length, kHttp2, sizeof kHttp2, offered, offered_bytes);
  *out = selected;
  return found == OPENSSL_NPN_NEGOTIATED ? SSL_TLSEXT_ERR_OK : SSL_TLSEXT_ERR_ALERT_FATAL;
}

std::shared_ptr<net::TlsStream> BeginHttp2Tls(const std::shared_ptr<const net::TlsContext>& context, int fd) {
  if (context == nullptr) return nullptr;
  auto stream = std::make_shared<net::TlsStream>(context, fd);
  // Each new certificate comes with a new context, which no other connection uses yet.
  if (SSL_CTX* const current = SSL_get_SSL_CTX(stream->get()); SSL_CTX_get_ex_data(current, 0) == nullptr) {
    SSL_CTX_set_alpn_select_cb(current, SelectHttp2, nullptr);
    SSL_CTX_set_ex_data(current, 0, current);
  }
  return stream;
}

// Keepalives end a connection whose client's machine has gone.
void SetClientSocketOptions(int fd) {
  const int on = 1, idle_seconds = 60;
  ::setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  ::setsockopt(fd, SOL_SOCKET, SO_KEEPALIVE, &on, sizeof on);
  ::setsockopt(fd, IPPROTO_TCP, TCP_KEEPIDLE, &idle_seconds, sizeof idle_seconds);
}

}  // namespace

struct ProtocolServer::Loop {
  void Add(std::shared_ptr<ProtocolConnection> connection) {
    connections.push_back(std::move(connection));
    if (!std::exchange(is_ticking, true)) Tick();
  }

  // Returns how many connections are open.
  size_t ForEach(const std::function<void(ProtocolConnection&)>& visit) {
    std::erase_if(connections, [](const auto& connection) { return connection->protocol() == nullptr; });
    for (const auto& connection : connections) visit(*connection);
    return connections.size();
  }

  void Tick() {
    const TimePoint now = Clock::System().Now();
    is_ticking = ForEach([now](ProtocolConnection& connection) { connection.Tick(now); }) > 0;
    if (!is_ticking) return;
    timer.expires_after(std::chrono::seconds(1));
    timer.async_wait([this](const auto& error) {
      if (!error) Tick();
    });
  }

  LoopThread thread{"calls"};
  asio::steady_timer timer{thread.context()};
  std::vector<std::shared_ptr<ProtocolConnection>> connections;
  bool is_ticking = false;
};

// It belongs to the first loop.
struct ProtocolServer::Listener {
  Listener(asio::io_context& loop, int fd, Port served) : port(std::move(served)), socket(loop, fd), pause(loop) {}

  const Port port;
  asio::posix::stream_descriptor socket;
  asio::steady_timer pause;
};

ProtocolServer::ProtocolServer(size_t max_bytes, size_t max_threads) : resources_(max_bytes, max_threads) {
  loops_.resize(std::max(1U, std::thread::hardware_concurrency()));
  for (auto& loop : loops_) loop = std::make_unique<Loop>();
}

ProtocolServer::~ProtocolServer() {
  Stop({});
  for (const auto& loop : loops_) loop->thread.Stop();
}

Status ProtocolServer::Listen(Port port) {
  TUSK_ASSIGN(const net::ListeningSocket socket, net::OpenListeningSocket(port.endpoint, SOMAXCONN, port.rules));
  LoopThread& first = loops_.front()->thread;
  first.CallBlocking(
      [&] { AwaitClient(*listeners_.emplace_back(std::make_unique<Listener>(first.context(), socket.fd, std::move(port)))); });
  return OkStatus();
}

void ProtocolServer::AwaitClient(Listener& listener) {
  listener.socket.async_wait(asio::posix::stream_descriptor::wait_read, [this, &listener](const auto& error) {
    if (!error && listener.socket.is_open()) Accept(listener);
  });
}

void ProtocolServer::Accept(Listener& listener) {
  sockaddr_in peer{};
  socklen_t length = sizeof peer;
  const int fd =
      ::accept4(listener.socket.native_handle(), reinterpret_cast<sockaddr*>(&peer), &length, SOCK_NONBLOCK | SOCK_CLOEXEC);
  if (fd < 0 && errno != EAGAIN && errno != ECONNABORTED) {
    PLOG_EVERY_N(WARNING, 100) << "cannot accept a connection at " << listener.port.endpoint.ToString();
    listener.pause.expires_after(std::chrono::milliseconds(100));
    return listener.pause.async_wait([this, &listener](const auto&) { AwaitClient(listener); });
  }
  AwaitClient(listener);
  if (fd < 0) return;
  if (!net::AdmitOrRefuse(fd, listener.port.rules)) return static_cast<void>(::close(fd));
  SetClientSocketOptions(fd);
  Loop& loop = *loops_[next_loop_++ % loops_.size()];
  loop.thread.Post([this, &loop, &listener, fd, address = net::ToText(peer), tls = BeginHttp2Tls(listener.port.http2_tls, fd)] {
    const auto connection = std::make_shared<ProtocolConnection>(loop.thread.context(), fd, tls);
    const auto wake = [weak = std::weak_ptr(connection)] {
      if (const auto open = weak.lock()) open->Wake();
    };
    connection->Start(listener.port.open({loop.thread.context(), resources_, address.substr(0, address.rfind(':')), wake}));
    loop.Add(connection);
  });
}

void ProtocolServer::Stop(Duration patience) {
  constexpr std::chrono::milliseconds kPause{5};
  loops_.front()->thread.CallBlocking([this] {
    for (const auto& listener : listeners_) listener->socket.close();
  });
  const auto for_each = [this](const std::function<void(ProtocolConnection&)>& visit) {
    size_t open = 0;
    for (const auto& loop : loops_) open += loop->thread.CallBlocking([&] { return loop->ForEach(visit); });
    return open;
  };
  const TimePoint deadline = Clock::System().Now() + patience;
  for_each([](ProtocolConnection& connection) { connection.protocol()->Drain(); });
  while (Clock::System().Now() < deadline && for_each([](ProtocolConnection&) {}) > 0) std::this_thread::sleep_for(kPause);
  for_each(&ProtocolConnection::Close);
  while (resources_.running_tasks() > 0) std::this_thread::sleep_for(kPause);
}

}  // namespace tusk::serve
