#include "cluster/backup/full/transfer.h"

#include <algorithm>
#include <memory>
#include <mutex>
#include <optional>

#include "cluster/backup/full/reuse.h"
#include "common/base/random.h"
#include "common/base/try.h"
#include "common/storage/crc32c.h"
#include "mapreduce/distcp/parallel.h"

namespace tusk::cluster::backup {
namespace {

// Each holds a pack in memory.
constexpr size_t kBatchThreads = 3;

constexpr int kPackNumberBits = 62;

std::string PlaceOf(const Extent& extent) { return ObjectName(extent.pack) + "@" + std::to_string(extent.offset); }

// Returns false if no DataNode has the bytes.
Result<bool> ReadPiece(dfs::FileSystem& files, const Piece& piece, std::span<std::byte> bytes) {
  TUSK_ASSIGN(const auto in, files.Open(piece.path));
  const Result<size_t> got = in->ReadAt(piece.offset, bytes);
  if (got.ok()) return *got == bytes.size() ? Result<bool>(true) : IoError(piece.path + " ends before its length");
  const Code code = got.status().code();
  if (code != Code::kUnavailable && code != Code::kCorruption && code != Code::kIoError) return got.status();
  // Otherwise it is the NameNode that has failed, and all other files would be lost too.
  TUSK_TRY(files.Stat(piece.path));
  return false;
}

Status WritePack(const Batch& batch, dfs::FileSystem& files, Objects& objects, const Key& key, BatchResult* result) {
  const size_t size = BytesOf(batch);
  // Fresh memory would cost a page fault for every 4 KiB.
  thread_local std::string buffer, sealed;
  if (buffer.size() < size) buffer.resize(size);
  const std::span<char> plain(buffer.data(), size);
  const PackId pack{batch[0].extents[0].pack.backup, SecureRandom64() >> (64 - kPackNumberBits)};
  result->extents.resize(batch.size());
  const Status read = mr::distcp::ParallelFor(batch.size(), mr::distcp::kRequestThreads, [&](size_t index) -> Status {
    const Extent& planned = batch[index].extents[0];
    const auto bytes = std::as_writable_bytes(plain.subspan(planned.offset, planned.bytes));
    TUSK_ASSIGN(const bool is_read, ReadPiece(files, batch[index], bytes));
    if (is_read) result->extents[index] = {.pack = pack, .bytes = planned.bytes, .crc = storage::Crc32c(bytes)};
    return OkStatus();
  });
  TUSK_TRY(read);
  sealed.clear();
  sealed.reserve(size + batch.size() * kSealBytes);
  std::vector<StoredExtent> contents;
  for (size_t index = 0; index < batch.size(); ++index) {
    Extent& extent = result->extents[index];
    if (extent.bytes == 0) continue;
    extent.offset = static_cast<uint32_t>(sealed.size());
    AppendSealed(key, PlaceOf(extent), {plain.data() + batch[index].extents[0].offset, extent.bytes}, &sealed);
    extent.sealed_bytes = static_cast<uint32_t>(sealed.size() - extent.offset);
    contents.push_back({batch[index].begin, extent});
  }
  if (contents.empty()) return OkStatus();
  // The contents come first, so that every stored pack can be used again.
  TUSK_TRY(objects.Put(ObjectName(pack, kContentsSuffix), EncodePackContents(key, pack, contents)));
  return objects.Put(ObjectName(pack), sealed);
}

// What a pack has from the first of some extents to the last.
class PackRange {
 public:
  Status Read(Objects& objects, const Extent& first, const Extent& last) {
    offset_ = first.offset;
    Status read = objects.Read(ObjectName(first.pack), offset_, last.end() - offset_, &bytes_);
    if (!IsLossOfObject(read)) return read;
    bytes_.clear();
    return OkStatus();
  }

  // Returns nothing if the extent is damaged or missing. The result lasts until this thread's next call.
  std::optional<std::string_view> Verified(const Key& key, const Extent& extent) const {
    if (extent.end() - offset_ > bytes_.size()) return std::nullopt;
    std::optional<std::string_view> bytes = std::string_view(bytes_).substr(extent.offset - offset_, extent.stored_bytes());
    thread_local Unsealer unsealer;
    if (extent.sealed_bytes > 0) bytes = unsealer.Open(key, PlaceOf(extent), *bytes, extent.bytes);
    if (!bytes || bytes->size() != extent.bytes) return std::nullopt;
    return storage::Crc32c(std::as_bytes(std::span(*bytes))) == extent.crc ? bytes : std::nullopt;
  }

 private:
  uint32_t offset_ = 0;
  std::string bytes_;
};

Result<std::unique_ptr<dfs::OutputStream>> CreatePiece(dfs::FileSystem& files, const Piece& piece) {
  return files.Create(piece.path + "." + std::to_string(SecureRandom64()), {.overwrite = true,
                                                                            .create_parents = false,
                                                                            .block_size = piece.block_size,
                                                                            .replication = piece.replication,
                                                                            .bytes_follow = true,
                                                                            .durable = true,
                                                                            .becomes = piece.path});
}

// Without `files`, the batch is only verified.
Status ReadBatch(const Batch& batch, Objects& objects, const Key& key, dfs::FileSystem* files, BatchResult* result) {
  thread_local PackRange buffer;
  PackRange& range = buffer;
  const bool shares_read = batch.size() > 1;
  if (shares_read) TUSK_TRY(range.Read(objects, batch.front().extents[0], batch.back().extents[0]));
  std::mutex mutex;
  return mr::distcp::ParallelFor(batch.size(), mr::distcp::kRequestThreads, [&](size_t index) -> Status {
    std::unique_ptr<dfs::OutputStream> out;
    if (files != nullptr) {
      TUSK_ASSIGN(out, CreatePiece(*files, batch[index]));
    }
    for (const Extent& extent : batch[index].extents) {
      if (!shares_read) TUSK_TRY(range.Read(objects, extent, extent));
      const std::optional<std::string_view> bytes = range.Verified(key, extent);
      if (!bytes) {
        const std::lock_guard lock(mutex);
        result->damaged.push_back(batch[index].path);
        result->damaged_packs.push_back(extent.pack);
        // The other extents are still verified, so that the next backup copies all that are damaged.
        out.reset();
        continue;
      }
      if (out) TUSK_TRY(out->Write(*bytes));
    }
    return out ? out->Close() : OkStatus();
  });
}

}  // namespace

Result<std::vector<BatchResult>> TransferBatches(Direction direction, std::span<const Batch> batches, dfs::FileSystem& files,
                                                 Objects& objects, const Key& key,
                                                 const std::function<Status(uint64_t)>& progress) {
  std::vector<BatchResult> results(batches.size());
  const Status done = mr::distcp::ParallelFor(batches.size(), kBatchThreads, [&](size_t index) -> Status {
    TUSK_TRY(direction == Direction::kBackUp
                 ? WritePack(batches[index], files, objects, key, &results[index])
                 : ReadBatch(batches[index], objects, key, direction == Direction::kRestore ? &files : nullptr, &results[index]));
    return progress(BytesOf(batches[index]));
  });
  TUSK_TRY(done);
  return results;
}

}  // namespace tusk::cluster::backup
