// Rows as the row log keeps them: the values of the table's columns in their order, without names or types. See docs/developing/formats/row-log.md.
//
// A row that ends early was written before its last columns were added: they get their defaults.
// Thread: values.
#pragma once

#include <algorithm>
#include <cstdint>
#include <cstring>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace tusk::sql::rowlog {

enum class Presence : uint8_t { kNull, kValue, kDefault, kScaledValue };  // before each value

// What a row does to the rows that have its primary key.
enum class RowChange : uint8_t { kInsert, kUpsert, kDelete };

// What takes one offset of a stream: a row, or a dead letter, which is a row of two texts: the reason, and the refused row as JSON.
struct Entry {
  bool dead = false;
  std::string_view row;
  std::string_view whole;  // with its head
  RowChange change = RowChange::kInsert;
};

inline constexpr size_t kEntryHeadBytes = 4;
inline constexpr uint32_t kDeadBit = 1u << 31, kChangeShift = 29, kLengthMask = (1u << kChangeShift) - 1;

// Takes the first one off. Nothing: there is no whole one.
inline std::optional<Entry> TakeEntry(std::string_view* entries) {
  uint32_t head = 0;
  if (entries->size() < sizeof head) return std::nullopt;
  std::memcpy(&head, entries->data(), sizeof head);
  const size_t bytes = sizeof head + (head & kLengthMask);
  const auto change = static_cast<RowChange>((head & ~kDeadBit) >> kChangeShift);
  if (bytes > entries->size() || change > RowChange::kDelete) return std::nullopt;
  const Entry entry{(head & kDeadBit) != 0, entries->substr(sizeof head, bytes - sizeof head), entries->substr(0, bytes), change};
  entries->remove_prefix(bytes);
  return entry;
}

inline bool HasUpsertsOrDeletes(std::string_view entries) {
  while (const auto entry = TakeEntry(&entries)) {
    if (entry->change != RowChange::kInsert) return true;
  }
  return false;
}

// Writes entries one behind the other, in the encodings of ByteReader. Unlike ByteWriter it can take a row back, and gives its bytes away.
class Packer {
 public:
  explicit Packer(size_t expected_bytes = 0) { bytes_.resize(expected_bytes); }

  void BeginEntry() {
    begin_ = size_;
    Room(kEntryHeadBytes);
    size_ += kEntryHeadBytes;
  }
  void EndEntry(bool dead = false, RowChange change = RowChange::kInsert) {
    const uint32_t head = static_cast<uint32_t>(size_ - begin_ - kEntryHeadBytes) |
                          (dead ? kDeadBit : static_cast<uint32_t>(change) << kChangeShift);
    std::memcpy(bytes_.data() + begin_, &head, sizeof head);
  }
  void DropEntry() { size_ = begin_; }

  void Absent(Presence presence) { Number(static_cast<uint8_t>(presence)); }
  void Present() { Number(static_cast<uint8_t>(Presence::kValue)); }  // alone: a struct, whose fields follow
  void Count(uint64_t elements) { Present(), Number(elements); }      // a list; a map, whose keys and values follow by turns
  // Also booleans, dates in days and timestamps in microseconds since 1970.
  void Integer(int64_t value) { Present(), Number((static_cast<uint64_t>(value) << 1) ^ static_cast<uint64_t>(value >> 63)); }
  void Real(double value) { Fixed(value); }
  void Decimal(__int128 unscaled) { Fixed(unscaled); }
  // This is for a numeric without a precision that was sent with `scale` decimals, which may end with zeros.
  void ScaledDecimal(__int128 unscaled, uint64_t scale) {
    Number(static_cast<uint8_t>(Presence::kScaledValue));
    Number(scale);
    Append({reinterpret_cast<const char*>(&unscaled), sizeof unscaled});
  }
  void Text(std::string_view bytes) { Count(bytes.size()), Append(bytes); }
  void Append(std::string_view packed) {
    std::copy(packed.begin(), packed.end(), Room(packed.size()));
    size_ += packed.size();
  }

  size_t size() const { return size_; }
  std::string_view view() const { return {bytes_.data(), size_}; }
  std::string Take() {
    bytes_.resize(std::exchange(size_, 0));
    return std::exchange(bytes_, {});
  }

 private:
  static constexpr size_t kLongestNumber = 10;

  char* Room(size_t bytes) {
    if (bytes_.size() - size_ < bytes) bytes_.resize(2 * size_ + bytes);
    return bytes_.data() + size_;
  }
  void Number(uint64_t value) {
    char* out = Room(kLongestNumber);
    for (; value >= 0x80; value >>= 7) *out++ = static_cast<char>(value | 0x80);
    *out++ = static_cast<char>(value);
    size_ = static_cast<size_t>(out - bytes_.data());
  }
  template <class T>
  void Fixed(T value) {
    Present();
    Append({reinterpret_cast<const char*>(&value), sizeof value});
  }

  std::string bytes_;
  size_t size_ = 0, begin_ = 0;
};

}  // namespace tusk::sql::rowlog
