// The bytes pass through the NameNode's process, because DataNodes cannot be reached from behind NAT, and because a client may
// use a Location again.
#include "dfs/webhdfs/gateway.h"

#include <algorithm>
#include <array>

#include "common/base/try.h"
#include "common/login/web_login.h"
#include "common/text/ascii.h"
#include "dfs/client/on_behalf_of.h"
#include "dfs/protocol/path.h"
#include "dfs/protocol/settings.h"
#include "dfs/webhdfs/error.h"
#include "dfs/webhdfs/operation.h"
#include "dfs/webhdfs/shown_names.h"

namespace tusk::dfs::webhdfs {
namespace {

constexpr std::string_view kPrefix = "/webhdfs/v1";
constexpr int64_t kAllWindowPackets = 256;

// Of HDFS's interface, and not here: told apart from what nobody knows.
constexpr std::array kUnsupported = {"SETQUOTABYSTORAGETYPE", "GETECPOLICY",     "SETECPOLICY",   "UNSETECPOLICY",
                                     "ENABLEECPOLICY",        "DISABLEECPOLICY", "GETECPOLICIES", "GETECCODECS"};

Result<const NamedOperation*> FindOperation(std::string_view method, std::string name) {
  name = text::ToUpper(name);
  std::string_view right_method;
  for (const auto operations : {MetadataOperations(), AttributeOperations(), PolicyOperations(), SnapshotOperations(),
                                DataOperations(), TokenOperations()}) {
    for (const NamedOperation& operation : operations) {
      if (operation.name != name) continue;
      if (operation.method == method) return &operation;
      right_method = operation.method;
    }
  }
  if (!right_method.empty()) {
    return InvalidParameter("op", name, "is an operation of " + std::string(right_method) + ", not of " + std::string(method));
  }
  if (std::find(kUnsupported.begin(), kUnsupported.end(), name) != kUnsupported.end()) {
    return Status(Code::kUnimplemented, name + " is not supported by this file system");
  }
  return InvalidParameter("op", name, "is no operation of WebHDFS; write for example op=LISTSTATUS");
}

Result<std::optional<login::Login>> ActingLogin(const http::Request& request, const Parameters& parameters,
                                                const std::string& user, const std::string& address) {
  if (const login::Logins* const logins = login::Logins::InUse(); logins != nullptr && !request.user.empty()) {
    TUSK_ASSIGN(const login::Login own, login::LoginOf(request, *logins));
    TUSK_ASSIGN(login::Login acting, logins->ActingAs(own, parameters.Text("doas"), address));
    return std::optional(std::move(acting));
  }
  if (!parameters.Text("doas").empty())
    return login::Denied("User: " + user + " is not allowed to impersonate " + parameters.Text("doas"));
  if (!parameters.Text("delegation").empty())
    return login::Denied("this file system gives no delegation tokens, so it knows none; say user.name instead");
  return std::optional<login::Login>();
}

}  // namespace

Gateway::Gateway(Options options) : options_(std::move(options)), users_(options_.connect) {}

Gateway::Options Gateway::OptionsFrom(const config::Config& config) {
  Options options;
  options.block_size = config.Get(kBlockSize);
  options.trash_interval = [interval = config.Get(kTrashInterval)] { return interval; };
  options.http_names = config.Get(kHttpNames);
  options.replication = static_cast<uint16_t>(config.Get(kReplication));
  options.connect = [config](const std::string& user) -> Result<std::shared_ptr<FileSystem>> {
    TUSK_ASSIGN(ClientOptions client, ClientOptions::FromConfig(config));
    client.user = user;
    client.wait_out_safe_mode = false;
    // What uploads keep until it is acknowledged: all together the same, however many there may be.
    client.window_packets = static_cast<uint32_t>(std::clamp<int64_t>(kAllWindowPackets / config.Get(kWebHdfsRequests), 2, 16));
    client.ahead_packets = client.window_packets;
    return FileSystem::Connect(std::move(client));
  };
  return options;
}

void Gateway::AddRoutes(http::HttpServer& server) {
  server.AddHostNames(options_.http_names, std::string(kHttpNames.name));
  server.FormatRefusals(std::string(kPrefix), [](const http::Request&, const Status& why) { return ErrorResponse(why); });
  for (const char* method : {"GET", "PUT", "POST", "DELETE"}) {
    server.Stream(method, std::string(kPrefix), [this](http::Exchange& exchange) { Serve(exchange); });
  }
  server.ShareAmongUsers(
      [this](const http::Request& request) {
        const Result<std::string> user = Parameters(request.query).User(options_.default_user);
        return user.ok() && request.path.starts_with(kPrefix) ? *user : std::string();
      },
      [](const http::Request&) {
        // Hadoop's client goes by the exception, and others by the status.
        http::Response busy = ErrorResponse(Unavailable("you have too many requests under way; send fewer at a time"));
        busy.status = 503;
        return busy;
      });
}

Status Gateway::RunTransfer(const std::function<Status()>& transfer) {
  std::unique_lock lock(mutex_);
  if (finishing_)
    return Unavailable("this NameNode is stopping, and begins no transfer; send the request again, or to another one");
  ++transfers_;
  lock.unlock();
  Status status = transfer();
  lock.lock();
  --transfers_;
  transfer_ended_.notify_all();
  return status;
}

bool Gateway::FinishTransfers(std::chrono::milliseconds patience) {
  std::unique_lock lock(mutex_);
  finishing_ = true;
  return transfer_ended_.wait_for(lock, patience, [this] { return transfers_ == 0; });
}

void Gateway::Serve(http::Exchange& exchange) {
  const http::Request& request = exchange.request();
  const std::string address = request.peer.substr(0, request.peer.rfind(':'));
  const std::string method = request.method == "HEAD" ? "GET" : request.method;
  const auto answer = [&]() -> Status {
    const Parameters parameters(request.query);
    TUSK_ASSIGN(const NamedOperation* operation, FindOperation(method, parameters.Text("op")));
    TUSK_ASSIGN(std::string user, parameters.User(options_.default_user));
    if (!request.user.empty()) user = request.user;  // who has logged in need not say who he is
    TUSK_ASSIGN(const std::optional<login::Login> acting, ActingLogin(request, parameters, user, address));
    if (acting) user = acting->token.user;
    const OnBehalfOf client(acting && !acting->real_user.empty() ? acting->real_user + "@" + address : address);
    const std::string rest = request.path.substr(kPrefix.size());
    TUSK_ASSIGN(const std::string path, NormalizePath(rest.empty() ? "/" : rest));
    TUSK_ASSIGN(const auto fs, users_.Find(user));
    const bool hadoop = request.headers.contains("x-hadoop-accept-ez");  // it says so with each request
    TUSK_ASSIGN(const std::string stored, StoredPath(*fs, path));
    Call call{exchange, options_, *fs, stored, parameters, hadoop, acting ? &*acting : nullptr};
    const bool is_transfer = std::ranges::count(DataOperations(), operation->name, &NamedOperation::name) > 0;
    return is_transfer ? RunTransfer([&] { return operation->run(call); }) : operation->run(call);
  };
  if (const Status status = answer(); !status.ok()) {
    static_cast<void>(exchange.Answer(ErrorResponse(status)));  // refused where the answer has begun: then the connection ends
  }
}

}  // namespace tusk::dfs::webhdfs
