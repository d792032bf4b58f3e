#include "tablets/catalog/private_catalog.h"

#include "common/base/try.h"
#include "coordination/client/session_acl.h"
#include "tablets/catalog/catalog_view.h"
#include "tablets/protocol/hbase_settings.h"

namespace tusk::tablets {
namespace {

class AclSettingClient final : public coordination::NativeClient {
 public:
  AclSettingClient(std::unique_ptr<NativeClient> client, std::string acl) : client_(std::move(client)), acl_(std::move(acl)) {}

  void Change(std::span<const coordination::Operation> operations, Done done) override {
    std::vector<coordination::Operation> closed(operations.begin(), operations.end());
    for (coordination::Operation& operation : closed) {
      if (operation.kind == coordination::OperationKind::kCreate) operation.acl = acl_;
    }
    client_->Change(closed, std::move(done));
  }
  Result<coordination::Znode> Get(std::string_view path, std::chrono::milliseconds patience) override {
    return client_->Get(path, patience);
  }
  Result<coordination::Moment> Get(std::span<const std::string> paths) override { return client_->Get(paths); }
  Result<coordination::Listing> Children(std::string_view path) override { return client_->Children(path); }
  Result<coordination::Explanation> Why(std::string_view path) override { return client_->Why(path); }
  Result<coordination::Followed> Follow(const std::vector<coordination::Place>& places, int64_t since,
                                        std::chrono::milliseconds wait) override {
    return client_->Follow(places, since, wait);
  }
  Status Await(const std::vector<std::string>& paths, int64_t since, std::chrono::milliseconds wait) override {
    return client_->Await(paths, since, wait);
  }
  coordination::SessionId session() const override { return client_->session(); }
  Status Alive() const override { return client_->Alive(); }

 private:
  const std::unique_ptr<NativeClient> client_;
  const std::string acl_;
};

// A parent comes before its children, so that nobody else can add one that the listing misses.
Status SetAclBelow(coordination::NativeClient& client, const std::string& path,
                   const std::function<std::string(const std::string&)>& acl_of) {
  const std::string acl = acl_of(path);
  coordination::Operation set;
  set.kind = coordination::OperationKind::kSetAcl;
  set.path = path;
  set.acl = acl;
  const Status changed = client.Change(set).status();
  const Result<coordination::Listing> listing = changed.ok() ? client.Children(path) : changed;
  if (listing.status().code() == Code::kNotFound) return OkStatus();
  TUSK_TRY(listing.status());
  for (const coordination::Listing::Child& child : listing->children)
    TUSK_TRY(SetAclBelow(client, path + "/" + child.name, acl_of));
  return OkStatus();
}

}  // namespace

Result<std::unique_ptr<coordination::NativeClient>> ConnectToCatalog(coordination::NativeClient::Options options,
                                                                     const std::string& login) {
  if (!login.empty()) options.auth = {login};
  TUSK_ASSIGN(auto client, coordination::NativeClient::Connect(options));
  if (!login.empty()) client = std::make_unique<AclSettingClient>(std::move(client), coordination::AclOfSession());
  return client;
}

Status ChangeCatalogLogin(coordination::NativeClient::Options options, const std::string& before, const std::string& after,
                          const std::string& hbase_znode) {
  const auto set_acl = [&](std::vector<std::string> logins) -> Status {
    std::erase(logins, "");
    options.auth = std::move(logins);
    TUSK_ASSIGN(const auto client, coordination::NativeClient::Connect(options));
    const Result<coordination::Znode> id = client->Get(hbase_znode + "/hbaseid");
    const std::string closed = after.empty() ? "" : coordination::AclOfSession();
    const std::string readable = after.empty() ? "" : coordination::ReadableAclOfSession();
    // Only the servers may list the tables.
    const auto of_hbase = [&](const std::string& path) { return path == hbase_znode + "/table" ? closed : readable; };
    if (id.ok() && id->data.ends_with(kHbaseClusterId)) TUSK_TRY(SetAclBelow(*client, hbase_znode, of_hbase));
    return SetAclBelow(*client, kCatalogPath, [&](const std::string&) { return closed; });
  };
  TUSK_TRY(set_acl({before, after}));
  // The first pass has admitted both.
  return before.empty() || after.empty() ? OkStatus() : set_acl({after});
}

}  // namespace tusk::tablets
