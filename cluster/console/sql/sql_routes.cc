#include "cluster/console/sql/sql_routes.h"

#include <algorithm>
#include <condition_variable>
#include <cstdlib>
#include <thread>
#include <utility>
#include <vector>

#include "cluster/console/protocol/settings.h"
#include "cluster/console/sql/catalog.h"
#include "cluster/console/sql/documents.h"
#include "cluster/console/sql/editor_session.h"
#include "cluster/console/sql/leases.h"
#include "cluster/console/sql/lineage.h"
#include "cluster/console/sql/upload.h"
#include "common/base/try.h"
#include "common/rpc/leader_client.h"
#include "dfs/client/users.h"
#include "sqlgateway/values/protocol/settings.h"

namespace tusk::console {
namespace {

constexpr std::string_view kSqlPrefix = "/api/sql/";
constexpr size_t kDownloadPieceBytes = 256 << 10;
constexpr uint64_t kDefaultGridRows = 1000, kMaxGridRows = 10'000, kMaxWaitMs = 1000;

// A path such as runs/ID/cancel. Missing parts are empty.
struct SqlPath {
  std::string collection{}, id{}, action{};

  bool IsOfDocuments() const { return collection == "tabs" || collection == "queries"; }
};

SqlPath SplitSqlPath(std::string_view path) {
  path.remove_prefix(std::min(kSqlPrefix.size(), path.size()));
  const auto take = [&path] {
    const std::string_view part = path.substr(0, path.find('/'));
    path.remove_prefix(std::min(part.size() + 1, path.size()));
    return std::string(part);
  };
  return {.collection = take(), .id = take(), .action = std::string(path)};
}

Status NoSuchRoute() { return NotFound("there is no such route; docs/console/api.md lists them"); }

uint64_t DeclaredLength(const http::Request& request) {
  const auto length = request.headers.find("content-length");
  return length == request.headers.end() ? 0 : std::strtoull(length->second.c_str(), nullptr, 10);
}

Result<json::object> ReadJsonBody(http::Exchange& exchange) {
  std::string body;
  char piece[16 << 10];
  while (exchange.has_body()) {
    TUSK_ASSIGN(const size_t got, exchange.Read(std::as_writable_bytes(std::span(piece))));
    if (got == 0) break;
    if (body.append(piece, got).size() > kMaxSqlRequestBytes) {
      return Status(Code::kQuotaExceeded,
                    "the request is larger than " + FormatBytes(kMaxSqlRequestBytes) + "; run a long script with tusk sql -f");
    }
  }
  return ParseRequestBody(body);
}

Result<std::optional<Dialect>> DialectOfRequest(const json::object& body) {
  if (!body.contains("dialect")) return std::optional<Dialect>();
  TUSK_ASSIGN(const std::string name, TextMember(body, "dialect"));
  TUSK_ASSIGN(const Dialect dialect, ParseDialect(name));
  return std::optional(dialect);
}

Result<std::vector<ScriptStatement>> StatementsOfRequest(const json::object& body, std::string_view script, Dialect dialect) {
  if (!body.contains("cursor")) return SplitScript(script, dialect);
  boost::system::error_code error;
  const auto cursor = body.at("cursor").to_number<uint64_t>(error);
  if (error) return InvalidArgument("\"cursor\" must be a whole number from 0 to the length of the script");
  TUSK_ASSIGN(ScriptStatement statement, StatementAtCursor(script, dialect, cursor));
  return std::vector{std::move(statement)};
}

http::Response Uncached(http::Response response) {
  response.headers.insert({{"Cache-Control", "no-store"}, {"X-Content-Type-Options", "nosniff"}});
  return response;
}

// If it ends early, the server closes the connection before the promised length.
void SendDownload(http::Exchange& exchange, const Download& download) {
  const http::Response head{200, "text/csv; charset=utf-8", {{"Content-Disposition", "attachment; filename=\"result.csv\""}}};
  if (!exchange.Begin(Uncached(head), download.range.length).ok()) return;
  std::vector<std::byte> buffer(kDownloadPieceBytes);
  for (uint64_t sent = 0; sent < download.range.length; sent += buffer.size()) {
    buffer.resize(std::min<uint64_t>(buffer.size(), download.range.length - sent));
    if (!download.spool->Read(download.range.offset + sent, buffer).ok() || !exchange.Write(buffer).ok()) return;
  }
}

class SqlService {
 public:
  SqlService(const config::Config& config, std::vector<net::Endpoint> gateways, const dfs::ClientOptions& files)
      : gateway_{.addresses = std::move(gateways)},
        max_upload_bytes_(config.Get(kConsoleMaxUpload)),
        users_([files](const std::string& user) {
          dfs::ClientOptions options = files;
          options.user = user;
          return dfs::FileSystem::Connect(std::move(options));
        }),
        store_(files),
        sessions_({"session", "Its settings and temporary tables are gone, and an open transaction was rolled back.", 16, 256,
                   config.Get(kConsoleIdleTimeout)}),
        uploads_({"upload", "Drop the file again.", 4, 32, config.Get(kConsoleIdleTimeout)}) {
    space_->max_result_bytes = config.Get(kConsoleMaxDownload);
    space_->bytes = FairShare(4 * std::min(space_->max_result_bytes, UINT64_MAX / 16));
    sweeper_ = std::thread([this] { SweepUntilStopped(); });
  }
  SqlService(const SqlService&) = delete;
  ~SqlService() { Stop(); }

  void Stop() {
    {
      const std::lock_guard lock(mutex_);
      *gateway_.is_stopping = true;
    }
    stopped_.notify_all();
    if (sweeper_.joinable()) sweeper_.join();
    sessions_.EndAll("the console has stopped");
    uploads_.EndAll("the console has stopped");
  }

  void Serve(http::Exchange& exchange, const Caller& caller) {
    const SqlPath path = SplitSqlPath(exchange.request().path);
    const bool is_post = exchange.request().method == "POST";
    Status failure;
    if (!is_post && path.collection == "runs" && path.action == "csv") {
      const auto download = FindDownload(exchange.request(), caller, path);
      if (download.ok()) return SendDownload(exchange, *download);
      failure = download.status();
    } else if (auto body = is_post ? Serialized(Post(exchange, caller, path)) : Get(exchange.request(), caller, path);
               body.ok()) {
      return static_cast<void>(exchange.Answer(Uncached(http::Response::Json(std::move(*body)))));
    } else {
      failure = body.status();
    }
    static_cast<void>(exchange.Answer(Uncached(ErrorResponse(failure))));
  }

 private:
  static Result<std::string> Serialized(const Result<json::object>& object) {
    TUSK_TRY(object.status());
    return json::serialize(*object);
  }

  void SweepUntilStopped() {
    std::unique_lock lock(mutex_);
    while (!stopped_.wait_for(lock, std::chrono::seconds(1), [this] { return gateway_.is_stopping->load(); })) {
      lock.unlock();
      sessions_.EndIdle();
      uploads_.EndIdle();
      lock.lock();
    }
  }

  Result<Download> FindDownload(const http::Request& request, const Caller& caller, const SqlPath& path) const {
    TUSK_ASSIGN(const auto run, history_.Find(caller.user, path.id));
    TUSK_ASSIGN(const uint64_t statement, NumberParameter(request.query, "statement", 0, UINT32_MAX));
    return run->FindDownload(statement);
  }

  Result<std::string> Get(const http::Request& request, const Caller& caller, const SqlPath& path) {
    if (path.collection == "catalog" && path.action.empty())
      return Serialized(ReadCatalog(gateway_, caller, path.id, request.query));
    if (path.collection == "lineage" && path.id.empty()) return Serialized(ReadLineage(gateway_, caller));
    if (path.collection == "history" && path.id.empty()) return json::serialize(history_.List(caller.user));
    if (path.IsOfDocuments() && path.id.empty()) return Serialized(documents_.List({caller.user, path.collection}));
    if (path.collection == "uploads" && path.id.empty()) {
      TUSK_ASSIGN(const uint64_t bytes, NumberParameter(request.query, "bytes", 0, UINT64_MAX));
      if (bytes > max_upload_bytes_) return UploadTooLarge(max_upload_bytes_);
      return std::string("{}");
    }
    if (path.collection != "runs") return NoSuchRoute();
    TUSK_ASSIGN(const auto run, history_.Find(caller.user, path.id));
    if (path.action == "profile") {
      TUSK_ASSIGN(const uint64_t statement, NumberParameter(request.query, "statement", 0, UINT32_MAX));
      return run->FindProfile(statement);
    }
    if (!path.action.empty()) return NoSuchRoute();
    TUSK_ASSIGN(const uint64_t wait_ms, NumberParameter(request.query, "wait_ms", 0, kMaxWaitMs));
    return json::serialize(run->Describe(std::chrono::milliseconds(wait_ms)));
  }

  Result<json::object> Post(http::Exchange& exchange, const Caller& caller, const SqlPath& path) {
    if (path.collection == "uploads" && path.id.empty()) return ReceiveUpload(exchange, caller);
    TUSK_ASSIGN(const json::object body, ReadJsonBody(exchange));
    if (path.collection == "uploads") return UseUpload(caller, path, body);
    if (path.collection == "lineage" && path.id == "changes") return ReadLastChanges(gateway_, caller, body);
    if (path.collection == "sessions" && path.id.empty()) return OpenSession(caller);
    if (path.collection == "sessions" && path.action == "run") return StartRun(caller, path.id, body);
    if (path.collection == "sessions" && path.action == "close") {
      TUSK_TRY(sessions_.Find(caller.user, path.id).status());
      sessions_.End(caller.user, path.id, "it was closed");
    } else if (path.collection == "runs" && path.action == "cancel") {
      TUSK_ASSIGN(const auto run, history_.Find(caller.user, path.id));
      run->RequestCancel();
    } else if (path.collection == "history" && path.id == "clear") {
      TUSK_TRY(history_.Clear(caller.user));
    } else if (path.IsOfDocuments() && path.action == "save") {
      TUSK_TRY(documents_.Save({caller.user, path.collection}, path.id, body));
    } else if (path.IsOfDocuments() && path.action == "delete") {
      TUSK_TRY(documents_.Delete({caller.user, path.collection}, path.id, body));
    } else {
      return NoSuchRoute();
    }
    return json::object();
  }

  Result<json::object> OpenSession(const Caller& caller) {
    TUSK_ASSIGN(auto connection, GatewayConnection::Open(gateway_, caller, "-c tusk.profile=on"));
    TUSK_ASSIGN(const std::string id, sessions_.Add(caller.user, std::make_shared<EditorSession>(std::move(connection))));
    return json::object{{"session", id}};
  }

  Result<json::object> StartRun(const Caller& caller, const std::string& id, const json::object& body) {
    TUSK_ASSIGN(const auto session, sessions_.Find(caller.user, id));
    TUSK_TRY(CheckMembers(body, {"sql", "max_rows", "dialect", "cursor"}));
    TUSK_ASSIGN(const std::string script, TextMember(body, "sql"));
    boost::system::error_code error;
    const uint64_t max_rows = body.contains("max_rows") ? body.at("max_rows").to_number<uint64_t>(error) : kDefaultGridRows;
    if (error || max_rows > kMaxGridRows)
      return InvalidArgument("\"max_rows\" must be a whole number from 0 to " + std::to_string(kMaxGridRows));
    TUSK_ASSIGN(const auto chosen, DialectOfRequest(body));
    const Dialect dialect = chosen.value_or(Dialect::kPostgres);
    TUSK_ASSIGN(auto statements, StatementsOfRequest(body, script, dialect));
    const auto run = std::make_shared<ScriptRun>(caller.user, body.contains("cursor") ? statements[0].sql : script, dialect,
                                                 statements.size());
    const Status started = session->Start({std::move(statements), chosen, max_rows, gateway_, caller, space_}, run, history_);
    if (started.code() == Code::kUnavailable) {
      sessions_.End(caller.user, id, started.message());
      return sessions_.Find(caller.user, id).status();
    }
    TUSK_TRY(started);
    return json::object{{"run", run->id()}};
  }

  Result<json::object> ReceiveUpload(http::Exchange& exchange, const Caller& caller) {
    if (DeclaredLength(exchange.request()) > max_upload_bytes_) return UploadTooLarge(max_upload_bytes_);
    TUSK_ASSIGN(const std::string name, TextParameter(exchange.request().query, "name"));
    if (name.empty()) return InvalidArgument("the request needs the parameter name, with the name of the file");
    TUSK_ASSIGN(auto connection, GatewayConnection::Open(gateway_, caller, ""));
    TUSK_ASSIGN(auto files, users_.Find(caller.user));
    const auto upload = std::make_shared<Upload>(std::move(connection), std::move(files), name);
    TUSK_ASSIGN(const std::string id, uploads_.Add(caller.user, upload));
    const Result<uint64_t> bytes = upload->Receive(exchange, max_upload_bytes_);
    if (bytes.ok()) return json::object{{"upload", id}, {"bytes", *bytes}};
    uploads_.End(caller.user, id, "it has failed");
    return bytes.status();
  }

  Result<json::object> UseUpload(const Caller& caller, const SqlPath& path, const json::object& body) {
    TUSK_ASSIGN(const auto upload, uploads_.Find(caller.user, path.id));
    if (path.action == "close") {
      uploads_.End(caller.user, path.id, "it was closed");
      return json::object();
    }
    const bool creates = path.action == "create";
    if (!creates && path.action != "preview") return NoSuchRoute();
    Result<json::object> done = creates ? upload->CreateTable(body) : upload->Preview(body);
    if (creates && done.ok()) uploads_.End(caller.user, path.id, "it has become a table");
    if (done.status().code() != Code::kUnavailable) return done;
    uploads_.End(caller.user, path.id, done.status().message());
    return Unavailable(done.status().message() + (creates ? "; check whether the table exists" : "; drop the file again"));
  }

  const Gateway gateway_;
  const uint64_t max_upload_bytes_;
  const std::shared_ptr<SpoolSpace> space_ = std::make_shared<SpoolSpace>();
  dfs::Users users_;
  UserStore store_;
  Documents documents_{store_};
  History history_{store_};
  Leases<EditorSession> sessions_;
  Leases<Upload> uploads_;
  std::mutex mutex_;
  std::condition_variable stopped_;
  std::thread sweeper_;
};

}  // namespace

Result<std::function<void()>> AddSqlRoutes(Routes& routes, const config::Config& config) {
  TUSK_ASSIGN(auto gateways, rpc::ParseAddressList(config.Get(sql::kGatewayAddress), 5432));
  TUSK_ASSIGN(const dfs::ClientOptions files, dfs::ClientOptions::FromConfig(config));
  const auto service = std::make_shared<SqlService>(config, std::move(gateways), files);
  for (const char* const method : {"GET", "POST"}) {
    routes.Stream(method, std::string(kSqlPrefix),
                  [service](http::Exchange& exchange, const Caller& caller) { service->Serve(exchange, caller); });
  }
  return std::function<void()>([service] { service->Stop(); });
}

}  // namespace tusk::console
