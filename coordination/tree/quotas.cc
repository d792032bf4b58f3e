#include "coordination/tree/quotas.h"

#include <charconv>

#include "coordination/tree/path.h"
#include "coordination/tree/tree.h"

namespace tusk::coordination {
namespace {

constexpr std::string_view kServiceRoot = "/zookeeper";
constexpr std::string_view kQuotaRoot = "/zookeeper/quota";
constexpr std::string_view kLimitsName = "/zookeeper_limits";
constexpr std::string_view kStatsName = "/zookeeper_stats";

}  // namespace

QuotaLimits ParseQuota(std::string_view text) {
  QuotaLimits limits;
  while (!text.empty()) {
    const size_t end = std::min(text.find_first_of(",;"), text.size());
    const std::string_view field = text.substr(0, end);
    text.remove_prefix(std::min(end + 1, text.size()));
    const size_t equals = field.find('=');
    if (equals == std::string_view::npos) continue;
    const std::string_view name = field.substr(0, equals);
    int64_t value = -1;
    std::from_chars(field.data() + equals + 1, field.data() + field.size(), value);
    if (name == "count") limits.nodes = value;
    if (name == "bytes") limits.bytes = value;
    if (name == "countHardLimit") limits.hard_nodes = value;
    if (name == "byteHardLimit") limits.hard_bytes = value;
  }
  return limits;
}

std::optional<QuotaNode> QuotaNodeOf(std::string_view path) {
  const bool has_limits = path.ends_with(kLimitsName);
  const size_t around = kQuotaRoot.size() + (has_limits ? kLimitsName : kStatsName).size();
  if (!path.starts_with(kQuotaRoot) || !(has_limits || path.ends_with(kStatsName))) return std::nullopt;
  if (path.size() <= around || path[kQuotaRoot.size()] != '/') return std::nullopt;
  const std::string_view limited = path.substr(kQuotaRoot.size(), path.size() - around);
  // The service's own nodes change without a client's asking.
  if (limited == kServiceRoot || limited.starts_with(std::string(kServiceRoot) + "/")) return std::nullopt;
  return QuotaNode{limited, has_limits};
}

Quota* Quotas::Covering(std::string_view path) {
  if (by_path_.empty()) return nullptr;
  for (; path.size() > 1; path = ParentOf(path)) {
    const auto found = by_path_.find(path);
    if (found != by_path_.end()) return &found->second;
  }
  return nullptr;
}

ZError Tree::Charge(std::string_view path, int64_t nodes, int64_t bytes) {
  Quota* const quota = quotas_.Covering(path);
  if (quota == nullptr) return ZError::kOk;
  const auto exceeds = [](int64_t limit, int64_t used, int64_t more) { return limit >= 0 && more > 0 && used + more > limit; };
  if (exceeds(quota->limits.hard_nodes, quota->nodes, nodes) || exceeds(quota->limits.hard_bytes, quota->bytes, bytes)) {
    return ZError::kQuotaExceeded;
  }
  quota->nodes += nodes;
  quota->bytes += bytes;
  quota->changed = true;
  OnFailure([quota, nodes, bytes] {
    quota->nodes -= nodes;
    quota->bytes -= bytes;
  });
  return ZError::kOk;
}

// What counts for the quota of `path` and of no other below it.
Quota Tree::UsageBelow(const std::string& path) {
  Quota usage;
  std::vector<std::pair<std::string, NodeNumber>> open = {{path, Find(path)}};
  while (!open.empty()) {
    const std::string at = std::move(open.back().first);
    const NodeNumber number = open.back().second;
    open.pop_back();
    if (number == kNoNode) continue;
    ++usage.nodes;
    usage.bytes += nodes_[number].data_size;
    nodes_.ForEachChild(number, [&](NodeNumber child) {
      std::string below = at + "/" + std::string(nodes_[child].name());
      if (!quotas_.by_path().contains(below)) open.emplace_back(std::move(below), child);
    });
  }
  return usage;
}

// Limits that came, changed or went, behind the command that did it. What is new takes its nodes from the quota above it, and
// gives them back when it goes.
void Tree::TakeQuota(const std::string& path, NodeNumber limits) {
  auto& by_path = quotas_.by_path();
  const bool was_there = by_path.contains(path);
  if (was_there != (limits != kNoNode)) {
    const Quota usage = UsageBelow(path);
    const int64_t sign = was_there ? 1 : -1;
    by_path.erase(path);
    if (Quota* const above = quotas_.Covering(path)) {
      above->nodes += sign * usage.nodes;
      above->bytes += sign * usage.bytes;
      above->changed = true;
    }
    if (!was_there) by_path.emplace(path, usage);
  }
  if (limits == kNoNode) return;
  Quota& quota = by_path.find(path)->second;
  quota.limits = ParseQuota(nodes_[limits].data());
  quota.changed = true;
}

void Tree::FindQuotas() {
  for (std::vector<NodeNumber> open = {Find(kQuotaRoot)}; !open.empty();) {
    const NodeNumber number = open.back();
    open.pop_back();
    if (number == kNoNode) continue;
    const std::string path = nodes_.PathOf(number);
    const auto quota = QuotaNodeOf(path);
    if (quota && quota->has_limits) TakeQuota(std::string(quota->path), number);
    nodes_.ForEachChild(number, [&](NodeNumber child) { open.push_back(child); });
  }
}

// Behind a command that has succeeded: its changes of limits, then the figures that clients read.
void Tree::UpdateQuotas() {
  for (const Change& change : changes_) {
    const auto node = QuotaNodeOf(change.path);
    if (!node) continue;
    const std::string path(node->path);
    if (node->has_limits) {
      TakeQuota(path, Find(change.path));
    } else if (const auto quota = quotas_.by_path().find(path); quota != quotas_.by_path().end()) {
      quota->second.changed = true;  // whatever a client has written there
    }
  }
  for (auto& [path, quota] : quotas_.by_path()) {
    if (!std::exchange(quota.changed, false)) continue;
    const NodeNumber stats = Find(std::string(kQuotaRoot) + path + std::string(kStatsName));
    if (stats == kNoNode) continue;  // its creation is a change of its own
    Touch(stats);
    nodes_.SetData(stats, "count=" + std::to_string(quota.nodes) + ",bytes=" + std::to_string(quota.bytes), true);
  }
}

}  // namespace tusk::coordination
