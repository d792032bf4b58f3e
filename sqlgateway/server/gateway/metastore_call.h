// Gives one call of Hive Metastore's protocol to a worker, in turn with the sessions.
//
// Errors: SQL errors.
// Thread: any but the gateway's loop; blocks.
#pragma once

#include <functional>
#include <string>

#include "sqlgateway/server/gateway/workers.h"

namespace tusk::sql::gateway {

struct WorkerAccess {
  LoopThread& loop;
  Workers& workers;
  // It is called on the loop.
  std::function<uint64_t()> next_attachment;
};

// Takes and returns a Thrift message. While it waits, it asks `is_abandoned` now and then.
Result<std::string> CallWorker(const WorkerAccess& access, const std::string& user, const std::string& call,
                               const std::function<bool()>& is_abandoned);

}  // namespace tusk::sql::gateway
