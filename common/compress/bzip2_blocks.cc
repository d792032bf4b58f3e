#include "common/compress/bzip2_blocks.h"

#include <algorithm>
#include <array>

#include "common/base/try.h"
#include "common/compress/decoder.h"

namespace tusk::compress {
namespace {

constexpr int kMarkBits = 48;
constexpr uint64_t kMarkMask = (uint64_t{1} << kMarkBits) - 1;
constexpr uint64_t kBlockMark = 0x314159265359;      // pi
constexpr uint64_t kStreamEndMark = 0x177245385090;  // its square root
constexpr int kSumBits = 32;
constexpr size_t kHeadBytes = 4;  // "BZh9"
// Codes have at most 20 bits, and there is about one for each of 900,000 bytes.
constexpr uint64_t kMaxBlockBits = uint64_t{20} * 920'000;
constexpr size_t kMaxBlockEndAttempts = 8;  // to find the end of a block

// Whether a byte can be the fourth last of those in which a mark ends: it is inside the mark however that lies.
constexpr auto kInsideMark = [] {
  std::array<bool, 256> inside{};
  for (const uint64_t mark : {kBlockMark, kStreamEndMark}) {
    for (int shift = 0; shift < 8; ++shift) inside[(mark << shift >> 24) & 0xff] = true;
  }
  return inside;
}();

// Appends bits to bytes.
class BitWriter {
 public:
  explicit BitWriter(std::string* out, int used) : out_(out), used_(used) {}  // bits used of the last byte; 0: all
  void Put(uint64_t value, int bits) {
    for (int i = bits - 1; i >= 0; --i) {
      if (used_ == 0) out_->push_back('\0');
      const auto bit = static_cast<uint8_t>((value >> i & 1) << (7 - used_));
      out_->back() = static_cast<char>(static_cast<uint8_t>(out_->back()) | bit);
      used_ = (used_ + 1) % 8;
    }
  }

 private:
  std::string* out_;
  int used_;
};

}  // namespace

Bzip2Blocks::Bzip2Blocks(uint64_t offset) : offset_(offset), first_bit_(8 * offset), scanned_(offset), position_(offset) {
  if (offset == 0) head_ = 0;
}

void Bzip2Blocks::Append(std::span<const std::byte> bytes) {
  // What lies before the first mark, and before what a mark could still begin in, is no longer needed.
  uint64_t keep = scanned_ - std::min<uint64_t>(scanned_ - offset_, 8);
  if (!marks_.empty()) keep = std::min(keep, marks_.front().bit / 8);
  if (head_) keep = std::min(keep, *head_);
  if (keep > offset_) {
    bytes_.erase(0, keep - offset_);
    offset_ = keep;
  }
  bytes_.append(reinterpret_cast<const char*>(bytes.data()), bytes.size());
  Scan();
}

void Bzip2Blocks::End() { ended_ = true; }

void Bzip2Blocks::Scan() {
  for (; scanned_ < bytes_end(); ++scanned_) {
    window_ = window_ << 8 | static_cast<uint8_t>(bytes_[scanned_ - offset_]);
    if (!kInsideMark[window_ >> 24 & 0xff]) continue;
    for (int shift = 7; shift >= 0; --shift) {
      const uint64_t mark = window_ >> shift & kMarkMask;
      if (mark != kBlockMark && mark != kStreamEndMark) continue;
      const uint64_t end = 8 * (scanned_ + 1) - static_cast<uint64_t>(shift);
      // Marks begin with bits that are 0, as is what the window was filled with: those may lie before the first byte.
      if (end < first_bit_ + kMarkBits) continue;
      marks_.push_back({end - kMarkBits, mark == kStreamEndMark});
    }
  }
}

Result<std::optional<Bzip2Blocks::Block>> Bzip2Blocks::Next() {
  for (;;) {
    if (head_) {
      TUSK_ASSIGN(const bool passed, PassStreamHead(*head_));
      if (!passed) return std::optional<Block>();
      head_.reset();
    }
    if (marks_.empty()) {
      position_ = std::max(position_, scanned_);
      return std::optional<Block>();
    }
    position_ = marks_.front().bit / 8;
    if (!marks_.front().ends_stream) return TakeBlock();
    // Padded to a whole byte; another stream or nothing follows.
    head_ = (marks_.front().bit + kMarkBits + kSumBits + 7) / 8;
    marks_.pop_front();
  }
}

Result<bool> Bzip2Blocks::PassStreamHead(uint64_t byte) {
  const uint64_t mark = 8 * (byte + kHeadBytes);
  if (bytes_end() < byte + kHeadBytes + kMarkBits / 8) {
    if (!ended_) return false;
    if (bytes_end() == byte && byte != 0) return true;
    return Corruption("the bzip2 data ends too early");
  }
  const std::string_view head = std::string_view(bytes_).substr(byte - offset_, kHeadBytes);
  const bool good = head.starts_with("BZh") && head[3] >= '1' && head[3] <= '9';
  if (!good || marks_.empty() || marks_.front().bit != mark) {
    return Corruption(byte == 0 ? "it is no bzip2 data"
                                : "the bzip2 data is damaged: no other stream follows the one that ended");
  }
  return true;
}

Result<std::optional<Bzip2Blocks::Block>> Bzip2Blocks::TakeBlock() {
  const uint64_t begin = marks_.front().bit;
  for (;;) {
    if (marks_.size() <= tried_) {
      if (ended_) return failure_.ok() ? Corruption("the bzip2 data ends too early") : failure_;
      if (8 * scanned_ > begin + kMaxBlockBits) return Failure();
      return std::optional<Block>();
    }
    const uint64_t end = marks_[tried_].bit;
    if (tried_ > kMaxBlockEndAttempts || end > begin + kMaxBlockBits) return Failure();
    auto text = DecodeWhole(*MakeBzip2Decoder(), AloneAsStream(begin, end), kMaxTextBytes);
    if (text.ok()) {
      marks_.erase(marks_.begin(), marks_.begin() + static_cast<std::ptrdiff_t>(tried_));
      tried_ = 1;
      failure_ = OkStatus();
      return std::optional(Block{begin / 8, std::move(text).value()});
    }
    failure_ = text.status();
    ++tried_;
  }
}

Status Bzip2Blocks::Failure() const {
  return failure_.ok() ? Corruption("the bzip2 data is damaged: a block does not end") : failure_;
}

// The bits from a block's mark to the next, as a file of their own.
std::string Bzip2Blocks::AloneAsStream(uint64_t from, uint64_t to) const {
  const auto byte_at = [this](uint64_t byte) {
    return byte < bytes_end() ? static_cast<unsigned>(static_cast<uint8_t>(bytes_[byte - offset_])) : 0u;
  };
  const unsigned shift = from % 8;
  const uint64_t bits = to - from;
  std::string stream = "BZh9";
  stream.reserve(kHeadBytes + bits / 8 + 16);
  for (uint64_t i = 0; i < (bits + 7) / 8; ++i) {
    const uint64_t at = from / 8 + i;
    stream.push_back(static_cast<char>((byte_at(at) << 8 | byte_at(at + 1)) >> (8 - shift)));
  }
  const int used = static_cast<int>(bits % 8);
  if (used != 0) stream.back() = static_cast<char>(static_cast<uint8_t>(stream.back()) & (0xff00 >> used));
  // The sum of a stream of one block is that of the block, which stands behind its mark.
  uint64_t sum = 0;
  for (size_t i = 0; i < kSumBits / 8; ++i) {
    const size_t at = kHeadBytes + kMarkBits / 8 + i;
    sum = sum << 8 | (at < stream.size() ? static_cast<uint8_t>(stream[at]) : 0u);
  }
  BitWriter writer(&stream, used);
  writer.Put(kStreamEndMark, kMarkBits);
  writer.Put(sum, kSumBits);
  return stream;
}

}  // namespace tusk::compress
