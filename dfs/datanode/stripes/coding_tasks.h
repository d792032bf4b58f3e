// The three things that the NameNode orders a DataNode to do with a stripe (Command.Coding of datanode.capnp).
//
// Thread: any; they block.
#pragma once

#include "dfs/datanode/pipeline/pipeline_context.h"
#include "dfs/protocol/stripe_layout.h"

namespace tusk::dfs::datanode {

// Computes the parity blocks. Ok: each is on disk at its target.
Status EncodeStripe(PipelineContext& context, const StripeLayout& layout, const CopyRate& rate);

// Decodes as many data blocks as there is parity, from all the parity and the other data blocks, so that a wrong byte in any parity
// block shows. All members must then have the checksums that their nodes have stored. Only then is the stripe committed.
Status VerifyStripe(PipelineContext& context, const StripeLayout& layout, const CopyRate& rate);

// Decodes a member and stores it here. It is finalized, and so reported, only if it has its recorded checksum. A damaged replica of
// it on this node is deleted only after a first decoding has shown that it can be replaced.
Status RebuildMember(PipelineContext& context, const StripeLayout& layout, size_t member, StorageType storage,
                     const CopyRate& rate);

}  // namespace tusk::dfs::datanode
