// Finds the range of keys in which a key lies. Range exchanges and Z-order use it.
//
// Thread: the one that opens the database.
#pragma once

#include <string>
#include <vector>

namespace duckdb {
class DatabaseInstance;
}

namespace tusk::sql::engine {

// Returns SQL for a BLOB that sorts as the terms do. A term is a value, a comma, and a direction such as 'ASC NULLS LAST'.
std::string SortKeySql(const std::vector<std::string>& terms);
// Returns the term for a value in ascending order.
std::string AscendingTerm(const std::string& value);

// Adds tusk_range(key, bounds), which returns how many of the sorted bounds do not exceed the key.
void AddRangeFunction(duckdb::DatabaseInstance& database);

}  // namespace tusk::sql::engine
