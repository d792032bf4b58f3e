// The port at which a tablet server takes the calls of HBase's Java client (docs/tablets/hbase-java.md).
//
// Thread: Start from one. It has one of its own, which keeps the znodes current.
// Owner:  the ProtocolServer must be stopped before this is destroyed.
#pragma once

#include <thread>

#include "common/serve/protocol_server.h"
#include "tablets/hbase/rpc/services.h"
#include "tablets/hbase/rpc/znodes.h"
#include "tablets/server/call_metrics.h"

namespace tusk::tablets::hbase {

class RpcPort {
 public:
  RpcPort(TabletServer& server, LoopRouter& router, CallMetrics& metrics) : services_(server, router), metrics_(metrics) {}

  // Does nothing unless hbase.port is set.
  Status Start(const config::Config& config, serve::ProtocolServer& ports);

 private:
  Task<Status> Answer(RpcCall* call);
  void KeepZnodes(const Znodes& znodes, const std::stop_token& stop) const;

  Services services_;
  CallMetrics& metrics_;
  RpcOptions options_;
  std::jthread publisher_;
};

}  // namespace tusk::tablets::hbase
