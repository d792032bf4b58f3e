// Records in a table's next commit which statements have changed it, and which relations they have read.
//
// All of it comes from what the statement has in memory, so it costs no request.
// Thread: as in context.h.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "sqlgateway/execution/warehouse/context.h"

namespace tusk::sql::warehouse {

// The ids of relations, by the names that they had when they were read. An external or foreign table has an empty id.
using TableSources = std::map<dialect::Name, std::string>;

std::string EncodeSources(const TableSources& sources);
// Another engine may have put anything into the log. What has another form is left out.
TableSources DecodeSources(std::string_view json);

// A new table would otherwise get its id only at the commit.
const std::string& IdOfNewTable(TableChange* table);

// Call this when the statement has run its query and set the change's operation. `metadata` is the table's before the statement.
void RecordOrigin(Context& context, const tables::Metadata& metadata, TableChange* change);

}  // namespace tusk::sql::warehouse
