// The conditions and attribute changes of an atomic change (dfs/protocol/atomic_change.h), which go with renames or with the close of
// a file.
//
// Thread: namespace loop.
#pragma once

#include <string>

#include "dfs/namenode/ops/operation.h"

namespace tusk::dfs::namenode {

using WireConditions = capnp::List<wire::PathCondition>;
using WireAttributes = capnp::List<wire::AttributeChange>;

// kUnimplemented: a member of the group would skip the change. kResourceExhausted: there are too many attribute changes.
// kInvalidArgument.
Status CheckAtomicChange(const Core& core, size_t conditions, size_t attributes);
Status CopyConditions(WireConditions::Reader from, WireConditions::Builder to);
Status CopyAttributes(const Core& core, WireAttributes::Reader from, WireAttributes::Builder to);

// Copies them from a request into its entry.
template <class Request, class Entry>
Status FillAtomicChange(const Core& core, Request request, Entry edit) {
  const auto conditions = request.getConditions();
  const auto attributes = request.getAttributes();
  TUSK_TRY(CheckAtomicChange(core, conditions.size(), attributes.size()));
  TUSK_TRY(CopyConditions(conditions, edit.initConditions(conditions.size())));
  return CopyAttributes(core, attributes, edit.initAttributes(attributes.size()));
}

Status CheckConditions(const View& view, const Identity& who, WireConditions::Reader conditions);
// kResourceExhausted: the trees are too large for one entry.
Status ChangeAttributes(Transaction& tx, const EditContext& context, WireAttributes::Reader attributes);

// Returns a word that changes with the content of a closed file, or with the owner, permissions, quota and policy of a directory.
// Attributes in the state hold such words, so they must stay as they are.
std::string VersionOf(const View& view, InodeId id, const Inode& inode);

}  // namespace tusk::dfs::namenode
