#include "dfs/client/atomic_change.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "dfs/client/output_stream.h"
#include "dfs/client/remote_file_system.h"
#include "dfs/protocol/inode_path.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs {
namespace {

using ChangedAttribute = AttributeChange::Kind;

Status CannotChangeInSteps() {
  return {Code::kUnimplemented, "cannot make an atomic change: a NameNode has an earlier release; upgrade it"};
}

bool NeedsOneStep(const AtomicChange& change) {
  return !change.directories.empty() || !change.joined.empty() || !change.removals.empty() ||
         std::ranges::any_of(change.conditions, [](const PathCondition& condition) { return !condition.version.empty(); }) ||
         std::ranges::count(change.attributes, ChangedAttribute::kVersionXattr, &AttributeChange::kind) > 0;
}

Result<bool> HoldsNow(FileSystem& files, const PathCondition& condition) {
  const Result<FileStatus> file = files.StatLink(condition.path);
  if (file.status().code() == Code::kNotFound || file.status().code() == Code::kNotADirectory) return !condition.exists;
  TUSK_TRY(file.status());
  if (!condition.exists || condition.inode.value_or(file->inode) != file->inode) return false;
  if (condition.children.value_or(file->children) != file->children) return false;
  if (!condition.xattr) return true;
  TUSK_ASSIGN(const std::vector<Xattr> xattrs, files.GetXattrs(condition.path, {}));
  const auto set = std::ranges::find(xattrs, condition.xattr->name, &Xattr::name);
  return set == xattrs.end() ? condition.xattr->value.empty() : set->value == condition.xattr->value;
}

// The time of a directory is the latest one of the NameNode's clock that a client can know.
Result<int64_t> TimeOfParent(FileSystem& files, const std::string& path) {
  TUSK_ASSIGN(const FileStatus parent, files.Stat(std::string(PathParent(path))));
  return parent.modified_ms;
}

Status TouchBeforeRenames(FileSystem& files, const AtomicChange& change) {
  if (change.touched_renames < 2) return OkStatus();
  int64_t latest_ms = 0;
  for (size_t i = 0; i < change.touched_renames; ++i) {
    TUSK_ASSIGN(const int64_t time_ms, TimeOfParent(files, change.renames[i].from));
    latest_ms = std::max(latest_ms, time_ms);
  }
  for (size_t i = 0; i < change.touched_renames; ++i) TUSK_TRY(files.SetTimes(change.renames[i].from, latest_ms, latest_ms));
  return OkStatus();
}

Status ChangeOneFile(FileSystem& files, const std::string& path, const AttributeChange& change) {
  switch (change.kind) {
    case ChangedAttribute::kModifyAcl: return files.ChangeAcl(path, AclChange::kModify, change.entries);
    case ChangedAttribute::kRemoveAclEntries: return files.ChangeAcl(path, AclChange::kRemoveEntries, change.entries);
    case ChangedAttribute::kWriteXattr: return files.SetXattr(path, change.xattr, XattrWrite::kAny);
    case ChangedAttribute::kStampXattr: {
      TUSK_ASSIGN(const int64_t time_ms, TimeOfParent(files, path));
      return files.SetXattr(path, {change.xattr.name, change.xattr.value + std::to_string(time_ms)}, XattrWrite::kAny);
    }
    case ChangedAttribute::kRemoveXattr: {
      const Status removed = files.RemoveXattr(path, change.xattr.name);
      return removed.code() == Code::kFailedPrecondition ? OkStatus() : removed;
    }
    case ChangedAttribute::kVersionXattr: return CannotChangeInSteps();
    case ChangedAttribute::kChangeMode: return files.SetPermission(path, change.mode);
    case ChangedAttribute::kChangeOwner: return files.SetOwner(path, change.owner, "");
  }
  return Internal("unreachable");
}

// A file that refuses a change does not keep the others from getting it.
Status KeepRefusal(Status status, Status* refused) {
  if (status.code() != Code::kPermissionDenied) return status;
  if (refused->ok()) *refused = std::move(status);
  return OkStatus();
}

// A directory is changed before it is listed, so a file that is created meanwhile inherits the change or is visited.
Status ChangeTree(FileSystem& files, const FileStatus& top, const AttributeChange& change, Status* refused) {
  if (change.Covers(top.is_directory)) TUSK_TRY(KeepRefusal(ChangeOneFile(files, top.path, change), refused));
  if (!top.is_directory) return OkStatus();
  TUSK_ASSIGN(const std::vector<FileStatus> entries, files.List(top.path));
  for (const FileStatus& entry : entries) {
    if (!entry.symlink.empty() || (top.path == change.path && PathName(entry.path) == change.except)) continue;
    const Status changed = ChangeTree(files, entry, change, refused);
    if (changed.code() != Code::kNotFound) TUSK_TRY(KeepRefusal(changed, refused));
  }
  return OkStatus();
}

Status ChangeFileByFile(FileSystem& files, std::vector<AttributeChange> changes, const std::vector<RenameStep>& done) {
  Status refused;
  for (AttributeChange& change : changes) {
    change.path = PathAfterRenames(done, change.path);
    if (change.scope == AttributeChange::Scope::kItself) {
      TUSK_TRY(KeepRefusal(ChangeOneFile(files, change.path, change), &refused));
      continue;
    }
    TUSK_ASSIGN(const FileStatus top, files.Stat(change.path));
    TUSK_TRY(KeepRefusal(ChangeTree(files, top, change, &refused), &refused));
  }
  return refused;
}

Result<ChangeOutcome> ChangeInSteps(FileSystem& files, const AtomicChange& change) {
  if (NeedsOneStep(change)) return CannotChangeInSteps();
  TUSK_TRY(TouchBeforeRenames(files, change));
  for (const PathCondition& condition : change.conditions) {
    TUSK_ASSIGN(const bool holds, HoldsNow(files, condition));
    if (!holds) return FailedCondition(condition.path);
  }
  if (!change.renames.empty()) TUSK_TRY(files.RenameAll(change.renames));
  return ChangeOutcome{ChangeFileByFile(files, change.attributes, change.renames)};
}

// The top of each tree, which decides who can reach the rest, is still changed in the entry.
Result<ChangeOutcome> ChangeTopsFirst(RemoteFileSystem& files, const AtomicChange& change) {
  AtomicChange first = change;
  first.attributes.clear();
  std::vector<AttributeChange> later;
  for (const AttributeChange& attribute : change.attributes) {
    const bool has_room = first.attributes.size() < kMaxAttributeChanges;
    if (has_room && attribute.scope != AttributeChange::Scope::kFiles) {
      first.attributes.push_back(attribute);
      first.attributes.back().scope = AttributeChange::Scope::kItself;
    }
    if (!has_room || attribute.scope != AttributeChange::Scope::kItself) later.push_back(attribute);
  }
  TUSK_TRY(files.Send(first));
  return ChangeOutcome{ChangeFileByFile(files, std::move(later), change.renames)};
}

}  // namespace

Result<ChangeOutcome> ChangeAtomically(FileSystem& files, const AtomicChange& change) {
  auto* const remote = dynamic_cast<RemoteFileSystem*>(&files);
  if (remote == nullptr) return ChangeInSteps(files, change);
  const Status sent = remote->Send(change);
  if (sent.code() == Code::kUnimplemented) return ChangeInSteps(files, change);
  const bool is_refused = sent.code() == Code::kResourceExhausted || sent.code() == Code::kPermissionDenied;
  const auto is_of_tree = [](const AttributeChange& attribute) { return attribute.scope != AttributeChange::Scope::kItself; };
  if (is_refused && (change.attributes.size() > kMaxAttributeChanges || std::ranges::any_of(change.attributes, is_of_tree)))
    return ChangeTopsFirst(*remote, change);
  TUSK_TRY(sent);
  return ChangeOutcome();
}

Status CloseAtomically(OutputStream& stream, const std::vector<PathCondition>& conditions,
                       const std::vector<AttributeChange>& attributes) {
  auto* const remote = dynamic_cast<DfsOutputStream*>(&stream);
  if (remote == nullptr)
    return {Code::kUnimplemented, "cannot close " + stream.file().path + " with conditions: it is no plain DFS file"};
  return remote->CloseWith({.conditions = conditions, .attributes = attributes});
}

std::string PathAfterRenames(const std::vector<RenameStep>& renames, std::string path) {
  for (const RenameStep& rename : renames) {
    if (path == rename.from || path.starts_with(rename.from + "/")) path.replace(0, rename.from.size(), rename.to);
  }
  return path;
}

Result<std::string> RemoteFileSystem::AskLocation(InodeId inode) {
  return namenode().Ask(
      kStat, [&](auto request) { request.setPath(PathOfInode(inode)); },
      [](auto reply) { return std::string(reply.getLocation().cStr()); });
}

Result<std::string> LocateInode(FileSystem& files, InodeId inode) {
  auto* const remote = dynamic_cast<RemoteFileSystem*>(&files);
  TUSK_ASSIGN(std::string path, remote == nullptr ? Result<std::string>("") : remote->AskLocation(inode));
  if (path.empty()) return NotFound("this file system does not say where " + PathOfInode(inode) + " is");
  return path;
}

}  // namespace tusk::dfs
