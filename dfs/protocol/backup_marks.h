// What `tusk backups` notes at the root of the DFS, besides restore_mark.h (docs/developing/formats/backup.md).
//
// Thread: constants and pure functions.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <sstream>
#include <string>

#include "dfs/protocol/xattr.h"

namespace tusk::dfs {

// An extended attribute with a BackupRecord.
inline constexpr const char* kBackupMark = "trusted.tusk.backup";
// An extended attribute with the id of the backup whose znodes or flows have been restored before its files.
inline constexpr const char* kRestoringMark = "trusted.tusk.restoring";
// While this file exists, the cluster is a trial restore, and runs no subscriptions.
inline constexpr const char* kTrialRestoreFile = "/.trial-restore";

struct BackupRecord {
  // When the newest complete backup began, or else the first attempt.
  int64_t complete_ms = 0;
  // 0: no age is too much.
  int64_t max_age_ms = 0;
  // The id of the newest finished backup, and "complete", "partial" or "damaged". Both are "none" before the first.
  std::string id = "none", state = "none";

  int64_t AgeMs(int64_t now_ms) const { return std::max<int64_t>(0, now_ms - std::max<int64_t>(0, complete_ms)); }
  bool IsOld(int64_t now_ms) const { return max_age_ms > 0 && AgeMs(now_ms) > max_age_ms; }
  Xattr ToXattr() const {
    return {kBackupMark, std::to_string(complete_ms) + " " + std::to_string(max_age_ms) + " " + id + " " + state};
  }
};

inline std::optional<BackupRecord> FindBackupRecord(std::span<const Xattr> of_root) {
  const auto mark = std::ranges::find(of_root, kBackupMark, &Xattr::name);
  if (mark == of_root.end()) return std::nullopt;
  std::istringstream in(mark->value);
  BackupRecord record;
  if (!(in >> record.complete_ms >> record.max_age_ms >> record.id >> record.state)) return std::nullopt;
  return record;
}

}  // namespace tusk::dfs
