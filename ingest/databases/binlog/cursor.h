// Reads the numbers and strings of which the binary log is made.
//
// Reading is bounded: past the end, ok() turns false for good, and zeroes and empty strings are returned.
// Thread: a value.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace tusk::databases::binlog {

class Cursor {
 public:
  explicit Cursor(std::string_view bytes) : rest_(bytes) {}

  std::string_view Bytes(uint64_t count) {
    if (count > rest_.size()) {
      ok_ = false;
      rest_ = {};
      return {};
    }
    const std::string_view bytes = rest_.substr(0, count);
    rest_.remove_prefix(count);
    return bytes;
  }

  // These read unsigned numbers of up to eight bytes.
  uint64_t Little(size_t count) {
    const std::string_view bytes = Bytes(count);
    uint64_t value = 0;
    for (size_t i = bytes.size(); i > 0; --i) value = value << 8 | static_cast<uint8_t>(bytes[i - 1]);
    return value;
  }
  uint64_t Big(size_t count) {
    uint64_t value = 0;
    for (const char byte : Bytes(count)) value = value << 8 | static_cast<uint8_t>(byte);
    return value;
  }
  uint8_t Byte() { return static_cast<uint8_t>(Little(1)); }

  // Reads a two's complement number of one to eight bytes, little endian.
  int64_t Signed(size_t count) {
    const size_t unused_bits = 64 - 8 * count;
    return static_cast<int64_t>(Little(count) << unused_bits) >> unused_bits;
  }

  // Reads the protocol's length-encoded integer.
  uint64_t Packed() {
    const uint8_t first = Byte();
    return first < 252 ? first : Little(first == 252 ? 2 : first == 253 ? 3 : 8);
  }
  std::string_view PackedBytes() { return Bytes(Packed()); }

  std::string_view rest() const { return rest_; }
  bool empty() const { return rest_.empty(); }
  bool ok() const { return ok_; }

 private:
  std::string_view rest_;
  bool ok_ = true;
};

inline void AppendLittle(uint64_t value, size_t bytes, std::string* out) {
  for (; bytes > 0; --bytes, value >>= 8) out->push_back(static_cast<char>(value));
}

// Returns a bit of a bitmap whose first bit is the lowest of its first byte. The bit must exist.
inline bool BitAt(std::string_view bitmap, size_t index) {
  return (static_cast<uint8_t>(bitmap[index / 8]) >> (index % 8) & 1) != 0;
}

}  // namespace tusk::databases::binlog
