#include "cluster/backup/full/transfer.h"

#include <algorithm>
#include <memory>
#include <mutex>
#include <optional>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/storage/crc32c.h"
#include "mapreduce/distcp/parallel.h"

namespace tusk::cluster::backup {
namespace {

// Each holds a pack in memory.
constexpr size_t kBatchThreads = 3;

Status WritePack(const Batch& batch, dfs::FileSystem& files, Objects& objects, BatchResult* result) {
  const size_t size = BytesOf(batch);
  // Fresh memory would cost a page fault for every 4 KiB.
  thread_local std::string buffer;
  if (buffer.size() < size) buffer.resize(size);
  const std::span<char> pack(buffer.data(), size);
  result->crcs.resize(batch.size());
  const Status read = mr::distcp::ParallelFor(batch.size(), mr::distcp::kRequestThreads, [&](size_t index) -> Status {
    const Piece& piece = batch[index];
    const auto bytes = std::as_writable_bytes(pack.subspan(piece.extents[0].offset, piece.extents[0].bytes));
    TUSK_ASSIGN(const auto in, files.Open(piece.path));
    TUSK_ASSIGN(const size_t got, in->ReadAt(piece.offset, bytes));
    if (got != bytes.size()) return IoError(piece.path + " ends before its length");
    result->crcs[index] = storage::Crc32c(bytes);
    return OkStatus();
  });
  TUSK_TRY(read);
  return objects.Put(ObjectName(batch[0].extents[0].pack), {pack.data(), pack.size()});
}

// What a pack has from the first of some extents to the last.
class PackRange {
 public:
  Status Read(Objects& objects, const Extent& first, const Extent& last) {
    offset_ = first.offset;
    const Status read = objects.Read(ObjectName(first.pack), offset_, uint64_t{last.offset} + last.bytes - offset_, &bytes_);
    if (read.code() != Code::kNotFound) return read;
    bytes_.clear();
    return OkStatus();
  }

  // Returns nothing if the extent is damaged or missing.
  std::optional<std::string_view> Verified(const Extent& extent) const {
    if (uint64_t{extent.offset} - offset_ + extent.bytes > bytes_.size()) return std::nullopt;
    const std::string_view bytes = std::string_view(bytes_).substr(extent.offset - offset_, extent.bytes);
    return storage::Crc32c(std::as_bytes(std::span(bytes))) == extent.crc ? std::optional(bytes) : std::nullopt;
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
Status ReadBatch(const Batch& batch, Objects& objects, dfs::FileSystem* files, BatchResult* result) {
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
      const std::optional<std::string_view> bytes = range.Verified(extent);
      if (!bytes) {
        const std::lock_guard lock(mutex);
        result->damaged.push_back(batch[index].path);
        return OkStatus();
      }
      if (out) TUSK_TRY(out->Write(*bytes));
    }
    return out ? out->Close() : OkStatus();
  });
}

}  // namespace

Result<std::vector<BatchResult>> TransferBatches(Direction direction, const std::vector<Batch>& batches, dfs::FileSystem& files,
                                                 Objects& objects, const std::function<Status(uint64_t)>& progress) {
  std::vector<BatchResult> results(batches.size());
  const Status done = mr::distcp::ParallelFor(batches.size(), kBatchThreads, [&](size_t index) -> Status {
    TUSK_TRY(direction == Direction::kBackUp
                 ? WritePack(batches[index], files, objects, &results[index])
                 : ReadBatch(batches[index], objects, direction == Direction::kRestore ? &files : nullptr, &results[index]));
    return progress(BytesOf(batches[index]));
  });
  TUSK_TRY(done);
  return results;
}

}  // namespace tusk::cluster::backup
