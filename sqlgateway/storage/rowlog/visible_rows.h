// The entries that a part of a row log has made visible, in that order: those appended there to streams that show them at once, and those, wherever they
// lie, that were flushed or committed there.
//
// Errors: as in segment.h; kFailedPrecondition: another program has changed the table's columns under them. Thread: one at a time.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>

#include "sqlgateway/storage/rowlog/segment.h"

namespace tusk::sql::rowlog {

// The commit of a flush has the visible_ms() of its earliest and latest rows as these transactions, which outlast the segments.
inline constexpr const char* kEarliestFlushedMark = "tusk.row_log.earliest_ms";
inline constexpr const char* kLatestFlushedMark = "tusk.row_log.latest_ms";

class VisibleRows {
 public:
  // Of the frames that lie in [from, end). `columns`: the table's, now.
  VisibleRows(dfs::FileSystem& files, const std::string& log_folder, const tables::Metadata& columns, Position from,
              Position end);

  // The next ones, until the next call; only as many of an append as have become visible. Nothing: there are no more.
  Result<std::optional<Appended>> Next();
  // When those entries became visible, by the NameNode's clock.
  int64_t visible_ms() const { return visible_ms_; }
  // No further frame is begun: those that were are given whole.
  void EndSoon() { end_ = frames_.position(); }
  // Once there are no more: behind the last whole frame.
  Position position() const { return frames_.position(); }

 private:
  struct Wanted {
    int64_t from = 0, to = 0;
  };
  Status Read(FrameReader& reader, Position end, std::deque<Record>* records);
  void BeginRelease(const Released& released);
  Result<std::optional<Appended>> NextReleased();

  dfs::FileSystem& files_;
  const std::string folder_;
  const tables::Metadata& columns_;
  const Position limit_;
  Position end_;
  int64_t checked_segment_ = -1;
  int64_t visible_ms_ = 0;

  FrameReader frames_;
  std::deque<Record> records_;  // what is left of the frame at hand

  // Of the Released at hand: what has not come yet, and where that lies.
  std::map<StreamId, Wanted> wanted_;
  std::deque<Extent> extents_;
  FrameReader earlier_frames_;
  std::deque<Record> earlier_records_;
};

}  // namespace tusk::sql::rowlog
