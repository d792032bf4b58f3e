// Cuts the rows of an event into the stored bytes of their columns, and writes those as the server's SELECT would.
//
// Errors: kCorruption.
// Thread: pure functions.
#pragma once

#include <optional>
#include <span>

#include "ingest/databases/binlog/cursor.h"
#include "ingest/databases/binlog/table_map.h"

namespace tusk::databases::binlog {

// It has one entry for each column, without the length. NULL has no value.
using RowImage = std::vector<std::optional<std::string_view>>;

Status ReadRowImage(std::span<const LoggedColumn> columns, Cursor& in, RowImage& image);

// Strings stay in their character set, and a geometry stays binary. Labels must be in UTF-8. A FLOAT is written as the double of
// the same value, and a BIT as a number. The result points into `stored`, `column` or `buffer`.
Result<std::string_view> FormatStoredValue(const LoggedColumn& column, std::string_view stored, std::string& buffer);

}  // namespace tusk::databases::binlog
