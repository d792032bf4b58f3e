// A deleted tree stays charged until it is reclaimed, because counting it first would hold the loop as long as removing it. A
// directory's first quota counts its tree within the entry, so that a create pays nothing while there are no quotas.
#include "dfs/namenode/namespace/quota.h"

#include <glog/logging.h>

#include <algorithm>

#include "common/base/try.h"
#include "common/base/units.h"
#include "dfs/namenode/namespace/user_quota.h"

namespace tusk::dfs::namenode {
namespace {

Usage UsageOfFile(const View& view, InodeId id, const Inode& file) {
  Usage usage{1, static_cast<int64_t>(file.length) * file.replication};
  if (!file.under_construction || file.block_count == 0) return usage;
  const auto last = FindBlock(view, id, file.block_count - 1);
  if (last && last->under_construction)
    usage.space += SpaceOf(file, *last) - static_cast<int64_t>(last->length) * file.replication;
  return usage;
}

// That what is left of a deleted tree is charged to, until it is reclaimed.
void AddQuotasOfGarbage(const View& view, InodeId root, QuotaChain& quotas) {
  const auto left = view.Find(GarbageKey(root));
  const auto garbage = left ? DecodeGarbage(*left) : std::nullopt;
  if (garbage) quotas.insert(quotas.end(), garbage->quotas.begin(), garbage->quotas.end());
}

std::string Bytes(uint64_t bytes) { return std::to_string(bytes) + " B = " + FormatBytes(bytes) + "B"; }

}  // namespace

QuotaChain QuotasOf(const Transaction& tx, InodeId directory) {
  return tx.meta.quotas == 0 ? QuotaChain() : QuotasOf(static_cast<const View&>(tx), directory);
}

QuotaChain QuotasOf(const View& view, InodeId directory) {
  QuotaChain quotas;
  for (InodeId id = directory; id != InodeId();) {
    const auto bytes = view.Look(InodeKey(id));
    if (!bytes) break;
    const bool has_quota = ReadHasQuota(*bytes);
    const auto place = ReadPlace(*bytes);
    CHECK(place) << "an inode record of the applied state is broken; remove the NameNode's state folder: it is rebuilt";
    const InodeId parent = place->parent;
    if (has_quota) {
      if (const auto quota = FindQuota(view, id)) quotas.push_back({id, quota->made});
    }
    // Deleted with all below it, but a writer may go on until it is reclaimed.
    if (parent == InodeId() && id != kRootInode) AddQuotasOfGarbage(view, id, quotas);
    id = parent;
  }
  return quotas;
}

void Charge(Transaction& tx, const QuotaChain& quotas, Usage more) {
  for (const QuotaRef& quota : quotas) {
    auto& charges = tx.charges;
    const auto same =
        std::find_if(charges.begin(), charges.end(), [&](const QuotaCharge& charge) { return charge.quota == quota; });
    if (same == charges.end()) {
      charges.push_back({quota, more});
    } else {
      same->more += more;
    }
  }
}

void Charge(Transaction& tx, InodeId id, const Inode& inode, Usage more) {
  if (tx.meta.quotas != 0) {
    QuotaChain quotas = QuotasOf(tx, inode.parent);
    // A file that was deleted while it was written is itself what is left of a tree.
    if (inode.parent == InodeId()) AddQuotasOfGarbage(tx, id, quotas);
    Charge(tx, quotas, more);
  }
  if (tx.meta.owners_counted != 0) ChargeOwner(tx, id, inode, more);
}

Status CheckLimits(const QuotaRecord& quota, Usage more, const std::function<std::string()>& whose) {
  if (more.names > 0 && quota.names_limit != kNoQuota && quota.names > quota.names_limit) {
    const std::string name = whose();
    return Status(Code::kQuotaExceeded,
                  "The NameSpace quota (directories and files) of " + std::string(name.starts_with('/') ? "directory " : "") +
                      name + " is exceeded: quota=" + std::to_string(quota.names_limit) +
                      " file count=" + std::to_string(quota.names) + "; delete files there, or have the quota raised");
  }
  if (more.space > 0 && quota.space_limit != kNoQuota && quota.space > quota.space_limit) {
    return Status(
        Code::kQuotaExceeded, Reason::kSpaceQuota,
        "The DiskSpace quota of " + whose() + " is exceeded: quota = " + Bytes(static_cast<uint64_t>(quota.space_limit)) +
            " but diskspace consumed = " + Bytes(static_cast<uint64_t>(quota.space)) +
            " (of a block that is written all of its size counts, times replicas); delete files there, or have the quota raised");
  }
  return OkStatus();
}

Status SettleQuotas(Transaction& tx) {
  for (const QuotaCharge& charge : tx.charges) {
    auto quota = FindQuota(tx, charge.quota.directory);
    if (!quota || quota->made != charge.quota.made) continue;  // it went with its directory, or is another one
    quota->names += charge.more.names;
    quota->space += charge.more.space;
    TUSK_TRY(CheckLimits(*quota, charge.more, [&] { return FullPath(tx, charge.quota.directory); }));
    tx.Put(QuotaKey(charge.quota.directory), Encode(*quota));
  }
  return OkStatus();
}

std::optional<QuotaRecord> FindQuota(const View& view, InodeId directory) {
  const auto bytes = view.Look(QuotaKey(directory));
  if (!bytes) return std::nullopt;
  auto quota = DecodeQuota(*bytes);
  CHECK(quota) << "a quota record of the applied state is broken; remove the NameNode's state folder: it is rebuilt";
  return quota;
}

void SetQuota(Transaction& tx, InodeId id, Inode& directory, int64_t names, int64_t space) {
  auto quota = FindQuota(tx, id);
  const bool had = quota.has_value();
  const bool has = names != kNoQuota || space != kNoQuota;
  if (had != has) {
    directory.has_quota = has;
    PutInode(tx, id, directory);
    tx.meta.quotas += has ? 1 : -1;
  }
  if (!has) return tx.Delete(QuotaKey(id));
  if (!had) {
    const Usage used = CountTree(tx, id, directory);
    quota = QuotaRecord{kNoQuota, kNoQuota, used.names, used.space, tx.meta.applied + 1};
  }
  quota->names_limit = names;
  quota->space_limit = space;
  tx.Put(QuotaKey(id), Encode(*quota));
}

int64_t SpaceOf(const Inode& file, const BlockRecord& block) {
  // dfs.block_size has no upper limit. No disk holds a block of this size, and a larger one could overflow the product.
  constexpr uint64_t kMaxReservedBytes = 1ull << 46;
  const uint64_t reserved = std::min(file.block_size, kMaxReservedBytes);
  const uint64_t bytes = block.under_construction ? std::max(reserved, block.length) : block.length;
  return static_cast<int64_t>(bytes) * file.replication;
}

Usage CountTree(const View& view, InodeId id, const Inode& inode) {
  if (!inode.is_directory) return UsageOfFile(view, id, inode);
  Usage usage{1, 0};
  std::vector<InodeId> directories;
  if (inode.children > 0) directories.push_back(id);
  while (!directories.empty()) {
    const InodeId directory = directories.back();
    directories.pop_back();
    view.Scan(DirentPrefix(directory), {}, [&](std::string_view, std::string_view value) {
      const auto dirent = DecodeDirent(value);
      CHECK(dirent) << "a directory entry of the applied state is broken; remove the NameNode's state folder: it is rebuilt";
      if (dirent->is_directory) {
        ++usage.names;
        const auto below = view.Look(InodeKey(dirent->inode));
        if (below && ReadCount(*below) > 0) directories.push_back(dirent->inode);
      } else {
        usage += UsageOfFile(view, dirent->inode, GetInode(view, dirent->inode));
      }
      return true;
    });
  }
  return usage;
}

}  // namespace tusk::dfs::namenode
