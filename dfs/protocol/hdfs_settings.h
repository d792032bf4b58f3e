// Settings of HDFS's own protocols. Their section is not [dfs], because programs of earlier releases refuse a key there that they
// do not know.
//
// Thread: constants.
#pragma once

#include "common/config/setting.h"

namespace tusk::dfs {

inline constexpr int64_t kDefaultIpcPort = 9867;
inline constexpr config::Setting<int64_t> kDataNodeIpcPort{"hdfs.datanode_ipc_port", kDefaultIpcPort,
                                                           "Port on which a DataNode answers Hadoop's RPC, besides its data "
                                                           "port; 0: none. 9867 is opened only beside the data port 9866.",
                                                           0, 65535};

inline constexpr const config::SettingInfo* kHdfsSettings[] = {&kDataNodeIpcPort};

}  // namespace tusk::dfs
