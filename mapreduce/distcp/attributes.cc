#include "mapreduce/distcp/attributes.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "dfs/client/copied_record.h"
#include "dfs/protocol/erasure_code.h"
#include "dfs/protocol/object_record.h"

namespace tusk::mr::distcp {
namespace {

Result<dfs::AclEntries> ExtendedAclOf(Store& store, const FileStatus& file) {
  if (!file.has_acl) return dfs::AclEntries();
  TUSK_ASSIGN(dfs::AclEntries entries, store.GetAcl(file.path));
  std::ranges::sort(entries);
  return entries;
}

Result<std::vector<dfs::Xattr>> MissingXattrs(std::vector<dfs::Xattr> wanted, Store& to, const FileStatus& target) {
  // These describe how HDFS stores a file, such as its encryption.
  std::erase_if(wanted, [](const dfs::Xattr& xattr) { return xattr.name.starts_with("raw."); });
  // Like a storage policy, this one depends on the cluster, and HDFS refuses the attribute.
  std::erase_if(wanted, [](const dfs::Xattr& xattr) { return xattr.name == dfs::kErasurePolicyAttribute; });
  if (wanted.empty()) return wanted;
  TUSK_ASSIGN(const std::vector<dfs::Xattr> present, to.GetXattrs(target.path));
  std::erase_if(wanted, [&](const dfs::Xattr& xattr) { return std::ranges::find(present, xattr) != present.end(); });
  return wanted;
}

// The record of a file ends with its version, which no copy shares.
Result<bool> LacksObjectRecord(Store& from, const FileStatus& source, const std::string& record, Store& to,
                               const std::string& path) {
  if (record.empty()) return false;
  TUSK_ASSIGN(std::vector<dfs::Xattr> xattrs, to.GetXattrs(path));
  const std::string present = dfs::ExtractObjectRecord(&xattrs);
  if (dfs::ObjectRecord::Of(present).fields != dfs::ObjectRecord::Of(record).fields) return true;
  if (source.is_directory || from.Dfs() == nullptr || to.Dfs() == nullptr) return false;
  TUSK_ASSIGN(const bool is_bound, dfs::HasBoundRecord(*to.Dfs(), path));
  if (is_bound) return false;
  return dfs::HasBoundRecord(*from.Dfs(), source.path);
}

// Tusk's WebHDFS binds the record itself, and HDFS only stores it.
Status GiveObjectRecord(Store& from, const FileStatus& source, const std::string& record, Store& to, const std::string& path,
                        const TargetBytes& bytes) {
  if (to.Dfs() == nullptr) return to.SetXattr(path, {std::string(dfs::kObjectRecordXattr), record});
  const auto is_exact_copy = [&]() -> Result<bool> {
    if (!bytes.are_just_written || from.Dfs() == nullptr) return false;
    return dfs::IsExactCopy(*from.Dfs(), source, record, *to.Dfs(), path);
  };
  return dfs::WriteCopiedRecord(*to.Dfs(), path, record, {is_exact_copy, bytes.meter});
}

}  // namespace

Result<std::string> SyncAttributes(Store& from, const FileStatus& source, Store& to, const std::string& path,
                                   const CopyOptions& options, const TargetBytes& bytes) {
  std::string different;
  if (options.preserved.empty() || !source.symlink.empty()) return different;
  TUSK_ASSIGN(const FileStatus target, source.is_directory ? to.Stat(path) : to.StatLink(path));
  // A change through a symlink would affect some other file.
  if (!target.symlink.empty()) return different;
  const auto sync = [&](const std::string& name, bool differs, const std::function<Status()>& change) {
    if (!differs) return OkStatus();
    different += (different.empty() ? "" : ", ") + name;
    return options.compare_only ? OkStatus() : change().WithContext("cannot preserve the " + name);
  };
  TUSK_ASSIGN(std::vector<dfs::Xattr> xattrs, from.GetXattrs(source.path));
  const std::string record = dfs::ExtractObjectRecord(&xattrs);
  TUSK_ASSIGN(const bool lacks_record, LacksObjectRecord(from, source, record, to, path));
  TUSK_TRY(sync("S3 metadata", lacks_record, [&] { return GiveObjectRecord(from, source, record, to, path, bytes); }));
  if (options.Preserves(Attribute::kXattrs)) {
    TUSK_ASSIGN(const std::vector<dfs::Xattr> missing, MissingXattrs(std::move(xattrs), to, target));
    for (const dfs::Xattr& xattr : missing)
      TUSK_TRY(sync("attribute " + xattr.name, true, [&] { return to.SetXattr(path, xattr); }));
  }
  if (!source.is_directory) {
    TUSK_TRY(sync("replication", options.Preserves(Attribute::kReplication) && source.replication != target.replication,
                  [&] { return to.SetReplication(path, source.replication); }));
    TUSK_TRY(sync("block size", options.Preserves(Attribute::kBlockSize) && source.block_size != target.block_size, OkStatus));
  }
  bool acl_was_removed = false;
  if (options.Preserves(Attribute::kAcl)) {
    TUSK_ASSIGN(const dfs::AclEntries wanted, ExtendedAclOf(from, source));
    TUSK_ASSIGN(const dfs::AclEntries present, ExtendedAclOf(to, target));
    const Status synced = sync("ACL", wanted != present, [&] {
      // Setting an ACL without default entries would keep those that there are.
      acl_was_removed = !present.empty();
      if (acl_was_removed) TUSK_TRY(to.RemoveAcl(path));
      return wanted.empty() ? OkStatus() : to.SetAcl(path, dfs::WholeAcl(source.mode, wanted));
    });
    TUSK_TRY(synced);
  }
  const bool has_permission = options.Preserves(Attribute::kPermission) || options.Preserves(Attribute::kAcl);
  TUSK_TRY(sync("permission", has_permission && (source.mode != target.mode || acl_was_removed),
                [&] { return to.SetPermission(path, source.mode); }));
  // Reading a file changes its access time, so that time is never compared.
  TUSK_TRY(sync("modification time", options.Preserves(Attribute::kTimes) && source.modified_ms != target.modified_ms,
                [&] { return to.SetTimes(path, source.modified_ms, source.accessed_ms); }));
  TUSK_TRY(sync("group", options.Preserves(Attribute::kGroup) && source.group != target.group,
                [&] { return to.SetOwner(path, "", source.group); }));
  TUSK_TRY(sync("owner", options.Preserves(Attribute::kUser) && source.owner != target.owner,
                [&] { return to.SetOwner(path, source.owner, ""); }));
  return different;
}

dfs::CreateOptions CreateOptionsFor(const FileStatus& source, const CopyOptions& options) {
  dfs::CreateOptions create;
  create.block_size = options.Preserves(Attribute::kBlockSize) ? source.block_size : options.block_size;
  create.replication = options.Preserves(Attribute::kReplication) ? source.replication : options.replication;
  create.bytes_follow = source.length > 0;
  create.durable = true;
  create.mode = {static_cast<uint16_t>(0666 & ~options.umask), 0666};
  if (options.Preserves(Attribute::kPermission) || options.Preserves(Attribute::kAcl)) create.mode = {0600, 0600};
  return create;
}

dfs::NewMode DirectoryModeFor(const FileStatus& source, const CopyOptions& options) {
  if (!options.Preserves(Attribute::kPermission)) return {static_cast<uint16_t>(0777 & ~options.umask), 0777};
  // With an ACL, the group's bits are its mask, and may allow more than the group has.
  const auto mode = static_cast<uint16_t>(source.has_acl ? 0700 : source.mode | 0700);
  return {mode, mode};
}

}  // namespace tusk::mr::distcp
