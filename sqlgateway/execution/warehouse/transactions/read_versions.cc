#include "sqlgateway/execution/warehouse/transactions/read_versions.h"

#include <boost/json.hpp>

#include "sqlgateway/execution/warehouse/transactions/commit_origin.h"

namespace tusk::sql::warehouse {

void RecordReadVersions(Context& context, const std::string& view_folder, tables::Metadata* view) {
  boost::json::object versions;
  for (const auto& [folder, table] : context.names.seen()) {
    if (folder == view_folder) continue;
    TableChange* const own = context.transaction.Find(folder);
    if (own != nullptr && own->base < 0) {
      versions[IdOfNewTable(own)] = 0;
    } else {
      versions[table->metadata.id] = table->version + (own == nullptr || own->OnlyLocks() ? 0 : 1);
    }
  }
  view->configuration[kReadVersionsProperty] = boost::json::serialize(versions);
}

void RetractReadVersions(Transaction& transaction, const TableChange& table) {
  const std::string& id = table.metadata ? table.metadata->id : table.table_id;
  for (const TableChange& view : transaction.tables()) {
    if (!view.metadata || !view.metadata->configuration.contains(kReadVersionsProperty)) continue;
    std::string& text = transaction.Find(view.folder)->metadata->configuration[kReadVersionsProperty];
    // Another engine may have put anything there.
    boost::json::error_code ignored;
    boost::json::value versions = boost::json::parse(text, ignored);
    boost::json::value* const read = versions.is_object() ? versions.get_object().if_contains(id) : nullptr;
    if (read == nullptr || !read->is_int64() || read->get_int64() <= table.base) continue;
    *read = table.base;
    text = boost::json::serialize(versions);
  }
}

}  // namespace tusk::sql::warehouse
