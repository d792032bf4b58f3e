// A member of a stripe that is decoded as it is read, and looks like a stored replica to its reader.
//
// A read from its first to its last byte is compared with the recorded checksum, and then the last piece fails if they differ.
//
// Thread: one at a time; blocks. The context outlives it.
#pragma once

#include "dfs/datanode/pipeline/pipeline_context.h"
#include "dfs/protocol/stripe_layout.h"

namespace tusk::dfs::datanode {

// Reads are expected to go on up to `end`.
ReplicaReader OpenDecoded(PipelineContext& context, StripeLayout layout, size_t member, uint64_t end, const CopyRate& rate);

// Asks the NameNode for the stripe of the block. kNotFound: it is in none, with this generation.
Result<ReplicaReader> LocateAndDecode(PipelineContext& context, const Block& block, uint64_t end);

}  // namespace tusk::dfs::datanode
