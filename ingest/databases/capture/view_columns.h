// Keeps each view on a subscription's table bound to its columns, when the source adds, renames, moves or drops some.
//
// A view that reads a dropped column fails from then on.
// Errors: SQL errors. Thread: that of the context.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/rows/write_rows.h"

namespace tusk::databases::capture {

// The columns of a table at its last commit, and the name that each has by now.
class ColumnNames {
 public:
  explicit ColumnNames(const sql::tables::Metadata& committed);

  void Rename(const std::map<std::string, std::string>& new_names);
  Status RewriteViews(sql::warehouse::Context& context, const sql::warehouse::Target& table) const;

 private:
  std::vector<std::string> committed_, current_;
};

}  // namespace tusk::databases::capture
