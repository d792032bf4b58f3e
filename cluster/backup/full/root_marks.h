// Reads and writes the marks of dfs/protocol/backup_marks.h and restore_mark.h.
//
// Thread: any; calls block.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "dfs/client/file_system.h"
#include "dfs/protocol/backup_marks.h"

namespace tusk::cluster::backup {

struct RootMarks {
  // They are empty if they are missing.
  std::string restored{}, restoring{};
  std::optional<dfs::BackupRecord> backup{};
  bool is_trial = false;
};
Result<RootMarks> ReadRootMarks(dfs::FileSystem& files);

// What a trial restore has paused. dfs::kTrialRestoreFile has it.
struct PausedWork {
  std::vector<std::string> flows{};
  // Lines for the operator.
  std::string streams{};
  static void Fields(auto& self, auto visit) { visit(self.flows, self.streams); }
};
Result<PausedWork> ReadPausedWork(dfs::FileSystem& files);
Status WritePausedWork(dfs::FileSystem& files, const std::string& path, const PausedWork& work);

}  // namespace tusk::cluster::backup
