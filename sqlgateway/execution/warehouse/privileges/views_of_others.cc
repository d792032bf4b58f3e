#include "sqlgateway/execution/warehouse/privileges/views_of_others.h"

#include <algorithm>

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/names/indexed_dependencies.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/storage/catalog/stored_privileges.h"

namespace tusk::sql::warehouse {
namespace {

Result<bool> HasGatewayMoreRights(NameResolver& names) {
  TUSK_ASSIGN(const bool is_user_superuser, catalog::IsSuperuser(names.catalog().files()));
  TUSK_ASSIGN(const bool is_gateway_superuser, catalog::IsSuperuser(*names.FilesToSearchWith()));
  return is_gateway_superuser && !is_user_superuser;
}

Result<bool> IsPlainViewOfOther(NameResolver& names, const catalog::Relation& relation) {
  if (!relation.Is(catalog::Definition::Kind::kView) || relation.owner == names.user()) return false;
  return HasGatewayMoreRights(names);
}

}  // namespace

Result<bool> IsMaterializedViewOfOther(NameResolver& names, const catalog::Relation& relation) {
  // A definition can point at the directory of a third user.
  if (!relation.is_table() || relation.definition || relation.owner == names.user()) return false;
  TUSK_ASSIGN(const bool has_more_rights, HasGatewayMoreRights(names));
  if (!has_more_rights) return false;
  const SearchRights rights(names);
  const Result<tables::SnapshotPtr> table = names.catalog().Snapshot(relation.folder);
  if (IsReadFailure(table.status())) return table.status();
  return table.ok() && MaterializedViewOf((*table)->metadata).has_value();
}

Result<bool> NeedsGateway(NameResolver& names, const catalog::Relation& view) {
  constexpr uint16_t kSticky = 01000;
  constexpr uint8_t kWriteAndEnter = 3;
  TUSK_ASSIGN(const bool is_of_other, view.is_table() ? IsMaterializedViewOfOther(names, view) : IsPlainViewOfOther(names, view));
  if (!is_of_other) return false;
  dfs::FileSystem& own = names.catalog().files();
  const std::shared_ptr<dfs::FileSystem> gateway = names.FilesToSearchWith();
  const std::string folder = names.catalog().FolderOf(view.schema);
  TUSK_ASSIGN(const dfs::FileStatus schema, gateway->StatLink(folder));
  if (!schema.is_directory || !schema.symlink.empty() || schema.owner == names.user()) return false;
  return (schema.mode & kSticky) != 0 || own.CheckAccess(folder, kWriteAndEnter).code() == Code::kPermissionDenied;
}

bool IsFoundDependent(const Transaction& transaction, uint32_t oid) {
  return std::ranges::any_of(transaction.reads().dependents, [oid](const auto& search) { return search.second.contains(oid); });
}

}  // namespace tusk::sql::warehouse
