#include "sqlgateway/storage/rowlog/visible_rows.h"

#include <glog/logging.h>

#include <algorithm>

#include "common/base/try.h"
#include "sqlgateway/storage/rowlog/packed_row.h"
#include "sqlgateway/storage/tables/conflict.h"

namespace tusk::sql::rowlog {
namespace {

// Its entries with offsets in [from, to), which it has.
Result<Appended> PartOf(Appended appended, int64_t from, int64_t to) {
  CHECK(appended.offset <= from && from < to);
  if (to - from == appended.count) return appended;
  std::string_view rest = appended.entries;
  for (int64_t offset = appended.offset; offset < to; ++offset) {
    if (offset == from) appended.entries = rest;
    if (!TakeEntry(&rest)) return Corruption("an append has fewer rows than it says");
  }
  appended.entries.remove_suffix(rest.size());
  appended.offset = from;
  appended.count = to - from;
  return appended;
}

}  // namespace

VisibleRows::VisibleRows(dfs::FileSystem& files, const std::string& log_folder, const tables::Metadata& columns, Position from,
                         Position end)
    : files_(files),
      folder_(log_folder),
      columns_(columns),
      limit_(end),
      end_(end),
      frames_(files, folder_, end),
      earlier_frames_(files, folder_, end) {
  frames_.Seek(from);
}

// Leaves no records at the end.
Status VisibleRows::Read(FrameReader& reader, Position end, std::deque<Record>* records) {
  while (records->empty()) {
    TUSK_ASSIGN(auto frame, reader.Next(end));
    if (!frame) break;
    records->assign(std::make_move_iterator(frame->records.begin()), std::make_move_iterator(frame->records.end()));
  }
  return OkStatus();
}

void VisibleRows::BeginRelease(const Released& released) {
  CHECK(wanted_.empty()) << "the rows of one release are all returned before the next release begins";
  visible_ms_ = released.time_ms;
  for (const Released::Part& part : released.parts) {
    if (part.from < part.to) wanted_[part.stream] = {part.from, part.to};
    extents_.insert(extents_.end(), part.extents.begin(), part.extents.end());
  }
  // Streams that were written at the same time share their frames, which are read once.
  std::ranges::sort(extents_, {}, &Extent::first);
  if (!extents_.empty()) earlier_frames_.Seek(extents_.front().first);
}

Result<std::optional<Appended>> VisibleRows::NextReleased() {
  while (!wanted_.empty()) {
    if (extents_.empty())
      return Corruption(folder_ + " lacks rows of the stream " + StreamName(wanted_.begin()->first) + " that it has committed");
    earlier_frames_.Seek(std::max(earlier_frames_.position(), extents_.front().first));
    TUSK_TRY(Read(earlier_frames_, extents_.front().last + 1, &earlier_records_));
    if (earlier_records_.empty()) {
      extents_.pop_front();
      continue;
    }
    const Record record = std::move(earlier_records_.front());
    earlier_records_.pop_front();
    const auto* appended = std::get_if<Appended>(&record);
    const auto wanted = appended == nullptr ? wanted_.end() : wanted_.find(appended->stream);
    if (wanted == wanted_.end()) continue;
    const int64_t from = wanted->second.from, to = std::min(wanted->second.to, appended->offset + appended->count);
    if (from < appended->offset || to <= from) continue;
    wanted->second.from = to;
    if (to == wanted->second.to) wanted_.erase(wanted);
    TUSK_ASSIGN(const Appended part, PartOf(*appended, from, to));
    return std::optional(part);
  }
  extents_.clear();
  earlier_records_.clear();
  return std::optional<Appended>();
}

Result<std::optional<Appended>> VisibleRows::Next() {
  while (true) {
    TUSK_ASSIGN(std::optional<Appended> next, NextReleased());
    if (!next) {
      TUSK_TRY(Read(frames_, end_, &records_));
      if (records_.empty()) return next;
      const Record record = std::move(records_.front());
      records_.pop_front();
      if (const auto* released = std::get_if<Released>(&record)) BeginRelease(*released);
      const auto* appended = std::get_if<Appended>(&record);
      if (appended == nullptr || !appended->visible || appended->entries.empty()) continue;
      next = *appended;
      visible_ms_ = appended->time_ms;
    }
    // What is released in a segment fits its columns, too, wherever it lies.
    if (const int64_t segment = SegmentOf(frames_.position()); std::exchange(checked_segment_, segment) != segment) {
      TUSK_ASSIGN(const tables::Metadata written_for, ShapeOf(files_, folder_, segment, limit_));
      if (!tables::ReadsRowsOf(written_for, columns_)) {
        return FailedPrecondition("the rows in " + folder_ +
                                  " were written for columns that another program has changed since; bring those back, or "
                                  "delete that folder and lose the rows");
      }
    }
    return next;
  }
}

}  // namespace tusk::sql::rowlog
