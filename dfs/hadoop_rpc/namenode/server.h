// The connections of hdfs:// clients to the NameNode. The request channel accepts them on its port, and hands over those that
// begin with kRpcMagic. Calls of one connection run concurrently, and replies that are ready together leave in one write.
//
// As in HDFS, an idle connection stays open. A peer that sends without reading is held up when its calls or replies pile up.
// Thread: Adopt on the NameNode's loop, Stop off it. Owner: NameNode. The loop and the backend must outlive it.
#pragma once

#include <memory>
#include <string_view>
#include <unordered_set>

#include "common/runtime/task_group.h"
#include "common/runtime/worker_pool.h"
#include "dfs/hadoop_rpc/namenode/service.h"

namespace tusk::dfs::hadoop {

class Server {
 public:
  // `host` is where the NameNode listens, and completes its Kerberos principal.
  Server(LoopThread& loop, Backend& backend, const std::string& host);

  // Takes ownership of a connected socket, from which `received` has been read.
  void Adopt(int fd, std::string_view received);
  // Closes all connections, and waits until their calls have ended.
  void Stop();

 private:
  class Connection;
  RpcSession NewSession(std::string peer_address) const;

  LoopThread& loop_;
  Service service_;
  std::string principal_;
  // Only with logins. Cancellations wait for the log, which must not delay Kerberos.
  std::unique_ptr<WorkerPool> kerberos_work_, cancellations_;
  TaskGroup tasks_;
  std::unordered_set<std::shared_ptr<Connection>> connections_;
};

}  // namespace tusk::dfs::hadoop
