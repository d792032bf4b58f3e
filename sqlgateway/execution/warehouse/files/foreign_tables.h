// A table of another database is stored like an external table, with a format of its own. Its location names the server by its
// oid. Only a SQL session can reach its rows (worker/remote).
//
// Thread: pure functions.
#pragma once

#include <string>

#include "sqlgateway/storage/catalog/catalog.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::warehouse {

inline constexpr const char* kForeignTableFormat = "foreign";

inline bool IsForeignTable(const catalog::Relation& relation) {
  return relation.Is(catalog::Definition::Kind::kFiles) && relation.definition->format == kForeignTableFormat;
}

inline Status RefuseForeignTable(const catalog::Relation& table, const std::string& what) {
  return Refuse(sqlstate::kNotSupported, "\"" + table.name + "\" is a foreign table, for which " + what + " is not supported",
                "A table of another database takes SELECT and INSERT. Copy it with CREATE TABLE AS, or change it there.");
}

}  // namespace tusk::sql::warehouse
