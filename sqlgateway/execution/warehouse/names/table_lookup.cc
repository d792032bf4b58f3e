#include "sqlgateway/execution/warehouse/names/table_lookup.h"

#include <cstdint>
#include <utility>

#include "common/base/try.h"
#include "dfs/client/anchor.h"
#include "dfs/client/atomic_change.h"
#include "sqlgateway/execution/warehouse/privileges/borrowed_tables.h"
#include "sqlgateway/storage/catalog/stored_privileges.h"
#include "sqlgateway/storage/tables/log_names.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::warehouse {

Result<std::optional<catalog::Relation>> LookUpRelation(std::shared_ptr<dfs::FileSystem> files, const std::string& path,
                                                        const std::string& schema, const std::string& name) {
  catalog::Catalog catalog(path, {});
  catalog.UseFiles(std::move(files));
  return catalog.Find(schema, name);
}

Status CheckMayWrite(dfs::FileSystem& files, const std::string& user, const FilesOfUser& files_of, const std::string& path,
                     const catalog::Relation& table, catalog::Privileges needed) {
  constexpr uint8_t kWriteAndEnter = 3;
  const std::string not_granted =
      "permission denied, because the table's owner has not granted " + std::string(catalog::PrivilegeNames(needed).front());
  const Securable object{
      .schema = table.schema, .name = table.name, .path = table.folder, .owner = table.definition ? "" : table.owner};
  const Result<std::optional<Lender>> lender = FindLender(files, user, files_of, path, object, needed);
  if (const auto error = DecodeSqlError(lender.status().message()))
    return Status(Code::kPermissionDenied, error->hint.empty() ? not_granted : error->message + ". " + error->hint);
  if (!lender.ok() || lender->has_value()) return lender.status();
  TUSK_TRY(files.CheckAccess(tables::LogFolder(table.folder), kWriteAndEnter));
  TUSK_ASSIGN(const catalog::AccessList list, catalog::ReadAccessList(files, table.folder, catalog::ObjectType::kTable));
  TUSK_ASSIGN(const bool holds, catalog::HoldsAny(files, table.folder, list, user, needed));
  return holds ? OkStatus() : Status(Code::kPermissionDenied, not_granted);
}

Status CheckPathHasNoLinks(dfs::FileSystem& files, const std::string& warehouse, const std::string& path, dfs::InodeId inode,
                           const std::string& refusal) {
  TUSK_ASSIGN(const std::string real, dfs::LocateInode(files, inode));
  if (real == path) return OkStatus();
  if (path.starts_with(warehouse + "/")) {
    TUSK_ASSIGN(const dfs::FileStatus top, files.Stat(warehouse));
    TUSK_ASSIGN(const std::string real_top, dfs::LocateInode(files, top.inode));
    if (real == real_top + path.substr(warehouse.size())) return OkStatus();
  }
  return Refuse(sqlstate::kNoPermission, refusal + " " + path + ", because that path leads through a symlink",
                "Define the table with the location " + real + ".");
}

Result<TableOwner> FindTableOwner(dfs::FileSystem& files, const std::string& user, const FilesOfUser& files_of,
                                  const std::string& folder) {
  TUSK_ASSIGN(const dfs::FileStatus directory, files.Stat(folder));
  const auto anchored = [&](const std::string& name) -> Result<TableOwner> {
    TUSK_ASSIGN(auto unanchored, files_of(name));
    return TableOwner{name, dfs::Anchored(std::move(unanchored), {folder, directory.inode})};
  };
  TUSK_ASSIGN(TableOwner owner, anchored(directory.owner));
  if (owner.name == user) return owner;
  TUSK_ASSIGN(const dfs::FileStatus log, owner.files->StatLink(tables::LogFolder(folder)));
  if (log.owner == owner.name) return owner;
  if (log.owner == user) return anchored(user);
  return Status(Code::kPermissionDenied, "permission denied: " + folder + " belongs to " + owner.name + ", but its log to " +
                                             log.owner + "; give both to one user with tusk dfs -chown -R");
}

}  // namespace tusk::sql::warehouse
