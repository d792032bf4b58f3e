// The files of a row log, TABLE/_row_log/ID/NNNNNNNNNN: frames of records, each written and synced as one.
//
// Two transactions of the table's Delta log say how far it goes (LogMarks). A segment gets rows only after a commit has named it, and that only after
// the one before is closed. So the commit decides between servers that want to write, and every change of the table's columns is before it or behind it.
//
// Errors: of the file system; kCorruption. Thread: one for each object.
// Recovery: a frame that is not whole ends its segment; nobody was told that it is written.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "dfs/client/file_system.h"
#include "sqlgateway/storage/rowlog/record.h"
#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::sql::rowlog {

inline constexpr const char* kSegmentMark = "tusk.row_log.segment";
inline constexpr const char* kFlushedMark = "tusk.row_log.moved";

inline constexpr int64_t kNoSegment = 0;  // as that mark: the log is given up

struct LogMarks {
  int64_t segment = 0;  // the last one
  Position moved = 0;   // what frames before it have made visible is in the table's data files
};
std::optional<LogMarks> MarksOf(const tables::Snapshot& table);  // nothing: the table has no row log

// With the table's id, so that who still works on a table that was dropped or renamed does not touch the log of the one that has its name now.
std::string LogFolder(const std::string& table_folder, const std::string& table_id);
std::string SegmentPath(const std::string& log_folder, int64_t segment);

// Behind all that was acknowledged before `table` was read, and since. Nothing: the log's folder is not there, as in a copy of the table.
// kNotFound: the log has gone on since, and the segment is deleted. kCorruption: the segment has lost its data.
Result<std::optional<Position>> EndOf(dfs::FileSystem& files, const std::string& log_folder, const LogMarks& marks);

// Takes a segment from its writer, if it has one: when this returns, it no longer grows.
Status Fence(dfs::FileSystem& files, const std::string& log_folder, int64_t segment);

// Durability: on disk at all replicas when it returns.
Status WriteFrame(dfs::OutputStream& segment, std::span<const Record> records);

class FrameReader {
 public:
  // `limit`: the log is at least so long, and what lies behind does not count. It is needed where the last segment that is read may be open.
  FrameReader(dfs::FileSystem& files, std::string log_folder, std::optional<Position> limit = {})
      : files_(files), folder_(std::move(log_folder)), limit_(limit) {}
  void Seek(Position position) { position_ = position; }
  Position position() const { return position_; }  // behind the last frame

  struct Frame {
    Position position = 0;
    std::vector<Record> records;  // until the next call
  };
  // The next whole frame that begins before `end`, also in the next segments.
  Result<std::optional<Frame>> Next(Position end);

 private:
  Status Open(int64_t segment);
  Result<std::optional<std::string_view>> BytesAt(uint64_t offset, size_t count);  // nothing: the segment ends before

  dfs::FileSystem& files_;
  const std::string folder_;
  const std::optional<Position> limit_;
  Position position_ = 0;
  int64_t segment_ = -1;  // that is open
  std::unique_ptr<dfs::InputStream> file_;
  uint64_t length_ = 0;
  std::string buffer_;
  uint64_t buffer_begin_ = 0, buffer_end_ = 0;  // what it has of the file
};

// The columns and constraints for which the rows of a segment were written.
Result<tables::Metadata> ShapeOf(dfs::FileSystem& files, const std::string& log_folder, int64_t segment,
                                 std::optional<Position> limit = {});

}  // namespace tusk::sql::rowlog
