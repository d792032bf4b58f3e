// What each log entry does to the namespace. One function per kind of entry, each in the file of its operation.
//
// Deterministic: the result depends on the transaction's state and the entry, on nothing else. A status that is not ok drops the
// transaction's changes. Thread: namespace loop.
#pragma once

#include <span>
#include <string_view>

#include "dfs/namenode/edits/edit.capnp.h"
#include "dfs/namenode/namespace/permission.h"
#include "dfs/namenode/namespace/tree.h"
#include "dfs/protocol/acl.h"
#include "dfs/protocol/xattr.h"

namespace tusk::dfs::namenode {

struct EditContext {
  ClientId client;
  Identity who;
  int64_t time_ms = 0;
  std::string_view host;  // of the client
};

using EditKind = edit::Edit::Which;

// An entry of this kind. Naming it declares what it does, so that each kind of edit.capnp must have a function:
//   Status Apply(Transaction& tx, const EditContext& context, EditOf<EditKind::MKDIRS> entry, Answer& answer);
template <EditKind kind>
struct EditOf : edit::Edit::Reader {
  explicit EditOf(edit::Edit::Reader reader) : edit::Edit::Reader(reader) {}
  friend Status Apply(Transaction& tx, const EditContext& context, EditOf entry, Answer& answer);
};

Status ApplyEdit(Transaction& tx, const EditContext& context, edit::Edit::Reader edit, Answer& answer);

// What the entry names by its number too (0: it does not) must be what the path leads to, without a symlink. kAborted.
Status CheckNamed(const Walk& walk, std::string_view path, uint64_t inode);

struct Renaming {  // as edit::Rename
  std::string_view from, to;
  bool overwrite = false, exact = false;
  uint64_t inode = 0;
};
Status ApplyRename(Transaction& tx, const EditContext& context, const Renaming& renaming);
struct NewDirectory {  // as edit::Mkdirs
  std::string_view path;
  bool with_parents = false;
  uint16_t mode = 0, unmasked = 0;
};
Status ApplyMkdirs(Transaction& tx, const EditContext& context, const NewDirectory& directory);
struct Deletion {  // as edit::Delete
  std::string_view path, trash{};
  bool recursive = false;
  uint64_t inode = 0;
};
struct Deleted {
  bool existed = false;
  InodeId in_trash{};
};
Result<Deleted> ApplyDelete(Transaction& tx, const EditContext& context, const Deletion& deletion);
Status ApplyConcat(Transaction& tx, const EditContext& context, std::string_view path, std::span<const std::string_view> parts);
// These change one inode, after checking the caller's rights. `how` is as in edit::SetXattr, and an empty name stays as it is.
Status ApplyAcl(Transaction& tx, const Identity& who, std::string_view path, AclChange change, const AclEntries& entries);
Status ApplyXattr(Transaction& tx, const Identity& who, std::string_view path, Xattr xattr, uint8_t how);
Status ApplyMode(Transaction& tx, const Identity& who, std::string_view path, uint16_t mode);
Status ApplyOwner(Transaction& tx, const Identity& who, std::string_view path, std::string_view owner, std::string_view group);
// Whether this inode can have the erasure coding policy of this name. kNotADirectory, kInvalidArgument.
Status CheckErasurePolicy(std::string_view path, const Inode& inode, std::string_view name);
// The tree at the path, as part of its deletion. kFailedPrecondition: it cannot lie there.
Status MoveToTrash(Transaction& tx, const EditContext& context, std::string_view path, InodeId doomed, std::string_view trash);
// kFailedPrecondition, in HDFS's words: the directory has no snapshots; there are some in this tree, which nobody deletes with
// it.
Status NotSnapshottable(std::string_view path);
Status CheckHasNoSnapshots(const Transaction& tx, InodeId tree, std::string_view path);

// Shared by the operations on a file that is being written (open_file.cc).
struct OpenFile {
  InodeId id;
  Inode inode;
  std::optional<BlockRecord> last;   // of its blocks
  std::optional<ClientId> holder{};  // of its lease, where it was looked up
};
// kNotFound: deleted; kLeaseConflict: not this client's, or closed.
Result<OpenFile> FindOpenFile(const View& view, InodeId id, const ClientId& client);
bool IsBeingTruncated(const View& view, InodeId file);
// The last block, which must be under construction and be this one, with the generation now valid. kFailedPrecondition.
Status CheckLastBlock(const View& view, const OpenFile& file, const Block& block);
// The next block of the file, its index-th, is under construction on these nodes; the answer tells it. The caller counts it in
// the inode.
void AllocateBlock(Transaction& tx, InodeId file, const Inode& inode, uint32_t index, capnp::List<uint64_t>::Reader nodes,
                   Answer& answer);
// Ends the construction of the last block: it has this length from now on.
void FinishLastBlock(Transaction& tx, OpenFile& file, const Block& block);
// The file ends before its last block, which is no more.
void DropLastBlock(Transaction& tx, OpenFile& file);
// The last block, finished until now, is under construction again: these nodes go on with it under a new generation, which
// becomes the valid one by updatePipeline or commitRecovery.
void ReopenLastBlock(Transaction& tx, OpenFile& file, capnp::List<uint64_t>::Reader nodes);
void CloseFile(Transaction& tx, const EditContext& context, OpenFile& file);
// A closed file, with its last block. kNotFound, kPermissionDenied, kIsADirectory, kLeaseConflict (names the holder).
Result<OpenFile> FindClosedFile(const View& view, const Identity& who, std::string_view path, Wanted wanted,
                                std::string_view what);
// "alice at 10.0.0.7 (client 12ab-34cd)"
std::string HolderName(const Lease& lease);
// The error for a file that has this lease.
Status LeaseConflict(const Lease& lease, std::string message);

inline Block FromEdit(edit::Block::Reader block) {
  return {BlockId(block.getId()), Generation(block.getGeneration()), block.getLength()};
}
inline std::string_view BytesOf(capnp::Data::Reader data) { return {reinterpret_cast<const char*>(data.begin()), data.size()}; }
inline capnp::Data::Reader DataOf(std::string_view bytes) {
  return {reinterpret_cast<const kj::byte*>(bytes.data()), bytes.size()};
}

}  // namespace tusk::dfs::namenode
