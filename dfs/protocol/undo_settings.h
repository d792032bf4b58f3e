// The trash for dropped tables, in a file system that has no trash otherwise.
#pragma once

#include "common/config/setting.h"

namespace tusk::dfs {

inline constexpr config::Setting<config::Millis> kUndoKeep{
    "undo.keep", config::Millis(0),
    "How long dropped sorted tables stay, and dropped SQL objects while dfs.trash_interval is 0; new clusters set 24h."};
inline constexpr config::Setting<std::string> kUndoWarehouse{"undo.warehouse", "",
                                                             "The directory of those objects' schemas; empty: sql.warehouse."};

inline constexpr const config::SettingInfo* kUndoSettings[] = {&kUndoKeep, &kUndoWarehouse};

}  // namespace tusk::dfs
