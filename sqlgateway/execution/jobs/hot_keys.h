// Keys that so many rows of a table have that the one task which got them all would hold up a join. They are found in a sample of the table, and known by
// their hashes. A wrong guess costs time, never rows.
//
// Thread: values, pure functions.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::sql::jobs {

inline constexpr uint64_t kSamplePlaces = 16, kSampleRows = 1024;  // at each place

// The first rows of the places that are read, by the numbers of their files: at even distances in all rows of the table.
std::map<size_t, std::vector<uint64_t>> PlacesToSample(const std::vector<tables::DataFile>& files);

using KeySample = std::vector<std::vector<uint64_t>>;  // hashes, of each place

// Those that are more than half of a task's share. A key at one place only is a run in a sorted table, whose length the sample does not tell.
std::vector<uint64_t> HotHashes(const KeySample& sample, uint32_t tasks);

// The rows of one input of a join that all tasks share. Each task gets all their partners.
struct JoinSkew {
  size_t side = 0;
  std::vector<uint64_t> hashes{};
  // An earlier run has measured these (replanner.h).
  std::set<uint32_t> partitions{};

  bool empty() const { return hashes.empty() && partitions.empty(); }
};

// SQL: the task that gets a row; `instead` for hot keys, kAnyTask or kEveryTask.
std::string TaskOfHash(const std::string& hash, uint32_t tasks, const JoinSkew& skew = {}, uint32_t instead = 0);

}  // namespace tusk::sql::jobs
