#include "common/seqfile/sequence_parser.h"

#include <algorithm>

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "common/seqfile/writable.h"

namespace tusk::seqfile {
namespace {

constexpr size_t kMaxHeadBytes = 1 << 20;
constexpr uint32_t kEscape = UINT32_MAX;  // where a record's size stands: a mark follows

Status BadSequence(const std::string& what) { return Corruption("the sequence file is damaged: " + what); }

}  // namespace

// Reads from the front of what has arrived. After it ran short, everything is 0 or empty.
class SequenceParser::Part {
 public:
  Part(std::string_view bytes, size_t most) : bytes_(bytes), size_(bytes.size()), most_(most) {}
  std::string_view Bytes(size_t count) {
    if (bytes_.size() < count) RunShort(count);
    if (short_) return {};
    const std::string_view taken = bytes_.substr(0, count);
    bytes_.remove_prefix(count);
    return taken;
  }
  uint32_t Number() {
    const std::string_view bytes = Bytes(4);
    return bytes.empty() ? 0 : BigEndian32(bytes);
  }
  uint64_t Size() {  // most + 1 at most: more is damage
    const auto size = short_ ? std::nullopt : TakeVariable(bytes_);
    if (!size) RunShort(1);
    if (!size) return 0;
    return *size < 0 || static_cast<uint64_t>(*size) > most_ ? most_ + 1 : static_cast<uint64_t>(*size);
  }
  std::string_view Sized() {
    const uint64_t size = Size();
    if (size > most_) too_large_ = true;
    return too_large_ ? std::string_view() : Bytes(size);
  }
  bool is_short() const { return short_; }
  bool is_too_large() const { return too_large_; }
  size_t taken() const { return size_ - bytes_.size(); }
  size_t needed() const { return needed_; }  // when it ran short: bytes without which it does so again

 private:
  void RunShort(size_t count) {
    if (!short_) needed_ = taken() + std::max<size_t>(count, bytes_.size() + 1);
    short_ = true;
  }
  std::string_view bytes_;
  const size_t size_;
  const size_t most_;
  size_t needed_ = 0;
  bool short_ = false, too_large_ = false;
};

void SequenceParser::Append(std::span<const std::byte> bytes) {
  in_.erase(0, at_);
  offset_ += at_;
  at_ = 0;
  in_.append(reinterpret_cast<const char*>(bytes.data()), bytes.size());
}

void SequenceParser::End() { ended_ = true; }

void SequenceParser::Restrict(uint64_t begin, uint64_t end) {
  end_ = end;
  if (begin > 0) {
    in_.clear();
    at_ = wanted_ = 0;
    offset_ = begin;
    left_ = 0;
    in_block_ = false;
    seeks_mark_ = true;
  } else if (head_->mark_offset >= end) {
    done_ = true;
  }
}

bool SequenceParser::FindMark() {
  const size_t found = in_.find(head_->mark, at_);
  if (found == std::string::npos) {
    at_ = std::max(at_, in_.size() - std::min(in_.size(), kMarkBytes - 1));
    return false;
  }
  at_ = found + kMarkBytes;
  seeks_mark_ = false;
  // Behind the head's own mark stands no block, but the next mark.
  in_block_ = head_->in_blocks && offset_ + found != head_->mark_offset;
  done_ = offset_ + found >= end_;
  return true;
}

Result<bool> SequenceParser::ReadHead() {
  if (head_) return true;
  if (in_.size() - at_ < wanted_ && !ended_) return false;
  Part part(std::string_view(in_).substr(at_), most_);
  TUSK_TRY(ParseHead(part));
  return Finished(part);
}

// False: the part is not here yet.
Result<bool> SequenceParser::Finished(const Part& part) {
  if (part.is_too_large()) return BadSequence("a part of more than " + std::to_string(most_) + " bytes");
  if (part.is_short() && ended_) return BadSequence("it ends too early");
  wanted_ = part.is_short() ? part.needed() : 0;
  if (!part.is_short()) at_ += part.taken();
  return !part.is_short();
}

Result<bool> SequenceParser::Next() {
  TUSK_ASSIGN(const bool has_head, ReadHead());
  if (!has_head) return false;
  while (!done_) {
    if (left_ > 0) return TakeOfBlock();
    if (seeks_mark_) {
      if (FindMark()) continue;
      done_ = ended_ || position() >= end_;
      return false;
    }
    const size_t here = in_.size() - at_;
    if (here == 0 && ended_ && !in_block_) done_ = true;
    if (here == 0 && !ended_) return false;
    if (done_ || (here < wanted_ && !ended_)) return false;
    Part part(std::string_view(in_).substr(at_), most_);
    bool found = false;
    TUSK_TRY(in_block_ ? ReadBlock(part) : ReadRecord(part, &found));
    TUSK_ASSIGN(const bool finished, Finished(part));
    if (!finished || found) return finished;
  }
  return false;
}

Status SequenceParser::ParseHead(Part& part) {
  const std::string_view magic = part.Bytes(4);
  if (!magic.empty() && !magic.starts_with("SEQ")) return Corruption("this is no SequenceFile: it does not begin with SEQ");
  if (!magic.empty() && magic[3] != '\x06') {
    return Status(Code::kUnimplemented,
                  "the SequenceFile has version " + std::to_string(magic[3]) + ", and only 6 is known here");
  }
  SequenceHead head;
  head.key_class = part.Sized();
  head.value_class = part.Sized();
  const std::string_view flags = part.Bytes(2);
  const bool compressed = !flags.empty() && flags[0] != 0;
  const std::string codec(compressed ? part.Sized() : std::string_view());
  const uint32_t notes = part.Number();
  for (uint32_t i = 0; i < notes && !part.is_short() && !part.is_too_large(); ++i) part.Sized(), part.Sized();
  head.mark_offset = position() + part.taken();
  head.mark = part.Bytes(kMarkBytes);
  if (part.is_short()) return in_.size() > kMaxHeadBytes ? BadSequence("its head does not end") : OkStatus();
  if (part.is_too_large()) return OkStatus();
  head.format = compressed ? compress::FormatOfClass(codec) : nullptr;
  if (compressed && head.format == nullptr) {
    return Status(Code::kUnimplemented, "the sequence file is compressed with " + codec + ", which is not known here");
  }
  head.in_blocks = flags[1] != 0;
  head_ = std::move(head);
  return OkStatus();
}

Status SequenceParser::PassMark(Part& part) {
  const uint64_t offset = position() + part.taken();
  const std::string_view mark = part.Bytes(kMarkBytes);
  if (part.is_short()) return OkStatus();
  if (mark != head_->mark) return BadSequence("its parts do not follow each other");
  in_block_ = head_->in_blocks;
  done_ = offset >= end_;
  return OkStatus();
}

Status SequenceParser::ReadRecord(Part& part, bool* found) {
  const uint32_t size = part.Number();
  if (part.is_short()) return OkStatus();
  if (size == kEscape) return PassMark(part);
  if (head_->in_blocks) return BadSequence("a block without its mark");
  const uint32_t key_size = part.Number();
  if (part.is_short()) return OkStatus();
  if (size > most_ || key_size > size) return BadSequence("a record of " + std::to_string(size) + " bytes");
  key_ = part.Bytes(key_size);
  value_ = part.Bytes(size - key_size);
  if (part.is_short()) return OkStatus();
  *found = true;
  if (head_->format == nullptr) return OkStatus();
  TUSK_ASSIGN(plain_value_, compress::DecodeWhole(*head_->format->decoder(), value_, most_));
  value_ = plain_value_;
  return OkStatus();
}

Status SequenceParser::ReadBlock(Part& part) {
  const uint64_t records = part.Size();
  std::string_view parts[4];
  for (std::string_view& each : parts) each = part.Sized();
  if (part.is_short() || part.is_too_large()) return OkStatus();
  for (size_t i = 0; i < 4; ++i) {
    if (head_->format == nullptr) {
      plain_[i] = parts[i];
    } else {
      TUSK_ASSIGN(plain_[i], compress::DecodeWhole(*head_->format->decoder(), parts[i], most_));
    }
    rest_[i] = plain_[i];
  }
  left_ = records;
  in_block_ = false;
  return OkStatus();
}

Result<bool> SequenceParser::TakeOfBlock() {
  const auto take = [this](size_t sizes, std::string_view* taken) {
    const auto size = TakeVariable(rest_[sizes]);
    std::string_view& bytes = rest_[sizes + 1];
    if (!size || *size < 0 || static_cast<uint64_t>(*size) > bytes.size()) return false;
    *taken = bytes.substr(0, static_cast<size_t>(*size));
    bytes.remove_prefix(taken->size());
    return true;
  };
  if (!take(0, &key_) || !take(2, &value_)) return BadSequence("a block with fewer records than it says");
  --left_;
  return true;
}

}  // namespace tusk::seqfile
