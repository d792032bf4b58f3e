// Converts the parts of an atomic change to and from their messages.
//
// Errors: kInvalidArgument for a path that is not valid, or a number that means nothing. Paths come back normalized.
// Thread: pure functions.
#pragma once

#include "common/base/result.h"
#include "dfs/protocol/atomic_change.capnp.h"
#include "dfs/protocol/atomic_change.h"

namespace tusk::dfs {

void ToWire(const PathCondition& condition, wire::PathCondition::Builder out);
void ToWire(const AttributeChange& change, wire::AttributeChange::Builder out);
Result<PathCondition> FromWire(wire::PathCondition::Reader condition);
Result<AttributeChange> FromWire(wire::AttributeChange::Reader change);

}  // namespace tusk::dfs
