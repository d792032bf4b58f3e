#include "common/net/refused_connections.h"

#include <poll.h>
#include <pthread.h>
#include <sys/eventfd.h>
#include <sys/socket.h>

#include <array>
#include <cerrno>
#include <deque>
#include <list>
#include <mutex>
#include <thread>
#include <vector>

#include "common/base/clock.h"

namespace tusk::net {
namespace {

constexpr size_t kMaxRefusedPeers = 64, kMaxRefusedBytes = 128 << 10;
// The writer reads everything anew each time.
constexpr int kMaxRefusalRounds = 64;
constexpr std::chrono::seconds kRefusalPatience{5};
constexpr int kRefusalTickMs = 500;

struct RefusedPeer {
  // Returns false when the connection can be closed.
  bool TakeInput() {
    std::array<char, 16 << 10> buffer;
    const ssize_t got = ::recv(connection.fd(), buffer.data(), buffer.size(), MSG_DONTWAIT);
    if (got <= 0) return got < 0 && (errno == EAGAIN || errno == EINTR);
    // Closing with unread bytes would reset the connection, and the peer might never see the reply.
    if (has_said_all) return true;
    received.append(buffer.data(), static_cast<size_t>(got));
    const Refusal refusal = writer(received, why);
    if (refusal.reply.size() > sent) {
      const std::string_view rest = std::string_view(refusal.reply).substr(sent);
      if (::send(connection.fd(), rest.data(), rest.size(), MSG_DONTWAIT | MSG_NOSIGNAL) != std::ssize(rest)) return false;
      sent = refusal.reply.size();
    }
    has_said_all = refusal.is_complete || received.size() >= kMaxRefusedBytes || ++rounds == kMaxRefusalRounds;
    if (has_said_all) ::shutdown(connection.fd(), SHUT_WR);
    return true;
  }

  Descriptor connection;
  RefusalWriter writer;
  Status why;
  TimePoint deadline = Clock::System().Now() + kRefusalPatience;
  std::string received = {};
  size_t sent = 0;
  int rounds = 0;
  bool has_said_all = false;
};

class RefusedPeers {
 public:
  void Add(RefusedPeer peer) {
    const std::lock_guard lock(mutex_);
    if (arrived_.size() == kMaxRefusedPeers) arrived_.pop_front();
    arrived_.push_back(std::move(peer));
    ::eventfd_write(wake_.fd(), 1);
    if (!std::exchange(is_running_, true)) std::thread([this] { Serve(); }).detach();
  }

 private:
  // Returns false if the thread can end.
  bool TakeArrivals(std::list<RefusedPeer>& peers) {
    const std::lock_guard lock(mutex_);
    eventfd_t ignored = 0;
    ::eventfd_read(wake_.fd(), &ignored);
    for (; !arrived_.empty(); arrived_.pop_front()) peers.push_back(std::move(arrived_.front()));
    while (peers.size() > kMaxRefusedPeers) peers.pop_front();
    is_running_ = !peers.empty();
    return is_running_;
  }

  void Serve() {
    pthread_setname_np(pthread_self(), "refusals");
    for (std::list<RefusedPeer> peers; TakeArrivals(peers);) {
      std::vector<pollfd> waits;
      for (const RefusedPeer& peer : peers) waits.push_back({peer.connection.fd(), POLLIN, 0});
      waits.push_back({wake_.fd(), POLLIN, 0});
      ::poll(waits.data(), waits.size(), kRefusalTickMs);
      const TimePoint now = Clock::System().Now();
      auto wait = waits.begin();
      for (auto peer = peers.begin(); peer != peers.end(); ++wait) {
        const bool goes_on = (wait->revents == 0 || peer->TakeInput()) && now < peer->deadline;
        peer = goes_on ? std::next(peer) : peers.erase(peer);
      }
    }
  }

  // Without it, the next tick finds a new peer.
  const Descriptor wake_{::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)};
  std::mutex mutex_;
  std::deque<RefusedPeer> arrived_;
  bool is_running_ = false;
};

}  // namespace

void SendRefusal(Descriptor connection, RefusalWriter writer, Status why) {
  // It is never destroyed, because its thread may outlive static objects.
  static auto* const peers = new RefusedPeers;
  peers->Add({std::move(connection), std::move(writer), std::move(why)});
}

}  // namespace tusk::net
