// Decides whether an operator of a changed program can use the state of the operator that it replaces.
//
// States with a name are matched by their name, and may be added, removed and reordered. Unnamed states are matched by their
// order, and only if no other reading of the change is plausible. A state or an accumulator may get wider numbers (widening.h).
//
// Errors: kFailedPrecondition says what has changed, and what to do.
// Thread: pure functions.
#pragma once

#include "common/base/result.h"
#include "mapreduce/datastream/checkpoint/match_operators.h"
#include "mapreduce/datastream/state_layout.h"

namespace tusk::stream {

// Returns `now` with the sections under which its states are stored. With LostState::kDropped, a state of a process function that
// cannot be kept gets a new section, and an error means that the operator must start empty.
Result<StateLayout> MatchStates(const StateLayout& before, const StateLayout& now, LostState lost);

}  // namespace tusk::stream
