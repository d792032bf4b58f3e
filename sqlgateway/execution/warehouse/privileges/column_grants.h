// GRANT SELECT (a, b): rights on single columns, which the files do not know. The table's metadata keeps them, so they change in a transaction as columns do,
// and go with their column.
//
// Who has no right to read the files, but one on columns, reads these with the rights of the table's owner; see NameResolver.
// Thread: pure functions.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "sqlgateway/storage/catalog/privileges.h"
#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::sql::warehouse {

struct ColumnGrant {
  std::string user, column;
  bool operator==(const ColumnGrant&) const = default;
};
std::vector<ColumnGrant> ColumnGrantsOf(const tables::Metadata& metadata);
// What this user may read, also as one of everybody; empty: nothing.
std::set<std::string> ColumnsFor(const std::string& user, const tables::Metadata& metadata);

void GrantColumns(const std::string& user, const std::vector<std::string>& columns, tables::Metadata* metadata);
void RevokeColumns(const std::string& user, const std::vector<std::string>& columns, tables::Metadata* metadata);
void RevokeColumns(const std::string& user, tables::Metadata* metadata);  // all
// The column has another name; empty: there is none any more.
void RenameGrantedColumn(const std::string& column, const std::string& new_name, tables::Metadata* metadata);

}  // namespace tusk::sql::warehouse
