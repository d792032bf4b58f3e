// The umask of the files and directories that a session writes outside the warehouse. Thread: pure functions.
#pragma once

#include <optional>
#include <string>

#include "common/base/try.h"
#include "dfs/client/umask.h"
#include "sqlgateway/server/worker/work.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::worker {

inline constexpr char kUmaskSetting[] = "tusk.umask";

// An empty text leaves the gateway's umask in force.
inline Result<std::optional<uint16_t>> ParseSessionUmask(const std::string& text) {
  if (text.empty()) return std::optional<uint16_t>();
  const Result<uint16_t> umask = dfs::ParseUmask(kUmaskSetting, text);
  if (!umask.ok()) return Refuse(sqlstate::kInvalidParameter, umask.status().message());
  return std::optional(*umask);
}

// This can fail, because the settings that a client sends when it connects are not checked.
inline Result<std::optional<uint16_t>> UmaskOfSession(const SessionState& state) {
  const auto found = state.settings.find(kUmaskSetting);
  return ParseSessionUmask(found == state.settings.end() ? "" : found->second);
}

// Creates the directory and its parents.
inline Status MakeDirectoryOfUser(Work& work, const std::string& path) {
  TUSK_ASSIGN(const std::optional<uint16_t> umask, UmaskOfSession(work.state));
  return work.catalog.files().Mkdirs(path, true, dfs::DirectoryModeUnder(umask));
}

}  // namespace tusk::sql::worker
