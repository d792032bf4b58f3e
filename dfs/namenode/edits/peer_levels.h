// Tracks which fields of log entries the other NameNodes understand.
//
// A NameNode skips the fields that it does not know, so its namespace would differ from the leader's. During a rolling upgrade, the
// leader therefore uses a new field only when no member is known to run an earlier release. A member that has never answered is
// taken to be upgraded, because otherwise a single failed machine would turn the field off.
//
// Thread: namespace loop.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/base/result.h"

namespace tusk::dfs::namenode {

// Releases up to 0.2.0 have the level 0. This one has added `inherits` and `umask` to Publish and RenameAll,
// and `alignedOnly` to Append.
inline constexpr uint16_t kInheritanceLevel = 1;
// This one has added the parts of an atomic change to RenameAll and Complete.
inline constexpr uint16_t kAtomicChangeLevel = 2;
// This one has added erasure coding.
inline constexpr uint16_t kErasureCodingLevel = 3;
// This one has added `replaces` to the attribute changes of an atomic change.
inline constexpr uint16_t kReplacedPermissionsLevel = 4;
// The same release has added `keepsRecord` to UpdatePipeline and CommitRecovery.
inline constexpr uint16_t kKeptRecordLevel = kReplacedPermissionsLevel;
// And `anchor` to the caller of any entry.
inline constexpr uint16_t kAnchorLevel = kReplacedPermissionsLevel;
// It has also added `conditions` to Delete.
inline constexpr uint16_t kConditionalDeleteLevel = kReplacedPermissionsLevel;
inline constexpr uint16_t kEditLevel = kReplacedPermissionsLevel;

class PeerLevels {
 public:
  // A member is asked until it has this program's level, since there is no way back to an earlier release.
  bool NeedsAsking(const std::string& member) const {
    const auto found = levels_.find(member);
    return found == levels_.end() || found->second.value_or(0) < kEditLevel;
  }

  // A release that does not know the question answers kUnimplemented. After another error, the last answer still counts.
  void Note(const std::string& member, const Result<uint16_t>& answer) {
    std::optional<uint16_t>& level = levels_[member];
    if (answer.ok()) level = *answer;
    if (answer.status().code() == Code::kUnimplemented) level = 0;
  }

  // Returns the highest level that all members understand. kUnavailable: one of them has not been asked yet.
  Result<uint16_t> CommonLevel(const std::vector<std::string>& members, const std::string& self) const {
    uint16_t common = kEditLevel;
    for (const std::string& member : members) {
      if (member == self) continue;
      const auto found = levels_.find(member);
      if (found == levels_.end()) return AskAgain("the version of the NameNode at " + member + " is not known yet; ask again");
      common = std::min(common, found->second.value_or(kEditLevel));
    }
    return common;
  }

 private:
  // The level is missing for a member that was asked and has never answered.
  std::map<std::string, std::optional<uint16_t>> levels_;
};

}  // namespace tusk::dfs::namenode
