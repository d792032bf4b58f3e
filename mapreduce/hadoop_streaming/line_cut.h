// Where the key of a line ends: before the n-th separator. Thread: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "mapreduce/records/context.h"

namespace tusk::mr {

struct KeyEnd {
  std::string separator = "\t";
  int64_t fields = 1;
  bool operator==(const KeyEnd&) const = default;
};
// As the job's arguments of these names say. kInvalidArgument names what cannot be.
Result<KeyEnd> KeyEndOf(const Context& context, std::string_view separator, std::string_view fields);

struct CutLine {
  std::string_view key, value;
  bool has_value = false;  // false: the line ended before the n-th separator, and is a key alone
};
CutLine Cut(std::string_view line, const KeyEnd& at);

}  // namespace tusk::mr
