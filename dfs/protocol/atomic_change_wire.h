// Converts the parts of an atomic change to and from their messages.
//
// Errors: kInvalidArgument for a path that is not valid, or a number that means nothing. Paths come back normalized.
// Thread: pure functions.
#pragma once

#include <vector>

#include "common/base/result.h"
#include "dfs/protocol/atomic_change.capnp.h"
#include "dfs/protocol/atomic_change.h"

namespace tusk::dfs {

void ToWire(const PathCondition& condition, wire::PathCondition::Builder out);
void ToWire(const AttributeChange& change, wire::AttributeChange::Builder out);
template <class Request>
void ToWire(const std::vector<PathCondition>& conditions, const std::vector<AttributeChange>& attributes, Request request) {
  auto sent_conditions = request.initConditions(static_cast<unsigned>(conditions.size()));
  for (unsigned i = 0; i < sent_conditions.size(); ++i) ToWire(conditions[i], sent_conditions[i]);
  auto sent_attributes = request.initAttributes(static_cast<unsigned>(attributes.size()));
  for (unsigned i = 0; i < sent_attributes.size(); ++i) ToWire(attributes[i], sent_attributes[i]);
}
Result<PathCondition> FromWire(wire::PathCondition::Reader condition);
Result<AttributeChange> FromWire(wire::AttributeChange::Reader change);

}  // namespace tusk::dfs
