#include "tablets/hbase/rpc/regions.h"

#include "common/base/byte_codec.h"
#include "common/login/digests.h"
#include "common/storage/crc32c.h"
#include "common/text/hex.h"
#include "tablets/hbase/rpc/schemas.h"

namespace tusk::tablets::hbase {

RegionKey RegionKey::Parse(std::string_view name) {
  const size_t first = name.find(','), last = name.rfind(',');
  if (first == name.npos) return {name};
  if (first == last) return {name.substr(0, first), true, name.substr(first + 1)};
  return {name.substr(0, first), true, name.substr(first + 1, last - first - 1), name.substr(last + 1)};
}

// It has 13 digits like HBase's, which are times, and so sorts before the nines with which clients search. It has 42 bits of hashes.
uint64_t RegionIdOf(const TabletEntry& tablet) {
  const std::string forward = tablet.id + tablet.range.end, backward(forward.rbegin(), forward.rend());
  const auto hash = [](const std::string& bytes) { return uint64_t{storage::Crc32c(bytes.data(), bytes.size())}; };
  return 1'000'000'000'000 + (hash(forward) << 10 | hash(backward) >> 22);
}

std::string RegionNameOf(const Table& table, const TabletEntry& tablet) {
  const std::string name = table.name() + "," + tablet.range.start + "," + std::to_string(RegionIdOf(tablet));
  return name + "." + text::ToHex(login::Hash(EVP_md5(), name)) + ".";
}

// The number before the underscore has 19 digits, and begins with a higher one than any ID.
std::string OrderedRegionNameOf(const Table& table, const TabletEntry& tablet) {
  const std::string order = std::to_string(6'000'000'000'000'000'000 + static_cast<uint64_t>(tablet.zxid));
  return table.name() + "," + tablet.range.start + "," + order + "_" + std::to_string(RegionIdOf(tablet)) + ".";
}

pb::RegionInfo RegionInfoOf(const Table& table, const TabletEntry& tablet) {
  pb::RegionInfo region;
  region.set_id(RegionIdOf(tablet));
  *region.mutable_table() = ToTableName(table.name());
  region.set_start(tablet.range.start);
  region.set_end(tablet.range.end);
  return region;
}

pb::RegionInfo MetaRegionInfo() {
  pb::RegionInfo region;
  region.set_id(1);
  *region.mutable_table() = ToTableName(kMetaTable);
  return region;
}

std::shared_ptr<const TabletEntry> FindRegion(const CatalogView& view, const Table& table, const RegionKey& name) {
  const CatalogView::Tablets& tablets = view.TabletsOf(table.id());
  const auto tablet = tablets.find(name.start);
  const std::string_view id = name.id.substr(name.id.find('_') + 1);
  return tablet != tablets.end() && id.starts_with(std::to_string(RegionIdOf(*tablet->second)) + ".") ? tablet->second : nullptr;
}

std::optional<pb::ServerName> RegionServerOf(const CatalogView& view, const std::string& server) {
  const auto record = view.servers().find(server);
  if (record == view.servers().end() || record->second.hbase_port() == 0) return std::nullopt;
  pb::ServerName name;
  name.set_host(record->second.address().substr(0, record->second.address().rfind(':')));
  name.set_port(record->second.hbase_port());
  name.set_start_code(storage::Crc32c(server.data(), server.size()));
  return name;
}

std::vector<std::string> RegionServersOf(const CatalogView& view) {
  std::vector<std::string> servers;
  for (const auto& [id, record] : view.servers()) {
    if (record.hbase_port() != 0 && !record.is_stopping()) servers.push_back(id);
  }
  return servers;
}

}  // namespace tusk::tablets::hbase
