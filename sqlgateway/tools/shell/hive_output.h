// Prints results as Hive's programs do.
//
// Thread: one.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/base/status.h"

namespace tusk::sql::shell {

struct HiveDisplay {
  // This is one of beeline's formats, or empty for the tabs of Hive's own command line.
  std::string format{};
  bool has_header = false, is_null_empty = false;
  std::string delimiter = "|";
};
Status CheckHiveDisplay(const HiveDisplay& display);

// Formats one result. Each call returns the text that can be printed by then.
class HiveFormatter {
 public:
  using Row = std::vector<std::string>;
  HiveFormatter(HiveDisplay display, Row names);

  std::string Add(const std::vector<std::optional<std::string>>& values);
  std::string Finish();

 private:
  std::string Line(const Row& row) const;
  std::string Rule() const;
  std::string Flush();

  const HiveDisplay display_;
  const Row names_;
  // A table's first rows wait here, because they decide the widths of its columns.
  std::vector<Row> waiting_;
  std::vector<size_t> widths_;
  bool has_begun_ = false;
};

}  // namespace tusk::sql::shell
