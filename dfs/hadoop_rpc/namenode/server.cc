#include "dfs/hadoop_rpc/namenode/server.h"

#include <glog/logging.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <cerrno>

#include "common/net/wire_security.h"
#include "dfs/hadoop_rpc/namenode/call.h"

namespace tusk::dfs::hadoop {
namespace {

constexpr size_t kReceiveBytes = 16 << 10;
constexpr size_t kMaxRunningCalls = 1024;
constexpr size_t kMaxPendingBytes = 16u << 20;  // Of running calls and unsent replies together.
constexpr size_t kKeptOutputBytes = 256 << 10;
// The protocol has no deadlines. Java gives up after two minutes, or pings after one.
constexpr std::chrono::seconds kCallTimeout{50};
// Java sends each call in a packet of its own, and waking up for it costs more than serving it. So while a connection has this
// many calls running, its next calls gather for a moment, and are then read and answered together.
constexpr size_t kBusyCalls = 4;
constexpr std::chrono::microseconds kGatheringTime{300};
// A client has this long to log in. Each call checks the login, and an idle connection is checked this often.
constexpr std::chrono::seconds kLoginCheckInterval{60};
constexpr int64_t kBusyGraceSeconds = 600;

}  // namespace

class Server::Connection : public std::enable_shared_from_this<Connection> {
 public:
  using Socket = asio::basic_stream_socket<asio::ip::tcp, asio::io_context::executor_type>;

  Connection(Server& server, Socket socket, const asio::ip::tcp::endpoint& peer)
      : server_(server), socket_(std::move(socket)), session_(server.NewSession(peer.address().to_string())) {
    context_.peer_host = peer.address().to_string();
    context_.peer = context_.peer_host + ":" + std::to_string(peer.port());
  }

  void Take(std::string_view received) {
    session_.Feed(received);
    got_large_batch_ = received.size() >= kReceiveBytes / 2;
    Advance();
  }

  void WatchLogin() {
    login_check_.expires_after(kLoginCheckInterval);
    login_check_.async_wait([self = shared_from_this()](const boost::system::error_code&) {
      if (!self->socket_.is_open()) return;
      self->MayStayOpen() ? self->WatchLogin() : self->Close();
    });
  }

  void Close() {
    if (!socket_.is_open()) return;
    boost::system::error_code ignored;  // The descriptor is closed whatever close() says.
    socket_.close(ignored);
    login_check_.cancel();
    server_.connections_.erase(shared_from_this());
  }

 private:
  // After the end of its token a client must log in again. It does so unnoticed if the connection is closed between two calls.
  bool MayStayOpen() const {
    const login::Login* const current = logging_in_ ? nullptr : session_.login();
    if (current == nullptr || !login::CheckStillValid(*current).ok()) return false;
    const bool is_busy = running_ > 0 || !output_.empty();
    return HadoopLogins()->now_s() - (is_busy ? kBusyGraceSeconds : 0) < current->token.expires_s;
  }

  bool HasRoom() const { return running_ < kMaxRunningCalls && running_bytes_ + output_.size() - sent_ < kMaxPendingBytes; }

  // Sends what is ready, starts the calls that have arrived, and receives more if there is room.
  void Advance() {
    if (logging_in_) return;
    Send();
    while (socket_.is_open() && HasRoom()) {
      std::optional<RpcCall> call = session_.Next(output_);
      if (!call) {
        Send();
        if (!session_.blocked()) return Receive();
        logging_in_ = true;
        server_.tasks_.Spawn(LogIn(shared_from_this()));
        return;
      }
      ++running_;
      running_bytes_ += call->request.size();
      server_.tasks_.Spawn(Serve(shared_from_this(), std::move(*call)));
    }
  }

  // No read is pending and no call runs, so the worker has the session to itself.
  static Task<void> LogIn(std::shared_ptr<Connection> self) {
    std::string reply;
    const Status ran = co_await self->server_.kerberos_work_->Run([&self, &reply] {
      self->session_.RunBlockedStep(reply);
      return OkStatus();
    });
    self->logging_in_ = false;
    self->output_ += reply;
    ran.ok() ? self->Advance() : self->Close();
  }

  static Task<void> Serve(std::shared_ptr<Connection> self, RpcCall call) {
    rpc::CallContext context = self->context_;
    context.deadline = Clock::System().Now() + kCallTimeout;
    if (self->session_.login() == nullptr) {
      co_await self->server_.service_.Serve(call, self->session_.user(), context, self->output_);
    } else {
      const LoggedIn logged_in{*HadoopLogins(), *self->session_.login(), *self->server_.cancellations_};
      std::string reply;
      co_await self->server_.service_.Serve(call, self->session_.user(), context, reply, &logged_in);
      self->session_.Protect(reply, self->output_);
    }
    --self->running_;
    self->running_bytes_ -= call.request.size();
    if (self->running_ == 0) co_return self->Advance();
    if (std::exchange(self->advance_posted_, true)) co_return;
    asio::post(self->socket_.get_executor(), [self] {
      self->advance_posted_ = false;
      self->Advance();
    });
  }

  // After a fatal error this goes on until the peer closes, because closing with unread input could discard the error's reply.
  void Receive() {
    if (!socket_.is_open() || std::exchange(receiving_, true)) return;
    if (running_ < kBusyCalls || got_large_batch_) return Read();
    // The kernel wakes the loop for every packet, even without a pending read, unless the low-water mark is raised.
    SetLowWaterMark(kReceiveBytes);
    gathering_.expires_after(kGatheringTime);
    gathering_.async_wait([self = shared_from_this()](const boost::system::error_code&) {
      self->SetLowWaterMark(1);
      if (self->socket_.is_open()) self->Read();
    });
  }

  void SetLowWaterMark(int bytes) {
    boost::system::error_code error;
    socket_.set_option(asio::socket_base::receive_low_watermark(bytes), error);
    if (error) Close();
  }

  void Read() {
    socket_.async_read_some(asio::buffer(input_),
                            [self = shared_from_this()](const boost::system::error_code& error, size_t bytes) {
                              self->receiving_ = false;
                              error ? self->Close() : self->Take({self->input_.data(), bytes});
                            });
  }

  void Send() {
    if (!socket_.is_open() || awaiting_writable_ || output_.empty()) return;
    while (sent_ < output_.size()) {
      const ssize_t sent = ::send(socket_.native_handle(), &output_[sent_], output_.size() - sent_, MSG_NOSIGNAL | MSG_DONTWAIT);
      if (sent < 0 && errno == EINTR) continue;
      if (sent < 0) return errno == EAGAIN ? AwaitWritable() : Close();
      sent_ += static_cast<size_t>(sent);
    }
    sent_ = 0;
    output_.clear();
    if (output_.capacity() > kKeptOutputBytes) output_.shrink_to_fit();
    if (!session_.ended() || std::exchange(shut_down_, true)) return;
    LOG(WARNING) << "namenode: refused the Hadoop RPC connection of " << context_.peer << ": " << session_.failure();
    ::shutdown(socket_.native_handle(), SHUT_WR);
  }

  void AwaitWritable() {
    if (sent_ > output_.size() / 2) output_.erase(0, std::exchange(sent_, 0));
    awaiting_writable_ = true;
    socket_.async_wait(Socket::wait_write, [self = shared_from_this()](const boost::system::error_code& error) {
      self->awaiting_writable_ = false;
      error ? self->Close() : self->Advance();
    });
  }

  Server& server_;  // It may be gone once the socket is closed and no call runs.
  Socket socket_;
  asio::steady_timer gathering_{socket_.get_executor()};
  asio::steady_timer login_check_{socket_.get_executor()};
  RpcSession session_;
  rpc::CallContext context_;
  std::array<char, kReceiveBytes> input_{};
  std::string output_;
  size_t sent_ = 0;  // The bytes of output_ that have left.
  size_t running_ = 0;
  size_t running_bytes_ = 0;
  bool logging_in_ = false;
  bool receiving_ = false;
  bool got_large_batch_ = false;
  bool awaiting_writable_ = false;
  bool advance_posted_ = false;
  bool shut_down_ = false;
};

Server::Server(LoopThread& loop, Backend& backend, const std::string& host) : loop_(loop), service_(backend), tasks_(loop) {
  if (HadoopLogins() == nullptr) return;
  principal_ = login::PrincipalAt(HadoopLogins()->principal(), host);
  kerberos_work_ = std::make_unique<WorkerPool>(WorkerPool::Options{.name = "kerberos"});
  cancellations_ = std::make_unique<WorkerPool>(WorkerPool::Options{.name = "cancel", .threads = 1, .queue_limit = 64});
}

RpcSession Server::NewSession(std::string peer_address) const {
  const login::Logins* const logins = HadoopLogins();
  if (logins == nullptr) return RpcSession(net::WireSecurity::InUse() != nullptr);
  const auto find_token = [logins](std::string_view identifier) { return FindDelegationToken(*logins, identifier); };
  return RpcSession(RpcLogin::Options{*logins, find_token, principal_, std::move(peer_address)});
}

void Server::Adopt(int fd, std::string_view received) {
  Connection::Socket socket(loop_.context().get_executor());
  boost::system::error_code error;
  socket.assign(asio::ip::tcp::v4(), fd, error);
  if (error) {
    ::close(fd);
    return;
  }
  const auto peer = socket.remote_endpoint(error);
  if (!error) socket.set_option(asio::socket_base::keep_alive(true), error);
  if (error) return;  // The peer has gone already.
  const auto connection = std::make_shared<Connection>(*this, std::move(socket), peer);
  connections_.insert(connection);
  if (net::WireSecurity::InUse() != nullptr) connection->WatchLogin();
  connection->Take(received);
}

void Server::Stop() {
  loop_.CallBlocking([this] {
    for (const auto& connection : std::exchange(connections_, {})) connection->Close();
  });
  tasks_.CancelAndWait();
}

}  // namespace tusk::dfs::hadoop
