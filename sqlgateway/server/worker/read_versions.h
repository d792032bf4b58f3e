// Which versions of its tables a materialized view has read. The time of its commit cannot tell, because they may change meanwhile.
//
// Thread: as in work.h.
#pragma once

#include "common/base/json_writer.h"
#include "sqlgateway/execution/warehouse/context.h"

namespace tusk::sql::worker {

inline constexpr char kReadVersionsProperty[] = "tusk.read_versions";

// Call this after the view's query has run. What the transaction itself has written will be the table's next version.
inline void RecordReadVersions(warehouse::Context& context, tables::Metadata* view) {
  view->configuration[kReadVersionsProperty] = JsonObject([&](JsonWriter& json) {
    for (const auto& [folder, table] : context.names.seen()) {
      const warehouse::TableChange* const own = context.transaction.Find(folder);
      if (table->metadata.id != view->id)
        json.Add(table->metadata.id, table->version + (own == nullptr || own->OnlyLocks() ? 0 : 1));
    }
  });
}

}  // namespace tusk::sql::worker
