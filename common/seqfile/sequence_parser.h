// Reads Hadoop's SequenceFile, version 6, as its bytes arrive: a head with the classes of keys and values, then records, alone or
// in compressed blocks, with marks between them at which a reader can begin.
//
//   "SEQ" 6, key class, value class, compressed?, in blocks?, [codec class], n (u32), n times 2 texts, mark (16 random bytes)
//   a record:  bytes of both (u32), bytes of the key (u32), key, value (compressed?); where the first is -1, the mark follows
//   a block:   -1 (u32), mark, records, then [lengths of keys], [keys], [lengths of values], [values], each with its size before
//              it and compressed
// A text or size is a number of variable length (writable.h) and the bytes.
//
// Errors: kCorruption when the bytes break the format; kUnimplemented for a codec that is not known here.
// Memory: a few parts of at most `max_part_bytes`.
// Thread: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "common/compress/format.h"

namespace tusk::seqfile {

inline constexpr size_t kMarkBytes = 16;

struct SequenceHead {
  std::string key_class, value_class;        // "org.apache.hadoop.io.Text"
  const compress::Format* format = nullptr;  // nullptr: not compressed
  bool in_blocks = false;
  std::string mark;
  uint64_t mark_offset = 0;  // in the file, of the first one
};

class SequenceParser {
 public:
  explicit SequenceParser(size_t max_part_bytes = 64 << 20) : most_(max_part_bytes) {}

  void Append(std::span<const std::byte> bytes);
  void End();  // of the file
  // Whether the head has arrived.
  Result<bool> ReadHead();
  // True: key() and value() are the next record's, as their classes lay them out, until the next call. False: more bytes are
  // needed, or there are no more records (done()).
  Result<bool> Next();
  std::string_view key() const { return key_; }
  std::string_view value() const { return value_; }
  bool done() const { return done_; }

  // Known once ReadHead or Next found it.
  const std::optional<SequenceHead>& head() const { return head_; }
  // Once the head is known: of the records, only those whose last mark begins in [begin, end) of the file. Unless `begin` is 0,
  // what is appended next begins there.
  void Restrict(uint64_t begin, uint64_t end);
  uint64_t position() const { return offset_ + at_; }  // in the file

 private:
  class Part;
  Status ParseHead(Part& part);
  Result<bool> Finished(const Part& part);
  Status ReadRecord(Part& part, bool* found);
  Status ReadBlock(Part& part);
  bool FindMark();
  Status PassMark(Part& part);
  Result<bool> TakeOfBlock();

  const size_t most_;
  std::string in_;
  uint64_t offset_ = 0;  // in the file, of in_
  size_t at_ = 0;        // in in_: what was read
  size_t wanted_ = 0;    // bytes from at_ on before which it is no use to try
  std::optional<SequenceHead> head_;
  uint64_t end_ = UINT64_MAX;
  bool seeks_mark_ = false;
  bool in_block_ = false;  // a block's mark was passed
  bool ended_ = false, done_ = false;
  std::string plain_value_;   // of a record
  std::string plain_[4];      // of a block
  std::string_view rest_[4];  // what is left of them
  uint64_t left_ = 0;         // records of the block
  std::string_view key_, value_;
};

}  // namespace tusk::seqfile
