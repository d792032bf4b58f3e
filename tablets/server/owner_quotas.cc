#include "tablets/server/owner_quotas.h"

#include <algorithm>

#include "common/base/try.h"
#include "tablets/store/write_refusal.h"

namespace tusk::tablets {
namespace {

Status ChargeTable(const ServerContext& context, const std::string& table, const dfs::UserQuota& quota) {
  TUSK_ASSIGN(const std::vector<dfs::FileStatus> files, context.dfs().List(context.directories.Table(table)));
  for (const dfs::FileStatus& file : files) {
    if (file.under_construction || file.owner == quota.user) continue;
    if (const Status given = context.dfs().SetOwner(file.path, quota.user, ""); given.code() != Code::kNotFound) TUSK_TRY(given);
  }
  const auto is_used_up = [](int64_t used, int64_t limit) { return limit != dfs::kNoQuota && used >= limit; };
  if (!is_used_up(quota.space, quota.space_quota) && !is_used_up(quota.names, quota.names_quota)) return OkStatus();
  return {Code::kQuotaExceeded, "the quota of user " + quota.user + " is used up; see `tusk dfsadmin -userQuotas`"};
}

}  // namespace

Result<std::map<std::string, Status>> ChargeOwners(const ServerContext& context, const std::set<std::string>& tables) {
  std::map<std::string, std::vector<std::string>> by_owner;
  for (const std::string& id : tables) {
    const std::shared_ptr<const Table> table = context.follower.view()->TableById(id);
    if (table != nullptr && !table->record().owner().empty()) by_owner[table->record().owner()].push_back(id);
  }
  std::map<std::string, Status> refusals;
  if (by_owner.empty()) return refusals;
  TUSK_ASSIGN(const dfs::UserQuotas quotas, context.dfs().ListUserQuotas());
  for (const dfs::UserQuota& quota : quotas.users) {
    if (quota.space_quota == dfs::kNoQuota && quota.names_quota == dfs::kNoQuota) continue;
    for (const std::string& table : by_owner[quota.user]) {
      const Status charged = ChargeTable(context, table, quota);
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
