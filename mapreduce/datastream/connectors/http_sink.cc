#include "mapreduce/datastream/connectors/http_sink.h"

#include <thread>

#include "common/base/json_text.h"
#include "common/base/try.h"
#include "common/http/https_client.h"
#include "common/rpc/backoff.h"
#include "common/text/ascii.h"
#include "mapreduce/datastream/connectors/sinks.h"

namespace tusk::stream {
namespace {

// Options that begin with "property." are left out of the log and the status.
constexpr std::string_view kHttpHeaderOption = "property.header.", kHttpCaFileOption = "property.ca_file";
constexpr std::chrono::milliseconds kFirstPause{50}, kLongestPause{10'000};
constexpr int kMaxHttpAttempts = 8;
constexpr size_t kQuotedResponseBytes = 200;

std::string DescribeResponse(const http::ClientResponse& response) {
  const std::string_view body = text::Trim(std::string_view(response.body).substr(0, kQuotedResponseBytes), " \r\n");
  return "HTTP status " + std::to_string(response.status) + (body.empty() ? "" : " " + QuoteJson(body));
}

class HttpSink final : public ExternalSink {
 public:
  HttpSink(std::string url, std::string stream) : url_(std::move(url)), stream_(std::move(stream)) {}

  Status Configure(const OutputSpec& spec) {
    const bool is_https = url_.starts_with("https://");
    TUSK_ASSIGN(address_, is_https ? http::SplitHttpsUrl(url_) : http::SplitHttpUrl(url_));
    request_ = {.method = "POST", .target = address_.target};
    std::string ca_file;
    for (const auto& [option, value] : spec.options) {
      if (option == kHttpCaFileOption) ca_file = value;
      if (!option.starts_with(kHttpHeaderOption)) continue;
      const std::string name = option.substr(kHttpHeaderOption.size());
      for (const char* own : {"Host", "Connection", "Content-Length", "Transfer-Encoding", "Idempotency-Key"}) {
        if (text::EqualsIgnoreCase(name, own))
          return InvalidArgument("the sink sets the header " + name + " itself; leave it out");
      }
      request_.headers.emplace_back(name, value);
    }
    TUSK_TRY(http::SerializeRequest(request_, address_.server.host).status());
    if (!is_https) return ca_file.empty() ? OkStatus() : InvalidArgument("ca_file needs an address that begins with https://");
    TUSK_ASSIGN(https_, http::HttpsClient::Make(address_.server, ca_file, {}));
    return OkStatus();
  }

  Status Take(uint64_t batch, const OutputPart& part) override {
    ValueReader records(part.bytes);
    std::string_view record;
    for (uint64_t index = 0; !records.AtEnd(); ++index) {
      if (!records.Read(&record)) return Corruption("the records for " + url_ + " cannot be read");
      const std::string key =
          stream_ + "/" + std::to_string(part.node) + "/" + std::to_string(batch) + "/" + std::to_string(index);
      TUSK_ASSIGN(const http::ClientResponse response, Deliver(record, key));
      if (RefusesRecord(response.status)) TUSK_TRY(reject(batch, index, record, DescribeResponse(response)));
    }
    return OkStatus();
  }

 private:
  Result<http::ClientResponse> Post(std::string_view record, const std::string& key) const {
    http::ClientRequest request = request_;
    request.headers.emplace_back("Idempotency-Key", key);
    request.body = record;
    if (https_) return https_->Send(std::move(request));
    return http::Fetch(address_.server, std::move(request), {.propagate_trace = true, .only_status_matters = true});
  }

  // Returns the response that accepts or refuses the record. A server that is away holds the stream up. After the last attempt
  // the driver starts again, and looks whether it is to stop.
  Result<http::ClientResponse> Deliver(std::string_view record, const std::string& key) {
    Status why;
    for (int attempt = 0; attempt < kMaxHttpAttempts; ++attempt) {
      auto response = Post(record, key);
      if (response.ok() && (response->status / 100 == 2 || RefusesRecord(response->status))) {
        if (!why.ok()) tell_waiting(OkStatus());
        return response;
      }
      why = response.ok() ? IoError("it answers with " + DescribeResponse(*response)) : response.status();
      tell_waiting(why);
      std::this_thread::sleep_for(rpc::ExponentialDelay(kFirstPause, kLongestPause, attempt));
    }
    return why.WithContext("the record " + key + " cannot be delivered to " + url_);
  }

  const std::string url_, stream_;
  http::ServerAndTarget address_{};
  http::ClientRequest request_{};
  std::unique_ptr<http::HttpsClient> https_;
};

}  // namespace

OutputSpec HttpPost(std::string url, const HttpOptions& options) {
  OutputSpec spec = HttpPost(std::move(url));
  for (const auto& [name, value] : options.headers) spec.options[std::string(kHttpHeaderOption) + name] = value;
  if (!options.ca_file.empty()) spec.options[std::string(kHttpCaFileOption)] = options.ca_file;
  return spec;
}

Result<std::unique_ptr<ExternalSink>> MakeHttpSink(const OutputSpec& spec, const std::string& stream) {
  auto sink = std::make_unique<HttpSink>(spec.options.at("url"), stream);
  TUSK_TRY(sink->Configure(spec).WithContext("cannot post to " + spec.options.at("url")));
  return std::unique_ptr<ExternalSink>(std::move(sink));
}

}  // namespace tusk::stream
