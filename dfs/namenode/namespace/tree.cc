// Symlinks are followed here, by their text, so that one request does it for every client.
#include "dfs/namenode/namespace/tree.h"

#include <glog/logging.h>

#include <algorithm>

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "dfs/namenode/namespace/acl.h"
#include "dfs/namenode/namespace/guards.h"
#include "dfs/namenode/namespace/quota.h"
#include "dfs/protocol/directory_owner.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::namenode {
namespace {

constexpr std::string_view kSnapshotsPath = "/.snapshot";
constexpr uint32_t kFewBlocks = 16;  // are looked up one by one: a scan costs as much as several
constexpr uint16_t kMaxLinks = 40;   // on the way of one path, as Linux has it
constexpr std::string_view kNowhere = "(deleted)";

// A record that does not decode means that the store's bytes are not what was written.
void CheckDecoded(bool whole, std::string_view what) {
  CHECK(whole) << "a " << what << " record of the applied state is broken; remove the NameNode's state folder: it is rebuilt";
}
template <class T>
T Decoded(std::optional<T> record, std::string_view what) {
  CheckDecoded(record.has_value(), what);
  return std::move(*record);
}

void PutDirent(Transaction& tx, InodeId id, const Inode& inode, bool is_new) {
  ByteWriter value;
  Write(Dirent{id, inode.is_directory, !inode.symlink.empty()}, &value);
  const DirentKeyHere key(inode.parent, inode.name);
  is_new ? tx.PutNew(key, value.view()) : tx.Put(key, value.view());
}

// Whether a new inode has inherited the entry that gives it to the owner of its directory.
bool InheritsDirectoryOwner(const Inode& made) {
  if (made.acl.empty()) return false;
  return std::ranges::any_of(DecodeAcl(made.acl), [](const AclEntry& entry) {
    return entry.type == AclType::kUser && entry.name == kDirectoryOwnerName;
  });
}

InodeId AddInode(Transaction& tx, InodeId parent, std::string_view name, Inode& inode, const Attributes& attributes) {
  const InodeId id(tx.meta.next_inode++);
  inode.parent = parent;
  inode.name = name;
  inode.modified_ms = attributes.time_ms;
  inode.accessed_ms = attributes.time_ms;
  SetNewAttributes(tx, inode, attributes, 1);
  ByteWriter value;
  Write(inode, &value);
  tx.PutNew(InodeKey(id), value.view());
  PutDirent(tx, id, inode, true);
  ++(inode.is_directory ? tx.meta.directories : tx.meta.files);
  Charge(tx, id, inode, {1, 0});
  return id;
}

// Whether a path goes on with `.snapshot` after so many bytes.
bool NamesSnapshots(std::string_view path, size_t from) {
  const size_t at = path.find(kSnapshotsPath, from);
  if (at == std::string_view::npos) return false;
  const std::string_view rest = path.substr(at + kSnapshotsPath.size());
  return rest.empty() || rest.front() == '/' || NamesSnapshots(path, at + 1);
}

// There are so many levels below the directory now. No version is kept for that: it is no part of what a snapshot shows.
void RaiseLevels(Transaction& tx, InodeId directory, size_t levels) {
  for (; directory != InodeId(); ++levels) {
    const auto bytes = tx.Look(InodeKey(directory));
    if (!bytes || ReadLevels(*bytes) >= std::min<size_t>(levels, UINT16_MAX)) return;
    Inode inode = GetInode(tx, directory);
    inode.levels = static_cast<uint16_t>(std::min<size_t>(levels, UINT16_MAX));
    tx.Changes::Put(InodeKey(directory), Encode(inode));
    directory = inode.parent;
  }
}

// What moves from under one quota to another is counted, whatever its size.
void MoveUsage(Transaction& tx, InodeId id, const Inode& inode, InodeId new_parent) {
  const QuotaChain from = QuotasOf(tx, inode.parent), to = QuotasOf(tx, new_parent);
  if (from == to) return;
  const Usage usage = CountTree(tx, id, inode);
  Charge(tx, from, -usage);
  Charge(tx, to, usage);
}

}  // namespace

void ChangeChildren(Transaction& tx, InodeId directory, int32_t by, int64_t time_ms, Inode* made, uint16_t unmasked) {
  bool may_have_guard = false;
  const auto changed = tx.Change(InodeKey(directory), [&](char* record, size_t bytes) {
    CheckDecoded(ChangeChildren(record, bytes, by, time_ms), "directory");
    if (made == nullptr) return;
    const auto inherited = *ReadInherited({record, bytes});
    made->group = inherited.group;  // the directory's, as BSD has it
    if (!inherited.acl.empty() && made->symlink.empty()) InheritAcl(inherited.acl, unmasked, *made);
    may_have_guard = inherited.has_xattrs && made->is_directory;
  });
  if (may_have_guard) ApplyGuard(tx, *made);
  CHECK(changed) << "inode " << directory << " is named by a directory entry but has no record";
}

void SetNewAttributes(Transaction& tx, Inode& inode, const Attributes& attributes, int32_t more_children) {
  inode.owner = attributes.owner;
  inode.mode = attributes.mode;
  inode.acl.clear();
  ChangeChildren(tx, inode.parent, more_children, attributes.time_ms, &inode, attributes.unmasked);
  if (InheritsDirectoryOwner(inode)) inode.owner = GetInode(tx, inode.parent).owner;
}

std::optional<Inode> FindInode(const View& view, InodeId id) {
  std::optional<Inode> inode(std::in_place);
  if (!FindInode(view, id, *inode)) inode.reset();
  return inode;
}

bool FindInode(const View& view, InodeId id, Inode& inode) {
  const auto bytes = view.Look(InodeKey(id));
  if (bytes) CheckDecoded(Read(*bytes, &inode), "inode");
  return bytes.has_value();
}

Inode GetInode(const View& view, InodeId id) {
  const auto bytes = view.Look(InodeKey(id));
  CHECK(bytes) << "inode " << id << " is named by a directory entry but has no record";
  Inode inode;
  CheckDecoded(Read(*bytes, &inode), "inode");
  return inode;
}

std::optional<Dirent> FindDirent(const View& view, InodeId parent, std::string_view name) {
  const auto bytes = view.Look(DirentKeyHere(parent, name));
  if (!bytes) return std::nullopt;
  return Decoded(DecodeDirent(*bytes), "directory entry");
}

std::optional<BlockRecord> FindBlock(const View& view, InodeId inode, uint32_t index) {
  const auto bytes = view.Look(BlockKey(inode, index));
  if (!bytes) return std::nullopt;
  return Decoded(DecodeBlock(*bytes), "block");
}

std::vector<BlockRecord> FileBlocks(const View& view, InodeId inode) {
  std::vector<BlockRecord> blocks;
  const auto file = FindInode(view, inode);
  if (!file || file->block_count == 0) return blocks;
  if (file->block_count <= kFewBlocks) {
    while (blocks.size() < file->block_count) {
      auto block = FindBlock(view, inode, static_cast<uint32_t>(blocks.size()));
      if (!block) break;
      blocks.push_back(std::move(*block));
    }
    if (blocks.size() == file->block_count) return blocks;
    blocks.clear();  // an operation has changed the blocks and not yet the inode
  }
  view.Scan(BlockPrefix(inode), {}, [&](std::string_view, std::string_view value) {
    blocks.push_back(Decoded(DecodeBlock(value), "block"));
    return true;
  });
  return blocks;
}

std::optional<Lease> FindLease(const View& view, InodeId inode) {
  const auto bytes = view.Look(LeaseKey(inode));
  if (!bytes) return std::nullopt;
  return Decoded(DecodeLease(*bytes), "lease");
}

std::optional<ClientId> FindHolder(const View& view, InodeId inode) {
  const auto bytes = view.Look(LeaseKey(inode));
  if (!bytes) return std::nullopt;
  return Decoded(ReadHolder(*bytes), "lease");
}

Status Walk::Follow(const View& view) {
  if (++links_ > kMaxLinks) {
    return Status(Code::kInvalidArgument, "the path leads through more than " + std::to_string(kMaxLinks) +
                                              " symbolic links, the last is " + std::string(walked()) +
                                              "; look for one that leads back to itself");
  }
  auto path = std::make_unique<const std::string>(FollowLink(walked(), GetInode(view, inode_).symlink, path_.substr(end_)));
  if (path->size() > kMaxPathBytes) {
    return InvalidArgument("the path that the symbolic link " + std::string(walked()) + " leads to has " +
                           std::to_string(path->size()) + " bytes; paths may have at most " + std::to_string(kMaxPathBytes));
  }
  const uint16_t links = links_;
  *this = Walk(*path);
  links_ = links;
  leads_to_ = std::move(path);
  return OkStatus();
}

Result<Walk> WalkPath(const View& view, std::string_view path, AtEnd at_end) {
  Walk walk(path);
  while (true) {
    while (!walk.exists() && walk.last_is_directory()) {
      const auto dirent = FindDirent(view, walk.inode(), walk.next());
      if (!dirent) {
        if (view.ShowsSnapshots() || !NamesSnapshots(walk.path(), walk.walked().size())) return walk;
        return Status(Code::kPermissionDenied, Reason::kReadOnlySnapshot,
                      "cannot change " + std::string(path) +
                          ": the name .snapshot is reserved for snapshots, which are read-only; copy what "
                          "you need out of them");
      }
      walk.Step(*dirent);
    }
    if (walk.last_is_symlink() && !(walk.exists() && at_end == AtEnd::kLink)) {
      TUSK_TRY(walk.Follow(view).WithContext("cannot reach " + std::string(path)));
      continue;
    }
    if (walk.exists()) return walk;
    return Status(
        Code::kNotADirectory, Reason::kFileOnPath,
        "cannot reach " + std::string(path) + ": " + std::string(walk.walked()) + " is a file, not a directory; check the path",
        std::string(path));
  }
}

Result<Found> FindPath(const View& view, std::string_view path, AtEnd at_end) {
  TUSK_ASSIGN(const Walk walk, WalkPath(view, path, at_end));
  if (!walk.exists()) {
    return NotFound(std::string(path) + " does not exist" + (walk.followed() ? ": a symbolic link leads to nothing" : ""));
  }
  return Found{walk.inode(), GetInode(view, walk.inode())};
}

std::string FullPath(const View& view, InodeId id) {
  std::string path;  // backwards
  while (id != kRootInode) {
    const auto bytes = view.Look(InodeKey(id));
    if (!bytes) {
      path.append(kNowhere.rbegin(), kNowhere.rend());
      break;
    }
    const InodePlace place = Decoded(ReadPlace(*bytes), "inode");
    path.append(place.name.rbegin(), place.name.rend()).push_back('/');
    id = place.parent;
  }
  if (path.empty()) return "/";
  std::reverse(path.begin(), path.end());
  return path;
}

uint8_t StoragePolicyOf(const View& view, InodeId id) {
  while (id != InodeId()) {
    const auto bytes = view.Look(InodeKey(id));
    if (!bytes) break;
    const InodePlace place = Decoded(ReadPlace(*bytes), "inode");
    if (place.storage_policy != 0) return place.storage_policy;
    id = place.parent;
  }
  return 0;
}

bool IsBelow(const View& view, InodeId id, InodeId ancestor) {
  while (id != ancestor) {
    if (id == kRootInode) return false;
    const auto bytes = view.Look(InodeKey(id));
    // A deleted tree that is not reclaimed yet does not lead to the root.
    if (!bytes) return false;
    id = Decoded(ReadPlace(*bytes), "inode").parent;
  }
  return true;
}

void PutInode(Transaction& tx, InodeId id, const Inode& inode) {
  ByteWriter value;
  Write(inode, &value);
  tx.Put(InodeKey(id), value.view());
}

void PutBlock(Transaction& tx, InodeId inode, uint32_t index, const BlockRecord& block) {
  tx.Put(BlockKey(inode, index), Encode(block));
}

InodeId AddDirectory(Transaction& tx, InodeId parent, std::string_view name, const Attributes& attributes) {
  Inode inode;
  inode.is_directory = true;
  return AddInode(tx, parent, name, inode, attributes);
}

InodeId AddSymlink(Transaction& tx, InodeId parent, std::string_view name, const Attributes& attributes,
                   std::string_view target) {
  Inode inode;
  inode.symlink = target;
  return AddInode(tx, parent, name, inode, attributes);
}

InodeId AddFile(Transaction& tx, InodeId parent, std::string_view name, const Attributes& attributes, Inode& file) {
  return AddInode(tx, parent, name, file, attributes);
}

void AddMissingParents(Transaction& tx, Walk& walk, const Attributes& attributes) {
  if (walk.parent_exists()) return;
  while (!walk.parent_exists()) walk.Step({AddDirectory(tx, walk.inode(), walk.next(), attributes), true});
  RaiseLevels(tx, GetInode(tx, walk.inode()).parent, 1);
}

void AddMissingDirectories(Transaction& tx, Walk& walk, const Attributes& attributes) {
  if (walk.exists()) return;
  while (!walk.exists()) walk.Step({AddDirectory(tx, walk.inode(), walk.next(), attributes), true});
  RaiseLevels(tx, walk.parent(), 1);
}

void Move(Transaction& tx, InodeId id, InodeId new_parent, std::string_view new_name, int64_t time_ms) {
  Inode inode = GetInode(tx, id);
  if (inode.parent != new_parent && tx.meta.quotas != 0) MoveUsage(tx, id, inode, new_parent);
  tx.Delete(DirentKeyHere(inode.parent, inode.name));
  if (inode.parent != new_parent) ChangeChildren(tx, inode.parent, -1, time_ms);
  const int32_t more = inode.parent != new_parent ? 1 : 0;
  inode.parent = new_parent;
  inode.name = new_name;
  PutInode(tx, id, inode);
  PutDirent(tx, id, inode, false);
  ChangeChildren(tx, new_parent, more, time_ms);
  if (inode.is_directory) RaiseLevels(tx, new_parent, inode.levels + size_t{1});
}

void GrantLease(Transaction& tx, InodeId inode, const Lease& lease) {
  ByteWriter value;
  Write(lease, &value);
  tx.PutNew(LeaseKey(inode), value.view());
  tx.effects.leases.push_back({inode, lease.holder, true});
}

void EndLease(Transaction& tx, InodeId inode) {
  if (const auto holder = FindHolder(tx, inode)) EndLease(tx, inode, *holder);
}

void EndLease(Transaction& tx, InodeId inode, const ClientId& holder) {
  tx.Delete(LeaseKey(inode));
  tx.effects.leases.push_back({inode, holder, false});
}

}  // namespace tusk::dfs::namenode
