// Which versions of its tables a materialized view has read. The time of its commit cannot tell, because they may change meanwhile.
//
// Thread: as in context.h.
#pragma once

#include "sqlgateway/execution/warehouse/context.h"

namespace tusk::sql::warehouse {

inline constexpr char kReadVersionsProperty[] = "tusk.read_versions";

// Call this after the view's query has run. What the transaction itself has written will be the table's next version.
void RecordReadVersions(Context& context, const std::string& view_folder, tables::Metadata* view);
// Call this when the transaction changes a table. The views that it has refreshed so far have not read all of the next version.
void RetractReadVersions(Transaction& transaction, const TableChange& table);

}  // namespace tusk::sql::warehouse
