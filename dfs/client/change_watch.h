// Spares a loop that polls the DFS its requests while nothing changes.
//
//   if (!watch.IsCurrent()) files = watch.Record([&] { return fs.List("/in"); });
//
// Record notes the paths that its function reads, and asks the NameNode to report a change of any. A watch is current only after
// a read that began when its paths were already watched, so no change can fall between the two. The report takes a moment, and
// up to four seconds if the active NameNode hangs: code that must see its own writes has to read.
//
// A watch never becomes current, and its loop polls, if the function writes, gets an error other than a missing path, opens a file
// that is being written, or uses another watch or two file systems; or if the NameNode refuses.
// Thread: one. `on_change` runs on another, and must neither block nor use a watch.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <utility>

#include "common/base/result.h"
#include "dfs/client/read_set.h"

namespace tusk::dfs {

class ChangeWatch {
 public:
  // A watch is current for at most this long, because a user's groups, for example, change without a report.
  static constexpr std::chrono::minutes kMaxAge{5};

  ChangeWatch() = default;
  explicit ChangeWatch(std::function<void()> on_change) : on_change_(std::move(on_change)) {}
  ~ChangeWatch() { Unsubscribe(); }
  ChangeWatch(const ChangeWatch&) = delete;

  template <class Read>
  auto Record(const Read& read) {
    ReadSet::MarkIncomplete();
    Invalidate();
    ReadSet reads;
    std::optional<ReadSet::Scope> scope(std::in_place, &reads);
    auto result = read();
    scope.reset();
    Subscribe(reads);
    return result;
  }

  // Whether the last recorded function would read the same again.
  bool IsCurrent() const;
  // Whether one more Record would probably make it current.
  bool is_subscribed() const { return has_changed_ && !*has_changed_; }
  void Invalidate() { current_until_ = {}; }

 private:
  void Subscribe(const ReadSet& reads);
  void Unsubscribe();

  const std::function<void()> on_change_;
  std::shared_ptr<WatchSession> session_;
  uint64_t id_ = 0;
  std::set<WatchedPath> paths_;
  std::unique_ptr<std::atomic<bool>> has_changed_;
  std::chrono::steady_clock::time_point current_until_{}, refused_until_{};
};

// The result of a read, which is repeated only if it may differ. Of errors, only kNotFound is kept.
template <class Value>
class Watched {
 public:
  template <class Read>
  Result<Value> Get(const Read& read) {
    if (!value_ || !watch_->IsCurrent()) value_.emplace(watch_->Record(read));
    if (!value_->ok() && value_->status().code() != Code::kNotFound) Invalidate();
    return *value_;
  }
  void Invalidate() { watch_->Invalidate(); }

 private:
  std::unique_ptr<ChangeWatch> watch_ = std::make_unique<ChangeWatch>();
  std::optional<Result<Value>> value_;
};

}  // namespace tusk::dfs
