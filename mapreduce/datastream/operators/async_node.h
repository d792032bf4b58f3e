// Asynchronous look-ups: many calls of a slow function are under way at once, and their results keep the order of the records.
//
// State: none. Every look-up ends within its batch, and a batch that fails repeats its look-ups.
// Errors: what the function throws, and a timeout without a fallback, fail the batch like any exception of the program.
// Thread: the task's. A function that does not return a future runs on many other threads at once.
#pragma once

#include <chrono>
#include <deque>
#include <functional>
#include <future>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <type_traits>
#include <utility>

#include "mapreduce/datastream/graph.h"
#include "mapreduce/datastream/keys.h"

namespace tusk::stream {

struct AsyncOptions {
  // The number of look-ups that each task has under way at most.
  uint32_t capacity = 100;
  std::chrono::milliseconds timeout = std::chrono::minutes(1);
};

struct NoTimeoutFallback {};

// Starts threads as they are needed. Nothing can interrupt a look-up that hangs, so the destructor does not wait for them.
class LookupThreads {
 public:
  explicit LookupThreads(size_t max_threads);
  LookupThreads(const LookupThreads&) = delete;
  ~LookupThreads();
  void Run(std::function<void()> job);

 private:
  struct Queue;
  const std::shared_ptr<Queue> queue_;
};

namespace async_internal {
template <class R>
concept Future = requires(R& future, std::chrono::steady_clock::time_point until) {
                   future.get();
                   future.wait_until(until);
                 };
template <class R>
using FutureOf = std::conditional_t<Future<R>, R, std::future<R>>;
}  // namespace async_internal

template <class T, class F, class Fallback>
class AsyncNode final : public Node, public Receiver<T> {
  using Returned = std::remove_cvref_t<std::invoke_result_t<const F&, const Owned<T>&>>;
  using Future = async_internal::FutureOf<Returned>;

 public:
  using Output = std::remove_cvref_t<decltype(std::declval<Future&>().get())>;
  AsyncNode(Graph* graph, F function, AsyncOptions options, Fallback fallback)
      : graph_(*graph),
        function_(std::make_shared<const F>(std::move(function))),
        options_(options),
        fallback_(std::move(fallback)),
        // The second half replaces threads whose look-ups have timed out.
        threads_(size_t{2} * options.capacity) {}
  Emitter<Output> out;

  void Take(const T& value, Time time) override {
    if (lookups_.size() >= options_.capacity) EmitOldest();
    auto record = std::make_shared<const Owned<T>>(value);
    const auto deadline = std::chrono::steady_clock::now() + std::min<std::chrono::milliseconds>(options_.timeout, kMaxTimeout);
    Future future = Start(record);
    lookups_.push_back({std::move(record), std::move(future), time, graph_.split, deadline, {}});
  }
  void Advance(Mark mark) override {
    if (lookups_.empty()) return out.Advance(mark);
    lookups_.back().marks_after.push_back(mark);
  }
  // Later operators look at the state of a split, so its records must have reached them first.
  void TurnSplit(uint32_t) override { EndLevel(); }
  void EndLevel() override {
    while (!lookups_.empty()) EmitOldest();
  }

 private:
  static constexpr std::chrono::hours kMaxTimeout{24 * 365};
  struct Lookup {
    std::shared_ptr<const Owned<T>> record;
    Future future;
    Time time;
    uint32_t split;
    std::chrono::steady_clock::time_point deadline;
    std::vector<Mark> marks_after;
  };

  Future Start(const std::shared_ptr<const Owned<T>>& record) {
    if constexpr (async_internal::Future<Returned>) {
      return (*function_)(*record);
    } else {
      const auto call =
          std::make_shared<std::packaged_task<Returned()>>([function = function_, record] { return (*function)(*record); });
      Future future = call->get_future();
      threads_.Run([call] { (*call)(); });
      return future;
    }
  }
  Output Await(Lookup& lookup) {
    if (lookup.future.wait_until(lookup.deadline) != std::future_status::timeout) return lookup.future.get();
    if constexpr (std::is_same_v<Fallback, NoTimeoutFallback>) {
      throw std::runtime_error("a look-up of MapAsync had no result after " + std::to_string(options_.timeout.count()) +
                               " ms; raise its timeout, or give it a function for timeouts");
    } else {
      return fallback_(*lookup.record);
    }
  }
  void EmitOldest() {
    Lookup lookup = std::move(lookups_.front());
    lookups_.pop_front();
    const uint32_t current_split = std::exchange(graph_.split, lookup.split);
    out(Await(lookup), lookup.time);
    graph_.split = current_split;
    for (const Mark mark : lookup.marks_after) out.Advance(mark);
  }

  Graph& graph_;
  const std::shared_ptr<const F> function_;
  const AsyncOptions options_;
  const Fallback fallback_;
  LookupThreads threads_;
  std::deque<Lookup> lookups_;
};

}  // namespace tusk::stream
