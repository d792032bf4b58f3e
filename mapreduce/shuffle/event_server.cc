#include "mapreduce/shuffle/event_server.h"

#include <glog/logging.h>
#include <pthread.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

#include "common/base/try.h"
#include "common/net/admission.h"

namespace tusk::mr {
namespace {

constexpr uint32_t kOnceReadable = EPOLLIN | EPOLLONESHOT, kOnceWritable = EPOLLOUT | EPOLLONESHOT;
// A listener waits for its turn behind all connections that are ready, so it accepts many at a time.
constexpr int kAcceptsPerTurn = 256;
constexpr timespec kSweepInterval{1, 0};

}  // namespace

Status EventServer::Start(std::vector<Listener> listeners) {
  listeners_ = std::move(listeners);
  epoll_ = net::Descriptor(::epoll_create1(EPOLL_CLOEXEC));
  stop_ = net::Descriptor(::eventfd(0, EFD_CLOEXEC));
  timer_ = net::Descriptor(::timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC | TFD_NONBLOCK));
  const itimerspec sweeps{kSweepInterval, kSweepInterval};
  if (!epoll_.valid() || !stop_.valid() || !timer_.valid() || ::timerfd_settime(timer_.fd(), 0, &sweeps, nullptr) != 0) {
    return FromErrno(errno, "cannot prepare to wait for connections");
  }
  // Nobody reads this one, so it wakes every thread.
  TUSK_TRY(Watch(EPOLL_CTL_ADD, stop_.fd(), EPOLLIN));
  TUSK_TRY(Watch(EPOLL_CTL_ADD, timer_.fd(), EPOLLIN | EPOLLET));
  for (const Listener& listener : listeners_) TUSK_TRY(Watch(EPOLL_CTL_ADD, listener.socket.fd(), kOnceReadable));
  for (size_t i = 0; i < options_.threads; ++i) threads_.emplace_back([this] { RunThread(); });
  return OkStatus();
}

void EventServer::Stop() {
  if (stop_.valid()) ::eventfd_write(stop_.fd(), 1);
  for (std::thread& thread : threads_) thread.join();
  threads_.clear();
  listeners_.clear();
  connections_.clear();
  idle_.clear();
}

Status EventServer::Watch(int operation, int fd, uint32_t events) const {
  epoll_event event{};
  event.events = events;
  event.data.fd = fd;
  return ::epoll_ctl(epoll_.fd(), operation, fd, &event) == 0 ? OkStatus() : FromErrno(errno, "cannot watch a descriptor");
}

void EventServer::RunThread() {
  pthread_setname_np(pthread_self(), options_.thread_name.c_str());
  for (;;) {
    epoll_event event{};
    if (::epoll_wait(epoll_.fd(), &event, 1, -1) < 0) {
      PCHECK(errno == EINTR) << "cannot wait for connections";
      continue;
    }
    const int fd = event.data.fd;
    if (fd == stop_.fd()) return;
    const auto listener = std::ranges::find(listeners_, fd, [](const Listener& one) { return one.socket.fd(); });
    if (listener != listeners_.end()) {
      Accept(*listener);
    } else if (fd == timer_.fd()) {
      Sweep();
    } else {
      GiveTurn(fd);
    }
  }
}

void EventServer::Accept(const Listener& listener) {
  for (int i = 0; i < kAcceptsPerTurn; ++i) {
    const int fd = ::accept4(listener.socket.fd(), nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK);
    if (fd < 0 && (errno == EMFILE || errno == ENFILE || errno == ENOBUFS || errno == ENOMEM)) {
      // The next sweep watches the listener again.
      PLOG(ERROR) << options_.thread_name << ": cannot accept a connection; trying again in a second";
      return;
    }
    if (fd < 0) break;
    net::Socket socket(fd);
    if (!net::AdmitOrRefuse(fd, listener.rules)) continue;
    std::unique_ptr<Session> session = listener.make_session(std::move(socket));
    const std::lock_guard lock(mutex_);
    if (const Status watched = Watch(EPOLL_CTL_ADD, fd, kOnceReadable); !watched.ok()) {
      LOG(ERROR) << options_.thread_name << ": " << watched;
      return;
    }
    connections_.emplace(fd, Connection{std::move(session), Clock::System().Now(), idle_.end()});
    if (connections_.size() > options_.max_connections && !idle_.empty()) {
      ::shutdown(idle_.front(), SHUT_RDWR);
      RemoveFromIdle(connections_.at(idle_.front()));
    }
  }
  static_cast<void>(Watch(EPOLL_CTL_MOD, listener.socket.fd(), kOnceReadable));
}

void EventServer::GiveTurn(int fd) {
  std::unique_lock lock(mutex_);
  Connection& connection = connections_.at(fd);
  RemoveFromIdle(connection);
  connection.last_turn = Clock::System().Now();
  lock.unlock();
  const Wait wait = connection.session->TakeTurn();
  lock.lock();
  if (wait == Wait::kEnd || !Watch(EPOLL_CTL_MOD, fd, wait == Wait::kWritable ? kOnceWritable : kOnceReadable).ok()) {
    connections_.erase(fd);
  } else if (wait == Wait::kNextRequest) {
    connection.idle = idle_.insert(idle_.end(), fd);
  }
}

void EventServer::Sweep() {
  uint64_t expirations = 0;
  if (::read(timer_.fd(), &expirations, sizeof(expirations)) < 0) return;
  for (const Listener& listener : listeners_) static_cast<void>(Watch(EPOLL_CTL_MOD, listener.socket.fd(), kOnceReadable));
  const TimePoint now = Clock::System().Now();
  const std::lock_guard lock(mutex_);
  for (const auto& [fd, connection] : connections_) {
    if (now - connection.last_turn >= options_.idle_timeout) ::shutdown(fd, SHUT_RDWR);
  }
}

void EventServer::RemoveFromIdle(Connection& connection) {
  if (connection.idle != idle_.end()) idle_.erase(connection.idle);
  connection.idle = idle_.end();
}

}  // namespace tusk::mr
