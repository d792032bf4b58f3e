#include "dfs/client/change_watch.h"

#include <algorithm>

#include "dfs/client/watch_session.h"

namespace tusk::dfs {

bool ChangeWatch::IsCurrent() const {
  ReadSet::MarkIncomplete();
  return is_subscribed() && std::chrono::steady_clock::now() < current_until_;
}

void ChangeWatch::Subscribe(const ReadSet& reads) {
  constexpr std::chrono::seconds kPauseAfterRefusal{5};
  const auto now = std::chrono::steady_clock::now();
  if (reads.is_complete() && is_subscribed() && reads.session() == session_ && std::ranges::includes(paths_, reads.paths())) {
    current_until_ = now + kMaxAge;
    return;
  }
  Unsubscribe();
  if (!reads.is_complete() || now < refused_until_) return;
  auto has_changed = std::make_unique<std::atomic<bool>>(false);
  const std::optional<uint64_t> id = reads.session()->Add(reads.paths(), [this, flag = has_changed.get()] {
    *flag = true;
    if (on_change_) on_change_();
  });
  if (!id) {
    refused_until_ = now + kPauseAfterRefusal;
    return;
  }
  id_ = *id;
  session_ = reads.session();
  paths_ = reads.paths();
  has_changed_ = std::move(has_changed);
}

void ChangeWatch::Unsubscribe() {
  if (session_) session_->End(id_);
  session_.reset();
  has_changed_.reset();
}

}  // namespace tusk::dfs
