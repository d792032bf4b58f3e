#include "mapreduce/distcp/verify.h"

#include "common/base/try.h"

namespace tusk::mr::distcp {
namespace {

bool SameCrcAndLength(const Digest& a, const Digest& b) { return a.length == b.length && a.crc32c == b.crc32c; }

std::optional<std::string> Md5Checksum(const StoredFile& file) {
  if (file.status.under_construction) return std::nullopt;
  auto checksum = file.store.Checksum(file.status.path, dfs::ChecksumKind::kHdfsMd5);
  if (!checksum.ok() || checksum->hdfs.empty()) return std::nullopt;
  return std::move(checksum->hdfs);
}

}  // namespace

// The checksum of an open file leaves out its last bytes.
std::optional<Digest> CompositeChecksum(const StoredFile& file) {
  if (!file.store.HasCompositeChecksum() || file.status.under_construction) return std::nullopt;
  const auto checksum = file.store.Checksum(file.status.path, dfs::ChecksumKind::kComposite);
  if (!checksum.ok()) return std::nullopt;
  return Digest{.length = checksum->length, .crc32c = checksum->crc32c};
}

Result<Digest> ReadDigest(const StoredFile& file, uint64_t offset, uint64_t length, uint64_t block_size, const Meter& meter) {
  Digester digester(block_size);
  const Status read = file.store.Read(file.status.path, offset, length, [&](std::span<const std::byte> bytes) {
    TUSK_TRY(meter(bytes.size()));
    return digester.Add(bytes);
  });
  TUSK_TRY(read);
  return digester.Finish();
}

Result<Digest> DigestOfFile(const StoredFile& file, uint64_t block_size, const Meter& meter) {
  if (auto digest = block_size == 0 ? CompositeChecksum(file) : std::nullopt) return *std::move(digest);
  return ReadDigest(file, 0, kToEnd, block_size, meter);
}

Result<bool> HasDigest(const StoredFile& file, const Digest& digest, Extent extent, const Meter& meter) {
  if (const auto reported = CompositeChecksum(file)) {
    if (extent == Extent::kWholeFile || reported->length <= digest.length) return SameCrcAndLength(*reported, digest);
  } else if (!file.store.HasCompositeChecksum()) {
    TUSK_ASSIGN(const std::string expected, digest.HdfsChecksum(file.status.block_size));
    if (Md5Checksum(file) == expected) return true;
  }
  TUSK_ASSIGN(const Digest read, ReadDigest(file, 0, extent == Extent::kPrefix ? digest.length : kToEnd, 0, meter));
  return SameCrcAndLength(read, digest);
}

Result<bool> HaveSameBytes(const StoredFile& source, const StoredFile& target, const Meter& meter) {
  const bool both_composite = source.store.HasCompositeChecksum() && target.store.HasCompositeChecksum();
  const bool same_blocks = source.status.block_size == target.status.block_size ||
                           source.status.length <= std::min(source.status.block_size, target.status.block_size);
  if (!both_composite && same_blocks) {
    const auto checksum = Md5Checksum(source);
    if (checksum && checksum == Md5Checksum(target)) return true;
  }
  // If one side has to be read, Tusk's is cheaper.
  const bool reads_source = source.store.HasCompositeChecksum();
  const StoredFile& read = reads_source ? source : target;
  const StoredFile& asked = reads_source ? target : source;
  TUSK_ASSIGN(const Digest digest, DigestOfFile(read, asked.DigestBlockSize(), meter));
  return HasDigest(asked, digest, Extent::kWholeFile, meter);
}

Result<bool> BeginsWith(const StoredFile& source, const StoredFile& target, const Meter& meter) {
  TUSK_ASSIGN(Digest digest, DigestOfFile(target, 0, meter));
  if (digest.length != target.status.length) return false;
  // CRCs combine, so the source's end and its checksum tell whether its beginning is the target.
  if (const auto whole = CompositeChecksum(source); whole && whole->length >= digest.length) {
    TUSK_ASSIGN(const Digest end, ReadDigest(source, digest.length, whole->length - digest.length, 0, meter));
    digest.Append(end);
    return SameCrcAndLength(digest, *whole);
  }
  TUSK_ASSIGN(const Digest beginning, ReadDigest(source, 0, digest.length, 0, meter));
  return SameCrcAndLength(beginning, digest);
}

}  // namespace tusk::mr::distcp
