// snapshot: allows, makes, renames and deletes snapshots of a directory; what a deleted one had goes in later entries.
// list_snapshots: which there are.
#include <algorithm>

#include "common/base/time_text.h"
#include "dfs/namenode/namespace/history.h"
#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/convert.h"
#include "dfs/protocol/new_name.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::namenode {
namespace {

using SnapshotAction = wire::SnapshotRequest::Action;

Status CheckSnapshotName(std::string_view name) {
  if (name.find('/') != std::string_view::npos) {
    return InvalidArgument("\"" + std::string(name.substr(0, 80)) + "\" cannot be the name of a snapshot: leave out the slash");
  }
  TUSK_TRY(CheckNewName(name, name));
  TUSK_ASSIGN(const std::string path, NormalizePath("/" + std::string(name)));
  if (path.size() == name.size() + 1 && name != ".snapshot") return OkStatus();
  return InvalidArgument("\"" + std::string(name) + "\" cannot be the name of a snapshot; choose another one");
}

// HDFS's name for one that has none: local time, to the millisecond.
std::string SnapshotNameAt(int64_t time_ms) {
  const std::string millis = std::to_string(1000 + time_ms % 1000);
  return TimeText(time_ms, "s%Y%m%d-%H%M%S") + "." + millis.substr(1);
}

void PutSnapshot(Transaction& tx, InodeId directory, uint64_t number, SnapshotRecord record) {
  tx.Put(SnapshotKey(directory, number), Encode(record));
  tx.effects.snapshots.push_back({directory, number, std::move(record), true});
}

Status AllowSnapshots(Transaction& tx, const EditContext& context, InodeId directory, std::string_view path, bool allow) {
  TUSK_TRY(CheckSuperuser(context.who, allow ? "allow snapshots" : "disallow snapshots"));
  const auto* const known = tx.snapshots.Find(directory);
  if (!allow && known != nullptr && !known->numbers.empty()) {
    return FailedPrecondition("The directory " + std::string(path) + " has " + std::to_string(known->numbers.size()) +
                              " snapshot(s). Please redo the operation after removing all the snapshots.");
  }
  if ((known != nullptr) == allow) return OkStatus();
  allow ? tx.Put(SnapshotKey(directory), {}) : tx.Delete(SnapshotKey(directory));
  tx.effects.snapshots.push_back({directory, 0, std::nullopt, allow});
  return OkStatus();
}

// A request that is repeated, or that its entry will refuse, probes nothing.
Task<Status> PrepareSnapshot(Core& core, wire::CallerId::Reader caller, std::string path, TimePoint deadline) {
  std::optional<Answer> kept;
  TUSK_CO_TRY(Admit(core, caller, kept));
  if (kept) co_return OkStatus();
  TUSK_CO_ASSIGN(const Identity who, Identify(core, caller));
  const auto found = FindAllowed(core.state->view(), who, path, {});
  if (!found.ok() || !CheckOwner(who, path, found->inode).ok() || core.state->snapshots().Find(found->id) == nullptr) {
    co_return OkStatus();
  }
  co_return co_await NoteSyncedLengths(core, found->id, deadline);
}

}  // namespace

Status NotSnapshottable(std::string_view path) {
  return FailedPrecondition("Directory is not a snapshottable directory: " + std::string(path) +
                            "; have it allowed with `tusk dfsadmin -allowSnapshot " + std::string(path) + "`");
}

Status CheckHasNoSnapshots(const Transaction& tx, InodeId tree, std::string_view path) {
  for (const auto& [directory, snapshots] : tx.snapshots.directories()) {
    if (snapshots.numbers.empty() || !IsBelow(tx, directory, tree)) continue;
    return Status(Code::kFailedPrecondition, Reason::kHasSnapshots,
                  "The directory " + std::string(path) + " cannot be deleted since " + FullPath(tx, directory) +
                      " is snapshottable and already has snapshots");
  }
  return OkStatus();
}

Status Apply(Transaction& tx, const EditContext& context, EditOf<EditKind::SNAPSHOT> entry, Answer& answer) {
  const auto edit = entry.getSnapshot();
  const std::string_view path = BytesOf(edit.getPath());
  TUSK_ASSIGN(const Found found, FindAllowed(tx, context.who, path, {}));
  if (!found.inode.is_directory) {
    return Status(Code::kNotADirectory, std::string(path) + " is a file; snapshots are of directories");
  }
  const auto action = static_cast<SnapshotAction>(edit.getAction());
  if (action == SnapshotAction::ALLOW || action == SnapshotAction::DISALLOW) {
    return AllowSnapshots(tx, context, found.id, path, action == SnapshotAction::ALLOW);
  }
  TUSK_TRY(CheckOwner(context.who, path, found.inode));
  if (tx.snapshots.Find(found.id) == nullptr) return NotSnapshottable(path);
  const std::string name(BytesOf(edit.getName())), new_name(BytesOf(edit.getNewName()));
  const std::string& wanted = action == SnapshotAction::CREATE ? name : new_name;
  const bool changes_name = action == SnapshotAction::CREATE || (action == SnapshotAction::RENAME && name != new_name);
  if (changes_name && tx.snapshots.Find(found.id, wanted) != 0) {
    return AlreadyExists("The snapshot " + wanted + " already exists for directory " + std::string(path));
  }
  if (action == SnapshotAction::CREATE) {
    if (tx.snapshots.all().size() >= SnapshotTable::kSlots) {
      return ResourceExhausted("there are " + std::to_string(tx.snapshots.all().size()) +
                               " snapshots, the most there can be; delete some");
    }
    answer.offset = tx.snapshots.NextNumber();
    PutSnapshot(tx, found.id, answer.offset, {name, context.time_ms, tx.meta.next_inode});
    return OkStatus();
  }
  const uint64_t number = tx.snapshots.Find(found.id, name);
  if (number == 0)
    return Status(Code::kNotFound, Reason::kNoSuchSnapshot,
                  "The snapshot " + name + " does not exist for directory " + std::string(path));
  SnapshotRecord record = tx.snapshots.Find(number)->record;
  if (action == SnapshotAction::RENAME) {
    record.name = new_name;
  } else {
    record.deleted = true;
  }
  PutSnapshot(tx, found.id, number, std::move(record));
  return OkStatus();
}

Status Apply(Transaction& tx, const EditContext&, EditOf<EditKind::DISSOLVE> entry, Answer&) {
  const auto edit = entry.getDissolve();
  size_t done = DissolveSome(tx, edit.getSnapshot());
  for (const uint64_t next : edit.getNext()) {
    if (done >= kVersionsPerEntry) break;
    done += DissolveSome(tx, next, kVersionsPerEntry - done);
  }
  return OkStatus();
}

Task<Status> Serve(Core& core, const CallContext& call, Request<kSnapshot> request, Reply<kSnapshot> reply) {
  TUSK_CO_ASSIGN(const std::string path, NormalizePath(ToView(request.getPath())));
  const SnapshotAction action = request.getAction();
  if (action > SnapshotAction::DELETE)
    co_return InvalidArgument("the request asks for no known change of the snapshots of " + path);
  std::string name(ToView(request.getName()));
  if (action == SnapshotAction::CREATE && name.empty()) name = SnapshotNameAt(core.clock.WallMillis());
  if (action == SnapshotAction::CREATE) {
    TUSK_CO_TRY(CheckSnapshotName(name));
    TUSK_CO_TRY(co_await PrepareSnapshot(core, request.getCaller(), path, call.deadline));
  }
  if (action == SnapshotAction::RENAME) TUSK_CO_TRY(CheckSnapshotName(ToView(request.getNewName())));
  TUSK_CO_ASSIGN(const Answer& answer, co_await Mutate(
                                           core, request.getCaller(),
                                           [&](edit::Edit::Builder edit) {
                                             auto snapshot = edit.initSnapshot();
                                             snapshot.setPath(DataOf(path));
                                             snapshot.setAction(static_cast<uint8_t>(action));
                                             snapshot.setName(DataOf(name));
                                             snapshot.setNewName(DataOf(ToView(request.getNewName())));
                                             return OkStatus();
                                           },
                                           action == SnapshotAction::DELETE ? SpaceEffect::kFrees : SpaceEffect::kAny));
  if (action != SnapshotAction::CREATE) co_return OkStatus();
  // A repeated request without a name was given that of another moment.
  const auto* const made = core.state->snapshots().Find(answer.offset);
  reply.setPath(JoinDfsPath(JoinDfsPath(path, ".snapshot"), made == nullptr ? name : made->record.name));
  co_return OkStatus();
}

namespace {

struct ListedSnapshot {
  std::string path;
  InodeId id;
  Inode inode;
  uint32_t snapshots = 0;
  uint64_t number = 0;
  int64_t created_ms = 0;
};

// Those whose directories are deleted and not yet reclaimed are passed over.
std::vector<ListedSnapshot> SnapshottableDirectories(const Core& core, const Identity& who) {
  std::vector<ListedSnapshot> listed;
  const View& view = core.state->view();
  for (const auto& [directory, snapshots] : core.state->snapshots().directories()) {
    auto inode = FindInode(view, directory);
    std::string path = FullPath(view, directory);
    if (!inode || path.front() != '/' || (!who.superuser && who.user != inode->owner)) continue;
    listed.push_back({std::move(path), directory, std::move(*inode), static_cast<uint32_t>(snapshots.numbers.size())});
  }
  return listed;
}

Result<std::vector<ListedSnapshot>> SnapshotsOf(const Core& core, const Identity& who, const std::string& path) {
  const View& view = core.state->visible();
  const SnapshotTable& table = core.state->snapshots();
  TUSK_ASSIGN(const Found found, FindAllowed(view, who, path, {.target = kRead | kExecute}));
  const auto* const snapshots = table.Find(found.id);
  if (snapshots == nullptr) return NotSnapshottable(path);
  std::vector<ListedSnapshot> listed;
  for (const uint64_t number : snapshots->numbers) {
    const SnapshotRecord& record = table.Find(number)->record;
    const InodeId seen = VisibleView::Seen(found.id, number);
    listed.push_back(
        {JoinDfsPath(JoinDfsPath(path, ".snapshot"), record.name), seen, GetInode(view, seen), 0, number, record.time_ms});
  }
  return listed;
}

}  // namespace

Task<Status> Serve(Core& core, const CallContext&, Request<kListSnapshots> request, Reply<kListSnapshots> reply) {
  TUSK_CO_ASSIGN(const Identity who, Identify(core, request.getCaller()));
  std::vector<ListedSnapshot> listed;
  if (request.getPath().size() == 0) {
    listed = SnapshottableDirectories(core, who);
  } else {
    TUSK_CO_ASSIGN(const std::string path, NormalizePath(ToView(request.getPath())));
    TUSK_CO_ASSIGN(listed, SnapshotsOf(core, who, path));
  }
  std::sort(listed.begin(), listed.end(), [](const ListedSnapshot& a, const ListedSnapshot& b) { return a.path < b.path; });
  auto entries = reply.initEntries(static_cast<unsigned>(listed.size()));
  for (unsigned i = 0; i < listed.size(); ++i) {
    StatusToWire(listed[i].id, listed[i].inode, listed[i].path, entries[i].initStatus());
    entries[i].setSnapshots(listed[i].snapshots);
    entries[i].setNumber(listed[i].number);
    entries[i].setCreatedMs(listed[i].created_ms);
  }
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode
