#include "sqlgateway/storage/rowlog/segment.h"

#include <algorithm>
#include <chrono>
#include <cinttypes>
#include <cstring>
#include <thread>

#include "common/base/try.h"
#include "common/base/units.h"
#include "dfs/client/agreed_length.h"
#include "sqlgateway/storage/tables/action.h"

namespace tusk::sql::rowlog {
namespace {

constexpr uint32_t kMaxFrameBytes = 256 * kMiB;
constexpr size_t kLongestId = 100;
constexpr size_t kReadAheadBytes = 256 * kKiB;  // small frames come many at a time
constexpr std::chrono::milliseconds kPause{10};
constexpr int kPatientTries = 2000;

}  // namespace

std::optional<LogMarks> MarksOf(const tables::Snapshot& table) {
  const auto segment = table.transactions.find(kSegmentMark), moved = table.transactions.find(kFlushedMark);
  if (segment == table.transactions.end() || moved == table.transactions.end() || segment->second == kNoSegment)
    return std::nullopt;
  return LogMarks{segment->second, moved->second};
}

std::string LogFolder(const std::string& table_folder, const std::string& table_id) {
  std::string name = table_id.substr(0, kLongestId);  // a UUID, unless another program thinks otherwise
  std::ranges::replace_if(
      name, [](unsigned char c) { return std::isalnum(c) == 0; }, '-');
  return table_folder + "/_row_log/" + name;
}

std::string SegmentPath(const std::string& log_folder, int64_t segment) {
  char name[24];
  std::snprintf(name, sizeof name, "/%010" PRId64, segment);
  return log_folder + name;
}

Result<std::optional<Position>> EndOf(dfs::FileSystem& files, const std::string& log_folder, const LogMarks& marks) {
  const auto file = files.Open(SegmentPath(log_folder, marks.segment));
  if (file.ok()) {
    TUSK_ASSIGN(const uint64_t length, dfs::AgreedLength(**file));
    // A segment's first frame is synced before the table names the segment, so an empty one has lost its data.
    if (length == 0) {
      return Corruption(
          SegmentPath(log_folder, marks.segment) +
          " has lost its data, as after restoring an older NameNode, so the last ingested rows may be missing; to go "
          "on without them, run `tusk dfs -rm -r " +
          log_folder + "`");
    }
    return std::optional(PositionOf(marks.segment, length));
  }
  if (file.status().code() == Code::kUnavailable) {
    return file.status().WithMessage(file.status().message() +
                                     "; if its data is lost for good, as after restoring an older NameNode, give up the last "
                                     "ingested rows with `tusk dfs -rm -r " +
                                     log_folder + "`");
  }
  if (file.status().code() != Code::kNotFound) return file.status();
  TUSK_ASSIGN(const bool has_log, files.Exists(log_folder));
  if (has_log) return file.status();
  return std::optional<Position>();
}

Status Fence(dfs::FileSystem& files, const std::string& log_folder, int64_t segment) {
  const std::string path = SegmentPath(log_folder, segment);
  for (int tries = 0; tries < kPatientTries; ++tries) {
    TUSK_ASSIGN(const bool closed, files.RecoverLease(path));
    if (closed) return OkStatus();
    std::this_thread::sleep_for(kPause);
  }
  return Unavailable("cannot take " + path + " from its last writer: its DataNodes do not answer; see `tusk doctor`");
}

Status WriteFrame(dfs::OutputStream& segment, std::span<const Record> records) {
  // Entries are most of the bytes, and go to the file from where they are.
  ByteWriter heads;
  std::vector<std::pair<size_t, std::string_view>> tails;
  size_t bytes = 0;
  for (const Record& record : records) {
    EncodeHead(record, &heads);
    if (const auto* appended = std::get_if<Appended>(&record)) {
      tails.emplace_back(heads.view().size(), appended->entries);
      bytes += appended->entries.size();
    }
  }
  bytes += heads.view().size();
  if (bytes > kMaxFrameBytes) return ResourceExhausted("cannot write " + FormatBytes(bytes) + " at once to a row log");
  const auto length = static_cast<uint32_t>(bytes);
  TUSK_TRY(segment.Write(std::as_bytes(std::span(&length, 1))));
  size_t written = 0;
  for (const auto& [head_end, entries] : tails) {
    TUSK_TRY(segment.Write(heads.view().substr(written, head_end - written)));
    TUSK_TRY(segment.Write(entries));
    written = head_end;
  }
  TUSK_TRY(segment.Write(heads.view().substr(written)));
  return segment.Sync();
}

Status FrameReader::Open(int64_t segment) {
  const bool is_last = limit_ && SegmentOf(*limit_) == segment;
  // A file that is being written looks shorter while its DataNodes are not heard.
  for (int tries = 0; tries < kPatientTries; ++tries, std::this_thread::sleep_for(kPause)) {
    TUSK_ASSIGN(file_, files_.Open(SegmentPath(folder_, segment)));
    length_ = is_last ? OffsetOf(*limit_) : file_->length();
    if (file_->length() < length_) continue;
    segment_ = segment;
    buffer_begin_ = buffer_end_ = 0;
    return OkStatus();
  }
  return Unavailable("cannot read " + SegmentPath(folder_, segment) +
                     " to its end: its DataNodes do not answer; see `tusk doctor`");
}

Result<std::optional<std::string_view>> FrameReader::BytesAt(uint64_t offset, size_t count) {
  if (segment_ != SegmentOf(position_)) TUSK_TRY(Open(SegmentOf(position_)));
  if (offset + count > length_) return std::optional<std::string_view>();
  if (offset < buffer_begin_ || offset + count > buffer_end_) {
    // With the length of the next frame.
    const size_t wanted = std::min<uint64_t>(std::max(count + sizeof(uint32_t), kReadAheadBytes), length_ - offset);
    if (buffer_.size() < wanted) buffer_.resize(wanted);
    buffer_begin_ = buffer_end_ = offset;
    TUSK_ASSIGN(const size_t got, file_->ReadAt(offset, std::as_writable_bytes(std::span(buffer_.data(), wanted))));
    if (got < count) return Unavailable(file_->file().path + " has become shorter while it was read; try again");
    buffer_end_ += got;
  }
  return std::optional(std::string_view(buffer_).substr(offset - buffer_begin_, count));
}

Result<std::optional<FrameReader::Frame>> FrameReader::Next(Position end) {
  for (; position_ < end; position_ = PositionOf(SegmentOf(position_) + 1, 0)) {
    uint32_t length = 0;
    const uint64_t offset = OffsetOf(position_);
    const auto place = [&] { return "cannot read " + SegmentPath(folder_, segment_) + " at byte " + std::to_string(offset); };
    TUSK_ASSIGN(auto bytes, BytesAt(offset, sizeof length));
    if (bytes) {
      std::memcpy(&length, bytes->data(), sizeof length);
      if (length > kMaxFrameBytes) return Corruption(place() + ": no frame begins there");
      TUSK_ASSIGN(bytes, BytesAt(offset + sizeof length, length));
    }
    if (bytes) {
      auto records = DecodeFrame(*bytes);
      if (!records.ok()) return records.status().WithContext(place());
      return std::optional(Frame{std::exchange(position_, position_ + sizeof length + length), std::move(*records)});
    }
    if (SegmentOf(position_) == SegmentOf(end)) break;
  }
  return std::optional<Frame>();
}

Result<tables::Metadata> ShapeOf(dfs::FileSystem& files, const std::string& log_folder, int64_t segment,
                                 std::optional<Position> limit) {
  FrameReader reader(files, log_folder, limit);
  reader.Seek(PositionOf(segment, 0));
  TUSK_ASSIGN(const auto frame, reader.Next(PositionOf(segment, 1)));
  if (const Shape* shape = frame && !frame->records.empty() ? std::get_if<Shape>(&frame->records.front()) : nullptr) {
    TUSK_ASSIGN(tables::Action action, tables::LineReader().Read(shape->line));
    if (auto* metadata = std::get_if<tables::Metadata>(&action)) return std::move(*metadata);
  }
  return Corruption(SegmentPath(log_folder, segment) + " does not begin with the columns of a table");
}

}  // namespace tusk::sql::rowlog
