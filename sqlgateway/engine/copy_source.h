// The data of a COPY FROM, which the table function tusk_copy_rows() reads. Its column i is named c<i>.
//
// Thread: `next` is called by any thread, but by one at a time.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "sqlgateway/protocol/copy_format.h"
#include "sqlgateway/types/type.h"

namespace tusk::sql::engine {

struct CopySource {
  // The name of the table, for error messages.
  std::string table{};
  CopyFormat format{};
  // The type of each column of `format`.
  std::vector<types::Type> types{};
  // Returns the next bytes, or none at the end. It may throw to abort the query.
  std::function<std::string()> next{};
};

}  // namespace tusk::sql::engine
