// PostgreSQL's settings for its planner, its memory and its log. They change no result, so a session may set them, without effect.
//
// Thread: pure functions.
#pragma once

#include <string_view>
#include <vector>

#include "common/base/status.h"
#include "sqlgateway/server/worker/settings.h"

namespace tusk::sql::worker {

// Returns those that SHOW and pg_settings list, with PostgreSQL's defaults.
std::vector<SessionSetting> InertSettings();
// Whether the name begins like those of a family, such as enable_, to which each version of PostgreSQL adds members.
bool IsOfInertFamily(std::string_view name);
// Returns 22023 for a number that is none, and 0A000 for a value that would change results. A Boolean must be on or off.
Status CheckInertValue(const SessionSetting& setting, std::string_view value);

}  // namespace tusk::sql::worker
