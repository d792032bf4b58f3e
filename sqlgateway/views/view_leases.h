// A process renews one lease for all of its views, so that an idle view costs no write. The lease is an attribute of the
// warehouse's directory, whose value is the time of its last renewal.
//
// Errors: those of the file system. Thread: one for each object.
#pragma once

#include <map>

#include "dfs/client/change_watch.h"
#include "sqlgateway/views/view_status.h"

namespace tusk::sql::views {

class SharedViewLease {
 public:
  explicit SharedViewLease(std::string warehouse) : warehouse_(std::move(warehouse)) {}

  // Writes only when that is due. A new lease first removes the expired ones.
  Status Renew(dfs::FileSystem& files, int64_t now_ms);
  // Lets it expire, and with it each status that is not written again. There is no new one for a minute.
  void Abandon(int64_t now_ms);
  // It is empty without a lease. Each status must then be renewed by itself.
  const std::string& name() const { return name_; }

 private:
  const std::string warehouse_;
  std::string name_;
  int64_t renewed_ms_ = 0, abandoned_ms_ = 0;
};

// In the statuses that it returns, a renewal of the lease counts as one of the status.
class ViewStatusReader {
 public:
  explicit ViewStatusReader(std::string warehouse) : warehouse_(std::move(warehouse)) {}

  Result<std::optional<ViewStatus>> Read(dfs::FileSystem& files, const std::string& folder, int64_t now_ms);
  // For a caller that asks again and again. It reads a status only after a change.
  Result<std::optional<ViewStatus>> Follow(dfs::FileSystem& files, const std::string& folder, int64_t now_ms);

 private:
  struct Followed {
    dfs::Watched<std::optional<ViewStatus>> status;
    int64_t asked_ms = 0;
  };
  Result<std::optional<ViewStatus>> WithLease(dfs::FileSystem& files, std::optional<ViewStatus> status, int64_t now_ms);

  std::string warehouse_;
  std::map<std::string, Followed> followed_;
  std::map<std::string, int64_t> leases_;
  int64_t leases_read_ms_ = 0, pruned_ms_ = 0;
};

}  // namespace tusk::sql::views
