// Checks the anchor of a request (dfs/client/anchor.h): when the request is served, and again when its entry is applied, because
// the entries before that one may move the directory.
//
// Errors: kAborted, and those of FindAllowed. Thread: namespace loop.
#pragma once

#include "dfs/namenode/ops/operation.h"

namespace tusk::dfs::namenode {

// A repeated request passes, so that it gets its first answer.
Status CheckAnchor(Core& core, wire::CallerId::Reader caller);
Status StampAnchor(const Core& core, wire::CallerId::Reader caller, edit::Caller::Builder stamped);
Status CheckStampedAnchor(const View& view, const Identity& who, edit::Caller::Reader stamped);

}  // namespace tusk::dfs::namenode
