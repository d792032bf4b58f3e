#include "mapreduce/distcp/digest.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/storage/crc32c.h"

namespace tusk::mr::distcp {
namespace {

// The default of dfs.bytes-per-checksum.
constexpr uint32_t kHdfsChunkBytes = 512;

}  // namespace

void Digest::Append(const Digest& next) {
  crc32c = storage::Crc32cCombine(crc32c, next.crc32c, next.length);
  length += next.length;
  blocks.insert(blocks.end(), next.blocks.begin(), next.blocks.end());
}

Result<std::string> Digest::HdfsChecksum(uint64_t block_size) const {
  TUSK_ASSIGN(const dfs::HdfsChecksum checksum, dfs::CombineHdfsChecksum(blocks, block_size, kHdfsChunkBytes));
  return checksum.Hex();
}

Status Digester::Add(std::span<const std::byte> bytes) {
  digest_.crc32c = storage::Crc32c(bytes, digest_.crc32c);
  if (block_size_ == 0) {
    digest_.length += bytes.size();
    return OkStatus();
  }
  while (!bytes.empty()) {
    const auto piece = bytes.first(std::min<uint64_t>(bytes.size(), block_size_ - digest_.length % block_size_));
    if (!block_) block_.emplace(kHdfsChunkBytes);
    block_->Add(piece);
    digest_.length += piece.size();
    if (digest_.length % block_size_ == 0) TUSK_TRY(FinishBlock());
    bytes = bytes.subspan(piece.size());
  }
  return OkStatus();
}

Status Digester::FinishBlock() {
  TUSK_ASSIGN(digest_.blocks.emplace_back(), block_->Finish());
  block_.reset();
  return OkStatus();
}

Result<Digest> Digester::Finish() {
  if (block_) TUSK_TRY(FinishBlock());
  return std::move(digest_);
}

}  // namespace tusk::mr::distcp
