// The dead letters of a stream: committed records that a sink refuses for good.
//
// Each record is the file FOLDER/bad-records/refused-STREAM-OUTPUT-BATCH-INDEX. A batch that is delivered again after a failure
// writes the same file again, so a record is neither stored nor counted twice.
//
// Durability: Add returns when the file is on disk, so the sink may then confirm the batch without the record.
// Errors: kInvalidArgument: no more records may be set aside; the message names the record.
// Thread: any.
#pragma once

#include <atomic>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <string_view>

#include "mapreduce/datastream/checkpoint/operator_names.h"
#include "mapreduce/datastream/checkpoint/stream_files.h"

namespace tusk::stream {

class RefusedRecords {
 public:
  // `limit` is shared with the input records on which the program fails.
  static Result<std::unique_ptr<RefusedRecords>> Open(StreamFiles* files, const std::string& stream_folder, uint64_t stream,
                                                      uint64_t limit);
  Status Add(const OutputOf& output, uint64_t batch, uint64_t index, std::string_view record, const std::string& reason);
  uint64_t count() const { return count_; }
  void set_skipped_input(uint64_t records) { skipped_input_ = records; }

 private:
  RefusedRecords(StreamFiles* files, std::string folder, uint64_t stream, uint64_t limit);

  StreamFiles& files_;
  const std::string folder_, prefix_;
  const uint64_t limit_;
  std::atomic<uint64_t> count_ = 0, skipped_input_ = 0;
  std::mutex mutex_;
  std::set<std::string> names_;
};

}  // namespace tusk::stream
