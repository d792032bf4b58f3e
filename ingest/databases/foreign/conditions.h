// Chooses the conditions of a query for which the source returns at least the rows that Tusk would keep.
//
// Thread: pure functions.
#pragma once

#include <string>
#include <vector>

#include "ingest/databases/drivers/connection.h"
#include "sqlgateway/storage/remote/foreign_requests.h"

namespace tusk::databases::foreign {

// Returns a Selection::where. `columns` are those of the request, as the source describes them.
std::string ConditionAtSource(const Connection& source, const sql::remote::ForeignRequest& request,
                              const std::vector<Column>& columns);

}  // namespace tusk::databases::foreign
