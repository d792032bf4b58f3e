#include "ingest/collect/tailed_file.h"

#include <glog/logging.h>

#include <algorithm>
#include <cstdlib>

#include "common/base/json_text.h"
#include "common/base/try.h"
#include "common/storage/crc32c.h"

namespace tusk::collect {
namespace {

constexpr size_t kTailBytes = 1024;
constexpr int64_t kQuietMs = 5000;
constexpr std::chrono::milliseconds kLetGoAfter = std::chrono::minutes(1);  // a writer, of a file that was rotated

// A time in the future is that of another clock, or of one that was set back.
int64_t SilentMs(const FileStamp& stamp, const Clock& clock) {
  return std::abs(clock.WallMillis() - stamp.modified_ns / 1'000'000);
}

std::string AddedFields(const SourceOptions& options, const std::string& path) {
  std::string members;
  if (!options.flow.file_field.empty()) members = QuoteJson(options.flow.file_field) + ":" + QuoteJson(path);
  if (options.flow.host_field.empty()) return members;
  return members + (members.empty() ? "" : ",") + QuoteJson(options.flow.host_field) + ":" + QuoteJson(options.host);
}

}  // namespace

bool IsQuiet(const FileStamp& stamp, const Clock& clock) { return SilentMs(stamp, clock) >= kQuietMs; }

TailedFile::TailedFile(const SourceOptions& options, const Clock& clock)
    : options_(options), clock_(clock), splitter_(options.flow.format, options.flow.columns), last_seen_(clock.Now()) {}

void TailedFile::Save(ByteWriter& out) const {
  out.Text(path_);
  for (const uint64_t number : {id_.first, id_.second, done_.size}) out.Number(number);
  out.Signed(done_.modified_ns);
  out.Number(offset_);
  out.Text(head_);
  out.Number(tail_crc_);
  splitter_.Save(out);
  out.Text(log_);
  out.Number(static_cast<uint64_t>(search()));
}

void TailedFile::Load(ByteReader& in, bool has_log) {
  path_ = in.Text();
  id_ = {in.Number(), in.Number()};
  done_ = {id_, in.Number(), in.Signed()};
  offset_ = in.Number();
  head_ = in.Text();
  tail_crc_ = static_cast<uint32_t>(in.Number());
  splitter_.Load(in);
  log_ = has_log ? std::string(in.Text()) : path_;
  const Search of_first_version = LiveName(path_) == path_ && id_ != FileId{} ? Search::kIfGone : Search::kNever;
  search_ = has_log ? static_cast<Search>(std::min<uint64_t>(in.Number(), 2)) : of_first_version;
}

TailedFile::Search TailedFile::search() const {
  if (!listed_) return search_;
  return listed_->is_rotated && listed_->stamp == done_ ? Search::kNever : Search::kIfGone;
}

std::optional<ListedFile> TailedFile::CurrentPlace() const {
  if (!is_open()) return std::nullopt;
  std::string path = text_->CurrentPath();
  struct stat file {};
  if (::lstat(path.c_str(), &file) != 0 || FileStamp::Of(file).id != id_) return std::nullopt;
  return ListedFile{std::move(path), FileStamp::Of(file)};
}

Status TailedFile::Recognise(const ListedFile* listed) {
  Unlist();
  if (listed == nullptr) return OkStatus();
  const Search before = search_;
  listed_ = *listed;
  last_seen_ = clock_.Now();
  if (!listed->is_rotated) last_live_ = last_seen_;
  if (listed->stamp != done_) TUSK_TRY(Verify());
  // The inode may now belong to another file, which says nothing about this one.
  listed_ ? TakeName(*listed) : set_search(before);
  return OkStatus();
}

Status TailedFile::Verify() {
  TUSK_TRY(Open());
  TUSK_ASSIGN(const bool is_it, ContinuesIn(*text_));
  if (!is_it) Lose();
  return OkStatus();
}

Result<bool> TailedFile::ContinuesIn(FileText& text) const {
  TUSK_ASSIGN(std::string bytes, text.Head());
  if (!bytes.starts_with(head_)) return false;
  TUSK_TRY(text.Read(offset_ - tail_bytes(), tail_bytes(), &bytes));
  return BeginsWithTail(bytes);
}

Result<bool> TailedFile::GoBackToEndOf(FileText& text) {
  TUSK_ASSIGN(const uint64_t length, text.Length());
  if (length >= std::max<uint64_t>(offset_, head_.size())) return false;
  const uint64_t end = std::min(offset_, length), begin = end - std::min<uint64_t>(end, kTailBytes);
  std::string tail;
  TUSK_TRY(text.Read(begin, end - begin, &tail));
  offset_ = end;
  tail_crc_ = storage::Crc32c(tail.data(), tail.size());
  return true;
}

void TailedFile::Become(const ListedFile& listed, std::unique_ptr<FileText> text, std::string head) {
  TakeName(listed);
  id_ = listed.stamp.id;
  done_ = {};
  head_ = std::move(head);
  listed_ = listed;
  text_ = std::move(text);
  has_more_ = true;
  last_seen_ = clock_.Now();
  if (!listed.is_rotated) last_live_ = last_seen_;
}

Status TailedFile::ReadOn(Batch* batch, std::string* buffer, TailedFile* next) {
  awaits_next_ = false;
  if (!is_open() && (!listed_ || listed_->stamp == done_)) return OkStatus();
  last_seen_ = clock_.Now();
  has_more_ = batch->full();
  if (has_more_) return OkStatus();
  TUSK_TRY(Open());
  TUSK_ASSIGN(const FileStamp stamp, text_->Stamp());
  const bool is_finished = IsFinished(stamp);
  if (stamp != done_) {
    splitter_.set_record_start(options_.flow.record_start);
    splitter_.set_added_fields(AddedFields(options_, path_));
  }
  while (stamp != done_ && !batch->full()) {
    has_more_ = false;
    TUSK_TRY(ReadPart(stamp, is_finished, batch, buffer, next));
    if (!has_more_) break;
  }
  if (stamp == done_ && is_finished) Close();
  return OkStatus();
}

// The bytes before the offset are read with those behind it: a file that was truncated meanwhile is noticed.
Status TailedFile::ReadPart(const FileStamp& stamp, bool is_finished, Batch* batch, std::string* buffer, TailedFile* next) {
  const size_t known = tail_bytes();
  const bool is_at_head = offset_ == known;
  TUSK_TRY(text_->Read(offset_ - known, known + kEnoughToSplit, buffer));
  if (!BeginsWithTail(*buffer) || (is_at_head && !buffer->starts_with(head_))) {
    Lose();
    return Aborted(path_ + " was truncated a moment ago");
  }
  if (is_at_head) head_ = buffer->substr(0, FileText::kHeadBytes);
  const std::string_view text = std::string_view(*buffer).substr(known);
  const bool is_last = text.size() < kEnoughToSplit;
  const Status end = is_last && is_finished ? text_->CheckEnd() : OkStatus();
  const bool may_go_on = is_last && next != nullptr && text.ends_with('\n');
  const bool is_end = is_last && !may_go_on;
  size_t used =
      splitter_.Cut(text, is_end && is_finished && end.ok(), batch, is_end && (options_.once || IsQuiet(stamp, clock_)));
  if (may_go_on && used < text.size() && !batch->full()) {
    const Result<bool> completed = next->CompleteRecord(text.substr(used), splitter_, batch);
    // A file that cannot be read reports that itself.
    if (!completed.ok()) used += splitter_.Cut(text.substr(used), is_finished && end.ok(), batch, /*is_quiet=*/true);
    awaits_next_ = completed.ok() && !*completed;
    if (completed.ok() && *completed) used = text.size();
  }
  offset_ += used;
  tail_crc_ = storage::Crc32c(text.data() + used - tail_bytes(), tail_bytes());
  has_more_ = !is_last || batch->full();
  if (has_more_) return OkStatus();
  // Whether compressed bytes end well is asked when the file is finished.
  if (!end.ok() || (used == text.size() && (is_finished || !text_->is_compressed()))) done_ = stamp;
  if (options_.once && done_ != stamp) {
    LOG(WARNING) << "the last line of " << path_ << " waits for its line end; whole_files = true sends it as it is";
  }
  return end;
}

// Sends the record that begins with `begin` in the previous file and may go on in this one. Returns false if it may still grow.
Result<bool> TailedFile::CompleteRecord(std::string_view begin, RecordSplitter& splitter, Batch* batch) {
  TUSK_TRY(Open());
  TUSK_ASSIGN(const FileStamp stamp, text_->Stamp());
  std::string own;
  TUSK_TRY(text_->Read(0, kEnoughToSplit, &own));
  if (!own.starts_with(head_)) return Aborted(path_ + " was truncated a moment ago");
  const size_t size = splitter.CutFirst(std::string(begin) + own, options_.once || IsQuiet(stamp, clock_), batch);
  if (size == 0) return false;
  CHECK_GE(size, begin.size());
  head_ = own.substr(0, FileText::kHeadBytes);
  offset_ = size - begin.size();
  tail_crc_ = storage::Crc32c(own.data() + offset_ - tail_bytes(), tail_bytes());
  return true;
}

// Whether nothing more will be written, so that the last line needs no line end.
bool TailedFile::IsFinished(const FileStamp& stamp) const {
  const bool comes_whole = options_.flow.whole_files || text_->is_compressed();
  if (comes_whole) return options_.once || IsQuiet(stamp, clock_);
  // A rename leaves the time of the file as it was, and its writer may have half a line in a buffer.
  if ((listed_ && !listed_->is_rotated) || (last_live_ && clock_.Now() - *last_live_ < kLetGoAfter)) return false;
  return SilentMs(stamp, clock_) >= kLetGoAfter.count();
}

Status TailedFile::Open() {
  if (is_open()) return OkStatus();
  TUSK_ASSIGN(text_, FileText::Open(listed_->path, id_));
  return OkStatus();
}

void TailedFile::Lose() {
  id_ = {};
  Unlist();
  Close();
}

void TailedFile::Unlist() {
  search_ = search();
  listed_.reset();
}

void TailedFile::TakeName(const ListedFile& listed) {
  if (!listed.archive_of.empty()) {
    log_ = listed.archive_of;
  } else if (!listed.is_rotated || log_.empty()) {
    log_ = listed.is_rotated ? LiveName(listed.path) : listed.path;
  }
  path_ = listed.path;
}

size_t TailedFile::tail_bytes() const { return std::min<uint64_t>(offset_, kTailBytes); }

bool TailedFile::BeginsWithTail(std::string_view bytes) const {
  return bytes.size() >= tail_bytes() && storage::Crc32c(bytes.data(), tail_bytes()) == tail_crc_;
}

}  // namespace tusk::collect
