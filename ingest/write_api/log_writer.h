// The one writer of a table's row log: decides a group of requests in their order, and writes what they change as one frame.
//
// Errors:     are in the answers. After one of the file system nothing in memory is believed, and the next group reads the log again.
// Durability: no answer is given, nor a refusal, before all that it was decided by is on disk.
// Recovery:   each segment begins with all streams, so only the last one is read; it is taken from its writer first (rowlog/segment.h).
// Thread:     one.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "common/base/clock.h"
#include "ingest/write_api/streams.h"
#include "sqlgateway/storage/rowlog/segment.h"
#include "sqlgateway/storage/tables/table_log.h"

namespace tusk::sql::ingest {

// Once the log is flushed up to `end`, nobody needs the segments before that of `end`, but for those with these extents.
struct FlushPlan {
  std::string folder, table_id;
  rowlog::Position end = 0;
  std::vector<rowlog::Extent> kept{};
};

class LogWriter {
 public:
  struct Options {
    std::string folder, owner;
    std::shared_ptr<dfs::FileSystem> files;  // with the owner's rights
    tables::CheckpointFormat format{};
    size_t max_streams = 20'000;
    std::chrono::milliseconds stream_expiry = std::chrono::hours(72);
    uint64_t segment_bytes = 256 << 20;  // what a restart reads
    // The same object for the same metadata saves comparing them.
    std::function<Result<SchemaPtr>(const tables::Snapshot&)> describe = [](const tables::Snapshot& table) {
      return SchemaOf(table.metadata);
    };
  };
  LogWriter(Options options, const Clock& clock) : options_(std::move(options)), clock_(clock), streams_(options_.max_streams) {}

  std::vector<Answer> Run(std::span<const Request> group);
  // Ends with a closed segment without rows, so that all others can be deleted; unless somebody else writes the log by now.
  void SealLog();
  // Forgets the open segment, so that the next write reads the log again.
  void InvalidateSegment() { segment_.reset(); }

  const FlushPlan& PlanFlush();  // up to the last frame that is known to be written; without a table_id: there is none
  uint64_t written_bytes() const { return written_bytes_; }  // ever
  size_t active_streams() const { return streams_.active(); }

 private:
  Status Write(std::span<const Request> group, std::vector<Answer>* answers);
  Status ReadTable();
  bool IsOwnSegment() const;
  Status Prepare();
  Status TakeOver(bool* has_log);
  Status BeginSegment(bool has_log);
  Status CommitMarks(std::vector<tables::Transaction> marks);
  std::string log() const { return rowlog::LogFolder(options_.folder, table_->metadata.id); }

  const Options options_;
  const Clock& clock_;
  tables::SnapshotPtr table_;
  SchemaPtr schema_;
  Streams streams_;
  tables::Metadata shape_;                      // that the rows of `streams_` are for
  std::unique_ptr<dfs::OutputStream> segment_;  // null: the log has to be read
  int64_t number_ = 0;                          // of that segment
  TimePoint begun_{};
  bool has_rows_ = false;  // that segment
  uint64_t written_bytes_ = 0;
  FlushPlan plan_;
};

}  // namespace tusk::sql::ingest
