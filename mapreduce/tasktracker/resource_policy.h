// Decides which disk an attempt gets, and which attempt must end when a disk or the memory runs out.
//
// Thread: values and pure functions; time comes in as an argument.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/clock.h"
#include "common/base/result.h"
#include "mapreduce/protocol/ids.h"

namespace tusk::mr::tasktracker {

// Parses mapreduce.tasktracker_dir. kInvalidArgument: a path is not absolute, or is inside another.
Result<std::vector<std::string>> ParseTaskDirectories(std::string_view list);

// Whether this errno says that a directory is unusable, and not just full, or this process short of something.
bool IsDiskFailure(int error);
// `configured` is tasktracker.reserved_bytes.
uint64_t DiskReserve(uint64_t configured, uint64_t capacity);
uint64_t MemoryReserve(uint64_t total);

// Takes the disks in turn, each as often as its free space says (smooth weighted round robin, as in nginx).
class DiskRotation {
 public:
  // A disk without room is never chosen.
  std::optional<size_t> Next(std::span<const uint64_t> room);

 private:
  std::vector<double> credit_;
};

// Follows how much of something each attempt uses, to find the one that has grown most within about the last minute.
class GrowthMeter {
 public:
  struct Grower {
    AttemptId attempt;
    uint64_t bytes = 0, growth = 0;
  };
  // Attempts that are not listed are forgotten.
  void Sample(TimePoint now, const std::map<AttemptId, uint64_t>& bytes);
  std::optional<Grower> FindGrower(uint64_t least_growth) const;

 private:
  struct Level {
    uint64_t bytes = 0;
    double usual = 0;
  };
  std::map<AttemptId, Level> levels_;
  TimePoint sampled_{};
};

}  // namespace tusk::mr::tasktracker
