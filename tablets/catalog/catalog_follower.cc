#include "tablets/catalog/catalog_follower.h"

#include "common/base/try.h"

namespace tusk::tablets {
namespace {

std::vector<coordination::Place> FollowedPlaces() { return {{kMapPath, true}}; }

}  // namespace

std::shared_ptr<const CatalogView> CatalogFollower::view() const {
  const std::lock_guard lock(mutex_);
  return view_;
}

void CatalogFollower::AwaitChange(const std::shared_ptr<const CatalogView>& seen, std::chrono::milliseconds wait) const {
  std::unique_lock lock(mutex_);
  changed_.wait_for(lock, wait, [&] { return view_ != seen; });
}

Result<std::shared_ptr<const CatalogView>> CatalogFollower::Refresh() {
  const Result<coordination::Followed> now = client_.Follow(FollowedPlaces(), -1, {});
  Status status = now.status();
  while (status.ok() && position_ < now->up_to) status = CatchUp();
  if (status.ok()) return view();
  // The code of an ended session would tell a client that its table does not exist.
  return status.code() == Code::kCorruption ? status : Unavailable("cannot read the catalog of tablets: " + status.message());
}

Status CatalogFollower::Follow(std::chrono::milliseconds wait) {
  const int64_t position = position_;
  const Result<coordination::Followed> news = client_.Follow(FollowedPlaces(), position, wait);
  if (news.ok() && position >= 0 && news->up_to == position) return OkStatus();
  return news.ok() || news.status().code() == Code::kNotFound ? CatchUp() : news.status();
}

Status CatalogFollower::CatchUp() {
  const std::lock_guard updating(update_mutex_);
  if (position_ < 0) return Reload();
  const Result<coordination::Followed> followed = client_.Follow(FollowedPlaces(), position_, {});
  if (followed.status().code() == Code::kNotFound) return Reload();
  TUSK_TRY(followed.status());
  std::set<std::string> paths;
  for (const coordination::Followed::Change& change : followed->changes) paths.insert(change.path);
  if (!paths.empty()) return Publish(*view(), paths, followed->up_to);
  position_ = followed->up_to;
  return OkStatus();
}

Status CatalogFollower::Reload() {
  std::set<std::string> paths;
  int64_t position = INT64_MAX;
  for (const std::string& parent : {kTablesPath, kTabletsPath, kServersPath}) {
    TUSK_ASSIGN(const coordination::Listing listing, client_.Children(parent));
    position = std::min(position, listing.zxid);
    for (const coordination::Listing::Child& child : listing.children) paths.insert(parent + "/" + child.name);
  }
  return Publish({}, paths, position);
}

Status CatalogFollower::Publish(CatalogView view, const std::set<std::string>& changed_paths, int64_t position) {
  constexpr size_t kPathsPerRead = 500;
  const std::vector<std::string> paths(changed_paths.begin(), changed_paths.end());
  for (size_t next = 0; next < paths.size();) {
    TUSK_ASSIGN(coordination::Moment moment,
                client_.Get(std::span(paths).subspan(next, std::min(kPathsPerRead, paths.size() - next))));
    for (Result<coordination::Znode>& node : moment.nodes) {
      if (node.status().code() != Code::kNotFound) TUSK_TRY(node.status());
      TUSK_TRY(view.Update(paths[next++], node.ok() ? std::optional(std::move(*node)) : std::nullopt));
    }
  }
  const std::lock_guard lock(mutex_);
  view_ = std::make_shared<const CatalogView>(std::move(view));
  position_ = position;
  changed_.notify_all();
  return OkStatus();
}

}  // namespace tusk::tablets
