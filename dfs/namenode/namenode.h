// The NameNode: the namespace of the file system and the whereabouts of its blocks, served on one port.
//
// It is a member of a Raft group of one, three or five (member.h).
//
// Start:      lock the folder, open the log, open the applied state or rebuild it, and join the group. A single NameNode has applied
//             the log's tail and leads when Start returns. The NameNodes of a new cluster wait for each other in Start.
// Recovery:   Start is the recovery; killing the process at any moment loses nothing that was acknowledged.
// Durability: a mutation is in the log of a majority, synced, before its reply leaves.
// Thread:     Start, Stop and the rest from any thread but the inner loop's. Inside: one loop for requests and the namespace, the
//             log's writer thread, the pages' threads.
// Errors:     kInvalidArgument without dfs.namenode_dir; kFailedPrecondition when the folder is not a NameNode's;
//             kAlreadyExists when a port or the folder is in use; kCorruption from the log: it is never skipped.
// Owner:      the daemon command, or a test (several in one process are fine).
#pragma once

#include <functional>
#include <memory>

#include "common/base/result.h"
#include "common/config/config.h"
#include "common/net/endpoint.h"
#include "common/observe/metrics.h"

namespace tusk::config {
class LiveSettings;
}
namespace tusk::http {
class HttpServer;
}

namespace tusk::dfs {

class NameNode {
 public:
  // More pages for its HTTP port, added before it opens; what they use outlives Stop. The settings are as they are at any time,
  // until Stop has returned.
  using MorePages = std::function<void(http::HttpServer&, const config::LiveSettings&)>;
  struct Options {
    MorePages more_pages{};
    // With less than this free on its disk, the NameNode is in safe mode.
    uint64_t reserve_bytes = 0;
    // An error says that the folder has lost its state. The NameNode may then copy that of its peers, but not start empty.
    Status may_start_empty{};
    // Returns true to end the wait for the other NameNodes of a new cluster.
    std::function<bool()> cancelled{};
  };
  static Result<std::unique_ptr<NameNode>> StartWith(const config::Config& config, const Options& options);
  static Result<std::unique_ptr<NameNode>> Start(const config::Config& config, const MorePages& more_pages = {},
                                                 uint64_t reserve_bytes = 0) {
    return StartWith(config, {.more_pages = more_pages, .reserve_bytes = reserve_bytes});
  }
  ~NameNode();  // Stop()

  net::Endpoint endpoint() const;       // with the port that was really taken
  net::Endpoint http_endpoint() const;  // likewise
  uint64_t cluster_id() const;
  uint64_t epoch() const;
  bool is_active() const;  // whether it leads its group
  Status ready() const;    // ok: it leads or follows a leader, and is not in safe mode
  observe::Metrics& metrics();

  // Hands the lead over if it can, refuses new requests, ends waiting ones, and closes the log after what is queued is durable. Once.
  void Stop();

 private:
  NameNode();
  struct Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace tusk::dfs
