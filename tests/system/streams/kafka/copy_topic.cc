// A stream for tests/system/streams/kafka: copies the records of a topic into another one, and writes how many each key has had into a third, OUT-counts.
#include <stdexcept>

#include "mapreduce/datastream/main.h"

namespace tusk::stream {
namespace {

void DefineCopy(Environment& env) {
  const std::string servers = env.arguments().Get("SERVERS"), out = env.arguments().Get("OUT"), to = env.arguments().Get("to");
  const std::string& receivers = to.empty() ? servers : to;
  const auto has = [&env](std::string_view flag) { return env.arguments().Find(flag).has_value(); };
  KafkaTopics topics{.bootstrap_servers = servers, .topics = {env.arguments().Get("IN")}};
  if (has("latest")) topics.starting_offsets = Latest{};
  topics.bounded = has("bounded");
  topics.fail_on_data_loss = !has("accept-loss");
  KafkaProperties properties;
  if (const std::string password = env.arguments().Get("password"); !password.empty())
    properties = {{"security.protocol", "SASL_PLAINTEXT"},
                  {"sasl.mechanism", "PLAIN"},
                  {"sasl.username", "tusk"},
                  {"sasl.password", password}};
  // With --to, only the sinks log in.
  if (to.empty()) topics.properties = properties;
  if (const std::string prefix = env.arguments().Get("prefix"); !prefix.empty()) properties["transactional.id.prefix"] = prefix;
  const auto records = env.From(RecordsOf(env, std::move(topics)));
  records
      .Map([bad = env.arguments().Get("fail-at")](const KafkaRecord& record) {
        if (!bad.empty() && record.value == bad) throw std::runtime_error("the value is bad");
        return KafkaMessage{
            .key = std::string(record.key.value_or("")), .value = std::string(record.value), .timestamp = record.timestamp};
      })
      .To(KafkaTopic(receivers, out, properties));
  records.Map([](const KafkaRecord& record) { return record.key.value_or(""); })
      .KeyBy([](std::string_view key) { return key; })
      .Aggregate(Count())
      .Map([](const auto& count) { return KafkaMessage{.key = std::string(count.key), .value = std::to_string(count.value)}; })
      .To(KafkaTopic(receivers, out + "-counts", properties));
}

}  // namespace
}  // namespace tusk::stream

int main(int argc, char** argv) {
  auto usage = tusk::stream::StreamUsage("Copies a topic of Kafka, and counts its keys.");
  usage.positionals = {{"SERVERS", "HOST:PORT of Kafka"}, {"IN", "topic to read"}, {"OUT", "topic to write"}};
  usage.options = {{"bounded", "end behind what is there now", "", true},
                   {"latest", "begin behind what is there now", "", true},
                   {"accept-loss", "go on where records are gone", "", true},
                   {"fail-at", "a value on which the program throws", ""},
                   {"password", "of the user tusk, for SASL", ""},
                   {"prefix", "of the transactional ids", ""},
                   {"to", "HOST:PORT of the Kafka that gets the copy, if it is another one", ""}};
  return tusk::stream::Main(argc, argv, tusk::stream::DefineCopy, usage);
}
