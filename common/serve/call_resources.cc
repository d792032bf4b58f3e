#include "common/serve/call_resources.h"

#include <pthread.h>

#include <boost/asio/post.hpp>
#include <thread>

#include "common/base/try.h"
#include "common/base/units.h"
#include "common/runtime/loop_thread.h"

namespace tusk::serve {

Task<void> AwaitCallback(std::function<void(std::function<void()>)> start) {
  const auto initiate = [&start](auto handler) {
    const auto shared = std::make_shared<decltype(handler)>(std::move(handler));
    start([shared] { asio::post(std::move(*shared)); });
  };
  co_await asio::async_initiate<const asio::use_awaitable_t<>, void()>(initiate, asio::use_awaitable);
}

Task<void> Yield() {
  return AwaitCallback([](const std::function<void()>& resume) { resume(); });
}

void CallResources::Reservation::Resize(size_t bytes) {
  if (bytes != bytes_) resources_.reserved_bytes_ += bytes - bytes_;
  bytes_ = bytes;
}

bool CallResources::Reservation::TryAdmit(size_t bytes) {
  constexpr size_t kSmallBytes = 64 << 10, kBytesOfCall = 4 << 10;
  const size_t limit = resources_.max_bytes_ + (bytes <= kSmallBytes ? resources_.max_bytes_ / 4 : 0);
  Resize(0);
  for (size_t reserved = resources_.reserved_bytes_; reserved + bytes + kBytesOfCall <= limit;) {
    if (!resources_.reserved_bytes_.compare_exchange_weak(reserved, reserved + bytes + kBytesOfCall)) continue;
    bytes_ = bytes + kBytesOfCall;
    return true;
  }
  return false;
}

Task<Status> CallResources::Reservation::Admit(size_t bytes) {
  constexpr std::chrono::milliseconds kPause{20}, kPatience{10'000};
  for (std::chrono::milliseconds waited{0}; waited < kPatience; waited += kPause) {
    if (TryAdmit(bytes)) co_return OkStatus();
    TUSK_CO_TRY(co_await SleepFor(kPause));
  }
  co_return ResourceExhausted("the server holds " + FormatBytes(resources_.reserved_bytes_) +
                              " of requests and replies, and has no room for this one; try again later");
}

CallResources::~CallResources() {
  std::unique_lock lock(mutex_);
  is_stopping_ = true;
  for (IdleThread* const thread : idle_) thread->woken.notify_one();
  thread_ended_.wait(lock, [this] { return threads_ == 0; });
}

void CallResources::Spawn(asio::io_context& loop, Task<void> task) {
  ++tasks_;
  asio::co_spawn(loop, std::move(task), [this](const std::exception_ptr& error) {
    if (error) std::rethrow_exception(error);
    --tasks_;
  });
}

Task<Status> CallResources::RunBlocking(std::function<Status()> job) {
  Status result;
  const auto start = [&](const std::function<void()>& resume) {
    const auto run = [&job, &result, resume] {
      result = job();
      resume();
    };
    if (StartJob(run)) return;
    result = ResourceExhausted("the server has no thread left for a call that must wait; try again later");
    resume();
  };
  co_await AwaitCallback(start);
  co_return result;
}

bool CallResources::StartJob(std::function<void()> job) {
  const std::lock_guard lock(mutex_);
  if (!idle_.empty()) {
    idle_.front()->job = std::move(job);
    idle_.front()->woken.notify_one();
    idle_.pop_front();
    return true;
  }
  if (threads_ >= max_threads_) return false;
  try {
    std::thread(&CallResources::RunJobs, this, std::move(job)).detach();
  } catch (const std::system_error&) {
    return false;
  }
  ++threads_;
  return true;
}

void CallResources::RunJobs(std::function<void()> job) {
  constexpr std::chrono::seconds kIdleTime{10};
  ::pthread_setname_np(::pthread_self(), "blocking-call");
  IdleThread self{std::move(job), {}};
  while (true) {
    std::exchange(self.job, nullptr)();
    std::unique_lock lock(mutex_);
    const auto place = idle_.insert(idle_.begin(), &self);
    self.woken.wait_for(lock, kIdleTime, [&] { return self.job != nullptr || is_stopping_; });
    if (self.job != nullptr) continue;
    idle_.erase(place);
    --threads_;
    std::notify_all_at_thread_exit(thread_ended_, std::move(lock));
    return;
  }
}

}  // namespace tusk::serve
