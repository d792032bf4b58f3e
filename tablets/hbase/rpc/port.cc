#include "tablets/hbase/rpc/port.h"

#include <glog/logging.h>

#include "common/grpc/call.h"
#include "common/net/wire_security.h"
#include "tablets/hbase/rpc/refusal.h"
#include "tablets/protocol/hbase_settings.h"
#include "tablets/protocol/settings.h"

namespace tusk::tablets::hbase {
namespace {

Status RefuseMethod(const std::string& method, std::string_view request) {
  if (request.find("GetAuthenticationToken") != request.npos)
    return NotSupported("fetching a token (use the file of `tusk security token USER --hadoop DIRECTORY`)");
  if (method.starts_with("Exec") && method.ends_with("Service")) return NotSupported("a call of a coprocessor");
  if (method.find("BulkLoad") != method.npos) return NotSupported("loading HFiles");
  return NotSupported("the call " + QuoteKey(method));
}

}  // namespace

Status RpcPort::Start(const config::Config& config, serve::ProtocolServer& ports) {
  if (!config.Has(kHbasePort) || config.Get(kHbasePort) == 0) return OkStatus();
  TUSK_ASSIGN(net::Endpoint endpoint, net::ParseEndpoint(config.Get(kTabletAddress)));
  endpoint.port = static_cast<uint16_t>(config.Get(kHbasePort));
  if (net::WireSecurity::InUse() != nullptr) {
    options_.logins = login::Logins::InUse();
    if (options_.logins == nullptr || options_.logins->hadoop_protection() == 0)
      return InvalidArgument(
          "on a secured cluster, hbase.port needs the logins of Hadoop's clients; set login.hadoop_protection");
    if (!options_.logins->keytab().empty()) options_.principal = login::PrincipalAt(options_.logins->principal(), endpoint.host);
  }
  const std::string parent = config.Get(kHbaseZnode);
  if (parent.size() < 2 || parent.rfind('/') != 0 || parent == kCatalogPath)
    return InvalidArgument("hbase.znode must be a znode of its own below the root, such as /hbase");
  const Znodes znodes{services_.server.coordination(), services_.server.context(), parent, options_.logins != nullptr};
  TUSK_TRY(znodes.CheckAreFree().WithContext("hbase.znode"));
  services_.server.admin().AfterEachChange([znodes] {
    const Status mirrored = znodes.Mirror();
    return mirrored.ok()
               ? mirrored
               : FailedPrecondition("the change is made, but the znodes for HBase's clients lack it: " + mirrored.message());
  });
  for (const auto add : {AddRowCalls, AddScanCalls, AddTableCalls, AddNamespaceCalls, AddClusterCalls}) add(services_);
  options_.handler = [this](RpcCall* call) { return Answer(call); };
  options_.stall_timeout = config.Get(kTabletSendTimeout);
  const auto open = [this](serve::Link link) { return RpcSession::Open(std::move(link), options_); };
  TUSK_TRY(ports.Listen({endpoint, open, {options_.logins != nullptr, RefuseRpcClient}}).WithContext("hbase.port"));
  publisher_ = std::jthread([this, znodes](const std::stop_token& stop) { KeepZnodes(znodes, stop); });
  return OkStatus();
}

Task<Status> RpcPort::Answer(RpcCall* call) {
  const auto method = services_.methods.find(call->method);
  if (method == services_.methods.end()) co_return RefuseMethod(call->method, call->request);
  const TimePoint began = metrics_.Begin();
  Status status = co_await method->second(call);
  // Sending a client to another server is no trouble.
  metrics_.End(method->first, began, status.code() == Code::kNotLeader ? grpc::UNKNOWN : serve::ToGrpc(status).error_code());
  co_return status;
}

// Two servers can take themselves for the first. Either is right, and the first publishes again when the servers change.
// It also mirrors each change of a table, because the server that made the change may have died or have no port.
void RpcPort::KeepZnodes(const Znodes& znodes, const std::stop_token& stop) const {
  const ServerContext& context = services_.server.context();
  for (auto published = std::make_shared<const CatalogView>(); !stop.stop_requested();) {
    const auto view = services_.view();
    const std::vector<std::string> servers = RegionServersOf(*view);
    const std::optional<pb::ServerName> own = RegionServerOf(*view, context.id());
    Status done;
    if (own && !servers.empty() && servers.front() == context.id()) {
      const bool has_other_servers =
          servers != RegionServersOf(*published) || view->servers().size() != published->servers().size();
      if (has_other_servers) done = znodes.Publish(*own);
      if (done.ok() && (has_other_servers || view->tables() != published->tables())) done = znodes.Mirror();
    }
    LOG_IF_EVERY_N(WARNING, !done.ok(), 100) << "cannot write the znodes for HBase's clients, and will try again: " << done;
    if (done.ok()) published = view;
    context.follower.AwaitChange(view, std::chrono::milliseconds(500));
  }
}

}  // namespace tusk::tablets::hbase
