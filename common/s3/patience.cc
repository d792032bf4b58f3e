#include "common/s3/patience.h"

#include <algorithm>

namespace tusk::s3 {
namespace {

constexpr Duration kFirstContactTime = std::chrono::seconds(5);
constexpr Duration kFirstPause = std::chrono::milliseconds(100), kLongestPause = std::chrono::seconds(15);
constexpr int kMaxPauseDoublings = 10;
constexpr Duration kFirstNoticeAfter = std::chrono::seconds(5), kNoticeEvery = std::chrono::seconds(30);

}  // namespace

void Patience::NoteAnswer() {
  const std::lock_guard lock(mutex_);
  has_answered_ = true;
}

void Patience::NoteAccepted(const std::string& method) {
  const std::lock_guard lock(mutex_);
  has_answered_ = has_accepted_ = true;
  if (given_up_method_ == method) given_up_method_.reset();
}

std::optional<Duration> Patience::PauseAfter(Setback setback, const std::string& method, TimePoint now, uint64_t random,
                                             Failures* failures) {
  const std::lock_guard lock(mutex_);
  if (failures->count == 0) *failures = {.first = now, .may_wait = !given_up_method_};
  ++failures->count;
  if (!failures->may_wait || (setback == Setback::kStaleKeys && !has_accepted_)) return std::nullopt;
  const Duration left = (has_answered_ ? retry_time_ : std::min(retry_time_, kFirstContactTime)) - (now - failures->first);
  if (left <= Duration::zero()) {
    if (has_answered_) given_up_method_ = method;
    return std::nullopt;
  }
  // The random half keeps the maps of a job from coming back together.
  const Duration half = std::min(kFirstPause * (1 << std::min(failures->count - 1, kMaxPauseDoublings)), kLongestPause) / 2;
  return std::min(left, half + Duration(static_cast<int64_t>(random % static_cast<uint64_t>(half.count()))));
}

bool Patience::TakeNotice(const Failures& failures, TimePoint now) {
  const std::lock_guard lock(mutex_);
  if (!has_answered_ || now - failures.first < kFirstNoticeAfter) return false;
  if (last_notice_ && now - *last_notice_ < kNoticeEvery) return false;
  last_notice_ = now;
  return true;
}

}  // namespace tusk::s3
