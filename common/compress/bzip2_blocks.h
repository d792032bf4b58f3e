// The blocks of a bzip2 file, each decompressed alone: what lets several readers share one file.
//
// A block, and the end of a stream, begin with a mark of 48 bits at any bit of a byte (as bzip2recover.c of bzip2 finds them).
// The mark can also stand inside a block; what does not decompress up to one is therefore tried up to the next. A reader in the
// middle of a file takes the first mark it sees for a block's. Errors: kCorruption: a block is damaged, the file ends in the
// middle of one, or something else stands between two. Thread: one. Memory: a few blocks, and the text of one (at most
// kMaxTextBytes).
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <span>
#include <string>

#include "common/base/result.h"

namespace tusk::compress {

class Bzip2Blocks {
 public:
  // 900,000 bytes after bzip2's first step, which makes up to 259 equal bytes into 5.
  static constexpr size_t kMaxTextBytes = 900'000 / 5 * 259;

  struct Block {
    uint64_t begin = 0;  // byte of the file in which its mark begins
    std::string text;
  };

  // For the bytes of a file from `offset` on. Blocks that begin before are passed over.
  explicit Bzip2Blocks(uint64_t offset);
  void Append(std::span<const std::byte> bytes);
  void End();  // of the file
  // Nothing: it needs more bytes; after End: there are no more blocks.
  Result<std::optional<Block>> Next();
  uint64_t position() const { return position_; }  // byte of the file at which Next goes on

 private:
  struct Mark {
    uint64_t bit = 0;  // of the file
    bool ends_stream = false;
  };
  void Scan();
  Result<bool> PassStreamHead(uint64_t byte);  // false: more bytes are needed
  Result<std::optional<Block>> TakeBlock();
  Status Failure() const;
  std::string AloneAsStream(uint64_t from, uint64_t to) const;
  uint64_t bytes_end() const { return offset_ + bytes_.size(); }

  std::string bytes_;
  uint64_t offset_;  // in the file, of bytes_
  const uint64_t first_bit_;
  uint64_t scanned_;     // up to here marks were looked for
  uint64_t window_ = 0;  // the last bytes before
  std::deque<Mark> marks_;
  size_t tried_ = 1;              // of marks_: up to this one the first block is tried next
  Status failure_;                // of the try before
  std::optional<uint64_t> head_;  // where a stream must begin, or the file end
  uint64_t position_;
  bool ended_ = false;
};

}  // namespace tusk::compress
