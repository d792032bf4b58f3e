#include "sqlgateway/storage/remote/subscription.h"

#include <cstdio>

#include "common/base/try.h"
#include "sqlgateway/storage/remote/catalog_store.h"
#include "sqlgateway/storage/remote/connector_link.h"

namespace tusk::sql::remote {
namespace {

// A request is the action's byte, and a catalog with the two subscriptions.
Result<SubscriptionRequest> ReceiveSubscriptionRequest(ConnectorLink& worker) {
  TUSK_ASSIGN(const ConnectorMessage message, worker.Receive());
  if (message.body.empty()) return Corruption("the request is empty");
  TUSK_ASSIGN(const RemoteCatalog both, ParseRemoteCatalog(message.body.substr(1)));
  if (both.subscriptions.size() != 2) return Corruption("the request has no subscription");
  return SubscriptionRequest{static_cast<SubscriptionRequest::Action>(message.body[0]), both.subscriptions[0],
                             both.subscriptions[1]};
}

}  // namespace

Result<std::vector<Subscription>> ListSubscriptions(dfs::FileSystem& files, const std::string& warehouse) {
  TUSK_ASSIGN(RemoteCatalog catalog, LoadRemoteCatalog(files, warehouse));
  return std::move(catalog.subscriptions);
}

std::string SubscriptionFolder(const std::string& warehouse, const Subscription& subscription) {
  return RemoteCatalogFolder(warehouse) + "/subscription-" + subscription.id;
}

Result<std::vector<std::string>> SendSubscriptionRequest(const SubscriptionRequest& request, std::function<bool()> is_stopped) {
  TUSK_ASSIGN(const auto connector,
              ConnectorLink::Start(kSubscriptionProgram, {std::string(kSubscriptionRequestFlag)}, std::move(is_stopped)));
  const RemoteCatalog both{.subscriptions = {request.subscription, request.before}};
  TUSK_TRY(connector->Send(ConnectorMessage::kRequest, static_cast<char>(request.action) + ToJson(both)));
  return connector->ReceiveAnswer();
}

int ServeSubscriptionRequest(const SubscriptionHandler& handler) {
  const std::unique_ptr<ConnectorLink> worker = ConnectorLink::ToWorker();
  const Result<SubscriptionRequest> request = ReceiveSubscriptionRequest(*worker);
  const Status served = request.ok() ? worker->Answer(handler(*request)) : request.status();
  if (!served.ok()) std::fprintf(stderr, "%s: %s\n", std::string(kSubscriptionProgram).c_str(), served.message().c_str());
  return served.ok() ? 0 : 1;
}

}  // namespace tusk::sql::remote
