#include "sqlgateway/execution/warehouse/privileges/views_of_others.h"

#include <algorithm>

#include "common/base/try.h"
#include "sqlgateway/storage/catalog/stored_privileges.h"

namespace tusk::sql::warehouse {

Result<bool> NeedsGateway(NameResolver& names, const catalog::Relation& view) {
  constexpr uint16_t kSticky = 01000;
  constexpr uint8_t kWriteAndEnter = 3;
  if (!view.Is(catalog::Definition::Kind::kView) || view.owner == names.user()) return false;
  dfs::FileSystem& own = names.catalog().files();
  const std::shared_ptr<dfs::FileSystem> gateway = names.FilesToSearchWith();
  TUSK_ASSIGN(const bool is_user_superuser, catalog::IsSuperuser(own));
  TUSK_ASSIGN(const bool is_gateway_superuser, catalog::IsSuperuser(*gateway));
  if (is_user_superuser || !is_gateway_superuser) return false;
  const std::string folder = names.catalog().FolderOf(view.schema);
  TUSK_ASSIGN(const dfs::FileStatus schema, gateway->StatLink(folder));
  if (!schema.is_directory || !schema.symlink.empty() || schema.owner == names.user()) return false;
  return (schema.mode & kSticky) != 0 || own.CheckAccess(folder, kWriteAndEnter).code() == Code::kPermissionDenied;
}

bool IsFoundDependent(const Transaction& transaction, uint32_t oid) {
  return std::ranges::any_of(transaction.reads().dependents, [oid](const auto& search) { return search.second.contains(oid); });
}

}  // namespace tusk::sql::warehouse
