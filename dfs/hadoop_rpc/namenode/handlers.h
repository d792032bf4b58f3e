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

// In HDFS the missing parents of a new file or link take the mode of the directory above them.
Task<Status> MakeMissingParents(Call& call, const std::string& file);

}  // namespace tusk::dfs::hadoop
