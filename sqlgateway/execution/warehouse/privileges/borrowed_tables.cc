#include "sqlgateway/execution/warehouse/privileges/borrowed_tables.h"

#include <utility>

#include "common/base/try.h"
#include "dfs/client/atomic_change.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/storage/catalog/stored_privileges.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::warehouse {
namespace {

constexpr uint8_t kMayWrite = 2;

Result<bool> MayWriteDirectory(dfs::FileSystem& files, const std::string& folder) {
  const Status status = files.CheckAccess(folder, kMayWrite);
  if (status.code() == Code::kPermissionDenied) return false;
  TUSK_TRY(status);
  return true;
}

// Returns the path without symlinks. Only the warehouse itself may lie behind one, because the operator has chosen that.
Result<std::string> PathWithoutLinks(dfs::FileSystem& files, const std::string& warehouse, const std::string& path,
                                     dfs::InodeId inode) {
  TUSK_ASSIGN(std::string real, dfs::LocateInode(files, inode));
  if (real == path) return real;
  if (path.starts_with(warehouse + "/")) {
    TUSK_ASSIGN(const dfs::FileStatus top, files.Stat(warehouse));
    TUSK_ASSIGN(const std::string real_top, dfs::LocateInode(files, top.inode));
    if (real == real_top + path.substr(warehouse.size())) return real;
  }
  return Refuse(sqlstate::kNoPermission, "only its owner can change " + path + ", because that path leads through a symlink",
                "Define the table with the location " + real + ".");
}

// The owner's rights are used by path, so the user must not be able to put something else there.
Status CheckUserCannotMove(dfs::FileSystem& files, const std::string& user, const std::string& path) {
  constexpr uint16_t kSticky = 01000, kWrittenByOthers = 022;
  for (std::string folder = path; folder != "/";) {
    folder = std::string(dfs::PathParent(folder));
    TUSK_ASSIGN(const dfs::FileStatus status, files.StatLink(folder));
    bool may_move = status.owner == user || !status.is_directory;
    if (!may_move && (status.mode & kSticky) == 0 && (status.mode & kWrittenByOthers) != 0) {
      TUSK_ASSIGN(may_move, MayWriteDirectory(files, folder));
    }
    if (!may_move) continue;
    return Refuse(sqlstate::kNoPermission,
                  user + " cannot change " + path + " as a grantee while " + user + " can rename what is in " + folder,
                  "The table's owner can move it out of that directory, or give you write access with tusk dfs -setfacl.");
  }
  return OkStatus();
}

}  // namespace

Result<std::string> FindLender(dfs::FileSystem& files, const std::string& user, const FilesOfUser& files_of,
                               const std::string& warehouse, const Securable& object, catalog::Privileges wanted) {
  if (object.owner == user) return std::string();
  const Result<bool> writes = MayWriteDirectory(files, object.path);
  // The directory of a new table may not exist yet.
  if (writes.status().code() == Code::kNotFound) return std::string();
  TUSK_TRY(writes.status());
  if (*writes) return std::string();
  TUSK_ASSIGN(const dfs::FileStatus directory, files.Stat(object.path));
  if (directory.owner == user) return std::string();
  const auto owners = files_of(directory.owner);
  if (owners.status().code() == Code::kPermissionDenied) {
    return Refuse(sqlstate::kNoPermission, FromStatus(PermissionDenied(object)).message,
                  "This program writes files itself, which a grantee cannot. Add the rows with SQL, or run it as the owner.");
  }
  TUSK_TRY(owners.status());
  TUSK_ASSIGN(const std::string path, PathWithoutLinks(files, warehouse, object.path, directory.inode));
  TUSK_ASSIGN(const catalog::AccessList list, catalog::ReadAccessList(**owners, path, object.type));
  // Write access that the ACL gives to others stands for privileges too, but only a GRANT lends the owner's rights.
  const bool is_granted = list.owner == directory.owner && list.keeps_owner && (catalog::PrivilegesOf(list, user) & wanted) != 0;
  if (!is_granted) return PermissionDenied(object);
  TUSK_TRY(CheckUserCannotMove(files, user, path));
  return list.owner;
}

Status RequireWriteAccess(dfs::FileSystem& files, const std::string& folder, const std::string& remedy) {
  const Result<bool> writes = MayWriteDirectory(files, folder);
  if (writes.status().code() == Code::kNotFound || (writes.ok() && *writes)) return OkStatus();
  TUSK_TRY(writes.status());
  return Refuse(sqlstate::kNoPermission,
                "permission denied: this statement needs write access to " + folder + ", which no GRANT gives", remedy);
}

BorrowedTables::BorrowedTables(engine::Engine& engine, catalog::Catalog& catalog, Transaction& transaction, FilesOfUser files_of)
    : engine_(engine), catalog_(catalog), transaction_(transaction), files_of_(std::move(files_of)) {
  catalog_.UseBorrowedFiles([this](const std::string& folder) { return FilesOf(folder); });
}

BorrowedTables::~BorrowedTables() { catalog_.UseBorrowedFiles(nullptr); }

Status BorrowedTables::Borrow(const Securable& table, const std::string& user, catalog::Privileges wanted) {
  TUSK_ASSIGN(const std::string owner, FindLender(catalog_.files(), user, files_of_, catalog_.warehouse(), table, wanted));
  if (owner.empty()) {
    transaction_.lenders().erase(table.path);
  } else {
    transaction_.lenders()[table.path] = owner;
  }
  return OkStatus();
}

Result<std::shared_ptr<dfs::FileSystem>> BorrowedTables::FilesOfSequence(const Securable& sequence, const std::string& user,
                                                                         catalog::Privileges wanted) {
  TUSK_ASSIGN(const std::string owner, FindLender(catalog_.files(), user, files_of_, catalog_.warehouse(), sequence, wanted));
  if (owner.empty()) return catalog_.shared_files();
  return files_of_(owner);
}

std::shared_ptr<dfs::FileSystem> BorrowedTables::FilesOf(const std::string& folder) const {
  const auto lender = transaction_.lenders().find(folder);
  if (lender == transaction_.lenders().end()) return nullptr;
  // If this fails, the user's own rights are tried, and refused.
  auto files = files_of_(lender->second);
  return files.ok() ? std::move(*files) : nullptr;
}

std::string BorrowedTables::SourceOf(const std::string& folder, std::string_view otherwise) {
  if (const auto loan = loans_.find(folder); loan != loans_.end()) return *loan->second;
  std::shared_ptr<dfs::FileSystem> files = FilesOf(folder);
  return files ? *(loans_[folder] = engine_.LendTable(std::move(files), folder)) : std::string(otherwise);
}

}  // namespace tusk::sql::warehouse
