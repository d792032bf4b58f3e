#include "dfs/protocol/storage_policy.h"

#include <algorithm>

#include "common/text/ascii.h"

namespace tusk::dfs {
namespace {

using enum StorageType;

constexpr std::array<std::string_view, kStorageTypes.size()> kTypeNames = {"DISK", "SSD", "ARCHIVE", "RAM_DISK"};

constexpr StorageType kDisks[] = {kDisk};
constexpr StorageType kSsds[] = {kSsd};
constexpr StorageType kArchives[] = {kArchive};
constexpr StorageType kDiskThenArchive[] = {kDisk, kArchive};
constexpr StorageType kSsdThenDisk[] = {kSsd, kDisk};
constexpr StorageType kMemoryThenDisk[] = {kRamDisk, kDisk};

constexpr std::array kPolicies = {
    StoragePolicy{2, "COLD", kArchives, {}, {}},
    StoragePolicy{5, "WARM", kDiskThenArchive, kDiskThenArchive, kDiskThenArchive},
    StoragePolicy{kHotPolicy, "HOT", kDisks, {}, kArchives},
    StoragePolicy{10, "ONE_SSD", kSsdThenDisk, kSsdThenDisk, kSsdThenDisk},
    StoragePolicy{12, "ALL_SSD", kSsds, kDisks, kDisks},
    StoragePolicy{kMaxStoragePolicy, "LAZY_PERSIST", kMemoryThenDisk, kDisks, kDisks, true},
};

std::string TypesText(std::span<const StorageType> types) {
  std::string text = "[";
  for (const StorageType type : types) text += (text.size() > 1 ? ", " : "") + std::string(Name(type));
  return text + "]";
}

// Takes from `wanted` what `given` has, each once; what nobody wanted stays in `given`.
void SettleTypes(std::vector<StorageType>& wanted, std::vector<StorageType>& given) {
  std::erase_if(given, [&](StorageType type) {
    const auto match = std::find(wanted.begin(), wanted.end(), type);
    if (match == wanted.end()) return false;
    wanted.erase(match);
    return true;
  });
}

}  // namespace

std::string_view Name(StorageType type) { return kTypeNames[static_cast<size_t>(type)]; }

std::optional<StorageType> ParseStorageType(std::string_view name) {
  for (const StorageType type : kStorageTypes) {
    if (text::EqualsIgnoreCase(name, Name(type))) return type;
  }
  return std::nullopt;
}

std::span<const StoragePolicy> StoragePolicies() { return kPolicies; }

const StoragePolicy* FindStoragePolicy(uint8_t id) {
  const auto found =
      std::find_if(kPolicies.begin(), kPolicies.end(), [&](const StoragePolicy& policy) { return policy.id == id; });
  return found == kPolicies.end() ? nullptr : &*found;
}

const StoragePolicy* FindStoragePolicy(std::string_view name) {
  const auto found = std::find_if(kPolicies.begin(), kPolicies.end(),
                                  [&](const StoragePolicy& policy) { return text::EqualsIgnoreCase(policy.name, name); });
  return found == kPolicies.end() ? nullptr : &*found;
}

const StoragePolicy& StoragePolicyOrHot(uint8_t id) {
  const StoragePolicy* policy = FindStoragePolicy(id);
  return policy != nullptr ? *policy : *FindStoragePolicy(kHotPolicy);
}

std::string ToText(const StoragePolicy& policy) {
  return "BlockStoragePolicy{" + std::string(policy.name) + ":" + std::to_string(policy.id) +
         ", storageTypes=" + TypesText(policy.types) + ", creationFallbacks=" + TypesText(policy.creation_fallbacks) +
         ", replicationFallbacks=" + TypesText(policy.replication_fallbacks) + "}";
}

std::vector<StorageType> MissingStorage(const StorageNeed& need) {
  std::vector<StorageType> wanted;
  for (const StorageType type : need.policy->types) {
    if (wanted.size() < need.replication && (type != kRamDisk || need.creating)) wanted.push_back(type);
  }
  wanted.resize(need.replication, need.policy->types.back());
  std::vector<StorageType> others(need.there.begin(), need.there.end());
  SettleTypes(wanted, others);
  const auto fallbacks = need.creating ? need.policy->creation_fallbacks : need.policy->replication_fallbacks;
  const auto available = [&](StorageType type) { return (need.unavailable & BitOf(type)) == 0; };
  const auto fallback = std::find_if(fallbacks.begin(), fallbacks.end(), available);
  if (fallback == fallbacks.end()) {
    std::erase_if(wanted, [&](StorageType type) { return !available(type); });
  } else {
    for (StorageType& type : wanted) type = available(type) ? type : *fallback;
  }
  SettleTypes(wanted, others);  // a replica where a fallback would put it is as good
  return wanted;
}

}  // namespace tusk::dfs
