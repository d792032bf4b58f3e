// Commits of a session that has set tusk.commit_marker, which creates that marker in the same step (dfs/client/commit_markers.h).
// One that has set tusk.commit_ticket renames that path in the step, so the commit fails if another has used the ticket.
//
// Thread: the session's.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "common/base/try.h"
#include "dfs/client/commit_markers.h"
#include "sqlgateway/execution/warehouse/transactions/commit.h"
#include "sqlgateway/server/worker/settings.h"
#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

inline std::string CommitMarkerOf(const Work& work) { return SettingOf(work.state, "tusk.commit_marker").value_or(""); }

// Temporary tables get no marker. Nor do privileges alone: they may be changed again.
inline Status CommitWithMarker(Work& work, std::vector<dfs::RenameStep> file_moves = {}) {
  TUSK_TRY(work.names.TakeReadFailure());
  const bool has_effect = work.transaction.HasLastingChanges() || !file_moves.empty();
  if (const std::string marker = has_effect ? CommitMarkerOf(work) : ""; !marker.empty()) {
    TUSK_ASSIGN(const std::string path, dfs::NormalizePath(marker));
    const dfs::CommitMarkers markers{std::string(dfs::PathParent(path))};
    TUSK_ASSIGN(dfs::RenameStep step, markers.Prepare(work.catalog.files(), dfs::PathName(path)));
    file_moves.insert(file_moves.begin(), std::move(step));
  }
  if (const std::string ticket = has_effect ? SettingOf(work.state, "tusk.commit_ticket").value_or("") : ""; !ticket.empty()) {
    TUSK_ASSIGN(const std::string path, dfs::NormalizePath(ticket));
    file_moves.push_back({path, path + ".used"});
  }
  return warehouse::Commit(work, file_moves);
}

// This comes before a commit in another database.
inline Status MarkAsUnrepeatable(Work& work) {
  const std::string marker = CommitMarkerOf(work);
  if (marker.empty()) return OkStatus();
  TUSK_ASSIGN(const std::string path, dfs::NormalizePath(marker));
  return dfs::CommitMarkers(std::string(dfs::PathParent(path))).Mark(work.catalog.files(), dfs::kUnrepeatableMarker);
}

}  // namespace tusk::sql::worker
