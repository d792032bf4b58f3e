// The AppendRows calls of a server, on a completion queue of gRPC: requests are read while earlier ones wait for the disks, and answered in their order.
//
// A call is not read from while it has much that is unanswered or unread, so that gRPC holds its client back, and nobody else.
// Thread: any; it has one for each processor, and a pool for requests that have to wait for the DFS or the engine.
#pragma once

#include <grpcpp/completion_queue.h>

#include <condition_variable>
#include <map>
#include <memory>
#include <mutex>
#include <thread>
#include <vector>

#include "ingest/write_api/service.h"

namespace tusk::sql::ingest {

class AppendCalls {
 public:
  AppendCalls(Service& service, grpc::ServerCompletionQueue& queue, Tables& tables, IngestMetrics& metrics, size_t max_calls);
  // After the server's Shutdown.
  ~AppendCalls();

  void EndIdle(std::chrono::milliseconds idle);
  void EndAll();  // each once its requests are answered

 private:
  class Call;
  void Listen();
  std::vector<std::shared_ptr<Call>> Calls();

  Service& service_;
  grpc::ServerCompletionQueue& queue_;
  Tables& tables_;
  IngestMetrics& metrics_;
  const size_t max_calls_;
  WorkerPool blocking_pool_{{.name = "append", .threads = 16, .queue_limit = 1 << 20}};
  std::mutex mutex_;
  std::condition_variable ended_;
  std::map<const Call*, std::weak_ptr<Call>> calls_;  // with the one that waits for a client
  std::vector<std::thread> threads_;
};

}  // namespace tusk::sql::ingest
