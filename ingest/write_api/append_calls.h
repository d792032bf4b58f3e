// The AppendRows calls of a server. Requests are read while earlier ones wait for the disks, and answered in their order.
//
// A call is not read from while it has much that is unanswered or unread, so that gRPC holds its client back, and nobody else.
// Thread: the server's loops. Large requests are packed by a pool, and another takes those that wait for the DFS or the engine.
#pragma once

#include <thread>

#include "common/runtime/fair_share.h"
#include "common/runtime/worker_pool.h"
#include "ingest/write_api/service.h"

namespace tusk::sql::ingest {

class AppendCalls {
 public:
  AppendCalls(Service& service, Tables& tables, IngestMetrics& metrics, size_t max_calls, std::chrono::milliseconds idle_timeout)
      : service_(service), tables_(tables), metrics_(metrics), places_(max_calls), idle_timeout_(idle_timeout) {}

  Task<grpc::Status> Serve(serve::GrpcCall* call);

 private:
  class Call;

  Service& service_;
  Tables& tables_;
  IngestMetrics& metrics_;
  SharedPlaces places_;
  const std::chrono::milliseconds idle_timeout_;
  WorkerPool packing_pool_{
      {.name = "pack", .threads = std::max(2U, std::thread::hardware_concurrency()), .queue_limit = 1 << 20}};
  WorkerPool blocking_pool_{{.name = "append", .threads = 16, .queue_limit = 1 << 20}};
};

}  // namespace tusk::sql::ingest
