// An output's records as the stream's log has them until the topic has taken them, and what the output was told.
//
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "mapreduce/datastream/connectors/kafka.h"

namespace tusk::stream {

// Options of the output.
inline constexpr std::string_view kKafkaServers = "bootstrap.servers", kKafkaTopic = "topic", kKafkaProperty = "property.";

struct StoredKafkaMessage {
  bool has_key = false, tombstone = false;
  std::string_view key{}, value{};
  Time timestamp = 0;
  std::vector<std::pair<std::string_view, std::string_view>> headers{};
  template <class Self>
  static auto Parts(Self& self) {
    return std::tie(self.has_key, self.tombstone, self.key, self.value, self.timestamp, self.headers);
  }
};
// False: the bytes are no such record. Otherwise it points into them.
bool Decode(std::string_view bytes, StoredKafkaMessage* message);

// What librdkafka's documentation asks for behind an error of a transaction.
enum class KafkaStep : uint8_t { kCallAgain, kAbort, kNewProducer };
constexpr KafkaStep StepAfterError(bool fatal, bool requires_abort, bool retriable) {
  if (fatal) return KafkaStep::kNewProducer;
  if (requires_abort) return KafkaStep::kAbort;
  return retriable ? KafkaStep::kCallAgain : KafkaStep::kNewProducer;
}

}  // namespace tusk::stream
