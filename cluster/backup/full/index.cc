#include "cluster/backup/full/index.h"

#include <utility>

#include "common/base/field_codec.h"
#include "common/storage/crc32c.h"
#include "dfs/protocol/path.h"

namespace tusk::cluster::backup {
namespace {

constexpr std::string_view kIndexHeader = "tusk-backup-index 1\n";
constexpr size_t kIndexCrcBytes = 4;

bool AddsUp(const Entry& entry) {
  uint64_t of_file = 0;
  for (const StoredBlock& stored : entry.blocks) {
    uint64_t of_block = 0;
    for (const Extent& extent : stored.extents) {
      if (extent.bytes == 0 || uint64_t{extent.offset} + extent.bytes > kPackBytes) return false;
      of_block += extent.bytes;
    }
    if (of_block == 0 || of_block != stored.block.length) return false;
    of_file += of_block;
  }
  return of_file == entry.length;
}

}  // namespace

std::string EncodeIndex(const Index& index) {
  std::string bytes = std::string(kIndexHeader) + EncodeFields(index);
  AppendBigEndian32(storage::Crc32c(std::as_bytes(std::span(bytes))), &bytes);
  return bytes;
}

Result<Index> DecodeIndex(std::string_view bytes) {
  if (bytes.size() < kIndexHeader.size() + kIndexCrcBytes) return Corruption("its index is cut off");
  const std::string_view covered = bytes.substr(0, bytes.size() - kIndexCrcBytes);
  if (storage::Crc32c(std::as_bytes(std::span(covered))) != BigEndian32(bytes.substr(covered.size())))
    return Corruption("its index does not have its checksum");
  if (!bytes.starts_with(kIndexHeader)) return Status(Code::kUnimplemented, "its index needs a later version of Tusk");
  std::optional<Index> index = DecodeFields<Index>(covered.substr(kIndexHeader.size()));
  if (!index || index->entries.empty() || index->entries.front().path != "/") return Corruption("its index is malformed");
  std::string_view previous;
  for (const Entry& entry : index->entries) {
    const Result<std::string> normal = dfs::NormalizePath(entry.path);
    if (!normal.ok() || *normal != entry.path || entry.path <= previous || !AddsUp(entry))
      return Corruption("its index is malformed after " + std::string(previous));
    previous = entry.path;
  }
  return *std::move(index);
}

}  // namespace tusk::cluster::backup
