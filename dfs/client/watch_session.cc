#include "dfs/client/watch_session.h"

#include <utility>

#include "dfs/protocol/methods.h"
#include "dfs/protocol/watch_limits.h"

namespace tusk::dfs {
namespace {

constexpr std::chrono::seconds kPauseAfterFailedWatch{5};
constexpr rpc::CallOptions kWatchCall{.deadline = std::chrono::seconds(1), .retry = false};
// This call does not follow the leader, which would probe it several times a second. The deadline ends it at one that hangs.
constexpr rpc::CallOptions kAwaitChangesCall{.deadline = 2 * kWatchHoldTime, .retry = false};

}  // namespace

std::optional<uint64_t> WatchSession::Add(const std::set<WatchedPath>& paths, std::function<void()> triggered) {
  const std::lock_guard adding(adding_);
  if (!tasks_ || std::chrono::steady_clock::now() < failing_until_) return std::nullopt;
  std::unique_lock lock(mutex_);
  const uint64_t session = session_;
  const uint64_t watch = ++last_watch_;
  // Its report may overtake the reply.
  watches_.emplace(watch, std::move(triggered));
  lock.unlock();
  const auto fill = [&](wire::WatchPathsRequest::Builder request) {
    request.initCaller().setUser(user_);
    request.setSession(session);
    request.setWatch(watch);
    auto list = request.initPaths(static_cast<unsigned>(paths.size()));
    for (unsigned i = 0; const WatchedPath& path : paths) {
      list[i].setPath(path.path);
      list[i].setChildren(path.children);
      list[i].setXattrs(path.xattrs);
      ++i;
    }
  };
  const auto reply = leader_.CallBlocking(kWatchPaths, fill, kWatchCall);
  lock.lock();
  if (!reply.ok()) {
    failing_until_ = std::chrono::steady_clock::now() + kPauseAfterFailedWatch;
    TriggerAll();
    return std::nullopt;
  }
  if (!(*reply)->getAccepted()) {
    watches_.erase(watch);
    return std::nullopt;
  }
  if (session == 0) {
    session_ = (*reply)->getSession();
    tasks_->Spawn(Listen(leader_.current(), session_));
  }
  return watch;
}

void WatchSession::End(uint64_t watch) {
  const std::lock_guard lock(mutex_);
  if (watches_.erase(watch) > 0) ended_.push_back(watch);
}

void WatchSession::Stop() {
  const std::lock_guard adding(adding_);
  tasks_->CancelAndWait();
  tasks_.reset();
  const std::lock_guard lock(mutex_);
  TriggerAll();
}

void WatchSession::TriggerAll() {
  session_ = 0;
  ended_.clear();
  for (const auto& [watch, triggered] : std::exchange(watches_, {})) triggered();
}

Task<void> WatchSession::Listen(net::Endpoint namenode, uint64_t session) {
  std::vector<uint64_t> ended;
  const auto fill = [&](wire::AwaitChangesRequest::Builder request) {
    request.initCaller().setUser(user_);
    request.setSession(session);
    request.setEnded(kj::ArrayPtr<const uint64_t>(ended.data(), ended.size()));
  };
  for (;;) {
    const auto reply = co_await client_.Call(namenode, kAwaitChanges, fill, kAwaitChangesCall);
    const std::lock_guard lock(mutex_);
    if (session_ != session) co_return;
    if (!reply.ok() || watches_.empty()) co_return TriggerAll();
    try {
      for (const uint64_t watch : (*reply)->getChanged()) {
        if (const auto changed = watches_.extract(watch)) changed.mapped()();
      }
    } catch (const kj::Exception&) {
      co_return TriggerAll();
    }
    ended = std::exchange(ended_, {});
  }
}

}  // namespace tusk::dfs
