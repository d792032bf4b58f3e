// Hadoop's package `aggregate`, the reducer of that name: the key of each record says what becomes of its values.
//
//   LongValueSum:word <tab> 1      the sum, under the key `word`
// Also DoubleValueSum, LongValueMax, LongValueMin, StringValueMax, StringValueMin, UniqValueCount and ValueHistogram, which
// counts values: how many different ones there are; least, median and largest of their counts, mean and standard deviation.
//
// Memory: the different values of a key, for the last two.
// Errors: Of is kInvalidArgument when the key names none of them; Add when a value is not the number that it should be.
// Thread: one.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::mr {

class Aggregate {
 public:
  // `max_values`: UniqValueCount counts no further.
  static Result<std::unique_ptr<Aggregate>> Of(std::string_view key, uint64_t max_values = UINT64_MAX);
  // `word` of "LongValueSum:word".
  static std::string_view NameOf(std::string_view key) { return key.substr(key.find(':') + 1); }

  virtual ~Aggregate() = default;
  virtual Status Add(std::string_view value) = 0;
  // What the reducer writes.
  virtual std::string Report() const = 0;
  // Fewer values that say the same, for a combiner.
  virtual std::vector<std::string> Combined() const { return {Report()}; }
};

}  // namespace tusk::mr
