// A condition of a query that the source of a foreign table may apply. The query applies it again.
//
// Thread: values.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace tusk::sql {

struct ColumnCondition {
  enum class Kind : uint8_t { kIn, kLess, kAtMost, kGreater, kAtLeast };
  // The index among the columns of the scan.
  size_t column = 0;
  Kind kind = Kind::kIn;
  // They have the column's type, and are written as the engine writes them. Only kIn has more than one.
  std::vector<std::string> values{};
};

}  // namespace tusk::sql
