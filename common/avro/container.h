// Reads and writes Avro's object container files.
//
//   header: "Obj" 1, a map of metadata with avro.schema and avro.codec, the sync marker (16 bytes)
//   block:  the number of records, the size of the data, the compressed records, the sync marker
//
// Invariant: a block belongs to the range of the file in which the marker before it begins. Ranges that cover a file yield each
//            block exactly once, or one of them fails.
// Errors:    kCorruption for damaged data, kUnimplemented for an unknown codec, and kResourceExhausted for a header or block that
//            exceeds kMaxBlockBytes.
// Thread:    one.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "common/avro/block_codec.h"
#include "common/avro/datum.h"

namespace tusk::avro {

inline constexpr std::string_view kMagic = "Obj\x01";
inline constexpr size_t kSyncBytes = 16;

struct Header {
  Schema schema;
  BlockCodec codec = BlockCodec::kNull;
  std::map<std::string, std::string, std::less<>> metadata{};
  std::string sync{};
  size_t size = 0;

  const std::string& schema_json() const { return metadata.find("avro.schema")->second; }
};

struct Block {
  uint64_t count = 0;
  // The records. After ParseBlock they are still compressed.
  std::string_view data{};
  // The position and size of the block in the file, including its marker.
  uint64_t offset = 0, size = 0;
};

// These parse the front of `bytes`, and return nullopt if they need more.
Result<std::optional<Header>> ParseHeader(std::string_view bytes);
Result<std::optional<Block>> ParseBlock(std::string_view bytes, const Header& header);
// Replaces the data of a parsed block by its decompressed records, which may be kept in `buffer`.
Status OpenBlock(const Header& header, Block* block, std::string* buffer);
// Returns the error of a decoder that has read all records of a block, or an error if it has bytes left.
Status CheckBlockEnd(const Decoder& in);

class ContainerReader {
 public:
  // This fills the buffer, unless the file ends.
  using ReadAt = std::function<Result<size_t>(uint64_t offset, std::span<std::byte> buffer)>;

  // Reads the header. If `is_growing`, the file is still being written, and an incomplete last block is left out.
  static Result<ContainerReader> Open(ReadAt read, uint64_t length, bool is_growing = false);

  const Header& header() const { return *header_; }
  // Limits the reader to the blocks of a range of bytes. It must be called before Next.
  Status Restrict(uint64_t begin, uint64_t end);
  // Continues at the `offset` of a block that an earlier reader returned.
  void SeekToBlock(uint64_t offset);
  // Returns the next block with its records decompressed, or nullopt at the end. The data is valid until the next call.
  Result<std::optional<Block>> Next();

 private:
  ContainerReader(ReadAt read, uint64_t length, bool is_growing)
      : read_(std::move(read)), length_(length), is_growing_(is_growing) {}
  std::string_view buffered() const { return std::string_view(buffer_).substr(position_ - buffer_offset_); }
  // Returns false at the end of the file.
  Result<bool> Fill(size_t min_bytes);
  Result<std::optional<Block>> ReadBlock();

  ReadAt read_;
  uint64_t length_;
  bool is_growing_;
  std::optional<Header> header_;
  std::string buffer_, decompressed_;
  uint64_t buffer_offset_ = 0, position_ = 0, end_ = UINT64_MAX;
};

// Writers end a block when its records take this many bytes.
inline constexpr size_t kBlockTargetBytes = 256 << 10;

std::string RandomSyncMarker();
std::string EncodeHeader(std::string_view schema_json, BlockCodec codec, std::string_view sync);
Status AppendBlock(uint64_t count, std::string_view records, BlockCodec codec, std::string_view sync, std::string* out);
// Adds a record to `blocks`, a sequence of complete uncompressed blocks that may be empty, and keeps it such a sequence.
void AppendRecordToBlocks(std::string_view record, std::string_view sync, std::string* blocks);

}  // namespace tusk::avro
