// What Hive knows of a database beyond a schema: its properties, and the directory for new tables outside the warehouse.
// Both are in one extended attribute of the schema's directory.
//
// Errors, thread: as in work.h.
#pragma once

#include <optional>
#include <string>

#include "sqlgateway/server/worker/hive/hive_table.h"

namespace tusk::sql::worker {

struct DatabaseAttributes {
  // It is an absolute path. Empty stands for the default.
  std::string location{};
  hive::Properties properties{};
};

std::string DatabaseAttributesJson(const DatabaseAttributes& attributes);
std::optional<DatabaseAttributes> ParseDatabaseAttributes(const std::string& json);

Result<DatabaseAttributes> StoredDatabaseAttributes(catalog::Catalog& catalog, const std::string& schema);
// The result always has a location.
Result<DatabaseAttributes> ReadDatabaseAttributes(Work& work, const std::string& schema);
// Checks the location and the size. The property `comment` is the schema's own comment.
Result<DatabaseAttributes> DatabaseAttributesOf(Work& work, const hive::CreateTable& database);
// This takes effect at once, so the schema must have been committed.
Status WriteDatabaseAttributes(Work& work, const std::string& schema, DatabaseAttributes attributes);

// Returns the location. If that is the default and does not exist, it is created with the schema's owner and permissions.
Result<std::string> PrepareDatabaseLocation(Work& work, const std::string& schema);

}  // namespace tusk::sql::worker
