#include "sqlgateway/execution/warehouse/privileges/borrowed_tables.h"

#include <utility>

#include "common/base/try.h"
#include "dfs/client/anchor.h"
#include "sqlgateway/execution/warehouse/names/table_lookup.h"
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

Result<std::shared_ptr<dfs::FileSystem>> FilesOfLender(const FilesOfUser& files_of, const std::string& folder,
                                                       const Lender& lender) {
  TUSK_ASSIGN(auto files, files_of(lender.owner));
  return dfs::Anchored(std::move(files), {folder, lender.directory});
}

}  // namespace

Result<std::optional<Lender>> FindLender(dfs::FileSystem& files, const std::string& user, const FilesOfUser& files_of,
                                         const std::string& warehouse, const Securable& object, catalog::Privileges wanted) {
  const std::optional<Lender> nobody;
  if (object.owner == user) return nobody;
  const Result<bool> writes = MayWriteDirectory(files, object.path);
  // The directory of a new table may not exist yet.
  if (writes.status().code() == Code::kNotFound) return nobody;
  TUSK_TRY(writes.status());
  if (*writes) return nobody;
  TUSK_ASSIGN(const dfs::FileStatus directory, files.Stat(object.path));
  if (directory.owner == user) return nobody;
  const Lender lender{directory.owner, directory.inode};
  const auto owners = FilesOfLender(files_of, object.path, lender);
  if (owners.status().code() == Code::kPermissionDenied) {
    return Refuse(sqlstate::kNoPermission, FromStatus(PermissionDenied(object)).message,
                  "This program writes files itself, which a grantee cannot. Add the rows with SQL, or run it as the owner.");
  }
  TUSK_TRY(owners.status());
  TUSK_TRY(CheckPathHasNoLinks(files, warehouse, object.path, directory.inode, "only its owner can change"));
  TUSK_ASSIGN(const catalog::AccessList list, catalog::ReadAccessList(**owners, object.path, object.type));
  const auto held = static_cast<catalog::Privileges>(catalog::PrivilegesOf(list, user) & wanted);
  const bool holds = held != 0 && (held == wanted || object.type == catalog::ObjectType::kSequence);
  // Write access that the ACL gives to others stands for privileges too, but only a GRANT lends the owner's rights.
  const bool is_granted = list.owner == directory.owner && list.keeps_owner && holds;
  if (!is_granted) return PermissionDenied(object);
  return std::optional(lender);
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
  TUSK_ASSIGN(const auto lender, FindLender(catalog_.files(), user, files_of_, catalog_.warehouse(), table, wanted));
  if (lender) return BorrowFrom(*lender, table.path);
  transaction_.lenders().erase(table.path);
  return OkStatus();
}

Status BorrowedTables::BorrowFrom(const Lender& lender, const std::string& folder) {
  // What the transaction has changed at this path so far may have been allowed for another directory.
  const auto first = transaction_.lenders().find(folder);
  const bool is_same = first != transaction_.lenders().end() && first->second.directory == lender.directory;
  if (!is_same && transaction_.Find(folder) != nullptr)
    return ConcurrentUpdate("Somebody has replaced " + folder + ", or changed its permissions.");
  transaction_.lenders()[folder] = lender;
  return OkStatus();
}

Result<std::shared_ptr<dfs::FileSystem>> BorrowedTables::FilesOfSequence(const Securable& sequence, const std::string& user,
                                                                         catalog::Privileges wanted) {
  TUSK_ASSIGN(const auto lender, FindLender(catalog_.files(), user, files_of_, catalog_.warehouse(), sequence, wanted));
  if (!lender) return catalog_.shared_files();
  return FilesOfLender(files_of_, sequence.path, *lender);
}

std::shared_ptr<dfs::FileSystem> BorrowedTables::FilesOf(const std::string& folder) const {
  const auto lender = transaction_.lenders().find(folder);
  if (lender == transaction_.lenders().end()) return nullptr;
  // If this fails, the user's own rights are tried, and refused.
  auto files = FilesOfLender(files_of_, folder, lender->second);
  return files.ok() ? std::move(*files) : nullptr;
}

std::string BorrowedTables::SourceOf(const std::string& folder, std::string_view otherwise) {
  if (const auto loan = loans_.find(folder); loan != loans_.end()) return *loan->second;
  std::shared_ptr<dfs::FileSystem> files = FilesOf(folder);
  return files ? *(loans_[folder] = engine_.LendTable(std::move(files), folder)) : std::string(otherwise);
}

}  // namespace tusk::sql::warehouse
