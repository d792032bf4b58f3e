#include "dfs/namenode/trash_emptier.h"

#include <glog/logging.h>

#include <boost/asio/post.hpp>

#include "dfs/namenode/ops/operation.h"
#include "dfs/namenode/ops/visit_tree.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::namenode {
namespace {

constexpr size_t kStep = 200;  // names that are read before others have their turn

// The directory at a path without symlinks. A trash is a plain directory: a link in its place may lead to what its owner could
// not delete.
std::optional<InodeId> FindPlainDirectory(const View& view, const std::string& path) {
  const auto walk = WalkPath(view, path, AtEnd::kLink);
  if (!walk.ok() || !walk->exists() || !walk->last_is_directory() || walk->followed()) return std::nullopt;
  return walk->inode();
}

struct NamedDirectory {
  std::string name;
  InodeId inode;
};

// The next directories below one, after `after`, which becomes the last name seen. False: that was the end.
bool NextDirectories(const View& view, const std::string& path, std::string* after, std::vector<NamedDirectory>* found) {
  found->clear();
  const auto directory = FindPlainDirectory(view, path);
  if (!directory) return false;
  size_t seen = 0;
  view.Scan(DirentPrefix(*directory), after->empty() ? std::string() : DirentKey(*directory, *after),
            [&](std::string_view key, std::string_view value) {
              *after = DirentName(key);
              const auto dirent = DecodeDirent(value);
              if (dirent && dirent->is_directory) found->push_back({*after, dirent->inode});
              return ++seen < kStep;
            });
  return seen == kStep;
}

}  // namespace

Task<Status> MakeCheckpoint(Core& core, std::string trash, Expunged& done) {
  const View& view = core.state->view();
  const std::string current = JoinDfsPath(trash, kCurrentTrash);
  const auto directory = FindPlainDirectory(view, trash), inode = FindPlainDirectory(view, current);
  if (!directory || !inode) co_return OkStatus();
  const std::string time = CheckpointName(core.clock.WallMillis());
  std::string name = time;
  for (int attempt = 1; FindDirent(view, *directory, name); ++attempt) name = time + "-" + std::to_string(attempt);
  const std::string checkpoint = JoinDfsPath(trash, name);
  const auto renamed = co_await ProposeOwn(core, [&](edit::Edit::Builder edit) {
    auto rename = edit.initRename();
    rename.setFrom(DataOf(current));
    rename.setTo(DataOf(checkpoint));
    rename.setExact(true);
    rename.setInode(inode->value());
  });
  if (renamed.ok()) {
    LOG(INFO) << "Created trash checkpoint: " << checkpoint;
    done.made = checkpoint;
  } else if (renamed.status().code() != Code::kNotFound) {  // else somebody was faster
    LOG(WARNING) << "no checkpoint of " << current << " is made now: " << renamed.status();
  }
  const Code code = renamed.status().code();
  co_return code == Code::kNotLeader || code == Code::kUnavailable ? renamed.status() : OkStatus();
}

Task<Status> DeleteCheckpoints(Core& core, const Identity& who, std::string trash, int64_t before_ms, Expunged& done) {
  Status first_refusal;
  std::string after;
  std::vector<NamedDirectory> found;
  for (bool more = true; more;) {
    more = NextDirectories(core.state->view(), trash, &after, &found);
    for (const NamedDirectory& checkpoint : found) {
      const auto made = CheckpointTime(checkpoint.name);
      if (!made || *made >= before_ms) continue;
      const std::string path = JoinDfsPath(trash, checkpoint.name);
      Status deleted = co_await CheckMayDeleteTree(core, who, path);
      if (deleted.ok()) {
        const auto answer = co_await ProposeOwn(core, [&](edit::Edit::Builder edit) {
          auto removal = edit.initDelete();
          removal.setPath(DataOf(path));
          removal.setRecursive(true);
          removal.setInode(checkpoint.inode.value());
        });
        deleted = answer.status();
      }
      if (deleted.ok()) {
        LOG(INFO) << "Deleted trash checkpoint: " << path;
        done.deleted.push_back(path);
        continue;
      }
      LOG(WARNING) << "the trash checkpoint " << path << " is not deleted now: " << deleted;
      if (first_refusal.ok()) first_refusal = deleted.WithContext("cannot delete the trash checkpoint " + path);
    }
    if (more) co_await asio::post(core.context, asio::use_awaitable);
  }
  co_return first_refusal;
}

TrashEmptier::TrashEmptier(std::chrono::milliseconds interval, std::chrono::milliseconds checkpoint_interval) {
  SetIntervals(interval, checkpoint_interval);
}

void TrashEmptier::SetIntervals(std::chrono::milliseconds interval, std::chrono::milliseconds checkpoint_interval) {
  const int64_t checkpoint = checkpoint_interval.count() > 0 ? std::min(interval, checkpoint_interval).count() : interval.count();
  if (checkpoint != checkpoint_ms_) period_.reset();  // its number says nothing any more
  interval_ms_ = interval.count();
  checkpoint_ms_ = checkpoint;
}

Task<void> TrashEmptier::Step(Core& core) {
  if (interval_ms_ == 0 || !core.leads() || core.safe_mode.on()) co_return;
  const int64_t now = core.clock.WallMillis();
  const int64_t period = now / checkpoint_ms_;
  if (period_ == period) co_return;
  const bool first = !period_;  // after a start: nothing says how long Current has been there
  period_ = period;
  // The newer directory may have taken files out of this trash, and needs their blocks if it turns up.
  const bool is_older_directory = core.blocks.history.IsInGrace(Generation(0), now, core.options.blocks.unknown_grace);
  std::string after;
  std::vector<NamedDirectory> homes;
  for (bool more = true; more;) {
    more = NextDirectories(core.state->view(), std::string(kHomes), &after, &homes);
    for (const NamedDirectory& home : homes) {
      if (interval_ms_ == 0 || !core.leads()) co_return;  // The trash was turned off, or the lead lost, meanwhile.
      const std::string trash = TrashOf(home.name);
      Expunged done;
      if (!is_older_directory) {
        static_cast<void>(co_await DeleteCheckpoints(core, Identity{}, trash, now - interval_ms_, done));  // it has been logged
      }
      if (!first) static_cast<void>(co_await MakeCheckpoint(core, trash, done));
    }
    if (more) co_await asio::post(core.context, asio::use_awaitable);
  }
}

}  // namespace tusk::dfs::namenode
