// The bytes and names of the segments of a write-ahead log (docs/developing/formats/tablets.md).
//
// A segment has no checksums of its own: the DFS verifies what it returns, and after a crash a file is a prefix of what was
// written to it.
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::tablets {

inline constexpr std::string_view kSegmentHeader = "TUSKWAL1";

struct LogEntry {
  uint64_t sequence = 0;
  std::string_view tablet, batch;
  bool operator==(const LogEntry&) const = default;
};

void AppendLogEntry(const LogEntry& entry, std::string* segment);
// Returns the whole entries. A last one that is cut off was never acknowledged, and is left out.
Result<std::vector<LogEntry>> DecodeSegment(std::string_view segment);

// Names sort in the order in which the segments were begun. `number` counts the segments of the log.
std::string SegmentName(uint64_t first_sequence, uint64_t number);
std::optional<uint64_t> FirstSequenceOf(std::string_view segment_name);

}  // namespace tusk::tablets
