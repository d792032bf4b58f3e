#include "dfs/s3/gateway.h"

#include <glog/logging.h>

#include <array>
#include <chrono>
#include <utility>

#include "common/base/json_writer.h"
#include "common/base/random.h"
#include "common/base/refused_credentials.h"
#include "common/base/try.h"
#include "common/http/url.h"
#include "common/net/token_state.h"
#include "common/security/s3_keys.h"
#include "common/text/delimited.h"
#include "common/text/hex.h"
#include "dfs/client/on_behalf_of.h"
#include "dfs/s3/calls/call.h"
#include "dfs/s3/wire/errors.h"
#include "dfs/s3/wire/routing.h"

namespace tusk::dfs::s3gateway {
namespace {

// WebHDFS has the same name for a user who gives none.
constexpr const char* kAnonymousUser = "dr.who";
constexpr uint64_t kMaxDiscardedBytes = 64 << 20;

Status Run(Operation operation, const Call& call) {
  switch (operation) {
    case Operation::kListBuckets: return ListBuckets(call);
    case Operation::kCreateBucket: return CreateBucket(call);
    case Operation::kHeadBucket: return HeadBucket(call);
    case Operation::kDeleteBucket: return DeleteBucket(call);
    case Operation::kGetBucketLocation: return GetBucketLocation(call);
    case Operation::kGetBucketVersioning: return GetBucketVersioning(call);
    case Operation::kListObjects: return ListObjects(call);
    case Operation::kListObjectsV2: return ListObjectsV2(call);
    case Operation::kListObjectVersions: return ListObjectVersions(call);
    case Operation::kListMultipartUploads: return ListMultipartUploads(call);
    case Operation::kDeleteObjects: return DeleteObjects(call);
    case Operation::kGetObject: return GetObject(call);
    case Operation::kGetObjectAttributes: return GetObjectAttributes(call);
    case Operation::kGetObjectTagging: return GetObjectTagging(call);
    case Operation::kPutObject: return PutObject(call);
    case Operation::kCopyObject: return CopyObject(call);
    case Operation::kDeleteObject: return DeleteObject(call);
    case Operation::kCreateMultipartUpload: return CreateMultipartUpload(call);
    case Operation::kUploadPart: return UploadPart(call);
    case Operation::kUploadPartCopy: return UploadPartCopy(call);
    case Operation::kListParts: return ListParts(call);
    case Operation::kCompleteMultipartUpload: return CompleteMultipartUpload(call);
    case Operation::kAbortMultipartUpload: return AbortMultipartUpload(call);
  }
  return Internal("unreachable");
}

std::string NewRequestId() { return text::FixedWidthHex(SecureRandom64(), 16); }

http::Response ErrorDocument(const http::Request& request, const Status& status, const std::string& request_id) {
  const ErrorCode error = ErrorCodeOf(status);
  XmlWriter xml("Error");
  xml.Text("Code", error.name).Text("Message", status.message()).Text("Resource", http::PercentEncode(request.path, "/"));
  xml.Text("RequestId", request_id);
  http::Response response = xml.Finish(error.http_status);
  response.headers["x-amz-request-id"] = request_id;
  return response;
}

// After the status 200, some clients take every error for success unless it is InternalError. All of them repeat that one.
Status AsLateError(const Status& status) {
  return Refuse(Error::kInternalError, std::string(ErrorCodeOf(status).name) + ": " + status.message());
}

// Counts the bytes of both bodies, and knows how far the exchange has come.
class CountedExchange final : public http::Exchange {
 public:
  CountedExchange(http::Exchange& exchange, observe::Counter& received, observe::Counter& sent)
      : exchange_(exchange), received_(received), sent_(sent) {}

  const http::Request& request() const override { return exchange_.request(); }
  bool has_body() const override { return exchange_.has_body(); }
  Result<size_t> Read(std::span<std::byte> out) override {
    has_read_ = true;
    Result<size_t> count = exchange_.Read(out);
    if (count.ok()) received_.Increment(static_cast<double>(*count));
    return count;
  }
  Status Answer(http::Response response) override {
    sent_.Increment(static_cast<double>(response.body.size()));
    return Sent(exchange_.Answer(std::move(response)));
  }
  Status Begin(http::Response head, std::optional<uint64_t> length) override {
    return Sent(exchange_.Begin(std::move(head), length));
  }
  Status Write(std::span<const std::byte> bytes) override {
    sent_.Increment(static_cast<double>(bytes.size()));
    return Sent(exchange_.Write(bytes));
  }

  bool has_answered() const { return has_answered_; }
  bool has_client_gone() const { return has_client_gone_; }

  // A client that is still sending would see a broken connection instead of the error.
  void DiscardBody() {
    if (!has_body() || (!has_read_ && request().headers.contains("expect"))) return;
    std::array<std::byte, 64 << 10> ignored{};
    for (uint64_t discarded = 0; discarded < kMaxDiscardedBytes;) {
      const Result<size_t> count = Read(ignored);
      if (!count.ok() || *count == 0) return;
      discarded += *count;
    }
  }

 private:
  Status Sent(Status status) {
    has_answered_ = true;
    has_client_gone_ = !status.ok();
    return status;
  }

  http::Exchange& exchange_;
  observe::Counter &received_, &sent_;
  bool has_read_ = false, has_answered_ = false, has_client_gone_ = false;
};

}  // namespace

Gateway::Gateway(Options options, observe::Metrics& metrics)
    : options_(std::move(options)),
      metrics_(metrics),
      running_(metrics.Gauge("tusk_s3gateway_running_requests", "Requests that are being served.")),
      requests_(metrics.Counter("tusk_s3gateway_requests_total", "Requests that have arrived.")),
      server_errors_(
          metrics.Counter("tusk_s3gateway_server_errors_total", "Requests that have failed through no fault of the client.")),
      received_bytes_(metrics.Counter("tusk_s3gateway_received_bytes_total", "Bytes in the bodies of requests.")),
      sent_bytes_(metrics.Counter("tusk_s3gateway_sent_bytes_total", "Bytes in the bodies of replies.")),
      users_(options_.connect) {}

void Gateway::AddRoutes(http::HttpServer& server) {
  std::string names;
  for (const std::string& domain : options_.domains) names += domain + ",*." + domain + ",";
  server.AddHostNames(names, "s3gateway.domains");
  server.FormatRefusals("/", [](const http::Request& request, const Status& why) {
    return ErrorDocument(request, Refuse(Error::kAccessDenied, why.message()), NewRequestId());
  });
  for (const char* method : {"GET", "PUT", "POST", "DELETE", "OPTIONS"})
    server.Stream(method, "/", [this](http::Exchange& exchange) { Serve(exchange); });
  server.ShareAmongUsers([this](const http::Request& request) { return ShareOf(request); },
                         [this](const http::Request& request) {
                           const Status busy =
                               Refuse(Error::kSlowDown, "you have too many requests under way; send fewer at a time");
                           CountError(ErrorCodeOf(busy).name);
                           return ErrorDocument(request, busy, NewRequestId());
                         });
}

std::string Gateway::StatusJson() const {
  return JsonObject("root", options_.paths.root(), "requests", static_cast<int64_t>(requests_.Value()), "running_requests",
                    static_cast<int64_t>(running_.Value()), "received_bytes", static_cast<int64_t>(received_bytes_.Value()),
                    "sent_bytes", static_cast<int64_t>(sent_bytes_.Value()));
}

Result<Account> Gateway::FindAccount(const std::string& access_key) const {
  const std::optional<net::Identity> token = security::ParseS3AccessKey(access_key);
  if (!options_.secret) {
    if (access_key.empty() || net::CheckUserName(access_key).ok())
      return Account{access_key.empty() ? kAnonymousUser : access_key};
    return Refuse(Error::kInvalidAccessKeyId, "this cluster is not secured, so the access key must be a user's name");
  }
  const std::string remedy = "; get keys with `tusk security token NAME --s3`";
  if (access_key.empty()) return Refuse(Error::kAccessDenied, "the request is not signed" + remedy);
  if (!token) return Refuse(Error::kInvalidAccessKeyId, "the access key is not one of Tusk's" + remedy);
  if (token->expires_s <= net::SecondsNow()) return Refuse(Error::kExpiredToken, "the keys have expired" + remedy);
  const Status valid = net::CheckNotRevoked(*token);
  if (valid.code() == Code::kPermissionDenied) return Refuse(Error::kInvalidAccessKeyId, "the keys have been revoked" + remedy);
  TUSK_TRY(valid);
  return Account{token->user, security::S3SecretKeyOf({*token, net::KeyOf(*options_.secret, *token)})};
}

Result<Caller> Gateway::FindCaller(S3Request* request) const {
  return Authenticate(
      request, [this](const std::string& key) { return FindAccount(key); }, net::SecondsNow());
}

// Access keys are no secret, so only a valid signature takes a user's place. All other requests have one share together.
std::string Gateway::ShareOf(const http::Request& request) const {
  Result<S3Request> parsed = ParseRequest(request, options_.domains);
  if (!parsed.ok()) return "";
  const Result<Caller> caller = FindCaller(&*parsed);
  return caller.ok() ? caller->user : "";
}

Status Gateway::Answer(http::Exchange& exchange, KeepAlive& keep_alive, std::string* call_name) {
  TUSK_ASSIGN(S3Request request, ParseRequest(exchange.request(), options_.domains));
  if (options_.secret && !exchange.request().is_encrypted)
    return Refuse(Error::kAccessDenied, "this cluster is secured; write https:// in the endpoint");
  const Result<Caller> caller = FindCaller(&request);
  if (!caller.ok()) {
    ++refused_credentials;
    return caller.status();
  }
  *call_name = "other";
  TUSK_ASSIGN(const Route route, RouteOf(request));
  *call_name = route.name;
  TUSK_ASSIGN(const std::shared_ptr<FileSystem> files, users_.Find(caller->user));
  const std::string& peer = exchange.request().peer;
  const OnBehalfOf client(peer.substr(0, peer.rfind(':')));
  const Call call{exchange, keep_alive, request, *caller, options_.paths, *files, *options_.own_files};
  TUSK_TRY(call.CheckExpectedOwner(request.bucket, "x-amz-expected-bucket-owner"));
  return Run(route.operation, call);
}

void Gateway::CountError(std::string_view code) {
  metrics_.Counter("tusk_s3gateway_errors_total", "Requests that have failed, by S3's error code.", {{"code", std::string(code)}})
      .Increment();
}

void Gateway::Serve(http::Exchange& exchange) {
  const auto begin = std::chrono::steady_clock::now();
  CountedExchange counted(exchange, received_bytes_, sent_bytes_);
  KeepAlive keep_alive(counted);
  std::string call_name;
  requests_.Increment();
  running_.Increment();
  const Status status = Answer(counted, keep_alive, &call_name);
  const bool lacks_document = keep_alive.Stop();
  running_.Decrement();
  if (!call_name.empty()) {
    metrics_
        .Histogram("tusk_s3gateway_request_seconds", "The time of requests from known users.", observe::LatencyBuckets(),
                   {{"call", call_name}})
        .Observe(std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count());
  }
  if (status.ok() || counted.has_client_gone()) return;
  const ErrorCode error = ErrorCodeOf(status);
  const http::Request& request = exchange.request();
  const std::string request_id = NewRequestId();
  CountError(error.name);
  if (error.http_status >= 500 && error.http_status != 501) {
    server_errors_.Increment();
    // The query is left out, because it may have a signature.
    LOG(WARNING) << call_name << " " << request.path << " from " << request.peer << " (request " << request_id << "): " << status;
  }
  if (lacks_document) static_cast<void>(keep_alive.Answer(ErrorDocument(request, AsLateError(status), request_id)));
  // An answer that is shorter than its length ends the connection.
  if (counted.has_answered()) return;
  if (!call_name.empty()) counted.DiscardBody();
  static_cast<void>(counted.Answer(ErrorDocument(request, status, request_id)));
}

}  // namespace tusk::dfs::s3gateway
