// The upkeep of a server's open tablets: checkpoints that keep the log short, splits, and moves to other servers.
//
// Thread: one, but any for LoadOf.
#pragma once

#include <cstdint>
#include <map>
#include <mutex>
#include <string>

#include "tablets/server/open_tablets.h"

namespace tusk::tablets {

struct SplitLimits {
  uint64_t bytes = 0;
  uint64_t requests_per_second = 0;
};

class Maintenance {
 public:
  Maintenance(const ServerContext& context, OpenTablets& open, SplitLimits limits)
      : context_(context), open_(open), limits_(limits), load_since_(context.Now()) {}

  // One pass over all tablets. It returns the first error, and what failed is tried again in the next pass.
  Status Run();
  // Leaves all tablets to other servers, with nothing to replay.
  Status ReleaseAll();
  TabletLoad LoadOf(const std::string& tablet) const;

 private:
  Status Maintain(const OpenTablet& open, const CatalogView& view, Duration load_period);
  std::optional<std::string> ChooseSplit(const OpenTablet& open, const CatalogView& view, Duration load_period);
  Status Split(const OpenTablet& open, const std::string& row);
  // With an empty `to`, any server may take it.
  Status Move(const OpenTablet& open, const std::string& to);
  Status GiveUpFrom(const OpenTablet& open, const std::string& row, const Tablet::Commit& commit);
  void EndLoadPeriod();
  Status ResumeLog();
  Status TruncateLog();
  wire::TabletRecord RecordOf(const OpenTablet& open) const;

  const ServerContext& context_;
  OpenTablets& open_;
  const SplitLimits limits_;
  TimePoint load_since_, next_resume_;
  mutable std::mutex loads_mutex_;
  std::map<std::string, TabletLoad> loads_;
};

}  // namespace tusk::tablets
