#include "mapreduce/datastream/connectors/kafka_positions.h"

#include <charconv>

#include "common/base/try.h"
#include "common/storage/crc32c.h"
#include "mapreduce/datastream/key_group.h"

namespace tusk::stream {
namespace {

constexpr std::string_view kAfterRecord = " after ";
constexpr char kAfterDataLoss[] = "; begin a new stream, or set fail_on_data_loss = false to go on with what is there";

template <class Number>
bool ReadNumber(std::string_view text, Number* number) {
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), *number);
  return error == std::errc() && end == text.data() + text.size() && !text.starts_with('-');
}

}  // namespace

KafkaFingerprint FingerprintOf(int64_t offset, Time timestamp, std::string_view key, std::string_view value) {
  constexpr size_t kHashedBytes = 1024;
  std::string bytes = std::to_string(timestamp) + " " + std::to_string(key.size()) + " " + std::to_string(value.size()) + " ";
  bytes.append(key.substr(0, kHashedBytes)).append(value.substr(0, kHashedBytes));
  return {offset, storage::Crc32c(bytes.data(), bytes.size())};
}

std::string ToText(const KafkaPosition& position) {
  std::string text = std::to_string(position.next) + (position.end ? " " + std::to_string(*position.end) : "");
  if (position.last)
    text.append(kAfterRecord).append(std::to_string(position.last->offset) + ":" + std::to_string(position.last->hash));
  return text;
}

Result<KafkaPosition> ParseKafkaPosition(std::string_view text) {
  KafkaPosition position;
  const size_t after = text.find(kAfterRecord);
  const std::string_view offsets = text.substr(0, after);
  const size_t space = offsets.find(' ');
  bool whole = ReadNumber(offsets.substr(0, space), &position.next);
  if (space != text.npos) whole = ReadNumber(offsets.substr(space + 1), &position.end.emplace()) && whole;
  if (after != text.npos) {
    const std::string_view record = text.substr(after + kAfterRecord.size());
    const size_t colon = record.find(':');
    KafkaFingerprint& last = position.last.emplace();
    whole = whole && colon != record.npos && ReadNumber(record.substr(0, colon), &last.offset) &&
            ReadNumber(record.substr(colon + 1), &last.hash) && last.offset < position.next;
  }
  if (!whole) return Corruption("\"" + std::string(text) + "\" in the stream's state is no position in a partition");
  return position;
}

std::string ToText(const KafkaPartition& partition) { return partition.topic + "-" + std::to_string(partition.number); }

Result<KafkaPartition> ParseKafkaPartition(std::string_view text) {
  KafkaPartition partition;
  const size_t dash = text.rfind('-');
  if (dash == text.npos || dash == 0 || !ReadNumber(text.substr(dash + 1), &partition.number))
    return InvalidArgument("\"" + std::string(text) + "\" is not like TOPIC-PARTITION");
  partition.topic = text.substr(0, dash);
  return partition;
}

uint32_t GroupOf(const KafkaPartition& partition) {
  return SpreadGroup((KeyGroupOf(partition.topic) + static_cast<uint32_t>(partition.number)) % kKeyGroups);
}

Status CheckPosition(const KafkaPartition& partition, int64_t next, KafkaExtent extent) {
  const std::string name = ToText(partition), at = std::to_string(next);
  if (next < extent.first) {
    return Corruption("the partition " + name + " has no records before offset " + std::to_string(extent.first) +
                      " any more, and the stream was to go on at " + at + ": the topic's retention has removed them" +
                      kAfterDataLoss);
  }
  if (next > extent.end) {
    return Corruption("the partition " + name + " ends at offset " + std::to_string(extent.end) +
                      ", and the stream was to go on at " + at + ": the topic was made anew, or has lost records" +
                      kAfterDataLoss);
  }
  return OkStatus();
}

Status CheckSameTopic(const KafkaPartition& partition, const KafkaPosition& position, const KafkaFingerprint& found) {
  if (found == position.last || found.offset >= position.next) return OkStatus();
  return Corruption("the partition " + ToText(partition) + " has another record at offset " + std::to_string(found.offset) +
                    " than the stream has read there: the topic was deleted and created again, or was truncated" +
                    kAfterDataLoss);
}

Result<int64_t> BeginOf(const StartingOffsets& starting, const KafkaPartition& partition, KafkaExtent extent, int64_t since) {
  if (std::holds_alternative<Latest>(starting)) return extent.end;
  if (std::holds_alternative<SinceTimestamp>(starting)) return since < 0 ? extent.end : since;
  if (const auto* specific = std::get_if<SpecificOffsets>(&starting)) {
    const auto given = specific->offsets.find(ToText(partition));
    if (given == specific->offsets.end()) return extent.first;
    TUSK_TRY(CheckPosition(partition, given->second, extent));
    return given->second;
  }
  return extent.first;
}

}  // namespace tusk::stream
