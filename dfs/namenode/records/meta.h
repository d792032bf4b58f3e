// M -> Meta: counters and the applied index.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace tusk::dfs::namenode {

inline constexpr uint64_t kStateFormat = 2;
// A state has this format from its first stripe on, so that releases which would delete the parity refuse it.
inline constexpr uint64_t kStateFormatWithStripes = 3;

struct Meta {
  uint64_t format = kStateFormat;
  uint64_t applied = 0;  // index of the last applied entry
  uint64_t next_inode = 2;
  uint64_t next_block = 1u << 30;
  uint64_t next_generation = 1001;
  uint64_t files = 0;
  uint64_t directories = 1;  // the root too
  uint64_t blocks = 0;
  int64_t last_time_ms = 0;  // of entries; never goes back
  uint64_t quotas = 0;       // directories that have one
  // Inodes below this one are charged to their owners (user_quota.h); 0: no user has a quota.
  uint64_t owners_counted = 0;
  uint64_t policies = 0;  // storage policies that were ever set: without any, none is looked for
  bool operator==(const Meta&) const = default;
};

inline constexpr uint64_t kAllOwnersCounted = UINT64_MAX;

inline constexpr std::string_view kMetaKey = "M";

std::string Encode(const Meta& meta);
std::optional<Meta> DecodeMeta(std::string_view bytes);

}  // namespace tusk::dfs::namenode
