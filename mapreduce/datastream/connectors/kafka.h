// Apache Kafka: records of topics as a source, and a topic as an output. Both are exactly once.
//
//   env.From(RecordsOf(env, {.bootstrap_servers = "kafka-1:9092", .topics = {"events"}}))
//       .Map([](const KafkaRecord& record) { return Parse(record.value); })
//       ...
//       .To(KafkaTopic("kafka-1:9092", "alerts"));                      // each record's text is a value
//       .Map([](const Alert& alert) { return KafkaMessage{.key = alert.user, .value = alert.text}; })
//       .To(KafkaTopic("kafka-1:9092", "alerts"));                      // with keys
//
// The source reads committed records only. Its positions belong to the stream's commits, so there is no consumer group. Each partition is a split; those that
// are added later are read from their first record on.
// The output sends what a batch has committed in one transaction, together with the batch's number: as an offset of the consumer group tusk-STREAM-..., by
// which a new driver sees what has arrived. Readers with isolation.level=read_committed see each record once, in order within its partition.
// The properties "transactional.id.prefix" and "group.id.prefix" put a text before these two names, for clusters with ACLs.
// Errors: kPermissionDenied: a broker refuses the login; kNotFound: there is no such topic; kIoError: no broker answers; kCorruption: records are gone that the stream had not read.
// Thread: as source.h and output.h.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "mapreduce/datastream/environment.h"
#include "mapreduce/datastream/output.h"
#include "mapreduce/datastream/source.h"

namespace tusk::stream {

// librdkafka's names, for example of security: {"security.protocol", "SASL_SSL"}.
using KafkaProperties = std::map<std::string, std::string>;

// As the source gives it; its time in the stream is the record's timestamp.
struct KafkaRecord {
  std::string_view topic{};
  int32_t partition = 0;
  int64_t offset = 0;
  Time timestamp = 0;
  std::optional<std::string_view> key{};
  std::string_view value{};
  bool tombstone = false;  // it has no value: a compacted topic is to forget the key
  std::vector<std::pair<std::string_view, std::string_view>> headers{};
  explicit operator std::string_view() const { return value; }  // as a list of bad records has it
};

// Where a stream begins to read.
struct Earliest {};
struct Latest {};
struct SinceTimestamp {
  Time at = 0;  // the first record of each partition with this timestamp or a later one
};
struct SpecificOffsets {
  std::map<std::string, int64_t> offsets{};  // by TOPIC-PARTITION; others from their first record on
};
using StartingOffsets = std::variant<Earliest, Latest, SinceTimestamp, SpecificOffsets>;

struct KafkaTopics {
  std::string bootstrap_servers{};
  std::vector<std::string> topics{};
  StartingOffsets starting_offsets = Earliest{};
  bool bounded = false;  // up to what is there when the stream begins; then it ends
  // False: the stream goes on behind records that are gone, and says so in its log.
  bool fail_on_data_loss = true;
  KafkaProperties properties{};
};

std::shared_ptr<Source<KafkaRecord>> RecordsOf(Environment& env, KafkaTopics topics);

// What an output writes, if it is more than a value.
struct KafkaMessage {
  std::optional<std::string> key{};  // the same key, the same partition: as Kafka's Java client chooses it
  std::string value{};
  bool tombstone = false;
  std::vector<std::pair<std::string, std::string>> headers{};
  Time timestamp = 0;  // 0: when it is sent
};

void AppendMessage(const KafkaMessage& message, std::string* out);

// The text of other records is the value, without a line's end.
template <class Append>
struct AsKafkaMessage {
  Append append{};
  void operator()(const KafkaMessage& message, std::string* out) const { AppendMessage(message, out); }
  template <class T>
  void operator()(const T& value, std::string* out) const {
    KafkaMessage message;
    append(value, &message.value);
    if (message.value.ends_with('\n')) message.value.pop_back();
    AppendMessage(message, out);
  }
};

struct KafkaTopicOutput : OutputSpec {
  template <class Append>
  static AsKafkaMessage<Append> FormOf(Append append) {
    return {std::move(append)};
  }
};
KafkaTopicOutput KafkaTopic(std::string bootstrap_servers, std::string topic, KafkaProperties properties = {});

}  // namespace tusk::stream
