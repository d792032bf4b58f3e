// How much of a file that is being written may be read: its DataNodes are asked for the last block (ReplicaQuery of
// data_transfer.capnp), since the NameNode learns of its bytes only when it ends.
//
// Thread: any; blocks, for a few seconds when DataNodes do not answer.
#pragma once

#include "dfs/client/client_context.h"
#include "dfs/client/file_system.h"

namespace tusk::dfs {

// Sets the length of the block under construction, and with it that of the file, to what a replica has for readers. Nothing
// changes without such a block. kUnavailable: no replica tells it. kNotFound: no DataNode has heard of the block, which is empty
// unless its locations are out of date.
Status LearnVisibleLength(const ClientContext& context, LocatedFile* file);
// The same for any part of a file's locations, also an old one: this adds the file's last blocks, and asks again for some seconds
// while a DataNode may be restarting. kUnavailable; kNotFound: the file is gone.
Status LearnFileLength(ClientContext& context, const std::string& path, LocatedFile* file);
// Of the last block, which is under construction, by all replicas that answer and are still in its pipeline. Nothing: there is none.
std::optional<uint64_t> LeastVisibleLength(const ClientContext& context, const LocatedFile& file);

}  // namespace tusk::dfs
