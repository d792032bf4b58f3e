#include "cluster/backup/full/restore_files.h"

#include <algorithm>
#include <utility>

#include "cluster/backup/full/lines.h"
#include "cluster/backup/full/staged_tree.h"
#include "common/base/clock.h"
#include "common/base/try.h"
#include "dfs/protocol/path.h"
#include "dfs/protocol/restore_mark.h"
#include "mapreduce/protocol/settings.h"

namespace tusk::cluster::backup {
namespace {

constexpr uint16_t kEverybodyMayEnter = 0011;

bool IsPathAbove(const std::string& directory, const std::string& path) {
  return directory == "/" || path.starts_with(directory + "/");
}

// Returns a directory that has kept some users away from the original, and is not above the copy.
std::string FindGuard(const std::vector<Entry>& parents, const std::string& to) {
  for (const Entry& parent : std::span(parents).first(parents.size() - 1)) {
    const bool admits_all =
        (parent.mode & kEverybodyMayEnter) == kEverybodyMayEnter && std::ranges::none_of(parent.acl, [](const auto& right) {
          return right.scope == dfs::AclScope::kAccess && (right.permission & 1) == 0;
        });
    if (!admits_all && !IsPathAbove(parent.path, to)) return parent.path;
  }
  return "";
}

// Deletes no file, and fails at the first one.
Status RemoveEmptyDirectories(dfs::FileSystem& files, const std::string& directory) {
  TUSK_ASSIGN(const std::vector<dfs::FileStatus> children, files.List(directory));
  for (const dfs::FileStatus& child : children) {
    if (!child.is_directory) return Status(Code::kNotEmpty, "the file " + child.path + " is in the way");
    TUSK_TRY(RemoveEmptyDirectories(files, child.path));
    TUSK_TRY(files.Delete(child.path, false, dfs::Trash::kSkip));
  }
  return OkStatus();
}

Status CheckHasNoFiles(const Context& context) {
  TUSK_ASSIGN(const dfs::ContentSummary present, context.files->Summary("/"));
  if (present.files > 0) {
    return FailedPrecondition("a whole backup needs an empty file system, and " + context.files->Uri() + " has " +
                              std::to_string(present.files) +
                              " files; restore a part of it with --path or --table, or delete them if this is the new cluster");
  }
  return OkStatus();
}

Status FreeAllInodes(const Context& context, uint64_t next_inode) {
  TUSK_TRY(context.calls.ReserveInodes(next_inode));
  return RemoveEmptyDirectories(*context.files, "/");
}

// The restore's own job has made directories, such as /tmp, which move to `aside`.
Status PublishTopLevel(dfs::FileSystem& files, const std::string& root, const std::string& aside) {
  TUSK_TRY(MakeSubdirectory(files, aside));
  TUSK_ASSIGN(const std::vector<dfs::FileStatus> children, files.List(root));
  std::vector<dfs::RenameStep> steps;
  for (const dfs::FileStatus& child : children) {
    const std::string path = child.path.substr(root.size());
    const Status taken = files.StatLink(path).status();
    if (taken.code() != Code::kNotFound) TUSK_TRY(taken);
    if (taken.ok()) steps.push_back({path, aside + path});
    if (child.symlink.empty()) steps.push_back({child.path, path});
    if (steps.size() + 2 > kMaxPathsPerRequest) TUSK_TRY(files.RenameAll(std::exchange(steps, {})));
  }
  if (!steps.empty()) TUSK_TRY(files.RenameAll(steps));
  // RenameAll takes no symbolic links.
  for (const dfs::FileStatus& child : children) {
    if (!child.symlink.empty()) TUSK_TRY(files.Rename(child.path, child.path.substr(root.size()), dfs::Existing::kRefuse));
  }
  return OkStatus();
}

}  // namespace

Result<RestoredFiles> RestoreAllFiles(const Context& context, BackupId id, const Index& index, const WholeRestore& how) {
  dfs::FileSystem& files = *context.files;
  TUSK_ASSIGN(const std::vector<Entry> top, FindWithParents(context.repository, id, index, "/"));
  const Entry& root = top.back();
  StagedTree tree(context, id, index, {.keeps_inodes = true});
  const std::string aside = tree.directory() + "/aside";
  TUSK_TRY(tree.Resume());
  if (!tree.is_resumed()) TUSK_TRY(CheckHasNoFiles(context));
  TUSK_ASSIGN(const bool is_built, files.Exists(aside));
  if (!is_built) TUSK_TRY(tree.CheckRoom());
  if (!tree.is_resumed()) TUSK_TRY(FreeAllInodes(context, index.next_inode));
  if (how.prepare) TUSK_TRY(how.prepare());
  if (!is_built) TUSK_TRY(tree.Build());
  if (how.trial)
    TUSK_TRY(tree.UnlessTakenOver(WritePausedWork(files, (is_built ? "" : tree.root()) + dfs::kTrialRestoreFile, *how.trial)));
  RestoredFiles restored;
  TUSK_ASSIGN(restored.lost, tree.Lost());
  TUSK_TRY(tree.UnlessTakenOver(PublishTopLevel(files, tree.root(), aside)));
  TUSK_TRY(tree.SetLimits("/"));
  for (const dfs::UserQuota& user : index.user_quotas)
    TUSK_TRY(files.SetUserQuota(user.user, user.names_quota, user.space_quota));
  TUSK_TRY(SetExtendedAttributes(files, root));
  TUSK_TRY(files.SetXattr("/", {dfs::kRestoreMark, RestoreMarkText(id, Clock::System().WallMillis())}, dfs::XattrWrite::kAny));
  TUSK_TRY(context.calls.RestoreInodes({static_cast<const dfs::FileStatus*>(&root), 1}));
  for (const std::string& of_jobs : {context.config.Get(mr::kStagingDir), context.config.Get(mr::kHistoryDir)}) {
    if (of_jobs.size() > 1) TUSK_TRY(files.Delete(aside + of_jobs, true, dfs::Trash::kSkip));
  }
  TUSK_TRY(RemoveEmptyDirectories(files, aside)
               .WithContext("somebody has written during the restore; move that away, and run the command again"));
  TUSK_TRY(files.Delete(tree.directory(), true, dfs::Trash::kSkip));
  return restored;
}

Result<std::vector<Entry>> FindWithParents(Repository& repository, BackupId id, const Index& index, const std::string& path) {
  std::vector<Entry> found;
  for (uint64_t number = 0; number < index.segments; ++number) {
    TUSK_ASSIGN(Segment segment, repository.ReadSegment(id, index, number));
    for (Entry& entry : segment) {
      if (entry.path != path && !IsPathAbove(entry.path, path)) continue;
      found.push_back(std::move(entry));
      if (found.back().path == path) return found;
    }
  }
  return NotFound("the backup " + IdText(id) + " has no " + path + "; see `tusk backups files`");
}

Result<RestoredFiles> RestorePath(const Context& context, BackupId id, const Index& index, const std::vector<Entry>& parents,
                                  const std::string& to) {
  dfs::FileSystem& files = *context.files;
  const std::string& from = parents.back().path;
  const Status taken = files.StatLink(to).status();
  if (taken.ok()) return AlreadyExists(to + " exists, and a restore replaces nothing; choose another name with --to");
  if (taken.code() != Code::kNotFound) return taken;
  // A new directory would not have the permissions that have protected the files.
  TUSK_TRY(files.Stat(std::string(dfs::PathParent(to)))
               .status()
               .WithContext("create or restore the directory or schema above it first"));
  RestoredFiles restored{.closed_for = FindGuard(parents, to)};
  StagedTree tree(context, id, index, {.from = from, .is_closed = !restored.closed_for.empty()});
  TUSK_TRY(tree.Resume());
  TUSK_TRY(tree.CheckRoom());
  TUSK_TRY(tree.Build());
  TUSK_ASSIGN(restored.lost, tree.Lost());
  const bool has_nothing = !restored.lost.empty() && !parents.back().is_directory;
  if (!has_nothing) {
    TUSK_TRY(tree.UnlessTakenOver(files.Rename(tree.root(), to, dfs::Existing::kRefuse)));
    TUSK_TRY(tree.SetLimits(to));
  }
  TUSK_TRY(files.Delete(tree.directory(), true, dfs::Trash::kSkip));
  if (has_nothing)
    return Corruption("the backup " + IdText(id) + " is damaged or partial, and lacks " + from +
                      "; choose another one with --backup");
  return restored;
}

}  // namespace tusk::cluster::backup
