// set_user_quota: limits for all that a user owns. The superuser's. And the count that the first of them begins.
#include <glog/logging.h>

#include "dfs/namenode/namespace/quota.h"
#include "dfs/namenode/namespace/user_quota.h"
#include "dfs/namenode/ops/operation.h"

namespace tusk::dfs::namenode {
namespace {

constexpr uint64_t kCountedPerEntry = 1000;  // inodes: some milliseconds of the loop

}  // namespace

Status Apply(Transaction& tx, const EditContext& context, EditOf<EditKind::SET_USER_QUOTA> entry, Answer&) {
  const auto edit = entry.getSetUserQuota();
  TUSK_TRY(CheckSuperuser(context.who, "set a quota"));
  const std::string_view user = BytesOf(edit.getUser());
  const QuotaRecord before = FindUserQuota(tx, user).value_or(QuotaRecord{});
  SetUserQuota(tx, user, NewLimit(edit.getNames(), before.names_limit), NewLimit(edit.getSpace(), before.space_limit));
  return OkStatus();
}

Status Apply(Transaction& tx, const EditContext&, EditOf<EditKind::COUNT_OWNERS> entry, Answer&) {
  CountOwners(tx, entry.getCountOwners().getUpTo());
  return OkStatus();
}

Task<Status> Serve(Core& core, const CallContext&, Request<kSetUserQuota> request, Reply<kSetUserQuota>) {
  const std::string_view user = ToView(request.getUser());
  if (user.empty()) co_return InvalidArgument("cannot set a quota: the user has no name");
  TUSK_CO_TRY(CheckOwnerName("an owner", user));
  TUSK_CO_TRY(CheckQuotaLimit(request.getNames(), "namespace quota"));
  TUSK_CO_TRY(CheckQuotaLimit(request.getSpace(), "space quota"));
  TUSK_CO_TRY(co_await Mutate(core, request.getCaller(), [&](edit::Edit::Builder edit) {
    auto set = edit.initSetUserQuota();
    set.setUser(DataOf(user));
    set.setNames(request.getNames());
    set.setSpace(request.getSpace());
    return OkStatus();
  }));
  co_return OkStatus();
}

Task<bool> CountSomeOwners(Core& core) {
  const Meta& meta = core.state->meta();
  const auto left = [&meta] { return meta.owners_counted != 0 && meta.owners_counted != kAllOwnersCounted; };
  if (!left() || !core.leads() || core.safe_mode.on()) co_return false;
  const auto answer = co_await ProposeOwn(
      core, [&](edit::Edit::Builder edit) { edit.initCountOwners().setUpTo(meta.owners_counted + kCountedPerEntry); });
  LOG_IF(WARNING, !answer.ok()) << "what users own is not counted now: " << answer.status();
  co_return answer.ok() && left();
}

}  // namespace tusk::dfs::namenode
