#include "ingest/write_api/quotas.h"

#include "common/base/units.h"

namespace tusk::sql::ingest {
namespace {

constexpr std::chrono::seconds kSavedUp{1};
constexpr size_t kManyHolders = 10'000;

}  // namespace

Refusal QuotaExceeded(const std::string& why, std::chrono::milliseconds wait) {
  return {Refusal::Kind::kResourceExhausted,
          "Exceeds 'AppendRows throughput' quota: " + why + "; nothing was written, send the rows again in " +
              FormatDuration(wait) + ".",
          {},
          wait};
}

std::optional<Refusal> Quotas::Take(std::span<const Quota> quotas, uint64_t bytes, TimePoint now) {
  std::optional<Refusal> refusal;
  for (const Quota& quota : quotas) {
    const auto paid = quota.bytes_per_second == 0 ? paid_until_.end() : paid_until_.find(quota.holder);
    if (paid == paid_until_.end() || paid->second <= now) continue;
    const auto wait = std::chrono::ceil<std::chrono::milliseconds>(paid->second - now);
    if (!refusal || wait > refusal->wait)
      refusal = QuotaExceeded(quota.holder + " has " + FormatBytes(quota.bytes_per_second) + " bytes a second", wait);
  }
  if (refusal) return refusal;
  if (paid_until_.size() > kManyHolders)
    std::erase_if(paid_until_, [now](const auto& paid) { return paid.second < now - kSavedUp; });
  for (const Quota& quota : quotas) {
    if (quota.bytes_per_second == 0) continue;
    TimePoint& paid = paid_until_.try_emplace(quota.holder, now - kSavedUp).first->second;
    paid = std::max(paid, now - kSavedUp) + Duration(std::chrono::seconds(bytes)) / static_cast<int64_t>(quota.bytes_per_second);
  }
  return std::nullopt;
}

}  // namespace tusk::sql::ingest
