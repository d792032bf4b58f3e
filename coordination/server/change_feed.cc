// Who follows changes asks from an entry on and registers nothing, so that nothing about a follower has to survive a failure.
#include "coordination/server/change_feed.h"

#include <algorithm>

namespace tusk::coordination {
namespace {

constexpr size_t kMaxChanges = 100'000;
constexpr size_t kMaxPathBytes = 16 << 20;

bool IsBelow(std::string_view path, std::string_view top) {
  return top == "/" || (path.size() > top.size() && path[top.size()] == '/' && path.starts_with(top));
}

// As the watches of ZooKeeper's clients: whoever hears of all nodes below needs no word of lists of children.
bool Concerns(const FeedPath& place, const ChangeFeed::Change& change) {
  if (change.kind == ChangeKind::kChildrenChanged) return !place.below && change.path == place.path;
  return change.path == place.path || (place.below && IsBelow(change.path, place.path));
}

}  // namespace

void ChangeFeed::Begin(int64_t zxid) {
  changes_.clear();
  text_bytes_ = 0;
  since_ = zxid;
}

void ChangeFeed::Add(int64_t zxid, ChangeKind kind, std::string_view path, const Acl& acl) {
  Change& change = changes_.emplace_back(Change{zxid, kind, std::string(path)});
  if (!Allows(acl, {}, kRead)) change.acl = acl;
  text_bytes_ += path.size();
  while (changes_.size() > kMaxChanges || text_bytes_ > kMaxPathBytes) {
    since_ = changes_.front().zxid;
    text_bytes_ -= changes_.front().path.size();
    changes_.pop_front();
  }
}

std::vector<const ChangeFeed::Change*> ChangeFeed::Find(int64_t since, const std::vector<FeedPath>& places,
                                                        std::span<const Identity> caller, size_t limit, int64_t* up_to) const {
  std::vector<const Change*> found;
  auto change =
      std::upper_bound(changes_.begin(), changes_.end(), since, [](int64_t zxid, const Change& one) { return zxid < one.zxid; });
  for (; change != changes_.end(); ++change) {
    if (found.size() >= limit && change->zxid != found.back()->zxid) {
      *up_to = found.back()->zxid;
      break;
    }
    const bool concerns =
        std::any_of(places.begin(), places.end(), [&](const FeedPath& place) { return Concerns(place, *change); });
    if (concerns && (change->acl.empty() || Allows(change->acl, caller, kRead))) found.push_back(&*change);
  }
  return found;
}

}  // namespace tusk::coordination
