// The methods that the NameNode serves to hdfs:// clients, in one file for each topic.
//
// Thread: any.
#pragma once

#include "dfs/hadoop_rpc/namenode/call.h"

namespace tusk::dfs::hadoop {

// ClientProtocol.
Handlers ReadHandlers();
Handlers NameHandlers();
Handlers WriteHandlers();
Handlers AttributeHandlers();
Handlers SnapshotHandlers();
Handlers AdminHandlers();
Handlers CorruptFileHandlers();
Handlers TokenHandlers();

// HAServiceProtocol.
Handlers HaServiceHandlers();

}  // namespace tusk::dfs::hadoop
