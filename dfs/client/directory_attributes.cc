#include "dfs/client/directory_attributes.h"

#include "common/base/random.h"
#include "common/base/try.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs {
namespace {

// A policy that is the same on every side is left to be inherited, so that a later change further up still applies.
Status CopyStoragePolicy(FileSystem& fs, const FileStatus& original, const FileStatus& copy) {
  TUSK_ASSIGN(const FileStatus parent, fs.Stat(std::string(PathParent(original.path))));
  if (original.storage_policy == copy.storage_policy && original.storage_policy == parent.storage_policy) return OkStatus();
  return fs.SetStoragePolicy(copy.path, StoragePolicyOrHot(original.storage_policy).id);
}

// An inherited policy needs no copy: it applies to whatever ends up in the original's place, and encoding comes later.
Status CopyErasurePolicy(FileSystem& fs, const FileStatus& original, const FileStatus& copy) {
  const Result<ErasurePolicy> wanted = fs.GetErasurePolicy(original.path);
  if (wanted.status().code() == Code::kUnimplemented) return OkStatus();
  TUSK_TRY(wanted.status());
  if (wanted->directory.empty()) return OkStatus();
  TUSK_ASSIGN(const ErasurePolicy inherited, fs.GetErasurePolicy(std::string(PathParent(original.path))));
  return inherited == *wanted ? OkStatus() : fs.SetErasurePolicy(copy.path, wanted->code);
}

// Only a member may set a group, but whoever may write to a directory inherits its group. So the copy of somebody else goes into
// the original, or beside an original file, and out again, in one step that nobody can observe.
Status CopyGroup(FileSystem& fs, const FileStatus& original, const FileStatus& copy) {
  if (original.group == copy.group) return OkStatus();
  Status set = fs.SetOwner(copy.path, "", original.group);
  if (set.code() != Code::kPermissionDenied) return set;
  TUSK_ASSIGN(const FileStatus directory, original.is_directory ? original : fs.Stat(std::string(PathParent(original.path))));
  if (directory.group != original.group) return set;
  const std::string inside = JoinDfsPath(directory.path, ".inherit-" + std::to_string(SecureRandom64()));
  return fs.RenameAll({{.from = copy.path, .to = inside, .inherits = true}, {.from = inside, .to = copy.path}});
}

// Nothing is changed without need, because the copy belongs to its parent's owner where the default ACL says so.
Status CopyPermissions(FileSystem& fs, const std::string& original, const std::string& copy, std::optional<uint16_t> mode = {}) {
  TUSK_ASSIGN(AclStatus wanted, fs.GetAcl(original));
  wanted.mode = mode.value_or(wanted.mode);
  TUSK_ASSIGN(const AclStatus found, fs.GetAcl(copy));
  if (wanted.mode == found.mode && wanted.entries == found.entries) return OkStatus();
  // Replacing the list alone would keep default entries if the original has none.
  if (!found.entries.empty()) TUSK_TRY(fs.ChangeAcl(copy, AclChange::kRemoveAll, {}));
  TUSK_TRY(fs.ChangeAcl(copy, AclChange::kReplace, WholeAcl(wanted.mode, wanted.entries)));
  return fs.SetPermission(copy, wanted.mode);
}

}  // namespace

Status CopyDirectoryAttributes(FileSystem& fs, const std::string& original, const std::string& copy) {
  TUSK_ASSIGN(const FileStatus wanted, fs.Stat(original));
  TUSK_ASSIGN(const FileStatus found, fs.Stat(copy));
  TUSK_TRY(CopyStoragePolicy(fs, wanted, found));
  TUSK_TRY(CopyErasurePolicy(fs, wanted, found));
  TUSK_TRY(CopyGroup(fs, wanted, found));
  return CopyPermissions(fs, original, copy);
}

Status CopyFilePermissions(FileSystem& fs, const FileStatus& original, const FileStatus& copy, std::optional<uint16_t> mode) {
  if (original.group == copy.group && mode.value_or(original.mode) == copy.mode && !original.has_acl && !copy.has_acl)
    return OkStatus();
  TUSK_TRY(CopyGroup(fs, original, copy));
  return CopyPermissions(fs, original.path, copy.path, mode);
}

}  // namespace tusk::dfs
