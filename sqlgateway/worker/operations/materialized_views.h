// A materialized view is a table that remembers its query. Errors, thread: as in work.h.
#pragma once

#include <string>

#include "sqlgateway/dialect/object_statements.h"
#include "sqlgateway/warehouse/table_properties.h"
#include "sqlgateway/worker/work.h"

namespace tusk::sql::worker {

// Returns the stored form of the query of a new materialized view.
Result<warehouse::MaterializedView> DefineMaterializedView(Work& work, const dialect::CreateTable& create);
// The query is run as the user at hand, who must be the view's owner. See Session::RefreshAsOwner.
Status Refresh(Work& work, const dialect::RefreshMaterializedView& refresh);

}  // namespace tusk::sql::worker
