#include "mapreduce/map/key_buckets.h"

#include <algorithm>
#include <bit>

namespace tusk::mr {
namespace {

constexpr size_t kSamplesPerBucket = 16;  // with fewer, the sizes of the buckets would differ widely

size_t BucketsPerPartition(const std::vector<std::vector<uint64_t>>& samples, size_t max_buckets) {
  size_t sampled = 0;
  for (const auto& sample : samples) sampled += sample.size();
  return std::bit_floor(std::max<size_t>(std::min(max_buckets, sampled / kSamplesPerBucket) / samples.size(), 1));
}

}  // namespace

KeyBuckets::KeyBuckets(std::vector<std::vector<uint64_t>> samples, size_t max_buckets)
    : per_partition_(BucketsPerPartition(samples, max_buckets)) {
  for (auto& sample : samples) {
    std::sort(sample.begin(), sample.end());
    first_prefixes_.push_back(0);
    for (size_t i = 1; i < per_partition_; ++i) {
      first_prefixes_.push_back(sample.empty() ? 0 : sample[i * sample.size() / per_partition_]);
    }
  }
}

// Binary searches in lockstep. They have no branches, whose outcome the processor could not predict.
void KeyBuckets::Find(std::span<Lookup> lookups) const {
  const uint64_t* const first_prefixes = first_prefixes_.data();
  for (Lookup& lookup : lookups) lookup.bucket = lookup.partition * per_partition_;
  for (size_t step = per_partition_ / 2; step > 0; step /= 2) {
    for (Lookup& lookup : lookups) {
      lookup.bucket += step & -static_cast<size_t>(first_prefixes[lookup.bucket + step] <= lookup.prefix);
    }
  }
}

}  // namespace tusk::mr
