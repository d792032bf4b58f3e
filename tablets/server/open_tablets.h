// The tablets that this server has open, and the lease under which it answers for them.
//
// A server confirms again and again that it still counts as alive. Each confirmation lets it answer reads for kLease from the
// time at which it asked. Whoever takes over from a dead server waits longer than that, so no read is ever stale.
//
// Thread: any.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "tablets/catalog/lease.h"
#include "tablets/server/server_context.h"
#include "tablets/store/committer.h"
#include "tablets/store/tablet.h"

namespace tusk::tablets {

struct OpenTablet {
  std::string id, table;
  std::shared_ptr<Tablet> tablet;
  // The earlier owner's lease may last until then.
  TimePoint serves_from;
};

// A request may run on this tablet with this schema.
struct Admission {
  OpenTablet open;
  std::shared_ptr<const Table> table;
};

class OpenTablets {
 public:
  explicit OpenTablets(const ServerContext& context);

  // kNotLeader: nothing has happened, and the request may be sent again, perhaps to another server.
  Status Execute(const wire::TabletRequest& request, wire::TabletReply* reply, const RowTest& test = nullptr);
  // The steps of Execute before and after the tablet's own. Only the second can block, and only for a change without a lease.
  Result<Admission> Admit(const wire::TabletRequest& request) const;
  Status Confirm(const Admission& admission, const wire::TabletRequest& request, const wire::TabletReply& reply, Status done);
  void Submit(const Admission& admission, const RowWrite& write, std::function<void(Committer::Outcome)> done);

  // Asks the catalog, and restarts the server if it counts as dead.
  Status RenewLease();
  bool HasLease() const { return lease_.IsValid(); }

  void Add(OpenTablet tablet);
  void Remove(const std::string& id);
  bool Has(const std::string& id) const;
  // Fails unless the tablet may be served by now.
  Result<OpenTablet> Find(const std::string& id) const;
  std::vector<OpenTablet> All() const;

  // Records why tablets of this server are not open. Their requests fail with that reason.
  void SetProblems(std::map<std::string, Status> problems);
  std::map<std::string, Status> problems() const;

  // Refuses new cells in the tables of owners whose quota is used up, until the next call.
  Status ApplyQuotas();

 private:
  Status CheckQuota(const std::string& owner, const wire::TabletRequest& request) const;
  Status Load(const OpenTablet& open, const wire::LoadRequest& request);

  const ServerContext& context_;
  Lease lease_;
  mutable std::mutex mutex_;
  std::map<std::string, OpenTablet> tablets_;
  std::map<std::string, Status> problems_, quota_refusals_;
  // Each tablet has one of them.
  std::deque<Committer> committers_;
};

}  // namespace tusk::tablets
