#include "mapreduce/datastream/connectors/sinks.h"

#include <cstdio>

#include "mapreduce/datastream/connectors/http_sink.h"

namespace tusk::stream {
namespace {

class StandardOutputSink final : public ExternalSink {
 public:
  Status Take(uint64_t, const OutputPart& part) override {
    std::fwrite(part.bytes.data(), 1, part.bytes.size(), stdout);
    return std::fflush(stdout) == 0 ? OkStatus() : IoError("the standard output takes nothing more");
  }
};

}  // namespace

SinkFactory MakeSinkFactory(std::string stream) {
  return [name = std::move(stream)](const OutputSpec& spec, uint64_t stream_number) -> Result<std::unique_ptr<ExternalSink>> {
    const std::string only_name = name + "-" + std::to_string(stream_number);
    if (spec.make != nullptr) return spec.make(spec, only_name);
    if (spec.kind == "stdout") return std::unique_ptr<ExternalSink>(std::make_unique<StandardOutputSink>());
    if (spec.kind == "http") return MakeHttpSink(spec, only_name);
    return InvalidArgument("there is no output of the kind " + spec.kind);
  };
}

}  // namespace tusk::stream
