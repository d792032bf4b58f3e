// Tablets as HBase's regions, and tablet servers as its region servers.
//
// Invariants: a region's name changes with its range. A client that knows an older range is refused, and so never skips rows.
// Thread: pure functions.
#pragma once

#include <compare>
#include <optional>
#include <string>
#include <vector>

#include "tablets/catalog/catalog_view.h"
#include "tablets/hbase/rpc/hbase.pb.h"

namespace tusk::tablets::hbase {

inline constexpr char kMetaTable[] = "hbase:meta", kMetaRegion[] = "hbase:meta,,1";

// The parts of TABLE,START,ID, in the order in which the rows of hbase:meta sort. A table's state has a row with only the first.
struct RegionKey {
  static RegionKey Parse(std::string_view name);
  auto operator<=>(const RegionKey&) const = default;

  std::string_view table;
  bool has_start = false;
  std::string_view start{}, id{};
};

uint64_t RegionIdOf(const TabletEntry& tablet);
std::string RegionNameOf(const Table& table, const TabletEntry& tablet);
// Another name of the region, which sorts after those of all regions that it has replaced.
std::string OrderedRegionNameOf(const Table& table, const TabletEntry& tablet);
pb::RegionInfo RegionInfoOf(const Table& table, const TabletEntry& tablet);
pb::RegionInfo MetaRegionInfo();
// Returns null if the table has no such region now.
std::shared_ptr<const TabletEntry> FindRegion(const CatalogView& view, const Table& table, const RegionKey& name);

// Nothing: the server is dead, or has no port for HBase's clients.
std::optional<pb::ServerName> RegionServerOf(const CatalogView& view, const std::string& server);
// The IDs of those that are not stopping. Any can act as the master and serve hbase:meta, and the znodes name the first.
std::vector<std::string> RegionServersOf(const CatalogView& view);

}  // namespace tusk::tablets::hbase
