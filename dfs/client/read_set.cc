#include "dfs/client/read_set.h"

#include <utility>

#include "dfs/protocol/watch_limits.h"

namespace tusk::dfs {
namespace {

thread_local ReadSet* current_read_set = nullptr;

}  // namespace

ReadSet::Scope::Scope(ReadSet* reads) : before_(std::exchange(current_read_set, reads)) {}
ReadSet::Scope::~Scope() { current_read_set = before_; }

ReadSet* ReadSet::Current() { return current_read_set; }

void ReadSet::MarkIncomplete() {
  if (current_read_set != nullptr) current_read_set->is_incomplete_ = true;
}

void ReadSet::Add(const std::shared_ptr<WatchSession>& session, WatchedPath path) {
  const std::lock_guard lock(mutex_);
  if (!session_) session_ = session;
  if (session_ != session || paths_.size() == kMaxPathsOfWatch) is_incomplete_ = true;
  if (!is_incomplete_) paths_.insert(std::move(path));
}

}  // namespace tusk::dfs
