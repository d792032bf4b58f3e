// Serves any number of connections with a fixed number of threads.
//
// All threads wait in one epoll set. A connection that is ready gets a turn on one of them, in which it may wait for the disk but
// never for its peer. Only that thread closes a connection. Others shut its socket down, which gives it a last turn.
//
// Thread: Start and Stop from the owner's thread. Sessions are made and run on the server's, each session on one at a time.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <list>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <unordered_map>
#include <vector>

#include "common/base/clock.h"
#include "common/net/local_socket.h"
#include "common/net/port_rules.h"

namespace tusk::mr {

class EventServer {
 public:
  // kNextRequest is kReadable after a complete reply, when the peer would not mind having to connect again.
  enum class Wait : uint8_t { kReadable, kWritable, kNextRequest, kEnd };
  class Session {
   public:
    virtual ~Session() = default;
    // Does a bounded amount of work. The socket must stay open until the session is destroyed.
    virtual Wait TakeTurn() = 0;
  };
  struct Listener {
    // It must not block, and neither do the sockets that it accepts.
    net::Descriptor socket;
    std::function<std::unique_ptr<Session>(net::Socket)> make_session;
    net::PortRules rules = {};
  };
  struct Options {
    // At most 15 bytes.
    std::string thread_name;
    size_t threads = 1;
    // A connection that has had no turn for this long is closed.
    std::chrono::milliseconds idle_timeout{};
    // Beyond this number, each new connection displaces the one that has waited longest for its next request.
    size_t max_connections = 0;
  };

  explicit EventServer(Options options) : options_(std::move(options)) {}
  ~EventServer() { Stop(); }
  Status Start(std::vector<Listener> listeners);
  void Stop();

 private:
  struct Connection {
    std::unique_ptr<Session> session;
    TimePoint last_turn;
    // Its place in idle_, or the end of that.
    std::list<int>::iterator idle;
  };

  Status Watch(int operation, int fd, uint32_t events) const;
  void RunThread();
  void Accept(const Listener& listener);
  void GiveTurn(int fd);
  void Sweep();
  // The caller holds the mutex.
  void RemoveFromIdle(Connection& connection);

  const Options options_;
  net::Descriptor epoll_, stop_, timer_;
  std::vector<Listener> listeners_;
  std::vector<std::thread> threads_;
  // It guards the two members below, whose numbers are descriptors.
  std::mutex mutex_;
  std::unordered_map<int, Connection> connections_;
  std::list<int> idle_;
};

}  // namespace tusk::mr
