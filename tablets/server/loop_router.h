// The Router's operations for calls on an event loop. A read of cached blocks runs on the loop, and a write waits for the
// committer without a thread. Whatever else would block is done on a thread.
//
// Errors: as in router.h.
// Thread: any loop. The arguments must outlive the tasks.
#pragma once

#include <span>

#include "common/serve/call_resources.h"
#include "tablets/server/router.h"

namespace tusk::tablets {

// A request to a tablet of this server. The status kNotLeader means that nothing has happened.
struct LocalRequest {
  wire::TabletRequest request;
  RowTest test;
  // Whose share of the threads it uses. What other servers forward has the empty name, so no user's own calls can hold it up.
  std::string user;
  // It gets the cells of a read in place of the reply. The read is tried on the loop only if there is a way to undo its visits.
  CellVisitor* visitor = nullptr;
  std::function<Status()> undo_visits;
  wire::TabletReply reply;
  Status status;
};

class LoopRouter {
 public:
  LoopRouter(const ServerContext& context, OpenTablets& open, Router& router, serve::CallResources& resources)
      : context_(context), open_(open), router_(router), resources_(resources) {}

  Task<Result<wire::RowPage>> ReadPage(std::string user, const Table* table, Scan* scan, IsCancelled is_cancelled);
  Task<std::vector<wire::ChangeResult>> Change(std::string user, const Table* table, std::vector<wire::RowChange> changes,
                                               IsCancelled is_cancelled);

  // These two never forward. The second takes only changes, and runs them in any order.
  Task<Status> ExecuteHere(LocalRequest* local);
  Task<void> ChangeHere(std::span<LocalRequest> requests);

  Router& blocking() { return router_; }
  Task<Status> RunBlocking(std::string user, std::function<Status()> job) {
    return resources_.RunBlocking(std::move(user), std::move(job));
  }

 private:
  Status Read(LocalRequest& local);
  bool TryRead(LocalRequest& local);
  // Returns the indexes of the changes in each request, or none unless this server owns all their tablets.
  std::vector<std::vector<size_t>> GroupIfAllLocal(const Table& table, std::vector<wire::RowChange>& changes,
                                                   std::vector<LocalRequest>* requests) const;

  const ServerContext& context_;
  OpenTablets& open_;
  Router& router_;
  serve::CallResources& resources_;
};

}  // namespace tusk::tablets
