// restore_inodes: directories, symlinks and empty files of a backup. They can keep their numbers, by which streams, views and
// flows know what they have read.
#include <algorithm>
#include <utility>

#include "dfs/namenode/namespace/user_quota.h"
#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::namenode {
namespace {

constexpr uint32_t kMaxRestoredPerEntry = 1000;
constexpr uint64_t kMaxRestoredInode = uint64_t{1} << (SnapshotTable::kInodeBits - 1);

Status CheckNumberIsFree(const Transaction& tx, uint64_t number, std::string_view path) {
  // A snapshot takes every lower number than its own for one that it has.
  const bool is_free = tx.snapshots.all().empty() && number < tx.meta.next_inode && !tx.Look(InodeKey(InodeId(number)));
  if (is_free) return OkStatus();
  return FailedPrecondition("cannot restore " + std::string(path) + " as inode " + std::to_string(number) +
                            ": the number is in use, or there are snapshots; restore into an empty file system");
}

InodeId AddLike(Transaction& tx, Walk& walk, const Inode& wanted) {
  const Attributes attributes{wanted.owner, wanted.mode, wanted.modified_ms, wanted.mode};
  if (wanted.is_directory) {
    AddMissingDirectories(tx, walk, attributes);
    return walk.inode();
  }
  if (!wanted.symlink.empty()) return AddSymlink(tx, walk.inode(), walk.name(), attributes, wanted.symlink);
  Inode file;
  file.replication = wanted.replication;
  file.block_size = wanted.block_size;
  return AddFile(tx, walk.inode(), walk.name(), attributes, file);
}

Status RestoreInode(Transaction& tx, edit::RestoreInodes::Entry::Reader entry) {
  const std::string_view path = BytesOf(entry.getPath());
  const std::optional<Inode> wanted = DecodeInode(BytesOf(entry.getRecord()));
  const bool is_file = wanted && !wanted->is_directory && wanted->symlink.empty();
  if (!wanted || (is_file && (wanted->block_size == 0 || wanted->replication == 0 || wanted->replication > kMaxReplication)))
    return InvalidArgument("cannot restore " + std::string(path) + ": its attributes are not valid");
  TUSK_ASSIGN(Walk walk, WalkPath(tx, path, AtEnd::kLink));
  InodeId id = walk.inode();
  if (!walk.exists()) {
    if (!walk.parent_exists()) return NotFound("cannot restore " + std::string(path) + ": its directory does not exist");
    const uint64_t next = tx.meta.next_inode;
    if (entry.getInode() != 0) {
      TUSK_TRY(CheckNumberIsFree(tx, entry.getInode(), path));
      tx.meta.next_inode = entry.getInode();
    }
    id = AddLike(tx, walk, *wanted);
    tx.meta.next_inode = std::max(tx.meta.next_inode, next);
  }
  Inode inode = GetInode(tx, id);
  if (inode.owner != wanted->owner) ChangeOwner(tx, id, inode, wanted->owner);
  inode.group = wanted->group;
  inode.mode = wanted->mode;
  inode.modified_ms = wanted->modified_ms;
  inode.accessed_ms = wanted->accessed_ms;
  PutInode(tx, id, inode);
  return OkStatus();
}

Status FillRestoredInode(const Core& core, wire::RestoreInodesRequest::Entry::Reader from,
                         edit::RestoreInodes::Entry::Builder to) {
  TUSK_ASSIGN(const std::string path, NormalizePath(ToView(from.getPath())));
  TUSK_TRY(CheckNewPath(core, path));
  Inode inode;
  inode.is_directory = from.getIsDirectory();
  if (!inode.is_directory) inode.symlink = ToView(from.getSymlink());
  if (!inode.symlink.empty()) TUSK_TRY(CheckLinkTarget(inode.symlink));
  inode.owner = ToView(from.getOwner());
  inode.group = ToView(from.getGroup());
  TUSK_TRY(CheckOwnerName("an owner", inode.owner));
  TUSK_TRY(CheckOwnerName("a group", inode.group));
  inode.mode = from.getMode() & 07777;
  inode.modified_ms = from.getModifiedMs();
  inode.accessed_ms = from.getAccessedMs();
  inode.replication = from.getReplication();
  inode.block_size = from.getBlockSize();
  to.setPath(DataOf(path));
  to.setInode(from.getInode());
  to.setRecord(DataOf(Encode(inode)));
  return OkStatus();
}

}  // namespace

Status Apply(Transaction& tx, const EditContext& context, EditOf<EditKind::RESTORE_INODES> entry, Answer&) {
  const auto edit = entry.getRestoreInodes();
  TUSK_TRY(CheckSuperuser(context.who, "restore a backup"));
  if (edit.getNextInode() > kMaxRestoredInode) return InvalidArgument("the backup has higher inode numbers than there can be");
  tx.meta.next_inode = std::max(tx.meta.next_inode, edit.getNextInode());
  for (const auto restored : edit.getEntries()) TUSK_TRY(RestoreInode(tx, restored));
  return OkStatus();
}

Task<Status> Serve(Core& core, const CallContext&, Request<kRestoreInodes> request, Reply<kRestoreInodes>) {
  const auto entries = request.getEntries();
  if (entries.size() > kMaxRestoredPerEntry) co_return InvalidArgument("a request can restore at most 1000 files");
  TUSK_CO_TRY(co_await Mutate(core, request.getCaller(), [&](edit::Edit::Builder edit) -> Status {
    auto restore = edit.initRestoreInodes();
    restore.setNextInode(request.getNextInode());
    auto list = restore.initEntries(entries.size());
    for (unsigned i = 0; i < entries.size(); ++i) {
      if (Status filled = FillRestoredInode(core, entries[i], list[i]); !filled.ok()) return filled;
    }
    return OkStatus();
  }));
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode
