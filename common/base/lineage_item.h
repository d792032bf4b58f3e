// Data that a stream or a flow reads or writes. The console joins these into its graph (docs/console/lineage.md).
//
// Thread: values.
#pragma once

#include <compare>
#include <string>

namespace tusk {

struct LineageItem {
  // "table", "path", "topic", "sorted table", or "remote table" for one in another database.
  std::string kind{};
  // That of a table is TABLE or SCHEMA.TABLE in its true letter case, where either part may stand in double quotes.
  std::string name{};
  auto operator<=>(const LineageItem&) const = default;
};

}  // namespace tusk
