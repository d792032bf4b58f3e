// What is told of a record over which the program fails each time: a line in FOLDER/bad-records, or the sentence with which the stream stops.
//
// Thread: pure functions.
#pragma once

#include <string>

#include "mapreduce/datastream/checkpoint/poison_isolation.h"
#include "mapreduce/datastream/output.h"

namespace tusk::stream {

// The output that has them, in each stream: its number is behind those of all operators.
inline constexpr uint32_t kBadRecordsOutput = Graph::kFirstExchange - 1;
inline OutputSpec BadRecords(const std::string& stream_folder) { return {"files", {{"folder", stream_folder + "/bad-records"}}}; }

// One JSON object: batch, time_ms, split, position, reason, record; record_hex, too, if the bytes are no UTF-8.
std::string BadRecordLine(const Batch& batch, const LeftOutRecord& record, const std::string& reason);

// kInvalidArgument: the program cannot go on with this input.
Status StopAtRecord(const LeftOutRecord& record, const std::string& reason, uint64_t left_out_before);
Status StopWithoutRecord(const Batch& batch, const PoisonIsolation& isolation);

// A committed record that a sink will never take.
struct RefusedRecord {
  std::string sink{};
  uint64_t batch = 0, index = 0;
  std::string_view bytes{};
  std::string reason{};
};
// One JSON object: batch, sink, index, reason, record, and record_hex as above.
std::string RefusedRecordLine(const RefusedRecord& record);
Status StopAtRefusedRecord(const RefusedRecord& record, uint64_t set_aside_before);

}  // namespace tusk::stream
