// The conditions and attribute changes that go with the renames of an atomic change (dfs/protocol/atomic_change.h).
//
// Thread: namespace loop.
#pragma once

#include "dfs/namenode/ops/operation.h"

namespace tusk::dfs::namenode {

// Copies them into the entry. kUnimplemented: a member of the group would skip them. kResourceExhausted: there are too many
// attribute changes. kInvalidArgument.
Status FillAtomicChange(const Core& core, wire::AtomicChangeRequest::Reader request, edit::RenameAll::Builder edit);

Status CheckConditions(const View& view, const Identity& who, edit::RenameAll::Reader edit);
// kResourceExhausted: the trees are too large for one entry.
Status ChangeAttributes(Transaction& tx, const EditContext& context, edit::RenameAll::Reader edit);

}  // namespace tusk::dfs::namenode
