// Avro's binary encoding of a datum.
//
// Errors: a Decoder keeps its first error, and returns zeros and empty strings from then on. Its work is proportional to the size
//         of its input, whatever counts the input claims.
// Thread: one.
#pragma once

#include <bit>
#include <cstdint>
#include <cstring>
#include <string>
#include <string_view>
#include <utility>

#include "common/avro/schema.h"

namespace tusk::avro {

static_assert(std::endian::native == std::endian::little, "Avro's floating-point numbers are copied as they are.");

class Decoder {
 public:
  explicit Decoder(std::string_view bytes = {})
      : at_(bytes.data()), end_(at_ + bytes.size()), budget_(kFreeValues + kValuesPerByte * bytes.size()) {}

  [[gnu::always_inline]] int64_t Long() {
    uint64_t value = 0;
    // A local copy stays in a register.
    const char* at = at_;
    for (int shift = 0; at != end_; shift += 7) {
      const auto byte = static_cast<uint8_t>(*at++);
      if (shift == 63 && byte > 1) return Damaged("a number has more than 64 bits"), 0;
      value |= static_cast<uint64_t>(byte & 0x7F) << shift;
      if (byte < 0x80) return at_ = at, static_cast<int64_t>(value >> 1) ^ -static_cast<int64_t>(value & 1);
    }
    return EndedEarly(), 0;
  }
  int32_t Int() {
    const int64_t value = Long();
    return std::in_range<int32_t>(value) ? static_cast<int32_t>(value) : (Damaged("an int has more than 32 bits"), 0);
  }
  bool Boolean() {
    const auto byte = Raw<uint8_t>();
    if (byte > 1) Damaged("a boolean is neither 0 nor 1");
    return byte == 1;
  }
  // Reads a float, a double, or another little-endian number.
  template <class T>
  T Raw() {
    T value{};
    if (const std::string_view bytes = Fixed(sizeof value); !bytes.empty()) std::memcpy(&value, bytes.data(), sizeof value);
    return value;
  }
  std::string_view Fixed(size_t size) {
    if (size > left()) return EndedEarly(), std::string_view();
    return {std::exchange(at_, at_ + size), size};
  }
  // Reads bytes or a string, whose UTF-8 is not checked.
  std::string_view Bytes() {
    const int64_t size = Long();
    return size < 0 ? (Damaged("a length is negative"), std::string_view()) : Fixed(static_cast<size_t>(size));
  }
  // Reads the index of a union's branch or of an enum's symbol. The result is `count` after an error.
  size_t Index(size_t count) {
    const auto index = static_cast<uint64_t>(Long());
    if (index >= count) Damaged("the index of a union or enum is out of range");
    return ok() ? index : count;
  }
  // Reads the number of the items that follow in an array or map. Another count follows them, and 0 ends the collection.
  size_t ItemCount();
  // Must be called before the fields of a record are read, at the given depth of nesting. Returns ok().
  bool BeginRecord(const Node& record, int depth) { return Enter(depth) && Spend(record.fields.size()); }
  // Must be called before an array or map is read. Returns ok().
  bool Enter(int depth) { return depth > kMaxDepth ? (TooDeep(), false) : ok(); }
  void Skip(const Node& node, int depth = 0);

  void Fail(Status status);
  void Damaged(const char* why);
  void AddContext(std::string_view context) { status_ = status_.WithContext(context); }
  bool ok() const { return status_.ok(); }
  const Status& status() const { return status_; }
  // Whether the error is that more bytes were needed.
  bool ended_early() const { return ended_early_; }
  const char* position() const { return at_; }
  size_t left() const { return static_cast<size_t>(end_ - at_); }

  // Nulls and empty records take no bytes. This is how many values beyond the number of bytes a count may claim.
  static constexpr size_t kFreeValues = 1 << 20;

 private:
  static constexpr size_t kValuesPerByte = 64;

  bool Spend(size_t values) {
    return values > budget_ ? (Damaged("it claims too many values"), false) : (budget_ -= values, true);
  }
  void EndedEarly();
  void TooDeep();

  const char* at_;
  const char* end_;
  size_t budget_;
  Status status_;
  bool ended_early_ = false;
};

inline void AppendLong(int64_t value, std::string* out) {
  uint64_t rest = (static_cast<uint64_t>(value) << 1) ^ static_cast<uint64_t>(value >> 63);
  for (; rest >= 0x80; rest >>= 7) out->push_back(static_cast<char>(rest | 0x80));
  out->push_back(static_cast<char>(rest));
}
inline void AppendBytes(std::string_view bytes, std::string* out) {
  AppendLong(static_cast<int64_t>(bytes.size()), out);
  out->append(bytes);
}
template <std::floating_point T>
void AppendFloat(T value, std::string* out) {
  out->append(reinterpret_cast<const char*>(&value), sizeof value);
}

// A decimal's unscaled value is stored in two's complement, with the most significant byte first.
void AppendDecimal(__int128 unscaled, std::string* out);
// Returns nullopt if the value needs more than 128 bits.
std::optional<__int128> DecimalValue(std::string_view bytes);
// Returns nullopt if the value has more digits than the type's precision.
std::optional<std::string> DecimalText(std::string_view bytes, const Node& type);

// Converts between the resolutions of times, rounding down. Returns nullopt on overflow.
std::optional<int64_t> RescaleTime(int64_t value, int64_t from_units_per_second, int64_t to_units_per_second);

}  // namespace tusk::avro
