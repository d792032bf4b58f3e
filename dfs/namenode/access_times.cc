#include "dfs/namenode/access_times.h"

#include <glog/logging.h>

#include <algorithm>

#include "dfs/namenode/ops/operation.h"

namespace tusk::dfs::namenode {
namespace {

constexpr size_t kFilesPerEntry = 500;  // less than a millisecond of the loop
constexpr size_t kMaxNoted = 100'000;   // of more, the rest is noted when it is read again

}  // namespace

Status Apply(Transaction& tx, const EditContext& context, EditOf<EditKind::SET_ACCESSED> entry, Answer&) {
  const auto edit = entry.getSetAccessed();
  for (const uint64_t id : edit.getInodes()) {
    auto inode = FindInode(tx, InodeId(id));
    if (!inode || inode->accessed_ms >= context.time_ms) continue;  // deleted, or set meanwhile
    inode->accessed_ms = context.time_ms;
    PutInode(tx, InodeId(id), *inode);
  }
  return OkStatus();
}

Status AccessTimes::Note(const Core& core, InodeId file, const Inode& inode) {
  const int64_t precision = core.options.access_time_precision.count();
  if (precision == 0 || core.clock.WallMillis() - inode.accessed_ms <= precision) return OkStatus();
  if (core.safe_mode.on() || read_.size() >= kMaxNoted) return OkStatus();
  if (!core.state->view().Look(InodeKey(file))) return OkStatus();  // It is read in a snapshot.
  if (!core.leads()) return core.replication.NotLeader();
  read_.insert(file);
  return OkStatus();
}

Task<void> AccessTimes::Write(Core& core) {
  while (!read_.empty() && !core.safe_mode.on()) {
    const size_t count = std::min(read_.size(), kFilesPerEntry);
    const auto answer = co_await ProposeOwn(core, [&](edit::Edit::Builder edit) {
      auto inodes = edit.initSetAccessed().initInodes(static_cast<unsigned>(count));
      for (unsigned i = 0; i < count; ++i) inodes.set(i, read_.extract(read_.begin()).value().value());
    });
    if (answer.ok()) continue;
    LOG(WARNING) << "the access times of " << count << " files are not written: " << answer.status();
    co_return;
  }
}

}  // namespace tusk::dfs::namenode
