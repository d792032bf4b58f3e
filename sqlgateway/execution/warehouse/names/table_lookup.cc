#include "sqlgateway/execution/warehouse/names/table_lookup.h"

#include <cstdint>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/storage/catalog/stored_privileges.h"
#include "sqlgateway/storage/tables/log_names.h"

namespace tusk::sql::warehouse {

Result<std::optional<catalog::Relation>> LookUpRelation(std::shared_ptr<dfs::FileSystem> files, const std::string& path,
                                                        const std::string& schema, const std::string& name) {
  catalog::Catalog catalog(path, {});
  catalog.UseFiles(std::move(files));
  return catalog.Find(schema, name);
}

Status CheckMayInsert(dfs::FileSystem& files, const std::string& user, const std::string& folder) {
  constexpr uint8_t kWriteAndEnter = 3;
  TUSK_TRY(files.CheckAccess(tables::LogFolder(folder), kWriteAndEnter));
  TUSK_ASSIGN(const catalog::AccessList list, catalog::ReadAccessList(files, folder, catalog::ObjectType::kTable));
  TUSK_ASSIGN(const bool holds, catalog::HoldsAny(files, folder, list, user, catalog::privilege::kInsert));
  return holds ? OkStatus() : Status(Code::kPermissionDenied, "the table's owner has not granted INSERT");
}

}  // namespace tusk::sql::warehouse
