#include "tablets/store/write_ahead_log.h"

#include <glog/logging.h>

#include "common/base/try.h"
#include "tablets/store/log_format.h"
#include "tablets/store/write_refusal.h"

namespace tusk::tablets {
namespace {

// Returns a block size that a segment of this many bytes does not fill.
uint64_t SegmentBlockSize(uint64_t bytes) {
  constexpr uint64_t kUnit = 1 << 20;
  return (bytes / kUnit + 2) * kUnit;
}

// A failure loses nothing, because all entries that count are synced. The DFS then recovers the file by itself.
void CloseSegment(std::unique_ptr<dfs::OutputStream> out) {
  const Status closed = out != nullptr ? out->Close() : OkStatus();
  LOG_IF(WARNING, !closed.ok()) << "cannot close a segment of the write-ahead log: " << closed;
}

}  // namespace

WriteAheadLog::WriteAheadLog(std::shared_ptr<dfs::FileSystem> dfs, std::string directory, uint64_t segment_bytes,
                             std::function<Status()> confirm_alive)
    : dfs_(std::move(dfs)),
      directory_(std::move(directory)),
      segment_bytes_(segment_bytes),
      confirm_alive_(std::move(confirm_alive)) {}

Status WriteAheadLog::Append(std::span<const Entry> entries) {
  if (entries.empty()) return OkStatus();
  std::unique_lock lock(mutex_);
  TUSK_TRY(problem_);
  for (const Entry& entry : entries) AppendLogEntry({next_sequence_++, entry.tablet, entry.batch}, &waiting_);
  const std::shared_ptr<const Outcome> outcome = waiting_outcome_;
  while (!outcome->has_value()) {
    if (is_writing_) {
      changed_.wait(lock);
    } else if (is_stopped_) {
      return Unavailable("the tablet server stopped during this write, which may or may not have taken effect");
    } else {
      WriteWaitingEntries(lock);
    }
  }
  return **outcome;
}

void WriteAheadLog::Resume() {
  std::unique_lock lock(mutex_);
  if (!problem_.ok() && !is_writing_ && !is_stopped_) WriteWaitingEntries(lock);
}

void WriteAheadLog::WriteWaitingEntries(std::unique_lock<std::mutex>& lock) {
  is_writing_ = true;
  const std::string entries = std::exchange(waiting_, {});
  const std::shared_ptr<Outcome> outcome = std::exchange(waiting_outcome_, std::make_shared<Outcome>());
  const uint64_t first = durable_sequence_ + 1, last = next_sequence_ - 1;
  // The first failure is usually one broken pipeline, which a new segment cures at once.
  Status written = WriteUnlocked(first, entries, lock);
  if (!written.ok() && !is_stopped_) {
    LOG_IF(WARNING, problem_.ok()) << "cannot write the write-ahead log, and will try a new segment: " << written;
    written = WriteUnlocked(first, entries, lock);
  }
  if (!written.ok()) {
    *outcome = WriteRefusal("this write may or may not take effect, because the tablet server cannot write its log", written);
    AbandonEntries(written);
  } else if (is_segment_confirmed_ || ConfirmSegment(lock)) {
    durable_sequence_ = last;
    *outcome = problem_ = OkStatus();
  }
  is_writing_ = false;
  changed_.notify_all();
}

Status WriteAheadLog::WriteUnlocked(uint64_t first_sequence, std::string_view entries, std::unique_lock<std::mutex>& lock) {
  lock.unlock();
  Status written = Write(first_sequence, entries);
  if (!written.ok()) CloseSegment(std::move(out_));
  lock.lock();
  if (!written.ok()) first_after_failure_ = first_sequence;
  return written;
}

// The wait is no longer than this server's session, whose end stops the server.
bool WriteAheadLog::ConfirmSegment(std::unique_lock<std::mutex>& lock) {
  constexpr std::chrono::milliseconds kRetryPause{100};
  for (int failures = 0; !is_stopped_; ++failures) {
    lock.unlock();
    const Status alive = confirm_alive_();
    lock.lock();
    is_segment_confirmed_ = alive.ok();
    if (is_segment_confirmed_) return true;
    LOG_IF(WARNING, failures == 0) << "cannot confirm a segment of the write-ahead log, and will try again: " << alive;
    if (failures > 0) changed_.wait_for(lock, kRetryPause, [&] { return is_stopped_; });
  }
  return false;
}

// The numbers are not used again, because checkpoints may already cover them.
void WriteAheadLog::AbandonEntries(const Status& cause) {
  problem_ = WriteRefusal("nothing was written, because the tablet server cannot write its log", cause);
  *std::exchange(waiting_outcome_, std::make_shared<Outcome>()) = problem_;
  waiting_.clear();
  for (uint64_t sequence = durable_sequence_ + 1; sequence < next_sequence_; ++sequence) {
    AppendLogEntry({sequence, "", ""}, &waiting_);
  }
}

Status WriteAheadLog::Write(uint64_t first_sequence, std::string_view entries) {
  if (out_ == nullptr || out_->position() >= segment_bytes_ || out_->position() + entries.size() >= out_->file().block_size) {
    CloseSegment(std::move(out_));
    return BeginSegment(first_sequence, entries);
  }
  TUSK_TRY(out_->Write(entries));
  return out_->Sync();
}

Status WriteAheadLog::BeginSegment(uint64_t first_sequence, std::string_view entries) {
  const std::string unnamed = directory_ + "/next", path = directory_ + "/" + SegmentName(first_sequence, ++segments_begun_);
  // An attempt that failed may have left the file behind.
  if (std::exchange(may_have_unnamed_segment_, true)) TUSK_TRY(dfs_->Delete(unnamed, false, dfs::Trash::kSkip));
  const uint64_t block_size = SegmentBlockSize(std::max<uint64_t>(segment_bytes_, entries.size()));
  // The directory of a server that counts as dead must not come back.
  TUSK_ASSIGN(out_,
              dfs_->Create(unnamed, {.create_parents = false, .block_size = block_size, .bytes_follow = true, .durable = true}));
  is_segment_confirmed_ = false;
  TUSK_TRY(out_->Write(kSegmentHeader));
  TUSK_TRY(out_->Write(entries));
  TUSK_TRY(out_->Sync());
  TUSK_TRY(dfs_->Rename(unnamed, path, dfs::Existing::kRefuse));
  may_have_unnamed_segment_ = false;
  const std::lock_guard lock(mutex_);
  segments_.push_back({first_sequence, path});
  return OkStatus();
}

void WriteAheadLog::Stop() {
  const std::lock_guard lock(mutex_);
  is_stopped_ = true;
  changed_.notify_all();
}

uint64_t WriteAheadLog::next_sequence() const {
  const std::lock_guard lock(mutex_);
  return next_sequence_;
}

uint64_t WriteAheadLog::flush_horizon() const {
  const std::lock_guard lock(mutex_);
  // Flushing waits for the writes under way, and so makes no sense before the log works again.
  const uint64_t after_failure = durable_sequence_ >= first_after_failure_ ? first_after_failure_ : 0;
  return std::max(after_failure, segments_.size() < 2 ? 0 : segments_[segments_.size() - 2].first_sequence);
}

std::optional<uint64_t> WriteAheadLog::TruncationPoint(uint64_t sequence) const {
  const std::lock_guard lock(mutex_);
  std::optional<uint64_t> point;
  for (const Segment& segment : segments_) {
    if (segment.first_sequence > segments_.front().first_sequence && segment.first_sequence <= sequence) {
      point = segment.first_sequence;
    }
  }
  return point;
}

Status WriteAheadLog::Truncate(uint64_t point) {
  std::unique_lock lock(mutex_);
  while (segments_.front().first_sequence < point) {
    const std::string path = segments_.front().path;
    lock.unlock();
    TUSK_TRY(dfs_->Delete(path, false, dfs::Trash::kSkip));
    lock.lock();
    segments_.pop_front();
  }
  return OkStatus();
}

Status WriteAheadLog::problem() const {
  const std::lock_guard lock(mutex_);
  return problem_;
}

}  // namespace tusk::tablets
