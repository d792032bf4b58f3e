// How the job of a continuous view is doing. It is stored as an attribute of the view's state directory.
//
// The status is also a lease: a gateway leaves a view alone while another one renews its status, or the shared lease that
// the status names (view_leases.h). Correctness does not depend on that, because
// two jobs cannot commit the same micro-batch.
// Errors: those of the file system. Thread: any.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "common/base/result.h"
#include "dfs/client/file_system.h"

namespace tusk::sql::views {

inline constexpr int64_t kStatusRenewalMillis = 3'000, kStatusExpiryMillis = 10'000;

struct ViewStatus {
  // The state is "starting", "running", "paused" or "failing".
  std::string state = "starting", error{}, gateway{};
  int64_t batches = 0, recomputations = 0, late_rows = 0;
  std::optional<int64_t> committed_ms{}, watermark_us{};
  int64_t renewed_ms = 0;
  std::string lease{};

  bool operator==(const ViewStatus&) const = default;
  bool IsExpired(int64_t now_ms) const { return renewed_ms < now_ms - kStatusExpiryMillis; }
};

// `folder` is that of the view. The result is empty if no job has written a status.
Result<std::optional<ViewStatus>> ReadViewStatus(dfs::FileSystem& files, const std::string& folder);
Status WriteViewStatus(dfs::FileSystem& files, const std::string& folder, const ViewStatus& status);

}  // namespace tusk::sql::views
