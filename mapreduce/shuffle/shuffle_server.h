// Serves map output to reducers: one request (shuffle.capnp), one reply, then the bytes of the segments, sent from the file. A
// reducer on the same machine gets the file itself, through a Unix socket, unless the cluster is secured: that socket cannot tell users apart.
// A connection holds no thread while it is idle or its reducer does not read (event_server.h).
//
// A map that cannot be served (unknown, damaged index, missing file) gets its own error code in the reply; the others still go
// out. Thread: Start and Stop from the owner's thread; `locate` is called from the server's threads, several at once. Owner:
// TaskTracker. What `locate` uses outlives the server or is stopped after it.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "common/net/socket.h"
#include "mapreduce/shuffle/segment.h"

namespace tusk::mr {

class ShuffleServer {
 public:
  // Where the output of a finished map attempt lies, or why there is none (kNotFound; as for a file that is not there).
  using Locate = std::function<Result<OutputPlace>(const std::string& job, uint32_t map, uint32_t attempt)>;
  struct Options {
    std::chrono::milliseconds idle_timeout{300'000};  // a connection silent for this long is closed
    net::SocketOptions socket;
    // So many requests can wait for the disks at once.
    size_t threads = 32;
    // Beyond this number, idle connections are closed, and their reducers connect again. 0: two thirds of the limit of open files.
    size_t max_connections = 0;
    // Tasks can write below these directories, so links in them are not followed. Empty: the paths of `locate` are trusted.
    std::vector<std::string> directories;
    // The user of a job, who alone gets its output on a secured cluster. Empty: the job is unknown.
    std::function<std::string(const std::string& job)> owner_of;
  };
  struct Totals {
    uint64_t requests = 0, segments = 0, bytes = 0, failed = 0;
  };

  ShuffleServer(Options options, Locate locate);
  ~ShuffleServer();  // Stop()
  Status Start(const net::Endpoint& local);
  void Stop();
  uint16_t port() const;
  Totals totals() const;

 private:
  struct Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace tusk::mr
