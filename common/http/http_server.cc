#include "common/http/http_server.h"

#include <glog/logging.h>
#include <pthread.h>

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/thread_pool.hpp>

#include <algorithm>
#include <deque>
#include <future>
#include <optional>
#include <thread>

#include "common/base/try.h"
#include "common/http/session.h"
#include "common/net/admission.h"
#include "common/net/socket_address.h"
#include "common/net/wire_security.h"

namespace tusk::http {
namespace {

namespace asio = boost::asio;
using boost::system::error_code;
using Tcp = asio::ip::tcp;

constexpr auto kAcceptRetry = std::chrono::milliseconds(100);
constexpr int kBacklog = 128;
constexpr size_t kMaxStrangerSessions = 32;

}  // namespace

Response Response::Json(std::string body, int status) {
  Response response;
  response.status = status;
  response.content_type = "application/json";
  response.body = std::move(body);
  return response;
}

Response Response::Error(int status, std::string sentence) {
  Response response;
  response.status = status;
  response.body = std::move(sentence) + "\n";
  return response;
}

struct HttpServer::Impl {
  explicit Impl(Options options) {
    shared.options = std::move(options);
    shared.names_setting = net::kHostNamesName;
  }

  void Accept() {
    acceptor.async_accept([this](error_code error, Tcp::socket socket) {
      if (shared.stopping) return;
      if (error) {
        // Out of file descriptors, mostly: trying again at once would spin.
        LOG_EVERY_N(WARNING, 100) << shared.options.name << ": cannot accept a connection: " << error.message();
        retry.expires_after(kAcceptRetry);
        retry.async_wait([this](error_code cancelled) {
          if (!cancelled && !shared.stopping) Accept();
        });
        return;
      }
      Status admitted = rules.authenticates ? OkStatus() : net::CheckPeer(socket.native_handle());
      admitted.ok() ? Admit(std::move(socket)) : AdmitStranger(std::move(socket), std::move(admitted));
      Accept();
    });
  }

  // At the limit the connection that has been idle longest makes room; if all are busy, the new one is closed.
  // However many are busy, there is room for some more, so that other users can be heard.
  void Admit(Tcp::socket socket) {
    std::erase_if(sessions, [](const std::weak_ptr<Session>& session) { return session.expired(); });
    const size_t limit = shared.options.max_connections;
    if (sessions.size() >= std::max(limit, shared.requests->held() + FairShare::ReserveOf(limit))) {
      std::shared_ptr<Session> idlest;
      for (const auto& weak : sessions) {
        const auto session = weak.lock();
        if (session == nullptr || !session->waiting_since()) continue;
        if (idlest == nullptr || *session->waiting_since() < *idlest->waiting_since()) idlest = session;
      }
      if (idlest == nullptr) return;
      idlest->Close();
      std::erase_if(sessions, [&](const std::weak_ptr<Session>& session) { return session.lock() == idlest; });
    }
    auto session = std::make_shared<Session>(std::move(socket), shared, OkStatus());
    sessions.push_back(session);
    session->Begin();
  }

  // Strangers may ask for the pages that are open to all. They displace only each other, the oldest first.
  void AdmitStranger(Tcp::socket socket, Status why) {
    std::erase_if(strangers, [](const std::weak_ptr<Session>& session) { return session.expired(); });
    if (strangers.size() >= kMaxStrangerSessions) {
      const auto oldest = strangers.front().lock();
      if (oldest != nullptr) oldest->Close();
      strangers.pop_front();
    }
    auto session = std::make_shared<Session>(std::move(socket), shared, std::move(why));
    strangers.push_back(session);
    session->Begin();
  }

  Shared shared;
  net::PortRules rules;
  asio::io_context io{1};
  asio::executor_work_guard<asio::io_context::executor_type> work{io.get_executor()};
  Tcp::acceptor acceptor{io};
  asio::steady_timer retry{io};
  std::vector<std::weak_ptr<Session>> sessions;  // I/O thread
  std::deque<std::weak_ptr<Session>> strangers;  // I/O thread
  std::thread io_thread;
  uint16_t port = 0;
  bool started = false;
};

HttpServer::HttpServer(Options options) : impl_(std::make_unique<Impl>(std::move(options))) {}

HttpServer::~HttpServer() { Stop(); }

void HttpServer::Route(std::string method, std::string path_prefix, Handler handler) {
  CHECK(!impl_->started) << "routes are added before Start";
  impl_->shared.routes.push_back(RouteEntry{std::move(method), std::move(path_prefix), std::move(handler), {}});
}

void HttpServer::Stream(std::string method, std::string path_prefix, StreamHandler handler) {
  CHECK(!impl_->started) << "routes are added before Start";
  impl_->shared.routes.push_back(RouteEntry{std::move(method), std::move(path_prefix), {}, std::move(handler)});
}

void HttpServer::AddHostNames(const std::string& names, std::string setting) {
  CHECK(!impl_->started) << "names are added before Start";
  impl_->shared.names.Add(names);
  impl_->shared.names_setting += " or " + std::move(setting);
}

void HttpServer::FormatRefusals(std::string path_prefix, std::function<Response(const Request&, const Status&)> format) {
  CHECK(!impl_->started) << "the format is set before Start";
  impl_->shared.refusal_prefix = std::move(path_prefix);
  impl_->shared.format_refusal = std::move(format);
}

void HttpServer::ShareAmongUsers(std::function<std::string(const Request&)> user_of, Handler busy) {
  CHECK(!impl_->started) << "users are told apart from the start";
  impl_->shared.user_of = std::move(user_of);
  impl_->shared.busy = std::move(busy);
}

Status HttpServer::Start(const net::Endpoint& local) {
  CHECK(!impl_->started) << "a server is started once";
  // A task of a user cannot tell who others are; what it serves are figures.
  if (const auto* const security = net::WireSecurity::InUse(); security != nullptr && security->self().daemon()) {
    TUSK_ASSIGN(impl_->shared.tls, security->ForPages());
    impl_->shared.secret = security->secret();
    constexpr size_t kLoginThreads = 8;
    if (ExternalLogin::InUse() != nullptr) impl_->shared.logins.emplace(kLoginThreads);
  }
  impl_->rules.authenticates = impl_->shared.tls != nullptr || impl_->shared.options.has_own_login;
  impl_->shared.names.Add(local.host + "," + net::HostNamesInUse());
  TUSK_ASSIGN(const net::ListeningSocket listening, net::OpenListeningSocket(local, kBacklog, impl_->rules));
  impl_->acceptor.assign(Tcp::v4(), listening.fd);
  impl_->port = listening.port;
  impl_->started = true;
  impl_->shared.handlers.emplace(std::max<size_t>(1, impl_->shared.options.threads));
  const size_t streams = std::max<size_t>(1, impl_->shared.options.stream_threads);
  impl_->shared.streams.emplace(FairShare::CapacityOf(streams));
  impl_->shared.running_streams = FairShare(streams);
  impl_->shared.requests.emplace(impl_->shared.options.max_connections);
  impl_->Accept();
  impl_->io_thread = std::thread([impl = impl_.get()] {
    pthread_setname_np(pthread_self(), impl->shared.options.name.substr(0, 15).c_str());
    impl->io.run();
  });
  return {};
}

uint16_t HttpServer::port() const { return impl_->port; }

void HttpServer::Stop() {
  if (!impl_->started || !impl_->io_thread.joinable()) return;
  // When this has run, no session gives the pool another request.
  std::promise<void> closed;
  asio::post(impl_->io, [this, &closed] {
    impl_->shared.stopping = true;
    error_code ignored;
    impl_->acceptor.close(ignored);
    impl_->retry.cancel();
    impl_->shared.waiting_streams = {};
    for (const auto& weak : impl_->sessions) {
      if (const auto session = weak.lock()) session->Shutdown();
    }
    for (const auto& weak : impl_->strangers) {
      if (const auto session = weak.lock()) session->Close();
    }
    closed.set_value();
  });
  closed.get_future().wait();
  if (impl_->shared.logins) impl_->shared.logins->join();
  impl_->shared.handlers->join();
  impl_->shared.streams->join();
  impl_->work.reset();
  impl_->io_thread.join();
}

}  // namespace tusk::http
