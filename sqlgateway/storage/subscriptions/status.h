// How the job of a subscription is doing, and the request by which `tusk verify` stops it at a position of the source. Both are
// small files in the subscription's directory.
//
// The status is also a lease: a gateway leaves a subscription alone while another one renews its status. Correctness does not
// depend on that, because two jobs cannot commit the same batch.
// Errors: those of the file system. Thread: any.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "dfs/client/file_system.h"

namespace tusk::sql::subscriptions {

inline constexpr int64_t kStatusRenewalMillis = 3'000, kStatusExpiryMillis = 10'000;

struct TableStatus {
  std::string source_schema{}, source_name{}, schema{}, name{};
  // The state is "copying", "ready" or "stopped". A stopped table has an error.
  std::string state{}, error{}, warning{};
  // The rows of the copy that is under way, or of the last one.
  int64_t copied_rows = 0;
  bool operator==(const TableStatus&) const = default;
};

struct SubscriptionStatus {
  // The state is "starting", "copying", "running" or "failing". Only the last has an error.
  std::string state = "starting", error{}, gateway{};
  int64_t pid = 0;
  // The committed position, in the source's own notation.
  std::string position{};
  int64_t batches = 0, changes = 0;
  std::optional<int64_t> committed_ms{};
  // The time from the source's commit to Tusk's, for the oldest transaction of the last batch. It is 0 while nothing changes.
  std::optional<int64_t> lag_ms{};
  std::optional<int64_t> retained_log_bytes{};
  std::vector<TableStatus> tables{};
  // The token of the hold that the job obeys. The hold's state is "held" without a position, and with one "reached", or "passed"
  // if a table had to be copied again.
  std::string hold_token{}, hold_state{};
  int64_t renewed_ms = 0;

  bool operator==(const SubscriptionStatus&) const = default;
  bool IsExpired(int64_t now_ms) const { return renewed_ms < now_ms - kStatusExpiryMillis; }
};

// The result is empty if no job has written a status.
Result<std::optional<SubscriptionStatus>> ReadStatus(dfs::FileSystem& files, const std::string& directory);
Status WriteStatus(dfs::FileSystem& files, const std::string& directory, const SubscriptionStatus& status);

// Without a position, the job commits nothing more. With that of a snapshot which was taken while the job was held, it commits
// exactly the transactions of that snapshot. It goes on when the hold is removed or has expired.
struct Hold {
  std::string token{}, position{};
  int64_t expires_ms = 0;
};

Result<std::optional<Hold>> ReadHold(dfs::FileSystem& files, const std::string& directory);
Status WriteHold(dfs::FileSystem& files, const std::string& directory, const Hold& hold);
Status RemoveHold(dfs::FileSystem& files, const std::string& directory);

}  // namespace tusk::sql::subscriptions
