// Serves HBase's Thrift 1 API. A connection may be idle for any time.
//
// Thread: Start and Stop from one. Each connection has a thread of its own.
#pragma once

#include <atomic>

#include "common/config/config.h"
#include "common/net/connection_share.h"
#include "common/net/data_server.h"
#include "common/serve/memory_budget.h"
#include "tablets/server/router.h"
#include "tablets/server/table_admin.h"

namespace tusk::tablets::hbase {

class ThriftServer {
 public:
  ThriftServer(Router& router, TableAdmin& tables, serve::MemoryBudget& memory);
  ~ThriftServer() { Stop(); }

  // Listens where tablets.thrift_address says, if anywhere.
  Status Start(const config::Config& config);
  // Closes all connections, and waits for their calls.
  void Stop();

 private:
  Status Serve(net::Socket& socket);
  Status AwaitMemory(serve::Reservation& reservation, size_t bytes) const;

  Router& router_;
  TableAdmin& tables_;
  serve::MemoryBudget& memory_;
  std::atomic<bool> is_stopping_ = false;
  net::ConnectionShare share_;
  net::DataServer connections_;
};

}  // namespace tusk::tablets::hbase
