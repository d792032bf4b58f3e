// Writes a check that was made in PostgreSQL's dialect for the other writers of a Delta table. Thread: any.
#pragma once

#include <string>
#include <vector>

#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::sql::warehouse {

// Returns a condition that Spark and deltalake both understand, and that is true for the rows which PostgreSQL would accept.
// If the expression has a part that could mean something else to them, the condition calls a function that they lack,
// tusk_only_check, so that they refuse to add rows.
std::string PortableCondition(const std::string& expression, const std::vector<tables::Field>& columns);

}  // namespace tusk::sql::warehouse
