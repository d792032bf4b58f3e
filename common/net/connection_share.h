// Shares the connections of a DataServer among users (common/runtime/fair_share.h), who are known only from their first request.
//
// A connection that has not named its user stays open while there is room. When the server is full, the oldest of them is closed,
// so that silent connections keep nobody out.
// Thread: any, but each Connection on the thread that serves it.
#pragma once

#include <list>
#include <mutex>
#include <optional>
#include <string>

#include "common/net/socket.h"
#include "common/runtime/fair_share.h"

namespace tusk::net {

class ConnectionShare {
 public:
  class Connection {
   public:
    // The share and the socket must outlive it.
    Connection(ConnectionShare& share, Socket& socket);
    ~Connection();
    Connection(const Connection&) = delete;

    // Counts the connection for this user from now on. Returns false if the user has no room; the caller then says so, and closes it.
    bool Claim(const std::string& user);

   private:
    void LeaveUnclaimed();

    ConnectionShare& share_;
    Socket& socket_;
    std::optional<SharedPlaces::Place> place_;
    // This is its entry in the share's list, if it has one. The share's mutex guards it.
    std::optional<std::list<Connection*>::iterator> entry_;
  };

  explicit ConnectionShare(size_t limit) : places_(limit), max_sockets_(FairShare::CapacityOf(limit) + kSpareSockets) {}

  // This is the value for DataServer::Options::max_connections.
  size_t max_sockets() const { return max_sockets_; }

 private:
  // These are for connections that have yet to name their user, or to hear that there is no room.
  static constexpr size_t kSpareSockets = 64;

  SharedPlaces places_;
  const size_t max_sockets_;
  std::mutex mutex_;
  // The oldest comes first.
  std::list<Connection*> unclaimed_;
};

}  // namespace tusk::net
