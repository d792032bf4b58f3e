// The calls with which a client finds servers, and those that administer single regions.
#include "tablets/hbase/rpc/schemas.h"
#include "tablets/hbase/rpc/services.h"
#include "tablets/protocol/hbase_settings.h"

namespace tusk::tablets::hbase {
namespace {

// Programs choose their calls by it.
constexpr char kServedHbaseVersion[] = "2.6.0";
constexpr int64_t kProcedureFinished = 2;

template <int64_t kNumber>
Result<pb::Number> ServeNumber(Services&, const RpcCall&, const pb::Empty&) {
  return NumberMessage(kNumber);
}

Result<pb::ServerName> OwnServerName(Services& services) {
  std::optional<pb::ServerName> name = RegionServerOf(*services.view(), services.server.context().id());
  if (name && services.server.open_tablets().HasLease()) return std::move(*name);
  return Unavailable("this tablet server has not joined the cluster");
}

Result<pb::Text> ServeClusterId(Services&, const RpcCall&, const pb::Empty&) {
  pb::Text id;
  id.set_text(kHbaseClusterId);
  return id;
}

Result<pb::Text> ServeActiveMaster(Services& services, const RpcCall&, const pb::Empty&) {
  TUSK_ASSIGN(const pb::ServerName own, OwnServerName(services));
  return Enclosed(own);
}

Result<pb::Text> ServeMetaLocation(Services& services, const RpcCall&, const pb::Empty&) {
  pb::RegionLocation location;
  TUSK_ASSIGN(*location.mutable_server(), OwnServerName(services));
  *location.mutable_region() = MetaRegionInfo();
  location.set_sequence(-1);
  return Enclosed(location);
}

Result<pb::ClusterStatus> StatusOfCluster(Services& services) {
  const auto view = services.view();
  pb::ClusterStatus status;
  TUSK_ASSIGN(*status.mutable_master(), OwnServerName(services));
  status.mutable_version()->set_text(kServedHbaseVersion);
  status.mutable_cluster_id()->set_text(kHbaseClusterId);
  status.set_is_balancing(true);
  for (const auto& [id, record] : view->servers()) {
    const std::optional<pb::ServerName> name = RegionServerOf(*view, id);
    if (!name) continue;
    *status.add_servers() = *name;
  }
  return status;
}

// Returns nothing if the table is dropped, or the caller may not read it.
std::optional<pb::RegionLoad> NamedLoad(const CatalogView& view, const Caller& caller, const TabletEntry& tablet) {
  constexpr uint32_t kByWholeName = 1;
  const auto table = view.TableById(tablet.record.table());
  if (table == nullptr || view.TableByName(table->name()) != table || !HasPermission(caller, table->record(), Permission::kRead))
    return std::nullopt;
  pb::RegionLoad load;
  load.mutable_region()->set_type(kByWholeName);
  load.mutable_region()->set_name(RegionNameOf(*table, tablet));
  return load;
}

Result<pb::Text> ServeClusterStatus(Services& services, const RpcCall& call, const pb::Empty&) {
  TUSK_ASSIGN(pb::ClusterStatus status, StatusOfCluster(services));
  const auto view = services.view();
  std::map<std::string, pb::ServerLoad> loads;
  for (const auto& [id, tablet] : view->tablets()) {
    if (auto load = NamedLoad(*view, call.caller, *tablet)) *loads[tablet->record.owner()].add_regions() = std::move(*load);
  }
  for (const auto& [id, record] : view->servers()) {
    const std::optional<pb::ServerName> name = RegionServerOf(*view, id);
    if (!name) continue;
    pb::LiveServer& live = *status.add_live_servers();
    *live.mutable_server() = *name;
    *live.mutable_load() = std::move(loads[id]);
  }
  return Enclosed(status);
}

template <bool kAsMasters>
Result<pb::Texts> ServeServers(Services& services, const RpcCall&, const pb::Empty&) {
  TUSK_ASSIGN(const pb::ClusterStatus status, StatusOfCluster(services));
  pb::Texts list;
  for (const pb::ServerName& server : status.servers()) {
    pb::MasterEntry entry;
    *entry.mutable_server() = server;
    entry.set_is_active(server.start_code() == status.master().start_code());
    list.add_texts(kAsMasters ? entry.SerializeAsString() : server.SerializeAsString());
  }
  return list;
}

// MapReduce's input format sorts its splits by these sizes.
template <bool kAsLoads>
Result<pb::Texts> ServeOpenRegions(Services& services, const RpcCall& call, const pb::TableRequest& request) {
  const auto view = services.view();
  pb::Texts list;
  for (const OpenTablet& open : services.server.open_tablets().All()) {
    const auto table = view->TableById(open.table);
    const auto tablet = view->tablets().find(open.id);
    auto load = tablet == view->tablets().end() ? std::nullopt : NamedLoad(*view, call.caller, *tablet->second);
    if (!load || (request.has_table() && NameOfTable(request.table()) != table->name())) continue;
    load->set_store_megabytes(static_cast<uint32_t>(open.tablet->store().Bytes(tablet->second->range) >> 20) + 1);
    list.add_texts(kAsLoads ? load->SerializeAsString() : RegionInfoOf(*table, *tablet->second).SerializeAsString());
  }
  return list;
}

// A compaction that a client has asked for has ended when its call returns.
Result<pb::RegionInfoResponse> ServeRegionInfo(Services& services, const RpcCall& call, const pb::RegionRequest& request) {
  TUSK_ASSIGN(const Region region, services.FindRegion(call.caller, request.region().name(), Permission::kRead));
  pb::RegionInfoResponse response;
  *response.mutable_region() = region.is_meta() ? MetaRegionInfo() : RegionInfoOf(*region.table, *region.tablet);
  response.set_compaction_state(0);
  return response;
}

template <bool kOnlyFlushes>
Result<pb::FlushResponse> ServeCompactRegion(Services& services, const RpcCall& call, const pb::RegionRequest& request) {
  TUSK_ASSIGN(const Region region, services.FindRegion(call.caller, request.region().name(), Permission::kAdmin));
  wire::TabletRequest compact;
  compact.set_tablet(region.tablet->id);
  region.tablet->range.CopyTo(compact.mutable_compact()->mutable_rows());
  compact.mutable_compact()->set_is_major(request.is_major());
  compact.mutable_compact()->set_only_flushes(kOnlyFlushes);
  wire::TabletReply reply;
  TUSK_TRY(services.server.open_tablets().Execute(compact, &reply));
  pb::FlushResponse response;
  response.set_time_ms(Clock::System().WallMillis());
  response.set_is_flushed(true);
  return response;
}

}  // namespace

void AddClusterCalls(Services& services) {
  services.Add("IsMasterRunning", ServeNumber<1>);
  services.Add("IsProcedureDone", ServeNumber<1>);
  services.Add("IsBalancerEnabled", ServeNumber<1>);
  services.Add("getProcedureResult", ServeNumber<kProcedureFinished>);
  services.Add("GetClusterId", ServeClusterId);
  services.Add("GetConnectionRegistry", ServeClusterId);
  services.Add("GetActiveMaster", ServeActiveMaster);
  services.Add("GetMetaRegionLocations", ServeMetaLocation);
  services.Add("GetMasters", ServeServers<true>);
  services.Add("GetBootstrapNodes", ServeServers<false>);
  services.Add("GetClusterStatus", ServeClusterStatus);
  services.Add("GetRegionLoad", ServeOpenRegions<true>);
  services.Add("GetOnlineRegion", ServeOpenRegions<false>);
  services.Add("GetRegionInfo", ServeRegionInfo);
  services.Add("FlushRegion", ServeCompactRegion<true>);
  services.Add("CompactRegion", ServeCompactRegion<false>);
}

}  // namespace tusk::tablets::hbase
