// Adds what Pig's queries call to an engine: the functions of plan.h, the scan of files, their writer, and the built-in functions.
//
// Thread: any, before the first query.
#pragma once

namespace tusk::sql::jobs {
class Database;
}

namespace tusk::sql::pig {

void AddEngineFunctions(jobs::Database& database);

}  // namespace tusk::sql::pig
