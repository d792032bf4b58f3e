// The settings of HBase's RPC.
#pragma once

#include <string>

#include "common/config/setting.h"

namespace tusk::tablets {

inline constexpr config::Setting<int64_t> kHbasePort{
    "hbase.port", 0, "The port at which tablet servers take the calls of HBase's Java client, usually 16020; 0: none.", 0, 65535};
inline constexpr config::Setting<std::string> kHbaseZnode{
    "hbase.znode", "/hbase", "The znode below which HBase's clients look for the servers: their zookeeper.znode.parent."};

inline constexpr const config::SettingInfo* kHbaseSettings[] = {&kHbasePort, &kHbaseZnode};

// HBase's clients use the token of this kind whose service is the cluster's ID.
inline constexpr char kHbaseTokenKind[] = "HBASE_AUTH_TOKEN", kHbaseClusterId[] = "tusk";

}  // namespace tusk::tablets
