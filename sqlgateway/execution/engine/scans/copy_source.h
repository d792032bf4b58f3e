// The data of a COPY FROM, which the table function tusk_copy_rows() reads. Its column i is named c<i>. Foreign tables
// arrive in the same formats.
//
// Thread: `next` is called by any thread, but by one at a time.
#pragma once

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "sqlgateway/values/protocol/column_condition.h"
#include "sqlgateway/values/protocol/copy_format.h"
#include "sqlgateway/values/types/type.h"

namespace tusk::sql::engine {

struct CopySource {
  // The name of the table, for error messages.
  std::string table{};
  CopyFormat format{};
  // The type of each column of `format`.
  std::vector<types::Type> types{};
  // Returns the next bytes, or none at the end. It may throw to abort the query.
  std::function<std::string()> next{};
  bool is_foreign = false;
};

// Each range has its first key, and the key after its last one, which is empty if there is no bound. They may overlap.
using KeyRanges = std::vector<std::pair<std::string, std::string>>;

// A scan may leave out the rows that are outside `keys`, or that fail a condition.
struct WantedRows {
  KeyRanges keys = KeyRanges(1);
  std::vector<ColumnCondition> conditions{};
};

// A table of another database, which a query may scan any number of times. Its column i is named c<i>.
struct ForeignRows {
  std::vector<types::Type> types{};
  // Begins a scan of these columns, of which there is at least one. Any thread calls it.
  std::function<Result<CopySource>(const std::vector<size_t>& columns, const WantedRows& wanted)> open{};
  // The columns of the types text and bytea whose value is the row's key.
  std::vector<size_t> key_columns{};
};

}  // namespace tusk::sql::engine
