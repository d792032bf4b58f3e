// The settings that a client gave when it connected, to which RESET and DISCARD ALL return. They are kept among the session's
// settings, under names of their own, because any worker may continue the session.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "sqlgateway/values/protocol/session_state.h"

namespace tusk::sql {

inline constexpr std::string_view kInitialSettingPrefix = "initial value of ";

inline bool IsInitialSetting(std::string_view name) { return name.starts_with(kInitialSettingPrefix); }

inline void RememberInitialSettings(SessionState* state) {
  const std::map<std::string, std::string> given = state->settings;
  for (const auto& [name, value] : given) state->settings[std::string(kInitialSettingPrefix) + name] = value;
}

inline void ResetSetting(const std::string& name, SessionState* state) {
  if (const auto initial = state->settings.find(std::string(kInitialSettingPrefix) + name); initial != state->settings.end()) {
    state->settings[name] = initial->second;
  } else if (!IsInitialSetting(name)) {
    state->settings.erase(name);
  }
}

inline void ResetAllSettings(SessionState* state) {
  const std::map<std::string, std::string> before = state->settings;
  for (const auto& [name, value] : before)
    ResetSetting(IsInitialSetting(name) ? name.substr(kInitialSettingPrefix.size()) : name, state);
}

}  // namespace tusk::sql
