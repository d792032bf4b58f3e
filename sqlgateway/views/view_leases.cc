#include "sqlgateway/views/view_leases.h"

#include <algorithm>
#include <cstdlib>

#include "common/base/random.h"
#include "common/base/try.h"

namespace tusk::sql::views {
namespace {

constexpr std::string_view kViewLeasePrefix = "user.tusk.view_lease.";
constexpr int64_t kWithoutLeaseMillis = 60'000, kFollowedForMillis = 60'000;

Result<std::map<std::string, int64_t>> ReadViewLeases(dfs::FileSystem& files, const std::string& warehouse) {
  TUSK_ASSIGN(const std::vector<dfs::Xattr> attributes, files.GetXattrs(warehouse, {}));
  std::map<std::string, int64_t> leases;
  for (const dfs::Xattr& attribute : attributes) {
    if (attribute.name.starts_with(kViewLeasePrefix)) leases[attribute.name] = std::strtoll(attribute.value.c_str(), nullptr, 10);
  }
  return leases;
}

}  // namespace

Status SharedViewLease::Renew(dfs::FileSystem& files, int64_t now_ms) {
  if (std::abs(now_ms - abandoned_ms_) < kWithoutLeaseMillis || std::abs(now_ms - renewed_ms_) < kStatusRenewalMillis)
    return OkStatus();
  if (name_.empty()) {
    constexpr uint16_t kGroupAndOthersRead = 044;
    TUSK_ASSIGN(const dfs::FileStatus directory, files.Stat(warehouse_));
    if ((directory.mode & kGroupAndOthersRead) != kGroupAndOthersRead)
      return FailedPrecondition("the owners of views could not read a lease");
    TUSK_ASSIGN(const auto leases, ReadViewLeases(files, warehouse_));
    for (const auto& [name, renewed_ms] : leases) {
      if (renewed_ms < now_ms - kStatusExpiryMillis) TUSK_TRY(files.RemoveXattr(warehouse_, name));
    }
  }
  const std::string name = name_.empty() ? std::string(kViewLeasePrefix) + std::to_string(SecureRandom64()) : name_;
  TUSK_TRY(files.SetXattr(warehouse_, {name, std::to_string(now_ms)}, dfs::XattrWrite::kAny));
  name_ = name;
  renewed_ms_ = now_ms;
  return OkStatus();
}

void SharedViewLease::Abandon(int64_t now_ms) {
  name_.clear();
  abandoned_ms_ = now_ms;
}

Result<std::optional<ViewStatus>> ViewStatusReader::Read(dfs::FileSystem& files, const std::string& folder, int64_t now_ms) {
  TUSK_ASSIGN(std::optional<ViewStatus> status, ReadViewStatus(files, folder));
  return WithLease(files, std::move(status), now_ms);
}

Result<std::optional<ViewStatus>> ViewStatusReader::Follow(dfs::FileSystem& files, const std::string& folder, int64_t now_ms) {
  if (std::abs(now_ms - pruned_ms_) >= kFollowedForMillis) {
    pruned_ms_ = now_ms;
    std::erase_if(followed_,
                  [now_ms](const auto& entry) { return std::abs(now_ms - entry.second.asked_ms) >= kFollowedForMillis; });
  }
  Followed& followed = followed_[folder];
  followed.asked_ms = now_ms;
  TUSK_ASSIGN(std::optional<ViewStatus> status, followed.status.Get([&] { return ReadViewStatus(files, folder); }));
  return WithLease(files, std::move(status), now_ms);
}

Result<std::optional<ViewStatus>> ViewStatusReader::WithLease(dfs::FileSystem& files, std::optional<ViewStatus> status,
                                                              int64_t now_ms) {
  constexpr int64_t kLeasesKeptMillis = 500;
  if (!status || status->lease.empty()) return status;
  status->renewed_ms = std::max(status->renewed_ms, leases_[status->lease]);
  if (!status->IsExpired(now_ms) || std::abs(now_ms - leases_read_ms_) < kLeasesKeptMillis) return status;
  auto leases = ReadViewLeases(files, warehouse_);
  if (leases.status().code() == Code::kPermissionDenied) return status;
  TUSK_ASSIGN(leases_, std::move(leases));
  leases_read_ms_ = now_ms;
  status->renewed_ms = std::max(status->renewed_ms, leases_[status->lease]);
  return status;
}

}  // namespace tusk::sql::views
