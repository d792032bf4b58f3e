// One page of a sorted table: the scan that a request asks for, and its JSON. Bytes are written as `tusk tablets` writes them.
//
// Thread: any.
#pragma once

#include <string>

#include "common/http/http_server.h"
#include "tablets/client/client.h"

namespace tusk::console {

struct RowQuery {
  std::string table;
  // It asks for one more row and one more cell than are shown, to learn whether there are more.
  tablets::ScanOptions scan;
  size_t max_cells = 0;
  // Longer qualifiers and values are truncated.
  size_t max_shown_bytes = 0;
};

// Errors: kInvalidArgument.
Result<RowQuery> ParseRowQuery(const http::Request& request);

// Holds one row at a time. Errors: the scanner's, also if some rows have been read.
Result<std::string> RowPageJson(const RowQuery& query, tablets::Scanner& scanner);

}  // namespace tusk::console
