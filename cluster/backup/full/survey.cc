#include "cluster/backup/full/survey.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "dfs/protocol/backup_marks.h"
#include "dfs/protocol/path.h"
#include "mapreduce/client/staging_layout.h"
#include "mapreduce/client/upload.h"
#include "mapreduce/distcp/parallel.h"
#include "mapreduce/protocol/settings.h"

namespace tusk::cluster::backup {
namespace {

Entry EntryOf(dfs::LocatedFile file, const std::string& snapshot) {
  Entry entry{std::move(file.status)};
  entry.path = entry.path == snapshot ? "/" : entry.path.substr(snapshot.size());
  entry.inode = dfs::InodeOutsideSnapshot(entry.inode);
  // A restore has left it in the place of a lost file, of which an older backup may have the last copy.
  entry.is_lost = !entry.symlink.empty() && entry.symlink == dfs::PathName(entry.path);
  for (const dfs::LocatedBlock& located : file.blocks)
    entry.blocks.push_back({.block = located.block, .is_missing = located.locations.empty() && located.decoders.empty()});
  return entry;
}

Status CompleteEntry(dfs::FileSystem& files, const std::string& path, Entry* entry) {
  if (!entry->symlink.empty()) return OkStatus();
  uint64_t bytes = 0;
  for (const StoredBlock& stored : entry->blocks) bytes += stored.block.length;
  if (bytes != entry->length) return Corruption("the blocks of " + path + " do not add up to its length");
  TUSK_ASSIGN(const std::vector<dfs::Xattr> xattrs, files.GetXattrs(path, {}));
  for (const dfs::Xattr& xattr : xattrs) {
    const bool is_of_this_cluster = entry->path == "/" && (xattr.name == dfs::kBackupMark || xattr.name == dfs::kRestoringMark);
    if (!is_of_this_cluster) entry->xattrs.push_back({xattr});
  }
  if (!entry->has_acl) return OkStatus();
  TUSK_ASSIGN(const dfs::AclStatus acl, files.GetAcl(path));
  for (const dfs::AclEntry& right : acl.entries) entry->acl.push_back({right});
  return OkStatus();
}

}  // namespace

Result<Index> SurveyCluster(const Context& context) {
  dfs::FileSystem& files = *context.files;
  TUSK_ASSIGN(const dfs::BackupCalls::Facts facts, context.calls.Prepare());
  Index index{facts.cluster_id, facts.next_inode};
  for (const auto& quota : facts.quotas) index.quotas.push_back({quota.directory, quota.names, quota.space});
  TUSK_ASSIGN(const dfs::UserQuotas users, files.ListUserQuotas());
  for (const dfs::UserQuota& user : users.users) {
    if (user.names_quota != dfs::kNoQuota || user.space_quota != dfs::kNoQuota) index.user_quotas.push_back({user});
  }
  TUSK_ASSIGN(const auto snapshottable, files.SnapshottableDirectories());
  for (const dfs::SnapshottableDirectory& directory : snapshottable) index.snapshottable.push_back(directory.status.inode);
  return index;
}

Status SnapshotSurvey::Begin(Segment* segment) {
  dfs::FileSystem& files = *context_.files;
  TUSK_ASSIGN(const dfs::FileStatus root, files.Stat(snapshot_));
  segment->push_back(EntryOf({root, {}}, snapshot_));
  waiting_.push_back({snapshot_, "", root.children, root.storage_policy});
  has_begun_ = true;
  // The job of an earlier backup has left this program in the staging directory, and uploads it again if it is missing.
  const std::string staging = context_.config.Get(mr::kStagingDir);
  const Status used = files.Stat(snapshot_ + mr::UserStagingPath(files, staging)).status();
  if (used.code() == Code::kNotFound || used.code() == Code::kNotADirectory) return OkStatus();
  TUSK_TRY(used);
  TUSK_ASSIGN(own_program_, mr::PathOfUpload(files, "/proc/self/exe", staging));
  return OkStatus();
}

Result<size_t> SnapshotSurvey::ListSomePages(Segment* segment) {
  const size_t count = std::min(waiting_.size(), mr::distcp::kRequestThreads);
  std::vector<Cursor> cursors(waiting_.end() - static_cast<ptrdiff_t>(count), waiting_.end());
  waiting_.resize(waiting_.size() - count);
  std::vector<dfs::LocatedPage> pages(count);
  const Status listed = mr::distcp::ParallelFor(count, count, [&](size_t at) -> Status {
    TUSK_ASSIGN(pages[at], context_.files->ListLocatedFrom(cursors[at].directory, cursors[at].last_name));
    return OkStatus();
  });
  TUSK_TRY(listed);
  size_t items = 0;
  for (size_t at = 0; at < count; ++at) {
    const Cursor& cursor = cursors[at];
    std::vector<dfs::LocatedFile>& children = pages[at].entries;
    if (pages[at].more ? children.empty() || children.size() >= cursor.unlisted : children.size() != cursor.unlisted)
      return Corruption("the listing of " + cursor.directory + " is incomplete");
    if (pages[at].more)
      waiting_.push_back({cursor.directory, std::string(dfs::PathName(children.back().status.path)),
                          cursor.unlisted - children.size(), cursor.storage_policy});
    for (dfs::LocatedFile& child : children) {
      dfs::FileStatus& status = child.status;
      const std::string_view path = std::string_view(status.path).substr(snapshot_.size());
      if (path.starts_with(kRestoringPrefix) || (path == own_program_ && !status.is_directory)) continue;
      if (status.is_directory && status.children > 0)
        waiting_.push_back({status.path, "", status.children, status.storage_policy});
      if (status.storage_policy == cursor.storage_policy) status.storage_policy = 0;
      items += 1 + child.blocks.size();
      segment->push_back(EntryOf(std::move(child), snapshot_));
    }
  }
  return items;
}

Result<Segment> SnapshotSurvey::NextSegment() {
  Segment segment;
  if (!has_begun_) TUSK_TRY(Begin(&segment));
  for (size_t items = 0; items < context_.segment_items && !waiting_.empty();) {
    TUSK_ASSIGN(const size_t added, ListSomePages(&segment));
    items += added;
  }
  std::ranges::sort(segment, {}, &Entry::path);
  TUSK_TRY(mr::distcp::ParallelFor(segment.size(), mr::distcp::kRequestThreads, [&](size_t at) {
    return CompleteEntry(*context_.files, snapshot_ + segment[at].path, &segment[at]);
  }));
  return segment;
}

}  // namespace tusk::cluster::backup
