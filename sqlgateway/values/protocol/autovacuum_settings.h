// When the gateway vacuums tables by itself.
#pragma once

#include "common/config/setting.h"

namespace tusk::sql {

inline constexpr config::Setting<config::Millis> kAutovacuumInterval{
    "autovacuum.interval", config::Millis(3'600'000),
    "How often the gateway deletes the expired files of all tables, if sql.autovacuum is on; 0: never."};

inline constexpr const config::SettingInfo* kAutovacuumSettings[] = {&kAutovacuumInterval};

}  // namespace tusk::sql
