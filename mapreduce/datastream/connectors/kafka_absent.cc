// Stands for Kafka's source and output where Tusk was built without librdkafka: programs that could use them build, and say what is missing if they do.
#include "mapreduce/datastream/connectors/kafka.h"
#include "mapreduce/datastream/runtime/driver.h"

namespace tusk::stream {
namespace {

Status Absent() {
  return Status(Code::kUnimplemented,
                "this program was built without Kafka's client; install librdkafka-dev (cluster/setup does), and build it again");
}

class NoRecords final : public Source<KafkaRecord> {
 public:
  Result<std::vector<SplitName>> Splits() override { return Absent(); }
  Result<std::unique_ptr<SplitReader<KafkaRecord>>> Open(const std::string&, const std::string&) override { return Absent(); }
};

}  // namespace

std::shared_ptr<Source<KafkaRecord>> RecordsOf(Environment& env, KafkaTopics) {
  env.graph().Refuse(Absent());
  return std::make_shared<NoRecords>();
}

KafkaTopicOutput KafkaTopic(std::string, std::string, KafkaProperties) {
  const auto make = [](const OutputSpec&, const std::string&) -> Result<std::unique_ptr<ExternalSink>> { return Absent(); };
  return {{"kafka", {}, true, make}};
}

}  // namespace tusk::stream
