// How a stream finds the record over which its program fails each time: batches become smaller, until one has that record alone.
//
//   kWhole      batches as usual; after some failures in a row:
//   kNothing    a batch without records. If it fails, too, no record is at fault. It also tells which splits there are
//   kSplit      one split after the other; after each failure a smaller part of it
//   kLeaveOut   the record is read, and the program does not get it
//   kHopeless   nothing is left to try
// Smaller batches that pass are committed as all are, so at most the failing part is run again.
// Thread: values, pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "mapreduce/datastream/source.h"
#include "mapreduce/datastream/task_report.h"

namespace tusk::stream {

struct Hunt {
  enum class Phase : uint8_t { kWhole, kNothing, kSplit, kLeaveOut, kHopeless };
  Phase phase = Phase::kWhole;
  uint64_t failures = 0;  // in a row, of such a batch
  std::string reason{};   // of the last one
  uint32_t source = 0;    // the split that is read alone
  std::string split{};
  uint64_t records = 0;  // of it in a batch, at most
  uint64_t ahead = 0;    // of it until it is clear that none of them is at fault
  bool operator==(const Hunt&) const = default;
};

// `attempts`: as often a batch fails until a smaller one is tried, or a record is left out.
Hunt AfterFailure(Hunt hunt, uint64_t attempts, std::string reason);
// `read`: records that the batch had; `splits`: those of all tasks.
Hunt AfterBatch(Hunt hunt, uint64_t read, std::vector<SplitReport> splits);
ReadLimits LimitsOf(const Hunt& hunt, ReadLimits usual);

}  // namespace tusk::stream
