#include "mapreduce/datastream/connectors/sinks.h"

#include <cstdio>
#include <thread>

#include "common/base/try.h"
#include "common/http/http_client.h"
#include "common/net/socket.h"

namespace tusk::stream {
namespace {

constexpr std::chrono::milliseconds kFirstPause{50}, kLongestPause{10'000};

class StandardOutputSink final : public ExternalSink {
 public:
  Status Take(uint64_t, const OutputPart& part) override {
    std::fwrite(part.bytes.data(), 1, part.bytes.size(), stdout);
    return std::fflush(stdout) == 0 ? OkStatus() : IoError("the standard output takes nothing more");
  }
};

class HttpSink final : public ExternalSink {
 public:
  HttpSink(std::string url, std::string stream) : url_(std::move(url)), stream_(std::move(stream)) {}
  Status Take(uint64_t batch, const OutputPart& part) override {
    ValueReader records(part.bytes);
    std::string_view record;
    for (uint64_t number = 0; !records.AtEnd(); ++number) {
      if (!records.Read(&record)) return Corruption("the records for " + url_ + " cannot be read");
      const std::string key =
          stream_ + "/" + std::to_string(part.node) + "/" + std::to_string(batch) + "/" + std::to_string(number);
      TUSK_TRY(Deliver(record, key));
    }
    return OkStatus();
  }

 private:
  Result<http::ClientResponse> Post(std::string_view record, const std::string& key) const {
    TUSK_ASSIGN(const http::ServerAndTarget sink, http::SplitHttpUrl(url_));
    return http::Fetch(sink.server,
                       {.method = "POST", .target = sink.target, .headers = {{"Idempotency-Key", key}}, .body = record},
                       {.propagate_trace = true, .only_status_matters = true});
  }

  // A sink that is gone holds the stream up. After the last try the driver begins anew, and looks whether it is to stop.
  Status Deliver(std::string_view record, const std::string& key) {
    Status why;
    for (auto pause = kFirstPause; pause <= kLongestPause; pause *= 2) {
      const auto answer = Post(record, key);
      if (answer.ok() && answer->status / 100 == 2) {
        if (!why.ok()) tell_waiting(OkStatus());
        return OkStatus();
      }
      if (answer.ok() && answer->status / 100 == 4 && answer->status != 408 && answer->status != 429)
        return FailedPrecondition(url_ + " refuses the record " + key + " with HTTP status " + std::to_string(answer->status));
      why = answer.ok() ? IoError("it answers with HTTP status " + std::to_string(answer->status)) : answer.status();
      tell_waiting(why);
      std::this_thread::sleep_for(pause);
    }
    return why.WithContext("the record " + key + " cannot be delivered to " + url_);
  }

  const std::string url_, stream_;
};

}  // namespace

SinkFactory MakeSinkFactory(std::string stream) {
  return [name = std::move(stream)](const OutputSpec& spec, uint64_t stream_number) -> Result<std::unique_ptr<ExternalSink>> {
    const std::string only_name = name + "-" + std::to_string(stream_number);
    if (spec.make != nullptr) return spec.make(spec, only_name);
    if (spec.kind == "stdout") return std::unique_ptr<ExternalSink>(std::make_unique<StandardOutputSink>());
    if (spec.kind == "http") return std::unique_ptr<ExternalSink>(std::make_unique<HttpSink>(spec.options.at("url"), only_name));
    return InvalidArgument("there is no output of the kind " + spec.kind);
  };
}

}  // namespace tusk::stream
