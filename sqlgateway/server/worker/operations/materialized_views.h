// A materialized view is a table that remembers its query. Errors, thread: as in work.h.
#pragma once

#include <optional>
#include <string>

#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/language/dialect/object_statements.h"
#include "sqlgateway/server/worker/work.h"
#include "sqlgateway/views/view_options.h"

namespace tusk::sql::worker {

// Returns the stored form of the query of a new materialized view.
Result<warehouse::MaterializedView> DefineMaterializedView(Work& work, const dialect::CreateTable& create);
// Returns nothing unless the statement creates a continuous view.
Result<std::optional<views::ViewOptions>> ContinuousOptionsOf(const dialect::CreateTable& create, const std::string& schema);
// Gives the continuous view in `folder` an empty state and the session's settings, so that its job starts from the beginning once
// `metadata` is committed. Returns the query for the rows that the view has until then.
Result<dialect::Query> StartGeneration(Work& work, const std::string& folder, views::ViewOptions options,
                                       tables::Metadata* metadata);
// The query is run as the user at hand, who must be the view's owner. See Session::RefreshAsOwner.
Status Refresh(Work& work, const dialect::RefreshMaterializedView& refresh);
// This is defined in wait_for_view.cc.
Result<Outcome> WaitForViews(Work& work, const std::vector<dialect::Name>& views);

}  // namespace tusk::sql::worker
