// How many rows a file of a table has. Thread: any.
#pragma once

#include <cstdint>

#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::sql::tables {

// As the log says, else guessed by the size.
uint64_t RowsOf(const DataFile& file);

}  // namespace tusk::sql::tables
