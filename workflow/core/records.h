// Writes the records that State::Apply reads. docs/developing/formats/workflows.md has their format.
//
// Thread: one.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "workflow/core/state.h"

namespace tusk::flow {

// The parts of a flow that have been changed, made or removed.
struct FlowChanges {
  bool was_removed = false;  // It may have been added again since.
  bool header = false;
  std::set<uint64_t> sources{};
  std::set<int64_t> runs{};                      // They are written with all steps.
  std::set<std::pair<int64_t, size_t>> steps{};  // By the run's time and the step's index.
};

// Returns the records that give those parts, and the last id, the values that they have in `state`.
std::string WriteChanges(const State& state, const std::map<std::string, FlowChanges, std::less<>>& changes);

}  // namespace tusk::flow
