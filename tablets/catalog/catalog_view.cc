#include "tablets/catalog/catalog_view.h"

#include "common/base/try.h"

namespace tusk::tablets {

Status ParseRecord(std::string_view path, const std::string& data, google::protobuf::MessageLite* record) {
  if (record->ParseFromString(data)) return OkStatus();
  return Corruption("the znode " + std::string(path) + " is no record of a tablet server; nothing else may write below " +
                    kCatalogPath);
}

Status CatalogView::Update(std::string_view path, const std::optional<coordination::Znode>& node) {
  const size_t slash = path.rfind('/');
  const std::string_view parent = path.substr(0, slash);
  const std::string id(path.substr(slash + 1));
  if (parent == kTablesPath) return UpdateTable(id, node);
  if (parent == kTabletsPath) return UpdateTablet(id, node);
  if (parent != kServersPath) return OkStatus();
  servers_.erase(id);
  return node ? ParseRecord(path, node->data, &servers_[id]) : OkStatus();
}

Status CatalogView::UpdateTable(const std::string& id, const std::optional<coordination::Znode>& node) {
  tables_.erase(id);
  std::erase_if(table_ids_, [&](const auto& entry) { return entry.second == id; });
  if (!node) return OkStatus();
  wire::TableRecord record;
  TUSK_TRY(ParseRecord(kTablesPath + "/" + id, node->data, &record));
  if (!record.is_deleted() && record.dropped_us() == 0) table_ids_[record.name()] = id;
  tables_[id] = std::make_shared<const Table>(id, std::move(record));
  return OkStatus();
}

Status CatalogView::UpdateTablet(const std::string& id, const std::optional<coordination::Znode>& node) {
  if (const auto old = tablets_.extract(id)) {
    const std::string& table = old.mapped()->record.table();
    tablets_by_table_[table].erase(old.mapped()->range.start);
    if (tablets_by_table_[table].empty()) tablets_by_table_.erase(table);
  }
  if (!node) return OkStatus();
  auto tablet = std::make_shared<TabletEntry>();
  TUSK_TRY(ParseRecord(kTabletsPath + "/" + id, node->data, &tablet->record));
  tablet->id = id;
  tablet->version = node->stat.version;
  tablet->zxid = node->stat.mzxid;
  tablet->range = KeyRange::From(tablet->record.range());
  tablets_by_table_[tablet->record.table()][tablet->range.start] = tablets_[id] = tablet;
  return OkStatus();
}

std::shared_ptr<const Table> CatalogView::TableById(const std::string& id) const {
  const auto table = tables_.find(id);
  return table == tables_.end() || table->second->record().is_deleted() ? nullptr : table->second;
}

std::shared_ptr<const Table> CatalogView::TableByName(const std::string& name) const {
  const auto id = table_ids_.find(name);
  return id == table_ids_.end() ? nullptr : TableById(id->second);
}

const CatalogView::Tablets& CatalogView::TabletsOf(const std::string& table) const {
  static const Tablets kNone;
  const auto tablets = tablets_by_table_.find(table);
  return tablets == tablets_by_table_.end() ? kNone : tablets->second;
}

std::shared_ptr<const TabletEntry> CatalogView::Locate(const std::string& table, const KeyRange& rows, bool reversed) const {
  const Tablets& tablets = TabletsOf(table);
  const auto after = !reversed          ? tablets.upper_bound(rows.start)
                     : rows.end.empty() ? tablets.end()
                                        : tablets.lower_bound(rows.end);
  if (after == tablets.begin()) return nullptr;
  const std::shared_ptr<const TabletEntry>& tablet = std::prev(after)->second;
  const bool has_edge =
      reversed ? tablet->range.Contains(KeyRange{tablet->range.start, rows.end}) : tablet->range.Contains(rows.start);
  return has_edge ? tablet : nullptr;
}

bool CatalogView::IsComplete(const std::string& table) const {
  std::string_view next;
  for (const auto& [start, tablet] : TabletsOf(table)) {
    if (start != next) return false;
    next = tablet->range.end;
  }
  return next.empty() && !TabletsOf(table).empty();
}

}  // namespace tusk::tablets
