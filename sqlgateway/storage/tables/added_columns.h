// Names for the columns that a query adds to those of a table.
//
// Thread: pure functions.
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>

#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::sql::tables {

// Returns the fewest underscores after which none of the names is that of a column of the table, in any letter case.
std::string UnusedSuffix(const Metadata& table, std::initializer_list<std::string_view> names);

// The columns that tell where a row is stored: the URL of its file, and its number there. The names need no quotes.
struct PlaceColumns {
  std::string file = "tusk_file", row = "file_row_number";
};
// Both names get a suffix if the table has a column with either of them.
PlaceColumns PlaceColumnsOf(const Metadata& table);

}  // namespace tusk::sql::tables
