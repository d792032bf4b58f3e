// The cursor of the count of owners lies in the state, so that a replay or a restart goes on where the count was.
#include "dfs/namenode/namespace/user_quota.h"

#include <glog/logging.h>

#include <algorithm>
#include <map>

#include "common/base/try.h"
#include "dfs/namenode/namespace/quota.h"

namespace tusk::dfs::namenode {
namespace {

bool HasLimit(const QuotaRecord& quota) { return quota.names_limit != kNoQuota || quota.space_limit != kNoQuota; }

QuotaRecord DecodedUserQuota(std::string_view bytes) {
  const auto quota = DecodeQuota(bytes);
  CHECK(quota) << "a user's quota record of the applied state is broken; remove the NameNode's state folder: it is rebuilt";
  return *quota;
}

QuotaRecord WithMore(const View& view, std::string_view user, Usage more) {
  QuotaRecord quota = FindUserQuota(view, user).value_or(QuotaRecord{});
  quota.names += more.names;
  quota.space += more.space;
  return quota;
}

void PutUserQuota(Transaction& tx, std::string_view user, const QuotaRecord& quota) {
  const std::string key = UserQuotaKey(user);
  HasLimit(quota) || quota.names != 0 || quota.space != 0 ? tx.Put(key, Encode(quota)) : tx.Delete(key);
}

// If nobody has a limit any more, nobody is counted any more.
void ForgetUse(Transaction& tx) {
  bool limited = false;
  std::vector<std::string> keys;
  tx.Scan(kUserQuotaPrefix, {}, [&](std::string_view key, std::string_view value) {
    keys.emplace_back(key);
    limited = HasLimit(DecodedUserQuota(value));
    return !limited;
  });
  if (limited) return;
  for (const std::string& key : keys) tx.Delete(key);
  tx.meta.owners_counted = 0;
}

}  // namespace

Usage OwnUsage(const View& view, InodeId id, const Inode& inode) {
  if (inode.is_directory) return {1, 0};
  if (inode.parent != InodeId()) return CountTree(view, id, inode);
  Usage usage{1, 0};  // deleted, and perhaps reclaimed in part: its length is what it was
  for (const BlockRecord& block : FileBlocks(view, id)) usage.space += SpaceOf(inode, block);
  return usage;
}

void ChargeOwner(Transaction& tx, InodeId id, const Inode& inode, Usage more) {
  if (id.value() >= tx.meta.owners_counted) return;
  auto& charges = tx.owner_charges;
  const auto same =
      std::find_if(charges.begin(), charges.end(), [&](const OwnerCharge& charge) { return charge.owner == inode.owner; });
  if (same == charges.end()) {
    charges.push_back({inode.owner, more});
  } else {
    same->more += more;
  }
}

void ChangeOwner(Transaction& tx, InodeId id, Inode& inode, std::string_view owner) {
  const Usage usage = id.value() < tx.meta.owners_counted ? OwnUsage(tx, id, inode) : Usage{};
  ChargeOwner(tx, id, inode, -usage);
  inode.owner = owner;
  ChargeOwner(tx, id, inode, usage);
}

Status SettleOwners(Transaction& tx) {
  for (const OwnerCharge& charge : tx.owner_charges) {
    const QuotaRecord quota = WithMore(tx, charge.owner, charge.more);
    TUSK_TRY(CheckLimits(quota, charge.more, [&] { return "user " + charge.owner; }));
    PutUserQuota(tx, charge.owner, quota);
  }
  return OkStatus();
}

std::optional<QuotaRecord> FindUserQuota(const View& view, std::string_view user) {
  const auto bytes = view.Look(UserQuotaKey(user));
  return bytes ? std::optional<QuotaRecord>(DecodedUserQuota(*bytes)) : std::nullopt;
}

void SetUserQuota(Transaction& tx, std::string_view user, int64_t names, int64_t space) {
  QuotaRecord quota = WithMore(tx, user, {});
  quota.names_limit = names;
  quota.space_limit = space;
  PutUserQuota(tx, user, quota);
  if (!HasLimit(quota)) return ForgetUse(tx);
  if (tx.meta.owners_counted == 0) tx.meta.owners_counted = kRootInode.value();
}

void CountOwners(Transaction& tx, uint64_t up_to) {
  if (tx.meta.owners_counted == 0) return;  // the quotas have gone meanwhile
  const uint64_t end = std::min(up_to, tx.meta.next_inode);
  std::map<std::string, Usage> found;
  for (uint64_t id = tx.meta.owners_counted; id < end; ++id) {
    if (const auto inode = FindInode(tx, InodeId(id))) found[inode->owner] += OwnUsage(tx, InodeId(id), *inode);
  }
  for (const auto& [owner, usage] : found) PutUserQuota(tx, owner, WithMore(tx, owner, usage));
  if (end > tx.meta.owners_counted) tx.meta.owners_counted = end;
  if (tx.meta.owners_counted >= tx.meta.next_inode) tx.meta.owners_counted = kAllOwnersCounted;
}

}  // namespace tusk::dfs::namenode
