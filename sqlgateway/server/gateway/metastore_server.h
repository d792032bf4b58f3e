// Serves Hive Metastore's protocol. It logs clients in, and leaves their calls to the workers.
//
// Thread: Start and Stop from one, while the gateway's loop runs. Each connection has a thread of its own.
#pragma once

#include <atomic>
#include <string>

#include "common/config/config.h"
#include "common/net/connection_share.h"
#include "common/net/data_server.h"
#include "sqlgateway/server/gateway/metastore_call.h"
#include "sqlgateway/server/gateway/metastore_user.h"

namespace tusk::sql::gateway {

class MetastoreServer {
 public:
  explicit MetastoreServer(WorkerAccess workers);

  // Listens at `host` if metastore.port is set.
  Status Start(const config::Config& config, const std::string& host);
  void Stop();

 private:
  Status Serve(net::Socket& socket);
  Result<std::string> Answer(const net::Socket& socket, MetastoreUser& user, const thrift::ThriftMessage& call);

  const WorkerAccess workers_;
  const login::Logins* logins_ = nullptr;
  std::atomic<bool> is_stopping_ = false;
  net::ConnectionShare share_;
  net::DataServer connections_;
};

}  // namespace tusk::sql::gateway
