// Stripes and erasure coding policies in the namespace.
//
// Invariants:
// 1. A block is a member of at most one stripe that is past kEncoding, and its record in its file names that stripe.
// 2. Such a member never changes: an append begins a new block, and a truncation shortens only what the file has of it.
// 3. A member that no file or snapshot has any more stays until its stripe is dropped. The stripe is dropped with the last
//    member that they have.
// 4. The totals are the sums over all stripes and policies.
//
// Thread: namespace loop.
#pragma once

#include <optional>

#include "dfs/namenode/namespace/tree.h"

namespace tusk::dfs::namenode {

std::optional<Stripe> FindStripe(const View& view, BlockId id);
// Returns the stripe of which this block of a file is a member.
std::optional<Stripe> StripeOf(const View& view, const BlockRecord& block);
StripeTotals FindStripeTotals(const View& view);

// Adds or replaces it.
void PutStripe(Transaction& tx, const Stripe& stripe);
// Its parity and its deleted members go with it.
void DropStripe(Transaction& tx, const Stripe& stripe);
// Keeps the stripe's copy of a member's replication up to date. Does nothing for other blocks.
void NoteMemberReplication(Transaction& tx, const BlockRecord& block);
// No file or snapshot has the block any more. Returns false if it is no member, and the caller must remove it.
bool ReleaseMember(Transaction& tx, const BlockRecord& block);

struct InheritedPolicy {
  ErasureCode code;
  InodeId directory;  // that has it as its own; 0: there is none
};
InheritedPolicy ErasurePolicyOf(const View& view, InodeId inode);
// Keeps the index of policies up to date. `name` is empty if the directory has none of its own now.
void IndexErasurePolicy(Transaction& tx, InodeId directory, std::string_view name);

}  // namespace tusk::dfs::namenode
