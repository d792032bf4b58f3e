#include "mapreduce/records/out.h"

#include <algorithm>
#include <string>

namespace tusk::mr {
namespace {

constexpr uint64_t kMaxRecordBytes = uint64_t{1} << 30;

}  // namespace

Emitter::Emitter(Framing framing, size_t bytes, RecordSink& sink) : framing_(framing), sink_(sink) { Allocate(bytes); }

void Emitter::Allocate(size_t bytes) {
  buffer_.reset(new char[bytes + RecordSink::kSlack]);
  std::memset(buffer_.get() + bytes, 0, RecordSink::kSlack);
  cursor_ = buffer_.get();
  limit_ = buffer_.get() + bytes;
}

void Emitter::Fail(Status status) {
  if (failed_ || status.ok()) return;
  failed_ = true;
  status_ = std::move(status);
}

Status Emitter::Flush() {
  if (staged_ > 0) {
    if (!failed_) {
      const Status drained =
          sink_.Drain(std::span<const char>(buffer_.get(), static_cast<size_t>(cursor_ - buffer_.get())), staged_);
      sink_failed_ = !drained.ok();
      Fail(drained);
    }
    drained_ += staged_;
    staged_ = 0;
    cursor_ = buffer_.get();
  }
  return status_;
}

bool Emitter::DropRecord() {
  if (sink_failed_) return false;
  cursor_ = buffer_.get() + held_;
  staged_ = staged_before_;
  failed_ = false;
  status_ = OkStatus();
  return true;
}

// What belongs to finished records goes to the sink; the rest moves to the front of a buffer with room for `bytes` more.
void Emitter::KeepHeld(size_t bytes) {
  char* const begin = buffer_.get() + held_;
  const std::string kept(begin, static_cast<size_t>(cursor_ - begin));
  const uint64_t kept_records = staged_ - staged_before_;
  cursor_ = begin;
  staged_ = staged_before_;
  // A failure of the record is not one of those before it.
  const bool record_failed = failed_ && !sink_failed_;
  if (record_failed) failed_ = false;
  static_cast<void>(Flush());
  failed_ = failed_ || record_failed;
  const auto capacity = static_cast<size_t>(limit_ - buffer_.get());
  if (kept.size() + bytes > capacity) Allocate(std::max(2 * capacity, kept.size() + bytes));
  std::memcpy(buffer_.get(), kept.data(), kept.size());
  cursor_ = buffer_.get() + kept.size();
  staged_ = kept_records;
  held_ = 0;
  staged_before_ = 0;
}

char* Emitter::MakeRoom(size_t bytes) {
  if (held_ == kNotHeld) {
    static_cast<void>(Flush());  // a failure is kept in status_
  } else {
    KeepHeld(std::min(bytes, 2 * kMaxRecordBytes + 64));
  }
  if (bytes > 2 * kMaxRecordBytes + 64) {
    // Still written somewhere harmless: the caller encodes at once.
    Fail(ResourceExhausted("a record of " + std::to_string(bytes) + " bytes is beyond the limit of 1 GiB; emit smaller ones"));
  }
  if (bytes > static_cast<size_t>(limit_ - cursor_)) Allocate(bytes);
  return cursor_;
}

}  // namespace tusk::mr
