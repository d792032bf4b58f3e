#include "tablets/hbase/rpc/meta_table.h"

#include <algorithm>

#include "common/base/clock.h"
#include "tablets/hbase/rpc/query.h"
#include "tablets/hbase/rpc/schemas.h"

namespace tusk::tablets::hbase {
namespace {

std::string LongBytes(uint64_t number) {
  std::string bytes;
  AppendBigEndian(number, &bytes);
  return bytes;
}

void EncodeRegionRow(const CatalogView& view, const Table& table, const TabletEntry& tablet, uint64_t shown_id,
                     const std::string& fallback_server, ByteWriter* page) {
  std::optional<pb::ServerName> server = RegionServerOf(view, tablet.record.owner());
  if (!server) server = RegionServerOf(view, fallback_server);
  pb::RegionInfo region = RegionInfoOf(table, tablet);
  if (shown_id != 0) region.set_id(shown_id);
  std::vector<std::pair<std::string_view, std::string>> columns{{"regioninfo", "PBUF" + region.SerializeAsString()}};
  if (server) {
    // A client keeps the location with the higher number.
    columns.emplace_back("seqnumDuringOpen", LongBytes(static_cast<uint64_t>(tablet.version) + 1));
    columns.emplace_back("server", server->host() + ":" + std::to_string(server->port()));
    columns.emplace_back("serverstartcode", LongBytes(server->start_code()));
  }
  columns.emplace_back("state", server && !table.record().is_disabled() ? "OPEN" : "CLOSED");
  const std::string name = shown_id != 0 ? OrderedRegionNameOf(table, tablet) : RegionNameOf(table, tablet);
  RowView row{name, {}};
  for (const auto& [qualifier, value] : columns) row.cells.push_back({"info", qualifier, 0, value});
  EncodeRow(row, page);
}

}  // namespace

const std::shared_ptr<const Table>& MetaSchema() {
  static const std::shared_ptr<const Table> kSchema = [] {
    wire::TableRecord record;
    record.set_name(kMetaTable);
    for (const char* family : {"info", "rep_barrier", "table"}) (*record.mutable_families())[family];
    return std::make_shared<const Table>("", record);
  }();
  return kSchema;
}

bool MetaScan::IsWithin(const Row& row, const pb::Scan& scan) {
  const auto passes = [&row](const std::string& text, bool is_lower, bool is_included) {
    if (text.empty()) return true;
    const RegionKey bound = RegionKey::Parse(text);
    auto order = RegionKey{row.table->name(), row.tablet != nullptr, row.tablet ? std::string_view(row.tablet->range.start) : "",
                           bound.id} <=> bound;
    // A whole name is dear, and rarely decides.
    if (std::is_eq(order) && row.tablet != nullptr) order = RegionKey::Parse(RegionNameOf(*row.table, *row.tablet)) <=> bound;
    return std::is_eq(order) ? is_included : std::is_gt(order) == is_lower;
  };
  return passes(scan.start_row(), !scan.reversed(), scan.include_start_row()) &&
         passes(scan.stop_row(), scan.reversed(), IncludesStopRow(scan));
}

Result<MetaScan> MetaScan::Begin(std::shared_ptr<const CatalogView> view, const Caller& caller, const std::string& own_server,
                                 const pb::Scan& scan) {
  const std::string_view first = RegionKey::Parse(scan.reversed() ? scan.stop_row() : scan.start_row()).table;
  const std::string_view last = RegionKey::Parse(scan.reversed() ? scan.start_row() : scan.stop_row()).table;
  std::vector<std::shared_ptr<const Table>> tables;
  for (const auto& [id, table] : view->tables()) {
    const std::string& name = table->name();
    const bool is_shown = name == first || name == last || HasPermission(caller, table->record(), Permission::kRead);
    if (is_shown && name >= first && (last.empty() || name <= last) && view->TableByName(name) == table &&
        CheckTableName(ToTableName(name)).ok())
      tables.push_back(table);
  }
  std::ranges::sort(tables, {}, &Table::name);
  MetaScan meta;
  const std::string_view searched_id = RegionKey::Parse(scan.start_row()).id;
  // asynchbase searches with these IDs. It uses up its attempts at once if a region has no server, but pauses if one refuses it.
  if (searched_id == ":" || searched_id == "/") meta.fallback_server_ = own_server;
  // Of two overlapping regions in their caches, gohbase prefers the higher ID and asynchbase the higher name, because HBase's IDs
  // are times. Both search with a colon, and take a region's name from the row's key. So both can be shown ones that grow.
  if (searched_id == ":") meta.shown_id_ = 6'000'000'000'000 + static_cast<uint64_t>(Clock::System().WallMillis());
  const auto add = [&](Row row) {
    if (IsWithin(row, scan)) scan.reversed() ? meta.left_.push_front(std::move(row)) : meta.left_.push_back(std::move(row));
  };
  for (const std::shared_ptr<const Table>& table : tables) {
    add({table, nullptr});
    if (!HasPermission(caller, table->record(), Permission::kRead)) {
      const auto whole = std::make_shared<TabletEntry>();
      whole->record.set_owner(own_server);
      add({table, whole});
      continue;
    }
    if (!view->IsComplete(table->id()))
      return Status(Code::kResourceExhausted, "a tablet of table " + table->name() + " is being split; try again");
    for (const auto& [start, tablet] : view->TabletsOf(table->id())) add({table, tablet});
  }
  meta.view_ = std::move(view);
  return meta;
}

std::string MetaScan::Next() {
  const Row row = std::move(left_.front());
  left_.pop_front();
  ByteWriter page;
  if (row.tablet != nullptr) {
    EncodeRegionRow(*view_, *row.table, *row.tablet, shown_id_, fallback_server_, &page);
    return page.Take();
  }
  pb::Number state;
  state.set_number(row.table->record().is_disabled() ? 1 : 0);
  EncodeRow({row.table->name(), {{"table", "state", 0, state.SerializeAsString()}}}, &page);
  return page.Take();
}

}  // namespace tusk::tablets::hbase
