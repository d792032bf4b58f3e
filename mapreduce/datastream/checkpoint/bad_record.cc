#include "mapreduce/datastream/checkpoint/bad_record.h"

#include "common/base/json_text.h"
#include "common/base/json_writer.h"
#include "common/base/utf8.h"
#include "common/text/hex.h"

namespace tusk::stream {

std::string BadRecordLine(const Batch& batch, const LeftOutRecord& record, const std::string& reason) {
  return JsonObject([&](JsonWriter& json) {
           json.Add("batch", batch.number, "time_ms", batch.clock, "split", record.place, "position", record.position);
           json.Add("reason", reason, "record", record.bytes);
           if (!IsUtf8(record.bytes)) json.Add("record_hex", text::ToHex(record.bytes));
         }) +
         "\n";
}

Status StopAtRecord(const LeftOutRecord& record, const std::string& reason, uint64_t left_out_before) {
  const std::string before = left_out_before == 0 ? "" : ", " + std::to_string(left_out_before) + " records were left out before";
  return InvalidArgument("the program fails each time over the record at position " + record.position + " of " + record.place +
                         " (" + reason + ")" + before +
                         "; submit a corrected program, or the same with a larger --skip-bad-records");
}

std::string RefusedRecordLine(const RefusedRecord& record) {
  return JsonObject([&](JsonWriter& json) {
           json.Add("batch", record.batch, "sink", record.sink, "index", record.index, "reason", record.reason, "record",
                    record.bytes);
           if (!IsUtf8(record.bytes)) json.Add("record_hex", text::ToHex(record.bytes));
         }) +
         "\n";
}

Status StopAtRefusedRecord(const RefusedRecord& record, uint64_t set_aside_before) {
  constexpr size_t kQuotedBytes = 200;
  return InvalidArgument("the sink \"" + record.sink + "\" refuses record " + std::to_string(record.index) + " of batch " +
                         std::to_string(record.batch) + " (" + record.reason + "): " +
                         QuoteJson(record.bytes.substr(0, kQuotedBytes)) + (record.bytes.size() > kQuotedBytes ? "..." : "") +
                         "; make the sink accept it and submit the stream again, or set it aside with --skip-bad-records " +
                         std::to_string(set_aside_before + 1) + " or more");
}

Status StopWithoutRecord(const Batch& batch, const PoisonIsolation& isolation) {
  if (isolation.split.empty())
    return InvalidArgument("the program fails each time in batch " + std::to_string(batch.number) +
                           ", also without a record, so over a timer or a window that ends (" + isolation.reason +
                           "); submit a corrected program");
  return InvalidArgument("the next record of the split " + isolation.split + " cannot be read, and so not be left out (" +
                         isolation.reason + "); look at the source");
}

}  // namespace tusk::stream
