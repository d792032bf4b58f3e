#include "sqlgateway/storage/catalog/password_migration.h"

#include <tuple>
#include <utility>

#include "common/base/random.h"
#include "common/base/try.h"
#include "dfs/client/atomic_change.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/storage/catalog/catalog.h"
#include "sqlgateway/storage/catalog/catalog_versions.h"
#include "sqlgateway/storage/catalog/file_names.h"
#include "sqlgateway/storage/catalog/passwords.h"

namespace tusk::sql::catalog {
namespace {

constexpr uint64_t kMaxMigratedBytes = 16 << 20;

// The copy is signed only if the original is, so it gets no rights that the original lacks.
Status CopyAllAttributes(dfs::FileSystem& files, const std::string& from, const std::string& to) {
  TUSK_ASSIGN(const dfs::AclStatus acl, files.GetAcl(from));
  TUSK_ASSIGN(const std::vector<dfs::Xattr> attributes, files.GetXattrs(from, {}));
  for (const dfs::Xattr& attribute : attributes) TUSK_TRY(files.SetXattr(to, attribute, dfs::XattrWrite::kAny));
  TUSK_TRY(files.ChangeAcl(to, dfs::AclChange::kReplace, dfs::WholeAcl(acl.mode, acl.entries)));
  return files.SetOwner(to, acl.owner, acl.group);
}

// Returns whether the file had passwords.
Result<bool> MovePasswordsOf(dfs::FileSystem& files, const std::string& warehouse, const dfs::FileStatus& listed) {
  TUSK_ASSIGN(const std::string text, dfs::ReadWholeFile(files, listed.path, kMaxMigratedBytes));
  Result<Definition> definition = ParseDefinition(text);
  if (!definition.ok() || !HasPasswords(*definition)) return false;
  TUSK_ASSIGN(const CatalogVersions versions, CatalogVersions::Read(files, warehouse));
  TUSK_ASSIGN(const dfs::FileStatus file, files.StatLink(listed.path));
  TUSK_ASSIGN(std::vector<std::string> made, StorePasswords(files, warehouse, file.owner, &*definition));
  // It is named as the files of transactions are, so that VACUUM removes it after a crash.
  const std::string staged = dfs::JoinDfsPath(dfs::PathParent(listed.path), ".transaction-" + std::to_string(SecureRandom64()));
  made.push_back(staged);
  // The old file goes where only its owner can read it, in case the process dies before it is deleted.
  const std::string replaced = PasswordFolderOf(warehouse, *definition) + "/replaced";
  Status moved = dfs::WriteWholeFile(files, staged, ToJson(*definition),
                                     {.create_parents = false, .durable = true, .mode = dfs::NewMode{0600, 0600}});
  if (moved.ok()) moved = CopyAllAttributes(files, listed.path, staged);
  bool is_known_to_have_failed = !moved.ok();
  if (moved.ok()) {
    dfs::AtomicChange step{.conditions = {{.path = listed.path, .inode = listed.inode}},
                           .renames = {{listed.path, replaced}, {staged, listed.path}}};
    versions.RequireUnchanged(CatalogPart::kPrivileges, &step);
    versions.Advance(CatalogPart::kPrivileges, &step);
    moved = dfs::ChangeAtomically(files, step).status();
    is_known_to_have_failed = dfs::IsFailedCondition(moved);
  }
  if (is_known_to_have_failed) {
    for (const std::string& path : made) std::ignore = files.Delete(path, false, dfs::Trash::kSkip);
  }
  TUSK_TRY(moved);
  std::ignore = files.Delete(replaced, false, dfs::Trash::kSkip);
  return true;
}

// Returns the error if another run may get past it.
Status SkipIfLasting(const Status& status, const std::string& path, PasswordMigration* outcome) {
  if (status.code() == Code::kNotFound) return Aborted(path + " has been dropped or renamed meanwhile");
  if (status.code() != Code::kPermissionDenied && status.code() != Code::kCorruption) return status;
  outcome->skipped.push_back(status.WithContext(path));
  return OkStatus();
}

bool HasSqlName(const dfs::FileStatus& entry) { return IsFileOf("", NameOfFile(dfs::PathName(entry.path))); }

}  // namespace

Status MoveStoredPasswords(dfs::FileSystem& superuser, const std::string& warehouse, PasswordMigration* outcome) {
  TUSK_ASSIGN(const std::vector<dfs::FileStatus> schemas, superuser.List(warehouse));
  // One file that cannot be read must not leave the passwords of all later ones in place.
  Status failure;
  const auto note = [&](const Status& status, const std::string& path) {
    if (const Status passing = SkipIfLasting(status, path, outcome); !passing.ok()) failure = passing;
  };
  for (const dfs::FileStatus& schema : schemas) {
    if (!schema.is_directory || !HasSqlName(schema)) continue;
    const Result<std::vector<dfs::FileStatus>> entries = superuser.List(schema.path);
    note(entries.status(), schema.path);
    if (!entries.ok()) continue;
    for (const dfs::FileStatus& entry : *entries) {
      if (entry.is_directory || !entry.symlink.empty() || entry.length > kMaxMigratedBytes || !HasSqlName(entry)) continue;
      const Result<bool> moved = MovePasswordsOf(superuser, warehouse, entry);
      note(moved.status(), entry.path);
      if (moved.ok() && *moved) outcome->moved.push_back(entry.path);
    }
  }
  return failure;
}

}  // namespace tusk::sql::catalog
