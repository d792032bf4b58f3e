// LIKE and PARTITION OF, which copy parts of another relation into a new table. Errors, thread: as in work.h.
#pragma once

#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

// Appends the columns. `table` is the name of the new table.
Status CopyColumnsLike(Work& work, const dialect::LikeClause& like, const dialect::Name& table, tables::Metadata* metadata);
Status CopyConstraintsLike(Work& work, const dialect::LikeClause& like, const std::string& table, tables::Metadata* metadata,
                           tables::Protocol* protocol);

}  // namespace tusk::sql::worker
