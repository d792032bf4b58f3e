// What a driver that was replaced, and the one behind it, write into a topic: batches come again, and from both. Each must be there once, in order.
// usage: two_writers SERVERS TOPIC     writes the numbers 1 to 6 under one key
#include <cstdio>

#include "common/base/try.h"
#include "mapreduce/datastream/connectors/kafka.h"
#include "mapreduce/datastream/runtime/driver.h"
#include "mapreduce/datastream/value_bytes.h"

namespace tusk::stream {
namespace {

OutputPart PartOf(uint64_t batch) {
  std::string record;
  AppendMessage(KafkaMessage{.key = "key", .value = std::to_string(batch)}, &record);
  OutputPart part{.node = 1, .records = 1};
  AppendValue(std::string_view(record), &part.bytes);
  return part;
}

Status WriteBatches(ExternalSink* writer, std::initializer_list<uint64_t> batches) {
  for (const uint64_t batch : batches) TUSK_TRY(writer->Take(batch, PartOf(batch)));
  return writer->Settle();
}

Status WriteFromTwo(const std::string& servers, const std::string& topic) {
  const OutputSpec output = KafkaTopic(servers, topic);
  TUSK_ASSIGN(const auto old_writer, output.make(output, topic));
  TUSK_TRY(WriteBatches(old_writer.get(), {1, 2, 3}));
  // The next driver finds no word in the log that 2 and 3 have arrived.
  TUSK_ASSIGN(const auto new_writer, output.make(output, topic));
  TUSK_TRY(WriteBatches(new_writer.get(), {2, 3, 4}));
  // The old one wakes up, with a producer that the broker has shut out, and what both have committed.
  TUSK_TRY(WriteBatches(old_writer.get(), {4, 5}));
  TUSK_TRY(WriteBatches(new_writer.get(), {5, 6}));
  return OkStatus();
}

}  // namespace
}  // namespace tusk::stream

int main(int argc, char** argv) {
  if (argc != 3) return 2;
  const tusk::Status status = tusk::stream::WriteFromTwo(argv[1], argv[2]);
  if (!status.ok()) std::fprintf(stderr, "%s\n", status.message().c_str());
  return status.ok() ? 0 : 1;
}
