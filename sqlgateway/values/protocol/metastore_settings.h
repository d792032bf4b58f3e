// The port at which the gateway serves Hive Metastore's protocol.
#pragma once

#include "common/config/setting.h"

namespace tusk::sql {

inline constexpr config::Setting<int64_t> kMetastorePort{
    "metastore.port", 0, "The port at which the SQL gateway serves Hive Metastore's protocol, usually 9083; 0: none.", 0, 65535};

inline constexpr const config::SettingInfo* kMetastoreSettings[] = {&kMetastorePort};

}  // namespace tusk::sql
