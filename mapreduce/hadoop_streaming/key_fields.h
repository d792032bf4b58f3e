// Parts of a key, as `sort -k` and Hadoop's KeyFieldBasedPartitioner and KeyFieldBasedComparator name them:
//
//   -k1,2 -k3nr     fields 1 and 2, then field 3 on, as numbers, largest first
//   -k2.3,2.5       characters 3 to 5 of field 2
//
// Thread: const methods from any thread.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::mr {

class KeyFields {
 public:
  // kInvalidArgument names what is no such option.
  static Result<KeyFields> Parse(std::string_view options, std::string separator);

  // Hadoop's hash, so that a key is in the part where it would be there. Without fields the whole key counts.
  uint32_t Partition(std::string_view key, uint32_t partitions) const;
  // Bytes that stand in the order in which the keys shall; equal ones for keys that differ elsewhere only.
  std::string Order(std::string_view key) const;

 private:
  struct Field {
    uint32_t begin_field = 1, begin_char = 1;
    uint32_t end_field = 0, end_char = 0;  // 0: the end of the key; of the field
    bool numeric = false, reverse = false;
  };
  struct Part {
    std::string_view text;
    bool missing = false;
  };
  static Result<Field> ParseField(std::string_view text);
  Part Find(const Field& field, std::string_view key, const std::vector<size_t>& starts) const;
  std::vector<size_t> FieldStarts(std::string_view key) const;

  std::vector<Field> fields_;
  std::string separator_;
};

}  // namespace tusk::mr
