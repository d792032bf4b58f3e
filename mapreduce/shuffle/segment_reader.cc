// Digests of records are sums of 64-bit hashes: a random loss passes with a chance of 1 in 2^64, and blocks have checksums
// besides.
#include "mapreduce/shuffle/segment_reader.h"

#include <algorithm>

#include "mapreduce/shuffle/block_codec.h"

namespace tusk::mr {

SegmentReader::SegmentReader(std::unique_ptr<char[]> bytes, SegmentInfo info, Digest digest)
    : info_(info), digest_(digest), buffer_(std::move(bytes)) {
  capacity_ = filled_ = static_cast<size_t>(info.bytes);
  loaded_ = info.bytes;
}

bool SegmentReader::Fail(Status status) {
  ended_ = true;
  cursor_ = block_end_ = nullptr;
  if (status_.ok()) status_ = std::move(status);
  return false;
}

[[gnu::noinline]] bool SegmentReader::Malformed() {
  return Fail(Corruption("a block of map output has a good checksum but its records do not add up"));
}

bool SegmentReader::GetLongVarint(uint64_t* v) {
  *v = 0;
  for (int shift = 0; shift < 64 && cursor_ < block_end_; shift += 7) {
    const auto byte = static_cast<unsigned char>(*cursor_++);
    *v |= static_cast<uint64_t>(byte & 0x7f) << shift;
    if (byte < 0x80) return true;
  }
  return false;
}

bool SegmentReader::Need(uint64_t bytes) {
  if (filled_ - next_block_ >= bytes) return true;
  if (loaded_ - (filled_ - next_block_) + bytes > info_.bytes) {
    return Fail(Corruption("a segment of map output ends inside a block"));
  }
  // What is there of the block, its header, goes to the front. With the block comes the header behind it and no more: whatever
  // else were read now would have to be moved next time.
  const size_t kept = filled_ - next_block_;
  const size_t whole = static_cast<size_t>(bytes) + kBlockHeaderBytes;
  if (whole > capacity_) {
    const size_t larger = whole + whole / 8;  // the next one may be a little longer
    std::unique_ptr<char[]> buffer(new char[larger]);
    if (kept > 0) std::memcpy(buffer.get(), buffer_.get() + next_block_, kept);
    buffer_ = std::move(buffer);
    capacity_ = larger;
  } else {
    std::memmove(buffer_.get(), buffer_.get() + next_block_, kept);
  }
  next_block_ = 0;
  filled_ = kept;
  const size_t wanted = static_cast<size_t>(std::min<uint64_t>(whole - kept, info_.bytes - loaded_));
  auto read = file_->ReadAt(info_.offset + loaded_, std::as_writable_bytes(std::span<char>(buffer_.get() + filled_, wanted)));
  if (!read.ok()) return Fail(read.status());
  if (*read < wanted) return Fail(Corruption(file_->path() + " is shorter than its index says"));
  filled_ += wanted;
  loaded_ += wanted;
  return true;
}

Status SegmentReader::CheckBlocks() {
  while (NextBlock()) block_left_ = 0;
  return status_;
}

bool SegmentReader::PassRecords(uint32_t count) {
  for (; count > 0; --count) {
    uint64_t key_bytes = 0, value_bytes = 0;
    if (!GetVarint(&key_bytes) || !GetVarint(&value_bytes)) return Malformed();
    const auto left = static_cast<uint64_t>(block_end_ - cursor_);
    if (key_bytes > left || value_bytes > left - key_bytes) return Malformed();
    cursor_ += key_bytes + value_bytes;
  }
  return true;
}

bool SegmentReader::OpenBlock(uint32_t records) {
  const bool first = seen_ == 0;
  const bool last = next_block_ == filled_ && loaded_ == info_.bytes;
  const uint32_t skip = first ? info_.skip : 0, drop = last ? info_.drop : 0;
  seen_ += records;
  if (skip == 0 && drop == 0) [[likely]] {
    block_left_ = records;
    return true;
  }
  if (skip > records || drop > records - skip) return Malformed();
  seen_ -= skip + drop;
  block_left_ = records - skip - drop;
  if (!PassRecords(skip)) return false;
  if (drop > 0) {
    const char* const begin = cursor_;
    if (!PassRecords(block_left_)) return false;
    block_end_ = cursor_;
    cursor_ = begin;
  }
  return true;
}

bool SegmentReader::Decompress(const BlockHeader& header, std::string_view payload) {
  const auto bytes = RecordBytes(payload);
  if (!bytes.ok()) return Fail(bytes.status());
  if (*bytes > records_capacity_) {
    records_capacity_ = *bytes + *bytes / 8;  // as in Need
    records_.reset(new char[records_capacity_]);
  }
  Status done = DecompressRecords(static_cast<BlockCodec>(header.codec), payload, {records_.get(), *bytes});
  if (!done.ok()) return Fail(std::move(done));
  cursor_ = records_.get();
  block_end_ = cursor_ + *bytes;
  return true;
}

[[gnu::noinline]] bool SegmentReader::NextBlock() {
  if (ended_) return false;
  if (block_left_ != 0) return Malformed();
  if (next_block_ == filled_ && loaded_ == info_.bytes) {
    ended_ = true;
    if (seen_ != info_.records) {
      return Fail(Corruption("a segment of map output has " + std::to_string(seen_) + " records where " +
                             std::to_string(info_.records) + " were promised"));
    }
    if (digest_ == Digest::kCheck && sum_ != info_.digest) {
      return Fail(Corruption("the records of a segment do not match the digest made when they were emitted"));
    }
    return false;
  }
  if (!Need(kBlockHeaderBytes)) return false;
  const BlockHeader header = DecodeBlockHeader(buffer_.get() + next_block_);
  const uint64_t size = kBlockHeaderBytes + uint64_t{header.payload};
  if (!Need(size)) return false;
  const char* block = buffer_.get() + next_block_;
  if (Status checked = CheckBlock({block, static_cast<size_t>(size)}); !checked.ok()) return Fail(std::move(checked));
  block_begin_ = block_end();
  cursor_ = block + kBlockHeaderBytes;
  block_end_ = block + size;
  next_block_ += static_cast<size_t>(size);
  if (header.codec != 0 && !Decompress(header, {cursor_, header.payload})) return false;
  return OpenBlock(header.records);
}

}  // namespace tusk::mr
