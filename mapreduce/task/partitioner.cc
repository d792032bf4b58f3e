#include "mapreduce/task/partitioner.h"

#include <algorithm>

#include <glog/logging.h>

#include "common/base/byte_codec.h"

namespace tusk::mr {

std::vector<std::string> NumberedBoundaries(uint32_t partitions) {
  std::vector<std::string> boundaries;
  for (uint32_t partition = 1; partition < partitions; ++partition) AppendBigEndian32(partition, &boundaries.emplace_back());
  return boundaries;
}

Partitioner::Partitioner(uint32_t partitions, std::vector<std::string> boundaries, GroupBytes group_bytes)
    : partitions_(partitions), boundaries_(std::move(boundaries)), group_bytes_(group_bytes) {
  CHECK_GT(partitions_, 0u);
  CHECK(boundaries_.empty() || boundaries_.size() + 1 == partitions_)
      << boundaries_.size() << " boundaries for " << partitions_ << " partitions";
  CHECK(std::is_sorted(boundaries_.begin(), boundaries_.end())) << "the boundaries are not in order";
  for (const auto& boundary : boundaries_) prefixes_.push_back(KeyPrefix(boundary));
}

uint32_t Partitioner::OfRange(std::string_view key) const {
  const uint64_t prefix = KeyPrefix(key);
  // The number of boundaries <= key: those of a smaller prefix for sure, those of the same by comparison.
  // The binary search has no branches, whose outcome the processor could not predict.
  size_t count = 0;
  for (size_t left = prefixes_.size(); left > 0; left /= 2) {
    count += (left - left / 2) & -static_cast<size_t>(prefixes_[count + left / 2] < prefix);
  }
  while (count < boundaries_.size() && prefixes_[count] == prefix && boundaries_[count] <= key) ++count;
  return static_cast<uint32_t>(count);
}

}  // namespace tusk::mr
