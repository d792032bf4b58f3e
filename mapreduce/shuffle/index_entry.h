// The entries of the index of a map's output (segment.h), for reading some of them without the rest.
//
// Thread: pure functions.
#pragma once

#include <cstddef>

#include "mapreduce/shuffle/segment.h"

namespace tusk::mr {

// The magic, the version and the number of partitions come before the entries.
inline constexpr size_t kIndexHead = 16;
inline constexpr size_t kIndexEntry = 32;

SegmentInfo DecodeIndexEntry(const char* from);

}  // namespace tusk::mr
