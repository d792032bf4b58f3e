// Settings of a session, as SET, SHOW and pg_settings have them. Thread: pure functions over a SessionState.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "sqlgateway/values/protocol/session_state.h"

namespace tusk::sql::worker {

struct SessionSetting {
  std::string_view name, value, type, help;
  bool reported = false;  // clients hear of a change
  bool fixed = false;
};
std::span<const SessionSetting> KnownSettings();

// Nothing: there is no such setting. Names of any case; those with a dot may be anything.
std::optional<std::string> SettingOf(const SessionState& state, std::string_view name);
// Checks, and keeps it in its usual spelling; without a value: the default again. 22023, 42704, 55P02.
Status ChangeSetting(std::string_view name, const std::optional<std::string>& value, SessionState* state);
// "5s", "1min" or a number of milliseconds.
std::optional<int64_t> Milliseconds(std::string_view text);
// As `search_path` has it, with the user's own for "$user".
std::vector<std::string> SearchPath(const SessionState& state);

}  // namespace tusk::sql::worker
