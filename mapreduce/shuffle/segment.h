// Map output on disk and on the wire: docs/developing/formats/map-output.md.
//
// A segment is what one map has for one reducer: blocks of about 128 KiB, each {crc32c, payload bytes, records, codec} and
// records {varint key bytes, varint value bytes, key, value} in key order. The output of a map is an index, which says for each
// reducer where its segment begins, how many records it has and their digest, and behind it the segments. It has a file of its
// own or, when it is small, a place in one that a process writes for all its maps.
// Invariants: no block is empty; a record lies in one block (a large record makes a large block). Durability: none asked for:
// lost map output is made again. Thread: pure functions.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "common/storage/disk.h"

namespace tusk::mr {

inline constexpr size_t kBlockHeaderBytes = 16;
inline constexpr size_t kBlockPayloadBytes = 128 << 10;          // a block is closed when it has this much
inline constexpr uint64_t kMaxBlockPayload = (2ull << 30) + 64;  // a record of the largest key and value
inline constexpr std::string_view kSegmentFile = "output.seg";

struct BlockHeader {
  uint32_t crc = 0;      // crc32c of the 12 bytes after it and the payload
  uint32_t payload = 0;  // bytes
  uint32_t records = 0;
  uint32_t codec = 0;  // what made the payload of the records (block_codec.h); 0: nothing
};
void EncodeBlockHeader(const BlockHeader& header, char* to);
BlockHeader DecodeBlockHeader(const char* from);
// kCorruption: the crc does not match, or the header makes no sense. `block` is header and payload.
Status CheckBlock(std::string_view block);

struct SegmentInfo {
  uint64_t offset = 0;  // in the file
  uint64_t bytes = 0;   // with block headers
  uint64_t records = 0;
  uint64_t digest = 0;  // sum of RecordHash, modulo 2^64
  // Of a part of a segment (cut_segment.h): records of its first and its last block that belong to others, not counted above.
  uint32_t skip = 0, drop = 0;
  bool operator==(const SegmentInfo&) const = default;
};

std::string EncodeIndex(std::span<const SegmentInfo> partitions);
Result<std::vector<SegmentInfo>> DecodeIndex(std::string_view bytes);
size_t IndexBytes(size_t partitions);
// The index at this place of the file. kCorruption: there is none.
Result<std::vector<SegmentInfo>> ReadIndex(storage::File& file, uint64_t at);

// Where the output of a map begins.
struct OutputPlace {
  std::string file;
  uint64_t begin = 0;
};

}  // namespace tusk::mr
