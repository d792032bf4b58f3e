// Chooses the column of Tusk for a column of a source, and tells which values it cannot hold. Types that Tusk lacks become text.
//
// Thread: pure functions.
#pragma once

#include "ingest/databases/drivers/rows.h"

namespace tusk::databases {

// `source_type` is as format_type writes it.
std::string MapPostgresType(const std::string& source_type);
// `source_type` is as SHOW COLUMNS writes it, such as `int(10) unsigned`.
std::string MapMysqlType(const std::string& source_type);

// Whether Tusk's column of this type stores the value exactly. The value is in the form of a Field.
bool FitsColumn(const std::string& type, std::string_view value);

}  // namespace tusk::databases
