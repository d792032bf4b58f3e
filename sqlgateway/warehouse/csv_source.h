// Reads CSV with a known dialect as values of a table's columns, for COPY and for jobs.
//
// Thread: pure functions.
#pragma once

#include <string>
#include <vector>

#include "sqlgateway/tables/snapshot.h"

namespace tusk::sql::warehouse {

struct CsvOptions {
  char delimiter = ',', quote = '"', escape = '"';
  // The unquoted text that stands for NULL.
  std::string null{};
  bool header = false;
};

// Returns a table function that reads the file at `url`. Its field i is named c<i>, and is parsed for the column `columns[i]`.
std::string CsvSource(const std::string& url, const CsvOptions& options, const tables::Metadata& table,
                      const std::vector<size_t>& columns);

}  // namespace tusk::sql::warehouse
