// Runs one call of Bigtable's ReadChangeStream. A partition is a range of rows within one tablet. A move or takeover of the tablet
// only delays the call, and a split ends it with a token for each part.
//
// Thread: gRPC's, which the call keeps until it ends.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "tablets/server/router.h"

namespace tusk::tablets {

struct ChangeFeedCall {
  // It is asked again for each page, and its error ends the call.
  std::function<Result<std::shared_ptr<const Table>>()> find_table;
  std::function<Status(const bt::ReadChangeStreamResponse&)> send;
  IsCancelled is_cancelled;
  std::string user;
};

Status RunChangeFeed(Router& router, const bt::ReadChangeStreamRequest& request, const ChangeFeedCall& call);

}  // namespace tusk::tablets
