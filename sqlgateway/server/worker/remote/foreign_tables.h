// Reads the stored definition of a foreign table (warehouse/files/foreign_tables.h). Errors, thread: as in work.h.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/execution/engine/scans/copy_source.h"
#include "sqlgateway/server/worker/remote/remote_context.h"

namespace tusk::sql::worker {

// The result is empty for all other relations.
std::optional<uint32_t> ServerOidOf(const catalog::Relation& relation);
// These return what the user wrote in OPTIONS.
remote::OptionList OptionsOfForeignTable(const catalog::Definition& table);
const std::string* RemoteColumnNameOption(const catalog::Definition& table, const std::string& column);

struct OpenedForeignTable {
  remote::Server server;
  // It has the login, the table's name at the source, and all columns.
  remote::ForeignRequest request;
  std::vector<types::Type> types;
};

// Prepares to reach the table with the mapping of `user`. The caller checks the privileges on the table.
Result<OpenedForeignTable> OpenForeignTable(const RemoteContext& context, const catalog::Relation& table,
                                            const std::string& user);
// Returns a source with the names and types of these columns, but without its data.
engine::CopySource SourceOfColumns(const catalog::Relation& table, const OpenedForeignTable& opened,
                                   const std::vector<size_t>& columns);
// Fails for a server of tablets_fdw. `what` is such as "INSERT".
Status RefuseForSortedTables(const remote::Server& server, const std::string& what, const std::string& hint);

}  // namespace tusk::sql::worker
