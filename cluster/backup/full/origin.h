// Which cluster a backup is of. The backups of a cluster, and of those that have replaced it by a restore, form a line.
//
// Thread: values and pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace tusk::cluster::backup {

struct Origin {
  std::string uri{};
  // Both are 0 if they are not known.
  uint64_t cluster_id = 0, line = 0;
  // Key::Fingerprint
  std::string key{};
  bool operator==(const Origin&) const = default;
};

std::string OriginText(const Origin& origin);
// Returns nothing for a damaged text, and for one of release 0.2.0, which has only the URI.
std::optional<Origin> ParseOrigin(std::string_view text);

}  // namespace tusk::cluster::backup
