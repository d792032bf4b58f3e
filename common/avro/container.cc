#include "common/avro/container.h"

#include <algorithm>

#include "common/base/byte_codec.h"
#include "common/base/random.h"
#include "common/base/try.h"

namespace tusk::avro {
namespace {

constexpr size_t kHeaderReadBytes = 16 << 10, kBlockReadBytes = 1 << 20;

Status DamagedFile(const std::string& why) { return Corruption("the Avro file is damaged: " + why); }

std::string BlockPrefix(uint64_t count, size_t size) {
  std::string prefix;
  AppendLong(static_cast<int64_t>(count), &prefix);
  AppendLong(static_cast<int64_t>(size), &prefix);
  return prefix;
}

}  // namespace

Result<std::optional<Header>> ParseHeader(std::string_view bytes) {
  if (!kMagic.starts_with(bytes.substr(0, kMagic.size())))
    return Corruption("it is not an Avro container file, which begins with Obj and the byte 1");
  Decoder in(bytes);
  in.Fixed(kMagic.size());
  std::map<std::string, std::string, std::less<>> metadata;
  for (size_t count = 0; in.ok() && (count > 0 || (count = in.ItemCount()) > 0); --count) {
    const std::string_view key = in.Bytes();
    metadata[std::string(key)] = in.Bytes();
  }
  const std::string_view sync = in.Fixed(kSyncBytes);
  if (in.ended_early() && bytes.size() > kMaxBlockBytes)
    return ResourceExhausted("the header of the Avro file is longer than 256 MiB");
  if (in.ended_early()) return std::optional<Header>();
  TUSK_TRY(in.status());
  if (!metadata.contains("avro.schema")) return DamagedFile("its header has no schema");
  auto schema = Schema::Parse(metadata["avro.schema"]);
  if (!schema.ok()) return Corruption(schema.status().message());
  TUSK_ASSIGN(const BlockCodec codec, BlockCodecNamed(metadata.contains("avro.codec") ? metadata["avro.codec"] : "null"));
  return std::optional(Header{std::move(*schema), codec, std::move(metadata), std::string(sync), bytes.size() - in.left()});
}

Result<std::optional<Block>> ParseBlock(std::string_view bytes, const Header& header) {
  Decoder in(bytes);
  const int64_t count = in.Long(), size = in.Long();
  if (count < 0 || size < 0) return DamagedFile("a block has a negative count or size");
  if (std::cmp_greater(size, kMaxBlockBytes))
    return ResourceExhausted("an Avro block claims " + std::to_string(size) + " bytes, and the limit is 256 MiB");
  const std::string_view data = in.Fixed(static_cast<size_t>(size)), sync = in.Fixed(kSyncBytes);
  if (in.ended_early()) return std::optional<Block>();
  TUSK_TRY(in.status());
  if (sync != header.sync) return DamagedFile("a block does not end with the sync marker");
  return std::optional(Block{static_cast<uint64_t>(count), data, 0, bytes.size() - in.left()});
}

Status OpenBlock(const Header& header, Block* block, std::string* buffer) {
  TUSK_ASSIGN(block->data, DecompressBlock(header.codec, block->data, buffer));
  return block->count > block->data.size() + Decoder::kFreeValues ? DamagedFile("a block claims more records than it has bytes")
                                                                  : OkStatus();
}

Status CheckBlockEnd(const Decoder& in) {
  return in.left() > 0 ? DamagedFile("a block has bytes behind its last record") : in.status();
}

Result<ContainerReader> ContainerReader::Open(ReadAt read, uint64_t length, bool is_growing) {
  ContainerReader reader(std::move(read), length, is_growing);
  while (!reader.header_) {
    TUSK_ASSIGN(const bool has_more, reader.Fill(kHeaderReadBytes));
    if (!has_more) return DamagedFile("it ends within its header");
    TUSK_ASSIGN(reader.header_, ParseHeader(reader.buffered()));
  }
  reader.position_ = reader.header_->size;
  return reader;
}

// The buffer at least doubles while a block is incomplete, so that a large block is not parsed many times.
Result<bool> ContainerReader::Fill(size_t min_bytes) {
  buffer_.erase(0, position_ - buffer_offset_);
  buffer_offset_ = position_;
  const size_t kept = buffer_.size();
  const uint64_t offset = buffer_offset_ + kept;
  if (offset >= length_) return false;
  buffer_.resize(kept + std::min<uint64_t>(std::max(min_bytes, kept), length_ - offset));
  TUSK_ASSIGN(const size_t count, read_(offset, std::as_writable_bytes(std::span(buffer_).subspan(kept))));
  if (kept + count < buffer_.size())
    return Corruption("the file ends at byte " + std::to_string(offset + count) + ", before its length");
  return true;
}

void ContainerReader::SeekToBlock(uint64_t offset) {
  buffer_.clear();
  buffer_offset_ = position_ = std::max<uint64_t>(offset, header_->size);
}

Status ContainerReader::Restrict(uint64_t begin, uint64_t end) {
  end_ = end;
  if (begin + kSyncBytes <= header_->size) return OkStatus();
  buffer_.clear();
  buffer_offset_ = position_ = begin;
  for (bool has_more = true; has_more && position_ < end_;) {
    TUSK_ASSIGN(has_more, Fill(kBlockReadBytes));
    if (const size_t found = buffered().find(header_->sync); found != std::string_view::npos) {
      position_ += found + kSyncBytes;
      return OkStatus();
    }
    position_ += buffered().size() - std::min(buffered().size(), kSyncBytes - 1);
  }
  end_ = 0;
  return OkStatus();
}

Result<std::optional<Block>> ContainerReader::ReadBlock() {
  if (end_ == 0 || position_ - kSyncBytes >= end_) return std::optional<Block>();
  TUSK_ASSIGN(std::optional<Block> block, ParseBlock(buffered(), *header_));
  while (!block) {
    TUSK_ASSIGN(const bool has_more, Fill(kBlockReadBytes));
    if (!has_more && !buffered().empty() && !is_growing_) return DamagedFile("it ends within a block");
    if (!has_more) return block;
    TUSK_ASSIGN(block, ParseBlock(buffered(), *header_));
  }
  block->offset = position_;
  // The reader of a later range begins at the first marker that it finds, which must not be part of a value.
  if (position_ + block->size - kSyncBytes > end_ &&
      buffered().find(header_->sync, end_ - std::min(end_, position_)) != block->size - kSyncBytes)
    return Corruption("the Avro file cannot be split, because a value contains its sync marker");
  TUSK_TRY(OpenBlock(*header_, &*block, &decompressed_));
  position_ += block->size;
  return block;
}

Result<std::optional<Block>> ContainerReader::Next() {
  auto block = ReadBlock();
  if (!block.ok()) return block.status().WithContext("at byte " + std::to_string(position_));
  return block;
}

std::string RandomSyncMarker() {
  std::string sync;
  while (sync.size() < kSyncBytes) AppendBigEndian(SecureRandom64(), &sync);
  return sync;
}

std::string EncodeHeader(std::string_view schema_json, BlockCodec codec, std::string_view sync) {
  std::string header(kMagic);
  AppendLong(2, &header);
  for (const std::string_view text :
       {std::string_view("avro.schema"), schema_json, std::string_view("avro.codec"), NameOf(codec)})
    AppendBytes(text, &header);
  AppendLong(0, &header);
  return header.append(sync);
}

Status AppendBlock(uint64_t count, std::string_view records, BlockCodec codec, std::string_view sync, std::string* out) {
  TUSK_ASSIGN(const std::string stored, CompressBlock(codec, records));
  if (std::max(records.size(), stored.size()) > kMaxBlockBytes)
    return ResourceExhausted("a record is too large for an Avro block of 256 MiB");
  out->append(BlockPrefix(count, stored.size())).append(stored).append(sync);
  return OkStatus();
}

void AppendRecordToBlocks(std::string_view record, std::string_view sync, std::string* blocks) {
  for (Decoder in(*blocks); in.left() > 0;) {
    const size_t start = blocks->size() - in.left();
    const auto count = static_cast<uint64_t>(in.Long());
    const size_t size = in.Bytes().size();
    in.Fixed(kSyncBytes);
    // Blocks are larger than usual, so that there are few to pass over for each record.
    if (in.left() > 0 || size + record.size() > 16 * kBlockTargetBytes) continue;
    blocks->insert(blocks->size() - kSyncBytes, record);
    blocks->replace(start, BlockPrefix(count, size).size(), BlockPrefix(count + 1, size + record.size()));
    return;
  }
  blocks->append(BlockPrefix(1, record.size())).append(record).append(sync);
}

}  // namespace tusk::avro
