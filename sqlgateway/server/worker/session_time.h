// A session's settings for the text forms of values, and the time of its transaction, in the form that the engine and jobs take.
//
// Thread: one.
#pragma once

#include <chrono>
#include <string>

#include "sqlgateway/execution/engine/codecs/output_settings.h"
#include "sqlgateway/server/worker/settings.h"
#include "sqlgateway/values/protocol/session_state.h"
#include "sqlgateway/values/times/settings.h"
#include "sqlgateway/values/times/tokens.h"

namespace tusk::sql::worker {

// The times are kept among the settings, because another worker may continue the transaction. SET refuses these names.
inline constexpr char kTransactionStart[] = "transaction start", kStatementStart[] = "statement start";

inline void NoteStatementStart(bool begins_transaction, SessionState* state) {
  const auto now = std::chrono::duration_cast<std::chrono::microseconds>(std::chrono::system_clock::now().time_since_epoch());
  const std::string& text = state->settings[kStatementStart] = std::to_string(now.count());
  if (begins_transaction || !state->settings.contains(kTransactionStart)) state->settings[kTransactionStart] = text;
}

inline std::string SessionTime(const SessionState& state) {
  const auto setting = [&state](const char* name) { return SettingOf(state, name).value_or(""); };
  return times::EncodeSession({setting("timezone"), setting("datestyle"), setting("intervalstyle")},
                              {times::NumberOf(setting(kTransactionStart)), times::NumberOf(setting(kStatementStart))}) +
         engine::EncodeOutputSettings(setting("extra_float_digits"), setting("bytea_output"));
}

}  // namespace tusk::sql::worker
