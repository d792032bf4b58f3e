#include "cluster/backup/full/index.h"

#include <algorithm>
#include <utility>

#include "common/base/field_codec.h"
#include "common/base/try.h"
#include "common/storage/crc32c.h"
#include "dfs/protocol/path.h"

namespace tusk::cluster::backup {
namespace {

constexpr std::string_view kFirstIndexHeader = "tusk-backup-index 1\n", kIndexHeader = "tusk-backup-index 2\n";
constexpr size_t kIndexCrcBytes = 4;
constexpr uint64_t kMaxIndexBytes = uint64_t{4} << 30;

// The records of release 0.2.0.
struct FirstExtent : Extent {
  static void Fields(auto& self, auto visit) { visit(self.pack, self.offset, self.bytes, self.crc); }
};
struct FirstBlock {
  dfs::Block block{};
  std::vector<FirstExtent> extents{};
  static void Fields(auto& self, auto visit) { visit(self.block.id, self.block.generation, self.block.length, self.extents); }
};
struct FirstEntry : Entry {
  std::vector<FirstBlock> first_blocks{};
  static void Fields(auto& self, auto visit) {
    Attributes(self, visit);
    visit(self.first_blocks);
  }
};
struct FirstIndex : Index {
  std::vector<FirstEntry> first_entries{};
  static void Fields(auto& self, auto visit) {
    visit(self.cluster_id, self.next_inode, self.first_entries, self.quotas, self.user_quotas, self.snapshottable);
  }
};

bool AddsUp(const Entry& entry) {
  uint64_t of_file = 0;
  for (const StoredBlock& stored : entry.blocks) {
    uint64_t of_block = 0;
    for (const Extent& extent : stored.extents) {
      if (extent.bytes == 0 || extent.bytes > kPackBytes || extent.end() > 2 * kPackBytes) return false;
      of_block += extent.bytes;
    }
    if (stored.block.length == 0 || (entry.is_lost ? of_block > stored.block.length : of_block != stored.block.length))
      return false;
    of_file += stored.block.length;
  }
  return of_file == entry.length;
}

Status CheckSegment(const Segment& segment, bool is_first) {
  if (segment.empty() || (segment.front().path == "/") != is_first) return Corruption("its index is malformed");
  std::string_view previous;
  for (const Entry& entry : segment) {
    const Result<std::string> normal = dfs::NormalizePath(entry.path);
    if (!normal.ok() || *normal != entry.path || entry.path <= previous || !AddsUp(entry))
      return Corruption("its index is malformed after " + std::string(previous));
    previous = entry.path;
  }
  return OkStatus();
}

Result<Index> DecodeFirstIndex(std::string_view fields) {
  std::optional<FirstIndex> first = DecodeFields<FirstIndex>(fields);
  if (!first) return Corruption("its index is malformed");
  Segment segment;
  for (FirstEntry& entry : first->first_entries) {
    for (const FirstBlock& stored : entry.first_blocks)
      entry.blocks.push_back({stored.block, {stored.extents.begin(), stored.extents.end()}});
    segment.push_back(std::move(static_cast<Entry&>(entry)));
  }
  TUSK_TRY(CheckSegment(segment, true));
  Index index = std::move(static_cast<Index&>(*first));
  IndexTally tally;
  tally.Add(segment);
  tally.WriteTo(&index);
  index.inner_segment = std::move(segment);
  return index;
}

}  // namespace

std::string EncodeIndex(const Index& index, const Key& key, const std::string& place) {
  std::string bytes(kIndexHeader);
  AppendSealed(key, place, EncodeFields(index), &bytes);
  AppendBigEndian32(storage::Crc32c(std::as_bytes(std::span(bytes))), &bytes);
  return bytes;
}

Result<Index> DecodeIndex(std::string_view bytes, const Key& key, const std::string& place) {
  if (bytes.size() < kIndexHeader.size() + kIndexCrcBytes) return Corruption("its index is cut off");
  const std::string_view covered = bytes.substr(0, bytes.size() - kIndexCrcBytes);
  if (storage::Crc32c(std::as_bytes(std::span(covered))) != BigEndian32(bytes.substr(covered.size())))
    return Corruption("its index does not have its checksum");
  if (bytes.starts_with(kFirstIndexHeader)) {
    if (!key.secret.empty()) return Corruption("its index is not encrypted");
    return DecodeFirstIndex(covered.substr(kFirstIndexHeader.size()));
  }
  if (!bytes.starts_with(kIndexHeader)) return Status(Code::kUnimplemented, "its index needs a later version of Tusk");
  Unsealer unsealer;
  const auto fields = unsealer.Open(key, place, covered.substr(kIndexHeader.size()), kMaxIndexBytes);
  if (!fields) return Corruption("its index has been changed, or has another key");
  std::optional<Index> index = DecodeFields<Index>(*fields);
  if (!index || index->segments == 0) return Corruption("its index is malformed");
  return *std::move(index);
}

uint64_t ClusterOfFirstIndexFormat(std::string_view begin) {
  if (!begin.starts_with(kFirstIndexHeader)) return 0;
  ByteReader in(begin.substr(kFirstIndexHeader.size()));
  const uint64_t cluster_id = in.Number();
  return in.ok() ? cluster_id : 0;
}

std::string EncodeSegment(const Segment& segment) { return EncodeFields(segment); }

Result<Segment> DecodeSegment(std::string_view bytes, bool is_first) {
  std::optional<Segment> segment = DecodeFields<Segment>(bytes);
  if (!segment) return Corruption("its index is malformed");
  TUSK_TRY(CheckSegment(*segment, is_first));
  return *std::move(segment);
}

void IndexTally::Add(const Segment& segment) {
  ++segments_;
  entries_ += segment.size();
  ForEachExtent(segment, [this](const Entry&, const Extent& extent) {
    bytes_ += extent.bytes;
    PackUse& use = packs_[extent.pack];
    use = {extent.pack, use.bytes + extent.stored_bytes(), std::max(use.end, extent.end())};
  });
}

void IndexTally::WriteTo(Index* index) const {
  index->segments = segments_;
  index->entries = entries_;
  index->bytes = bytes_;
  index->packs.clear();
  for (const auto& [pack, use] : packs_) index->packs.push_back(use);
}

}  // namespace tusk::cluster::backup
