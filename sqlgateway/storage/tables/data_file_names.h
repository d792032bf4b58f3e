// Tells the data files that Tusk has written from those of other writers. Thread: a pure function.
#pragma once

#include <string_view>

namespace tusk::sql::tables {

// Tusk's names begin with "part-", or "cdc-" in the change data feed, and a random number of 64 bits. Other writers put a number
// of five digits there.
inline bool IsNamedByTusk(std::string_view path) {
  constexpr size_t kMinDigits = 10;
  std::string_view name = path.substr(path.rfind('/') + 1);
  if (!name.starts_with("part-") && !name.starts_with("cdc-")) return false;
  name.remove_prefix(name.find('-') + 1);
  const size_t digits = name.find_first_not_of("0123456789");
  return digits != name.npos && name[digits] == '-' && digits >= kMinDigits;
}

}  // namespace tusk::sql::tables
