// snapshot_diff: what changed in a directory between two snapshots, or a snapshot and now. Looks at what has versions between the
// two, and at the names in directories that changed: not at the rest of the tree.
#include <algorithm>
#include <boost/asio/post.hpp>
#include <deque>
#include <set>
#include <tuple>

#include "dfs/namenode/namespace/history.h"
#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::namenode {
namespace {

using ChangeKind = wire::SnapshotDiffReply::Entry::Kind;

constexpr size_t kDiffStep = 500;  // keys or names that are looked at before others have their turn
constexpr size_t kMaxChanges = 500'000;

struct DiffChange {
  ChangeKind kind = ChangeKind::MODIFIED;
  std::string path, target;
  bool operator<(const DiffChange& other) const {
    return std::tie(path, kind, target) < std::tie(other.path, other.kind, other.target);
  }
};

// One of the two states that are compared.
class DiffSide {
 public:
  DiffSide(const View& view, const Identity& who, InodeId directory, uint64_t snapshot)
      : view_(view), who_(who), snapshot_(snapshot), top_(Seen(directory)) {}

  InodeId Seen(InodeId inode) const { return snapshot_ == 0 ? inode : VisibleView::Seen(inode, snapshot_); }
  std::optional<Inode> Find(InodeId inode) const { return FindInode(view_, Seen(inode)); }
  std::optional<std::string> Xattrs(InodeId inode) const { return view_.Find(XattrKey(Seen(inode))); }
  // Below the directory; nothing: it is not there.
  std::optional<std::string> Path(InodeId inode) {
    std::string path;
    std::vector<InodeId> above;
    for (InodeId id = Seen(inode); id != top_;) {
      const auto record = view_.Find(InodeKey(id));
      const auto place = record ? ReadPlace(*record) : std::nullopt;
      if (!place || path.size() > kMaxPathBytes) return std::nullopt;
      // What lay elsewhere then may seem to lie here by what it is now.
      const auto dirent = FindDirent(view_, place->parent, place->name);
      if (!dirent || dirent->inode != id) return std::nullopt;
      path = path.empty() ? std::string(place->name) : std::string(place->name) + "/" + path;
      id = place->parent;
      above.push_back(id);
    }
    for (const InodeId directory : above) CheckMayList(directory);
    return path;
  }
  // Whether every directory may be listed whose names, or what lies below them, have been asked for.
  const Status& allowed() const { return allowed_; }

  // Names of a directory, in order.
  struct Name {
    std::string name;
    InodeId inode;  // as seen on this side
  };
  const Name* Peek(InodeId directory) {
    if (names_.empty() && !at_end_) {
      const std::string prefix = DirentPrefix(Seen(directory));
      view_.Scan(prefix, after_.empty() ? std::string() : prefix + after_, [&](std::string_view key, std::string_view value) {
        const auto dirent = DecodeDirent(value);
        if (dirent) names_.push_back({std::string(DirentName(key)), dirent->inode});
        return names_.size() < kDiffStep;
      });
      at_end_ = names_.size() < kDiffStep;
      if (!names_.empty()) after_ = names_.back().name;
    }
    return names_.empty() ? nullptr : &names_.front();
  }
  void Next() { names_.pop_front(); }
  void Rewind(InodeId directory) {
    CheckMayList(Seen(directory));
    names_.clear();
    after_.clear();
    at_end_ = false;
  }

 private:
  void CheckMayList(InodeId directory) {
    if (who_.superuser || !allowed_.ok()) return;
    const auto inode = FindInode(view_, directory);
    if (!inode || Allows(who_, *inode, kRead | kExecute)) return;
    allowed_ = CheckAllows(who_, FullPath(view_, directory), *inode, kRead | kExecute);
  }

  const View& view_;
  const Identity& who_;
  const uint64_t snapshot_;  // 0: now
  const InodeId top_;
  Status allowed_;
  std::deque<Name> names_;
  std::string after_;
  bool at_end_ = false;
};

InodeId OwnNumber(InodeId seen) { return InodeId(seen.value() & ((uint64_t{1} << SnapshotTable::kInodeBits) - 1)); }

// Whether more than its place, and the time of its last reading, differ.
bool DiffersOnSides(InodeId id, const DiffSide& from, const DiffSide& to) {
  auto a = from.Find(id), b = to.Find(id);
  if (!a || !b) return false;
  b->parent = a->parent;
  b->name = a->name;
  b->accessed_ms = a->accessed_ms;
  b->levels = a->levels;
  b->has_quota = a->has_quota;
  b->under_construction = a->under_construction;
  return *a != *b || (a->has_xattrs && from.Xattrs(id) != to.Xattrs(id));
}

bool WasRenamed(InodeId id, const DiffSide& from, const DiffSide& to) {
  const auto a = from.Find(id), b = to.Find(id);
  return a && b && (a->name != b->name || OwnNumber(a->parent) != OwnNumber(b->parent));
}

Status CheckChangesLeft(const Core& core, const CallContext& call, const std::string& path, size_t changes) {
  if (changes > kMaxChanges) {
    return ResourceExhausted("more than " + std::to_string(kMaxChanges) + " files of " + path +
                             " have changed; compare snapshots that are nearer to each other");
  }
  if (core.clock.Now() < call.deadline) return OkStatus();
  return Status(Code::kDeadlineExceeded, "the snapshots of " + path +
                                             " are not compared in the time that the request has; compare snapshots that are "
                                             "nearer to each other, or wait longer");
}

// Inodes below the directory, on both sides, that have versions of these snapshots. The newest first: what a deleted one hands on
// meanwhile goes to an older one.
Task<Status> FindChanged(Core& core, const CallContext& call, const std::string& path, std::pair<uint64_t, uint64_t> range,
                         DiffSide& from, DiffSide& to, std::set<InodeId>& changed) {
  std::vector<uint64_t> numbers;
  for (const auto& [number, snapshot] : core.state->snapshots().all()) {
    if (number >= range.first && number < range.second) numbers.push_back(number);
  }
  for (; !numbers.empty(); numbers.pop_back()) {
    const std::string prefix = VersionsPrefix(numbers.back());
    std::string after;
    for (size_t seen = kDiffStep; seen == kDiffStep;) {
      seen = 0;
      std::vector<InodeId> found;
      core.state->view().Scan(prefix, after, [&](std::string_view key, std::string_view) {
        after = key;
        const std::string_view of = key.substr(prefix.size());
        if (of.front() == 'I' || of.front() == 'X') found.push_back(BlockKeyInode(of));
        return ++seen < kDiffStep;
      });
      for (const InodeId inode : found) {
        if (!changed.contains(inode) && from.Path(inode) && to.Path(inode)) changed.insert(inode);
      }
      TUSK_CO_TRY(CheckChangesLeft(core, call, path, changed.size()));
      co_await asio::post(core.context, asio::use_awaitable);
    }
  }
  co_return OkStatus();
}

// What came and went in a directory that is on both sides; what was moved is told of itself.
Task<void> CompareNames(Core& core, InodeId directory, std::string path, DiffSide& from, DiffSide& to,
                        std::vector<DiffChange>& changes) {
  from.Rewind(directory);
  to.Rewind(directory);
  for (size_t step = 1;; ++step) {
    if (step % kDiffStep == 0) co_await asio::post(core.context, asio::use_awaitable);
    const auto* const a = from.Peek(directory);
    const auto* const b = to.Peek(directory);
    if (a == nullptr && b == nullptr) co_return;
    const bool old_name = a != nullptr && (b == nullptr || a->name <= b->name);
    const bool new_name = b != nullptr && (a == nullptr || b->name <= a->name);
    if (!old_name || !new_name || OwnNumber(a->inode) != OwnNumber(b->inode)) {
      if (new_name && !from.Path(OwnNumber(b->inode))) {
        changes.push_back({ChangeKind::CREATED, path.empty() ? b->name : path + "/" + b->name, {}});
      }
      if (old_name && !to.Path(OwnNumber(a->inode))) {
        changes.push_back({ChangeKind::DELETED, path.empty() ? a->name : path + "/" + a->name, {}});
      }
    }
    if (old_name) from.Next();
    if (new_name) to.Next();
  }
}

Result<uint64_t> FindSnapshot(const SnapshotTable& table, InodeId directory, const std::string& path, std::string_view name) {
  if (name.empty()) return uint64_t{0};
  if (const uint64_t number = table.Find(directory, name)) return number;
  return Status(Code::kNotFound, Reason::kNoSuchSnapshot,
                "Cannot find the snapshot of directory " + path + " with name " + std::string(name));
}

// Returns the directory itself if it is snapshottable, or else the nearest such directory above it.
Result<InodeId> FindSnapshotRoot(const View& view, const SnapshotTable& table, const Found& found, const std::string& path) {
  if (!found.inode.is_directory || table.SeenIn(found.id) != 0) return NotSnapshottable(path);
  for (InodeId id = found.id; id != InodeId(); id = GetInode(view, id).parent) {
    if (table.Find(id) != nullptr) return id;
    if (id == kRootInode) break;
  }
  return NotSnapshottable(path);
}

}  // namespace

Task<Status> Serve(Core& core, const CallContext& call, Request<kSnapshotDiff> request, Reply<kSnapshotDiff> reply) {
  TUSK_CO_ASSIGN(const std::string path, NormalizePath(ToView(request.getPath())));
  TUSK_CO_ASSIGN(const Identity who, Identify(core, request.getCaller()));
  const View& view = core.state->visible();
  const SnapshotTable& table = core.state->snapshots();
  TUSK_CO_ASSIGN(const Found found, FindAllowed(view, who, path, {.target = kRead | kExecute}));
  TUSK_CO_ASSIGN(const InodeId root, FindSnapshotRoot(view, table, found, path));
  TUSK_CO_ASSIGN(const uint64_t first, FindSnapshot(table, root, path, ToView(request.getFrom())));
  TUSK_CO_ASSIGN(const uint64_t second, FindSnapshot(table, root, path, ToView(request.getTo())));
  for (const uint64_t snapshot : {first, second}) {
    if (DiffSide(view, who, root, snapshot).Path(found.id)) continue;
    co_return NotFound("cannot compare the snapshots of " + path + ": one of them does not contain this directory; compare " +
                       FullPath(view, root) + " instead");
  }
  if (first == second) co_return OkStatus();
  DiffSide from(view, who, found.id, first), to(view, who, found.id, second);
  const uint64_t older = first == 0 || second == 0 ? first + second : std::min(first, second);
  const uint64_t newer = first == 0 || second == 0 ? UINT64_MAX : std::max(first, second);
  const SnapshotInUse use_of_first(table, first), use_of_second(table, second);
  std::set<InodeId> changed;
  TUSK_CO_TRY(co_await FindChanged(core, call, path, {older, newer}, from, to, changed));
  std::vector<DiffChange> changes;
  for (const InodeId id : changed) {
    const auto was = from.Path(id), is = to.Path(id);
    if (!was || !is) continue;  // by now
    // As in HDFS, only a rename names a path of the newer snapshot. distcp relies on that.
    const std::string& older_path = first == older ? *was : *is;
    if (DiffersOnSides(id, from, to)) changes.push_back({ChangeKind::MODIFIED, older_path, {}});
    if (id != found.id && WasRenamed(id, from, to)) changes.push_back({ChangeKind::RENAMED, *was, *is});
    const auto inode = to.Find(id);
    if (inode && inode->is_directory) co_await CompareNames(core, id, older_path, from, to, changes);
    TUSK_CO_TRY(from.allowed());
    TUSK_CO_TRY(to.allowed());
    TUSK_CO_TRY(CheckChangesLeft(core, call, path, changes.size()));
    co_await asio::post(core.context, asio::use_awaitable);
  }
  TUSK_CO_TRY(use_of_first.Check());
  TUSK_CO_TRY(use_of_second.Check());
  std::sort(changes.begin(), changes.end());
  auto entries = reply.initEntries(static_cast<unsigned>(changes.size()));
  for (unsigned i = 0; i < changes.size(); ++i) {
    entries[i].setKind(changes[i].kind);
    entries[i].setPath(changes[i].path);
    entries[i].setTarget(changes[i].target);
  }
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode
