// Divides the keys of each partition into ranges of about equal size, so that a spill can sort one range at a time within the
// processor's cache. The splitters come from a sample, as in a sample sort. A bad sample costs only speed.
//
// Invariants: the buckets of a partition are numbered in key order, and keys with the same first 8 bytes share a bucket.
// Thread: const methods from any thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

namespace tusk::mr {

class KeyBuckets {
 public:
  struct Lookup {
    uint32_t partition = 0;
    uint64_t prefix = 0;
    size_t bucket = 0;  // the result
  };

  // `samples` holds, for each partition, the KeyPrefix of some of its keys. There are at most `max_buckets` buckets in all,
  // but each partition has at least one.
  KeyBuckets(std::vector<std::vector<uint64_t>> samples, size_t max_buckets);

  size_t size() const { return first_prefixes_.size(); }
  size_t per_partition() const { return per_partition_; }

  // Sets the bucket of each lookup. Several at a time are faster, because the processor overlaps their searches.
  void Find(std::span<Lookup> lookups) const;

 private:
  size_t per_partition_;                  // a power of two
  std::vector<uint64_t> first_prefixes_;  // the lowest prefix of each bucket
};

}  // namespace tusk::mr
