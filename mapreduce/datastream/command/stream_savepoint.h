// `tusk stream savepoint`: keeps the state of a stream.
//
// Errors: as savepoint.h; kFailedPrecondition: the stream was ended so that it may still have output to give. Thread: main; blocks.
#pragma once

#include <cstdint>
#include <string>

#include "mapreduce/datastream/command/streams.h"

namespace tusk::mr {

struct SavedState {
  std::string path{};
  uint64_t batch = 0;
};

// Into a new folder below `target`; empty: the stream's own savepoints.
Result<SavedState> SaveState(Streams& streams, const StreamFacts& facts, const std::string& target);

}  // namespace tusk::mr
