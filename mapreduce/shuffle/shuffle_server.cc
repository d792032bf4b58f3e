#include "mapreduce/shuffle/shuffle_server.h"

#include <glog/logging.h>
#include <kj/exception.h>
#include <sys/resource.h>

#include <optional>

#include "common/base/try.h"
#include "common/net/message_stream.h"
#include "common/net/socket_address.h"
#include "common/net/wire_security.h"
#include "mapreduce/shuffle/event_server.h"
#include "mapreduce/shuffle/local_name.h"
#include "mapreduce/shuffle/shuffle_reply.h"

namespace tusk::mr {
namespace {

constexpr uint32_t kMaxShuffleRequestBytes = 1 << 20;
// All reducers learn of a tracker's first map output at the same moment. The kernel lowers this to net.core.somaxconn.
constexpr int kShuffleBacklog = 16'384;

// Reads requests, framed as in common/net/message_stream.h, and replies to one after another.
class ShuffleSession final : public EventServer::Session {
 public:
  using Wait = EventServer::Wait;

  ShuffleSession(ShuffleContext& context, net::Socket socket, bool is_local)
      : context_(context), socket_(std::move(socket), is_local) {}

  // The destructor of kj::Array is declared as throwing.
  ~ShuffleSession() noexcept override {}

  Wait TakeTurn() override {
    const Result<Wait> wait = Advance();
    if (wait.ok()) return *wait;
    // A reducer that is done hangs up: nothing to tell.
    if (wait.status().code() != Code::kUnavailable) LOG(WARNING) << "shuffle to " << socket_.PeerName() << ": " << wait.status();
    return Wait::kEnd;
  }

 private:
  Result<Wait> Advance() {
    if (!reply_) {
      TUSK_ASSIGN(const bool has_request, ReadRequest());
      if (!has_request) return socket_.waits_to_write() ? Wait::kWritable : Wait::kReadable;
      TUSK_TRY(PrepareReply());
    }
    TUSK_ASSIGN(const bool is_sent, reply_->SendSome());
    if (!is_sent) return Wait::kWritable;
    reply_.reset();
    return socket_.has_buffered_input() ? Wait::kWritable : Wait::kNextRequest;
  }

  // Continues to fill `out`, and returns whether it is full.
  Result<bool> Fill(std::span<char> out) {
    while (filled_ < out.size()) {
      TUSK_ASSIGN(const size_t got, socket_.Read(out.subspan(filled_)));
      if (got == 0) return false;
      filled_ += got;
    }
    filled_ = 0;
    return true;
  }

  Result<bool> ReadRequest() {
    if (request_.size() == 0) {
      TUSK_ASSIGN(const bool has_length, Fill(std::span(reinterpret_cast<char*>(&request_bytes_), sizeof(request_bytes_))));
      if (!has_length) return false;
      if (request_bytes_ == 0 || request_bytes_ % sizeof(capnp::word) != 0 || request_bytes_ > kMaxShuffleRequestBytes) {
        return Corruption("the peer announced a request of " + std::to_string(request_bytes_) +
                          " bytes; it must be a multiple of 8 and at most " + std::to_string(kMaxShuffleRequestBytes));
      }
      request_ = kj::heapArray<capnp::word>(request_bytes_ / sizeof(capnp::word));
    }
    return Fill(std::span(reinterpret_cast<char*>(request_.begin()), request_bytes_));
  }

  Status PrepareReply() {
    try {
      const net::ReceivedMessage message(std::exchange(request_, nullptr));
      reply_.emplace(context_, socket_);
      return reply_->Prepare(message.As<wire::ShuffleRequest>());
    } catch (const kj::Exception& error) {
      return Corruption(std::string("the peer sent a malformed request: ") + error.getDescription().cStr());
    } catch (const std::exception& error) {
      return Internal(std::string("cannot prepare the reply: ") + error.what());
    }
  }

  ShuffleContext& context_;
  NonblockingSocket socket_;
  uint32_t request_bytes_ = 0;
  kj::Array<capnp::word> request_;
  size_t filled_ = 0;
  std::optional<ShuffleReply> reply_;
};

size_t MaxShuffleConnections(const ShuffleServer::Options& options) {
  if (options.max_connections != 0) return options.max_connections;
  rlimit files{};
  PCHECK(::getrlimit(RLIMIT_NOFILE, &files) == 0);
  return files.rlim_cur / 3 * 2;
}

}  // namespace

struct ShuffleServer::Impl {
  Impl(const Options& options, Locate locate)
      : context{options, std::move(locate)},
        server(EventServer::Options{"shuffle", options.threads, options.idle_timeout, MaxShuffleConnections(options)}) {}

  EventServer::Listener MakeListener(net::Descriptor listening, bool is_local) {
    const auto make_session = [this, is_local](net::Socket socket) {
      // This fails only if the peer has gone, which the first read finds out.
      if (!is_local) static_cast<void>(socket.Apply(context.options.socket));
      return std::make_unique<ShuffleSession>(context, std::move(socket), is_local);
    };
    return {std::move(listening), make_session, net::OwnProtocolRules()};
  }

  ShuffleContext context;
  uint16_t port = 0;
  EventServer server;  // last: its threads use what stands above
};

ShuffleServer::ShuffleServer(Options options, Locate locate) : impl_(std::make_unique<Impl>(options, std::move(locate))) {}
ShuffleServer::~ShuffleServer() { Stop(); }

Status ShuffleServer::Start(const net::Endpoint& local) {
  TUSK_ASSIGN(const net::ListeningSocket tcp, net::OpenListeningSocket(local, kShuffleBacklog));
  impl_->port = tcp.port;
  std::vector<EventServer::Listener> listeners;
  listeners.push_back(impl_->MakeListener(net::Descriptor(tcp.fd), /*is_local=*/false));
  if (net::WireSecurity::InUse() == nullptr) {
    auto opened = net::ListenLocal(LocalShuffleName({local.host, tcp.port}), 0, kShuffleBacklog);
    if (opened.ok()) {
      listeners.push_back(impl_->MakeListener(std::move(opened).value(), /*is_local=*/true));
    } else {
      LOG(WARNING) << "reducers on this machine will get map output over TCP: " << opened.status();
    }
  }
  return impl_->server.Start(std::move(listeners));
}

void ShuffleServer::Stop() { impl_->server.Stop(); }
uint16_t ShuffleServer::port() const { return impl_->port; }
ShuffleServer::Totals ShuffleServer::totals() const {
  const ShuffleContext& context = impl_->context;
  return {context.requests, context.sent_segments, context.sent_bytes, context.failed};
}

}  // namespace tusk::mr
