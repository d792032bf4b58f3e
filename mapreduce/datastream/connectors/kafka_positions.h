// Where in a partition a stream is, and whether it can go on there.
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "mapreduce/datastream/connectors/kafka.h"

namespace tusk::stream {

// Identifies a record that the stream has read. A topic that was deleted and created again has another record at its offset.
struct KafkaFingerprint {
  int64_t offset = 0;
  uint32_t hash = 0;
  bool operator==(const KafkaFingerprint&) const = default;
};
KafkaFingerprint FingerprintOf(int64_t offset, Time timestamp, std::string_view key, std::string_view value);

// As text "NEXT", or "NEXT END" of a bounded source, followed by " after OFFSET:HASH" once a record has been read.
struct KafkaPosition {
  int64_t next = 0;
  std::optional<int64_t> end{};
  std::optional<KafkaFingerprint> last{};
  bool operator==(const KafkaPosition&) const = default;
};
std::string ToText(const KafkaPosition& position);
Result<KafkaPosition> ParseKafkaPosition(std::string_view text);

// TOPIC-PARTITION, as Kafka writes it.
struct KafkaPartition {
  std::string topic{};
  int32_t number = 0;
  auto operator<=>(const KafkaPartition&) const = default;
};
std::string ToText(const KafkaPartition& partition);
Result<KafkaPartition> ParseKafkaPartition(std::string_view text);
// Spreads the partitions of several topics over tasks.
uint32_t GroupOf(const KafkaPartition& partition);

// What a partition has: offsets of its first record and behind its last one.
struct KafkaExtent {
  int64_t first = 0, end = 0;
};

// kCorruption: what lies at `next` is gone, and why.
Status CheckPosition(const KafkaPartition& partition, int64_t next, KafkaExtent extent);

// Compares the first record that a fetch from `position.last` has returned with the one that was read there. A record at or after
// `position.next` passes, because compaction may have removed the other one. kCorruption: it is another topic.
Status CheckSameTopic(const KafkaPartition& partition, const KafkaPosition& position, const KafkaFingerprint& found);

// The first offset to be read. `since`: that of SinceTimestamp, as the broker has found it; -1: all records are older.
Result<int64_t> BeginOf(const StartingOffsets& starting, const KafkaPartition& partition, KafkaExtent extent, int64_t since);

}  // namespace tusk::stream
