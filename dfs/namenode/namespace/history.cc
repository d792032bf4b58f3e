// A snapshot is a number, the inode of its directory, and the inode number that comes next. Which snapshot has an inode is asked
// of the inode, not of a path: so snapshottable directories may be nested and renamed, which HDFS refuses.
#include "dfs/namenode/namespace/history.h"

#include <glog/logging.h>

#include <algorithm>
#include <compare>
#include <map>
#include <utility>

#include "common/base/byte_codec.h"
#include "dfs/namenode/namespace/stripes.h"

namespace tusk::dfs::namenode {
namespace {

constexpr size_t kFewSnapshots = 8;  // are looked up one by one: a scan costs as much as several

InodeId InodeOfKey(std::string_view key) { return InodeId(BigEndian(key.substr(1, 8))); }

template <class T>
T WholeVersion(std::optional<T> record) {
  CHECK(record) << "a version in the applied state is broken; remove the NameNode's state folder: it is rebuilt";
  return std::move(*record);
}

// Of a value of a key D.
InodeId InodeOfDirent(std::string_view value) { return WholeVersion(DecodeDirent(value)).inode; }

// Whether the value of this key D was there before anything with this inode number.
bool IsOlder(const std::optional<std::string>& dirent, uint64_t next_inode) {
  return dirent && !dirent->empty() && InodeOfDirent(*dirent).value() < next_inode;
}

std::optional<KeptBlock> FindKept(const View& view, BlockId id) {
  const auto bytes = view.Look(KeptBlockKey(id));
  return bytes ? std::optional(WholeVersion(DecodeKeptBlock(*bytes))) : std::nullopt;
}

void GiveUpBlock(Transaction& tx, InodeId file, BlockRecord block) {
  --tx.meta.blocks;
  if (ReleaseMember(tx, block)) return;
  tx.effects.blocks.push_back({BlockChange::Kind::kRemoved, file, std::move(block), {}});
}

// A version of this key B came or went.
void CountVersion(Transaction& tx, std::string_view key, std::string_view version, bool more) {
  const BlockRecord block = WholeVersion(DecodeBlock(version));
  if (block.length == 0) return;  // the snapshot has no byte of it
  KeptBlock kept = FindKept(tx, block.id).value_or(KeptBlock());
  kept.versions += more ? 1 : uint64_t{0} - 1;
  if (more) kept.replication = std::max(kept.replication, block.replication);
  if (kept.versions > 0) return tx.Put(KeptBlockKey(block.id), Encode(kept));
  tx.Delete(KeptBlockKey(block.id));
  if (kept.record) return GiveUpBlock(tx, kept.inode, std::move(*kept.record));
  // From now on the file alone says how many replicas there are to be.
  const auto now = tx.Find(key);
  auto record = now ? WholeVersion(DecodeBlock(*now)) : BlockRecord();
  if (record.id != block.id || record.under_construction || record.replication >= kept.replication) return;
  tx.effects.blocks.push_back({BlockChange::Kind::kChanged, InodeOfKey(key), std::move(record), {}});
}

void PutVersion(Transaction& tx, std::string_view key, uint64_t snapshot, std::string_view value) {
  tx.PutNew(VersionKey(key, snapshot), value);
  tx.PutNew(VersionsPrefix(snapshot).append(key), {});
}

}  // namespace

uint64_t History::NextInode(uint64_t snapshot) const {
  const auto* const found = snapshots_.Find(snapshot);
  return found == nullptr ? 0 : found->record.next_inode;
}

void History::EachVersion(std::string_view key, uint64_t from, const Visitor& visit) const {
  const auto& all = snapshots_.all();
  const auto first = all.lower_bound(from);
  size_t count = 0;
  for (auto each = first; each != all.end() && count <= kFewSnapshots; ++each) ++count;
  if (count > kFewSnapshots) {
    return now_.Scan(VersionPrefix(key), VersionKey(key, from - 1),
                     [&](std::string_view version, std::string_view value) { return visit(VersionKeySnapshot(version), value); });
  }
  for (auto each = first; each != all.end(); ++each) {
    const auto value = now_.Look(VersionKey(key, each->first));
    if (value && !visit(each->first, *value)) return;
  }
}

std::optional<std::string> History::FindSaved(std::string_view key, uint64_t snapshot) const {
  std::optional<std::string> version;
  EachVersion(key, snapshot, [&](uint64_t, std::string_view value) {
    version = value;
    return false;
  });
  if (!version) return now_.Find(key);
  if (version->empty()) version.reset();
  return version;
}

bool History::WasThere(std::string_view key, const std::optional<std::string>& value, uint64_t snapshot) const {
  if (!value) return false;
  switch (key.front()) {
    case 'I': return InodeOfKey(key).value() < NextInode(snapshot);
    case 'D': return IsOlder(value, NextInode(snapshot));
    case 'B': {
      const auto file = FindSaved(InodeKey(InodeOfKey(key)), snapshot);
      return file && BlockKeyIndex(key) < ReadCount(*file);
    }
    default: return true;
  }
}

std::optional<std::string> History::Find(std::string_view key, uint64_t snapshot) const {
  auto value = FindSaved(key, snapshot);
  if (!WasThere(key, value, snapshot)) value.reset();
  return value;
}

bool History::Leads(const InodePlace& place, InodeId to, uint64_t snapshot) const {
  const auto dirent = Find(DirentKey(place.parent, place.name), snapshot);
  return dirent && InodeOfDirent(*dirent) == to;
}

// Which snapshot had an inode, is asked of the directory it was in, and so on upwards: on a stack of its own, for trees can be
// deeper than the thread's.
struct History::Question {
  InodeId inode;
  uint64_t most = 0;
  auto operator<=>(const Question&) const = default;
};

struct History::Search {
  struct Open {
    Question question;
    // Where the inode was: with the version of a snapshot, from after the version before it.
    std::vector<std::pair<uint64_t, std::string>> versions;
    size_t circle = SIZE_MAX;  // the first open question that has come up again on the way
  };
  std::vector<Open> open;              // each asked for the one before it
  std::map<Question, size_t> is_open;  // where it lies
  std::optional<uint64_t> answer;      // to the question that was closed last
};

uint64_t History::Cover(InodeId inode, uint64_t most) const {
  Search search;
  if (const auto known = AnswerAtOnce({inode, most}, search)) return *known;
  Ask({inode, most}, search);
  while (Continue(search)) {
  }
  return *search.answer;
}

std::optional<uint64_t> History::AnswerAtOnce(const Question& question, Search& search) const {
  if (question.inode.value() >= snapshots_.next_inode()) return 0;
  if (const uint64_t* const known = snapshots_.Remembered(question.inode, question.most)) return *known;
  // Where no snapshot is, nothing tells where directories were, and those of now may seem to lie in each other. Such a way leads
  // nowhere; what was found on it is true for this question alone.
  const auto again = search.is_open.find(question);
  if (again == search.is_open.end()) return std::nullopt;
  search.open.back().circle = std::min(search.open.back().circle, again->second);
  return 0;
}

void History::Ask(const Question& question, Search& search) const {
  search.is_open.emplace(question, search.open.size());
  auto& versions = search.open.emplace_back(Search::Open{question, {}}).versions;
  EachVersion(InodeKey(question.inode), 1, [&](uint64_t snapshot, std::string_view value) {
    versions.emplace_back(snapshot, value);
    return snapshot < question.most;
  });
  if (versions.empty() || versions.back().first < question.most) {
    versions.emplace_back(UINT64_MAX, now_.Find(InodeKey(question.inode)).value_or(std::string()));
  }
}

// One step of the innermost question: asks another, or closes it. False: the first one is closed.
bool History::Continue(Search& search) const {
  const size_t depth = search.open.size() - 1;
  Search::Open& open = search.open.back();
  const auto [inode, most] = open.question;
  std::optional<uint64_t> above = std::exchange(search.answer, std::nullopt);
  uint64_t cover = 0;
  while (!open.versions.empty()) {
    const auto& [newest, record] = open.versions.back();
    const uint64_t top = std::min(newest, most);
    const uint64_t before = open.versions.size() < 2 ? 0 : open.versions[open.versions.size() - 2].first;
    cover = snapshots_.Newest(inode, top);
    const auto place = record.empty() ? std::nullopt : ReadPlace(record);
    if (place && place->parent != InodeId()) {
      const Question next{place->parent, top};
      if (!above) above = AnswerAtOnce(next, search);
      if (!above) {
        Ask(next, search);  // `open` is no more
        return true;
      }
      // If the name led elsewhere, the inode came there later; older snapshots of that time do not have it there either.
      if (*above > std::max(cover, before) && inode.value() < NextInode(*above) && Leads(*place, inode, *above)) cover = *above;
      above.reset();
    }
    if (cover > before) break;
    cover = 0;
    open.versions.pop_back();
  }
  const size_t circle = open.circle;
  search.is_open.erase(open.question);
  search.open.pop_back();
  if (circle >= depth) {
    snapshots_.Remember(inode, most, cover);
  } else {
    search.open.back().circle = std::min(search.open.back().circle, circle);
  }
  search.answer = cover;
  return depth > 0;
}

bool History::HasVersion(std::string_view key, uint64_t from, uint64_t to) const {
  if (now_.Look(VersionKey(key, from))) return true;
  const auto& deleted = snapshots_.deleted();  // these have not handed on all of theirs yet
  size_t looks = 0;
  for (auto each = deleted.lower_bound(from); each != deleted.end() && *each <= to; ++each) {
    if (++looks > kFewSnapshots) break;
    if (now_.Look(VersionKey(key, *each))) return true;
  }
  if (looks <= kFewSnapshots) return false;
  bool found = false;
  EachVersion(key, from, [&](uint64_t snapshot, std::string_view) {
    found = snapshot <= to && deleted.contains(snapshot);
    return !found && snapshot <= to;
  });
  return found;
}

bool History::NeedsBlock(InodeId file, const Inode& inode, const BlockRecord& last) const {
  if (!snapshots_.has_versions() || last.length == 0) return false;
  if (now_.Look(KeptBlockKey(last.id))) return true;
  const uint64_t cover = Cover(file);
  const std::string key = BlockKey(file, inode.block_count - 1);
  return cover != 0 && !HasVersion(key, cover) && Find(key, cover).has_value();
}

void KeepVersion(Transaction& tx, std::string_view key, const std::string_view* next) {
  const char kind = key.front();
  if (kind != 'D' && kind != 'I' && kind != 'B' && kind != 'X') return;
  const InodeId inode = InodeOfKey(key);
  if (inode.value() >= tx.snapshots.next_inode()) return;
  const History history(tx);
  const uint64_t cover = history.Cover(inode);
  if (cover == 0 || history.HasVersion(key, cover)) return;
  const auto before = tx.Find(key);
  if (history.WasThere(key, before, cover)) {
    PutVersion(tx, key, cover, *before);
    if (kind == 'B') CountVersion(tx, key, *before, true);
  } else if (kind == 'D' && next != nullptr && InodeOfDirent(*next).value() < history.NextInode(cover)) {
    PutVersion(tx, key, cover, {});  // an old inode comes to where it was not
  }
}

uint16_t WantedReplication(const View& view, const BlockRecord& block) {
  const auto kept = FindKept(view, block.id);
  return kept ? std::max(kept->replication, block.replication) : block.replication;
}

void ReleaseBlock(Transaction& tx, InodeId file, BlockRecord block) {
  auto kept = tx.snapshots.has_versions() ? FindKept(tx, block.id) : std::nullopt;
  if (!kept) return GiveUpBlock(tx, file, std::move(block));
  kept->inode = file;
  kept->record = std::move(block);
  tx.Put(KeptBlockKey(kept->record->id), Encode(*kept));
}

size_t DissolveSome(Transaction& tx, uint64_t snapshot, size_t budget) {
  const auto* const known = tx.snapshots.Find(snapshot);
  if (known == nullptr || !known->record.deleted) return 0;
  const InodeId directory = known->directory;
  SnapshotRecord record = known->record;
  std::vector<std::string> keys;
  const std::string prefix = VersionsPrefix(snapshot);
  tx.Scan(prefix, record.dissolved.empty() ? std::string() : prefix + record.dissolved,
          [&](std::string_view key, std::string_view) {
            keys.emplace_back(key.substr(prefix.size()));
            return keys.size() < budget;
          });
  const History history(tx);
  for (const std::string& key : keys) {
    const std::string version_key = VersionKey(key, snapshot);
    const auto value = tx.Find(version_key);
    CHECK(value) << "a version of snapshot " << snapshot
                 << " is missing in the applied state; remove the NameNode's state folder: it is rebuilt";
    const uint64_t older = history.Cover(InodeOfKey(key), snapshot - 1);
    std::optional<std::string> handed;
    if (older != 0 && !history.HasVersion(key, older, snapshot - 1)) {
      handed = history.Find(key, older);  // this version, if it was there already
      // What comes next must not be taken for what the older one had.
      if (!handed && key.front() == 'D' && IsOlder(history.FindSaved(key, snapshot + 1), history.NextInode(older))) {
        handed.emplace();
      }
    }
    tx.Delete(version_key);
    tx.Delete(prefix + key);
    if (handed) PutVersion(tx, key, older, *handed);
    if (key.front() == 'B' && !handed) CountVersion(tx, key, *value, false);
  }
  if (keys.size() < budget) {
    tx.Delete(SnapshotKey(directory, snapshot));
    tx.effects.snapshots.push_back({directory, snapshot, std::nullopt, false});
    return keys.size();
  }
  record.dissolved = keys.back();
  tx.Put(SnapshotKey(directory, snapshot), Encode(record));
  tx.effects.snapshots.push_back({directory, snapshot, std::move(record), false});
  return keys.size();
}

}  // namespace tusk::dfs::namenode
