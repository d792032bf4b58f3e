// The statements that register another metastore's objects in Tusk.
//
// Errors: they say why an object cannot be carried over.
// Thread: pure functions.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "sqlgateway/language/metastore/table_mapping.h"

namespace tusk::sql::metastore {

// Replaces the beginnings of locations. The longest one that ends at a slash counts.
class LocationMap {
 public:
  // Each rule is OLD=NEW.
  static Result<LocationMap> Parse(const std::vector<std::string>& rules);
  Result<std::string> Apply(const std::string& location) const;

 private:
  std::vector<std::pair<std::string, std::string>> rules_;
};

// These return a statement without its semicolon. Without `keeps_managed`, no table owns its files.
Result<std::string> ImportStatement(const Database& database, const LocationMap& map);
Result<std::string> ImportStatement(const Table& table, const LocationMap& map, bool keeps_managed = false);
// Whether the table's statement must be followed by a clause for each of its partitions.
bool ListsPartitions(const Table& table);
Result<std::string> ImportClause(const Table& table, const Partition& partition, const LocationMap& map);

// Returns the views so that each follows those that it reads.
std::vector<Table> InOrderOfDependency(std::vector<Table> views);

}  // namespace tusk::sql::metastore
