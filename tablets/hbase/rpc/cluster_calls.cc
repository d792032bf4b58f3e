// The calls with which a client finds servers, and those that administer single regions.
#include <algorithm>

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

struct ServedRegion {
  Region region;
  wire::TabletUsage usage;
};

// Leaves out the tables that are dropped, or that the caller may not read.
Result<std::vector<ServedRegion>> RegionsOfServer(Services& services, const Caller& caller, const std::string& server) {
  wire::TabletReply reply;
  TUSK_TRY(services.server.GetUsage(server, &reply));
  const auto view = services.view();
  std::vector<ServedRegion> regions;
  for (const wire::TabletUsage& usage : reply.usages()) {
    const auto tablet = view->tablets().find(usage.tablet());
    const auto table = tablet == view->tablets().end() ? nullptr : view->TableById(tablet->second->record.table());
    if (table != nullptr && view->TableByName(table->name()) == table &&
        HasPermission(caller, table->record(), Permission::kRead))
      regions.push_back({{table, tablet->second}, usage});
  }
  return regions;
}

// Spark skips a region of size 0, and not all versions of its input format count the memory. So sizes are rounded up.
pb::RegionLoad LoadOfRegion(const ServedRegion& served) {
  constexpr uint32_t kByWholeName = 1;
  const auto& [region, usage] = served;
  pb::RegionLoad load;
  load.mutable_region()->set_type(kByWholeName);
  load.mutable_region()->set_name(RegionNameOf(*region.table, *region.tablet));
  load.set_stores(static_cast<uint32_t>(region.table->record().families().size()));
  load.set_store_files(static_cast<uint32_t>(usage.files()));
  load.set_store_megabytes(static_cast<uint32_t>(usage.file_bytes() >> 20) + 1);
  load.set_region_megabytes(load.store_megabytes());
  load.set_memory_megabytes(static_cast<uint32_t>(usage.memory_bytes() >> 20));
  load.set_reads(usage.rows_read());
  load.set_writes(usage.rows_changed());
  return load;
}

pb::ServerLoad LoadOfServer(const std::vector<ServedRegion>& regions) {
  pb::ServerLoad load;
  double rate = 0;
  for (const ServedRegion& served : regions) {
    *load.add_regions() = LoadOfRegion(served);
    load.set_requests(load.requests() + served.usage.rows_read() + served.usage.rows_changed());
    rate += served.usage.requests_per_second();
  }
  load.set_requests_per_second(static_cast<uint64_t>(rate));
  return load;
}

Result<pb::Text> ServeClusterStatus(Services& services, const RpcCall& call, const pb::ClusterStatusRequest& request) {
  constexpr uint32_t kLiveServers = 2;
  TUSK_ASSIGN(pb::ClusterStatus status, StatusOfCluster(services));
  if (!request.options().empty() && std::ranges::count(request.options(), kLiveServers) == 0) return Enclosed(status);
  const auto view = services.view();
  for (const auto& [id, record] : view->servers()) {
    const std::optional<pb::ServerName> name = RegionServerOf(*view, id);
    if (!name) continue;
    TUSK_ASSIGN(const auto regions, RegionsOfServer(services, call.caller, id));
    pb::LiveServer& live = *status.add_live_servers();
    *live.mutable_server() = *name;
    *live.mutable_load() = LoadOfServer(regions);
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
  TUSK_ASSIGN(const auto regions, RegionsOfServer(services, call.caller, services.server.context().id()));
  pb::Texts list;
  for (const ServedRegion& served : regions) {
    const auto& [table, tablet] = served.region;
    if (request.has_table() && NameOfTable(request.table()) != table->name()) continue;
    list.add_texts(kAsLoads ? LoadOfRegion(served).SerializeAsString() : RegionInfoOf(*table, *tablet).SerializeAsString());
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
