#include "tablets/server/owner_quotas.h"

#include <algorithm>

#include "common/base/login_name.h"
#include "common/base/try.h"
#include "tablets/store/write_refusal.h"

namespace tusk::tablets {
namespace {

Status ChargeTable(const ServerContext& context, const Table& table, const dfs::UserQuota& quota) {
  const std::string directory = context.directories.Table(table.id());
  TUSK_ASSIGN(const std::vector<dfs::FileStatus> files, context.dfs().List(directory));
  for (const dfs::FileStatus& file : files) {
    if (file.under_construction || file.owner == quota.user) continue;
    // The files of a dropped table stay with the user to whom `tusk owned` has given them.
    if (table.record().dropped_us() != 0 && file.owner != LoginName()) continue;
    if (const Status given = context.dfs().SetOwner(file.path, quota.user, ""); given.code() != Code::kNotFound) TUSK_TRY(given);
  }
  const auto is_used_up = [](int64_t used, int64_t limit) { return limit != dfs::kNoQuota && used >= limit; };
  if (!is_used_up(quota.space, quota.space_quota) && !is_used_up(quota.names, quota.names_quota)) return OkStatus();
  return {Code::kQuotaExceeded, "the quota of user " + quota.user + " is used up; see `tusk dfsadmin -userQuotas`"};
}

}  // namespace

Result<std::map<std::string, Status>> ChargeOwners(const ServerContext& context, const std::set<std::string>& tables) {
  const std::shared_ptr<const CatalogView> view = context.follower.view();
  std::map<std::string, std::vector<std::shared_ptr<const Table>>> by_owner;
  for (const std::string& id : tables) {
    const std::shared_ptr<const Table> table = view->TableById(id);
    if (table != nullptr && !table->record().owner().empty()) by_owner.try_emplace(table->record().owner());
  }
  // The DFS refuses to charge a file that exceeds the quota. Such a file must also stop the owner's tables on other servers.
  for (const auto& [id, table] : view->tables()) {
    if (!table->record().is_deleted() && by_owner.contains(table->record().owner()))
      by_owner[table->record().owner()].push_back(table);
  }
  std::map<std::string, Status> refusals;
  if (by_owner.empty()) return refusals;
  TUSK_ASSIGN(const dfs::UserQuotas quotas, context.dfs().ListUserQuotas());
  for (const dfs::UserQuota& quota : quotas.users) {
    if (quota.space_quota == dfs::kNoQuota && quota.names_quota == dfs::kNoQuota) continue;
    for (const auto& table : by_owner[quota.user]) {
      const Status charged = ChargeTable(context, *table, quota);
      if (charged.code() == Code::kNotFound) continue;
      if (charged.code() != Code::kQuotaExceeded) TUSK_TRY(charged);
      if (!charged.ok())
        refusals[quota.user] = WriteRefusal("nothing was written, because the table's owner has no room", charged);
    }
  }
  return refusals;
}

bool AddsCells(const wire::TabletRequest& request) {
  const auto adds = [](const auto& mutation) {
    return mutation.has_set_cell() || mutation.has_add_to_cell() || mutation.has_merge_to_cell();
  };
  return request.has_load() || std::ranges::any_of(request.change().changes(), [&adds](const wire::RowChange& change) {
           return !change.rules().empty() || std::ranges::any_of(change.mutations(), adds) ||
                  std::ranges::any_of(change.false_mutations(), adds);
         });
}

}  // namespace tusk::tablets
