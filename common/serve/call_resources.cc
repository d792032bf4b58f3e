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

Task<Status> AwaitMemory(Reservation* reservation, size_t bytes) {
  for (std::chrono::milliseconds waited{0}; !reservation->TryResize(bytes); waited += kMemoryPause) {
    if (waited >= kMemoryPatience) co_return NoRoomForRequest(bytes);
    TUSK_CO_TRY(co_await SleepFor(kMemoryPause));
  }
  co_return OkStatus();
}

Status NoRoomForRequest(size_t bytes) {
  return ResourceExhausted("there is no room for " + FormatBytes(bytes) +
                           " more in the memory for calls of this connection, its address or the server; make fewer calls at a "
                           "time, or try again later");
}

Status NoRoomForReply() {
  return Unavailable(
      "there is no room for the reply in the memory for calls of this connection, its address or the server; a write may have "
      "taken effect; make fewer calls at a time, and read their replies");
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

Task<Status> CallResources::RunBlocking(std::string user, std::function<Status()> job) {
  const std::optional<SharedPlaces::Place> place = jobs_.TryTake(std::move(user));
  Status result;
  const auto start = [&](const std::function<void()>& resume) {
    const auto run = [&job, &result, resume] {
      result = job();
      resume();
    };
    if (place && StartJob(run)) return;
    result = ResourceExhausted("the server has no thread left for this user's calls that must wait; try again later");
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
