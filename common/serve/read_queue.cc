#include "common/serve/read_queue.h"

namespace tusk::serve {

void ReadQueue::WakeFirst() {
  if (!waiting_.empty()) waiting_.front().NotifyAll();
}

ReadQueue::Turn::~Turn() {
  if (!has_begun_) return;
  queue_.pacer_.End(reply_bytes_);
  queue_.WakeFirst();
}

Task<Status> ReadQueue::Turn::Await(std::function<bool()> is_cancelled) {
  // Nothing announces that replies have left, or that a call is cancelled, so the first in the queue looks this often.
  constexpr std::chrono::milliseconds kPause{20};
  std::list<Wakeup>& waiting = queue_.waiting_;
  has_begun_ = waiting.empty() && queue_.TryBegin();
  if (has_begun_) co_return OkStatus();
  const auto place = waiting.emplace(waiting.end(), queue_.link_.loop);
  while (place != waiting.begin()) co_await place->WaitUntil(TimePoint::max());
  while (!has_begun_ && !is_cancelled()) {
    has_begun_ = queue_.TryBegin();
    if (!has_begun_) co_await place->WaitUntil(Clock::System().Now() + kPause);
  }
  waiting.erase(place);
  queue_.WakeFirst();
  co_return has_begun_ ? OkStatus() : Cancelled("the client has stopped waiting");
}

}  // namespace tusk::serve
