#include "dfs/namenode/ops/keep_record.h"

#include <algorithm>
#include <string>

#include "common/base/try.h"
#include "dfs/namenode/namespace/xattrs.h"
#include "dfs/protocol/object_record.h"

namespace tusk::dfs::namenode {

Result<bool> MayLogKeptRecord(const Core& core, InodeId file) {
  const std::optional<Inode> inode = FindInode(core.state->view(), file);
  if (!inode || !inode->has_xattrs) return false;
  TUSK_ASSIGN(const uint16_t level, core.peer_levels.CommonLevel(core.replication.addresses(), core.replication.own_address()));
  return level >= kKeptRecordLevel;
}

void KeepObjectRecord(Transaction& tx, OpenFile& file, Generation generation) {
  Xattrs xattrs = FindXattrs(tx, file.id, file.inode);
  const auto stored = std::ranges::find(xattrs, kObjectRecordXattr, &Xattr::name);
  if (stored == xattrs.end()) return;
  const ObjectRecord record = ObjectRecord::Of(stored->value);
  if (record.version != FileVersion(file.inode.length, {file.last->id, file.last->generation})) return;
  const std::string kept = std::string(record.fields) + FileVersion(file.inode.length, {file.last->id, generation});
  // Only a forged record can grow beyond the limit.
  if (SetXattr(xattrs, {stored->name, kept}, XattrWrite::kReplace).ok()) PutXattrs(tx, file.id, file.inode, xattrs);
}

}  // namespace tusk::dfs::namenode
