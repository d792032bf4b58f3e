#include "sqlgateway/worker/rights.h"

#include "common/base/try.h"
#include "sqlgateway/catalog/catalog.h"
#include "sqlgateway/worker/column_grants.h"

namespace tusk::sql::worker {
namespace {

using RightsKind = RightsChange::Kind;

constexpr uint8_t kMayWrite = 2, kAll = 7;

// What the user's own entry gives, or everybody's.
Result<uint8_t> AccessNow(dfs::FileSystem& files, const std::string& path, const std::string& user) {
  TUSK_ASSIGN(const dfs::AclStatus acl, files.GetAcl(path));
  if (user == kEverybody) return static_cast<uint8_t>(acl.mode & kAll);
  for (const dfs::AclEntry& entry : acl.entries) {
    if (entry.scope == dfs::AclScope::kAccess && entry.type == dfs::AclType::kUser && entry.name == user) return entry.permission;
  }
  return uint8_t{0};
}

// `access`: what the user has then.
Status ChangeOne(dfs::FileSystem& files, const dfs::FileStatus& status, const RightsChange& change, uint8_t access) {
  const std::string& path = status.path;
  if (change.kind == RightsKind::kOwner) return files.SetOwner(path, change.user, "");
  const bool everybody = change.user == kEverybody;
  dfs::AclEntries entries{
      {dfs::AclScope::kAccess, everybody ? dfs::AclType::kOther : dfs::AclType::kUser, everybody ? "" : change.user, access}};
  if (status.is_directory) {  // what comes into the folder later
    entries.push_back(entries[0]);
    entries[1].scope = dfs::AclScope::kDefault;
  }
  // Everybody's entry stays, without rights.
  return files.ChangeAcl(path, access == 0 && !everybody ? dfs::AclChange::kRemoveEntries : dfs::AclChange::kModify, entries);
}

Status ChangeAllIn(dfs::FileSystem& files, const std::string& folder, const RightsChange& change, uint8_t access) {
  TUSK_ASSIGN(const auto entries, files.List(folder));
  for (const dfs::FileStatus& entry : entries) {
    Status changed = ChangeOne(files, entry, change, access);
    if (changed.ok() && entry.is_directory) changed = ChangeAllIn(files, entry.path, change, access);
    if (changed.code() != Code::kNotFound) TUSK_TRY(changed);  // files of commits and row logs come and go
  }
  return OkStatus();
}

}  // namespace

Status ChangeRights(dfs::FileSystem& files, const std::string& path, const RightsChange& change) {
  TUSK_ASSIGN(const dfs::FileStatus status, files.Stat(path));
  uint8_t access = 0;
  if (change.kind != RightsKind::kOwner) {
    TUSK_ASSIGN(const uint8_t had, AccessNow(files, path, change.user));
    access = static_cast<uint8_t>(change.kind == RightsKind::kGrant ? had | change.access : had & ~change.access);
  }
  if (!status.is_directory) {
    // A definition is its owner's words, and others read with the owner's rights what it names: only the owner writes it.
    access &= static_cast<uint8_t>(~kMayWrite);
    if (change.kind == RightsKind::kOwner)
      TUSK_TRY(files.SetXattr(path, {std::string(catalog::kAuthor), change.user}, dfs::XattrWrite::kAny));
  }
  TUSK_TRY(ChangeOne(files, status, change, access));
  return status.is_directory && !change.name.empty() ? ChangeAllIn(files, path, change, access) : OkStatus();
}

Status CheckMayChange(dfs::FileSystem& files, const std::string& path, const RightsChange& change) {
  // To say what is so already changes nothing, and is refused to whom a change would be.
  TUSK_ASSIGN(const dfs::FileStatus status, files.Stat(path));
  return change.kind == RightsKind::kOwner ? files.SetOwner(path, status.owner, "") : files.SetPermission(path, status.mode);
}

}  // namespace tusk::sql::worker
