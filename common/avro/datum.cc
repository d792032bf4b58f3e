#include "common/avro/datum.h"

#include <algorithm>

namespace tusk::avro {
namespace {

// Removes the bytes that only repeat the sign.
std::string_view WithoutSignPadding(std::string_view bytes) {
  while (bytes.size() > 1 && static_cast<int8_t>(bytes[0]) == static_cast<int8_t>(bytes[1]) >> 7) bytes.remove_prefix(1);
  return bytes;
}

}  // namespace

void Decoder::Fail(Status status) {
  if (ok()) status_ = std::move(status);
  at_ = end_;
}

void Decoder::Damaged(const char* why) {
  if (ok()) Fail(Corruption(std::string("the Avro data is damaged: ") + why));
}

void Decoder::EndedEarly() {
  ended_early_ = ended_early_ || ok();
  Damaged("it ends in the middle of a value");
}

void Decoder::TooDeep() {
  Fail(ResourceExhausted("an Avro value is nested more than " + std::to_string(kMaxDepth) + " levels deep"));
}

size_t Decoder::ItemCount() {
  const int64_t written = Long();
  // A negative count is followed by the size of the items in bytes.
  if (written < 0) Long();
  const uint64_t count = written < 0 ? 0 - static_cast<uint64_t>(written) : static_cast<uint64_t>(written);
  if (count > left() + kFreeValues) Damaged("an array or map claims more items than it has bytes");
  return ok() && Spend(count) ? count : 0;
}

void Decoder::Skip(const Node& node, int depth) {
  switch (node.kind) {
    case Kind::kNull: return;
    case Kind::kBoolean: return void(Boolean());
    case Kind::kInt: return void(Int());
    case Kind::kLong: return void(Long());
    case Kind::kFloat: return void(Fixed(sizeof(float)));
    case Kind::kDouble: return void(Fixed(sizeof(double)));
    case Kind::kBytes:
    case Kind::kString: return void(Bytes());
    case Kind::kFixed: return void(Fixed(node.size));
    case Kind::kEnum: return void(Index(node.symbols.size()));
    case Kind::kUnion:
      if (const size_t branch = Index(node.branches.size()); ok()) Skip(*node.branches[branch], depth);
      return;
    case Kind::kRecord:
      if (!BeginRecord(node, depth)) return;
      for (const Field& field : node.fields) Skip(*field.type, depth + 1);
      return;
    case Kind::kArray:
    case Kind::kMap:
      for (size_t count = 0; Enter(depth) && (count > 0 || (count = ItemCount()) > 0); --count) {
        if (node.kind == Kind::kMap) Bytes();
        Skip(*node.items, depth + 1);
      }
      return;
  }
}

void AppendDecimal(__int128 unscaled, std::string* out) {
  char bytes[sizeof unscaled];
  for (size_t i = sizeof bytes; i-- > 0; unscaled >>= 8) bytes[i] = static_cast<char>(unscaled);
  AppendBytes(WithoutSignPadding({bytes, sizeof bytes}), out);
}

std::optional<__int128> DecimalValue(std::string_view bytes) {
  bytes = WithoutSignPadding(bytes);
  if (bytes.size() > sizeof(__int128)) return std::nullopt;
  unsigned __int128 value = !bytes.empty() && static_cast<int8_t>(bytes[0]) < 0 ? ~static_cast<unsigned __int128>(0) : 0;
  for (const char byte : bytes) value = value << 8 | static_cast<uint8_t>(byte);
  return static_cast<__int128>(value);
}

std::optional<std::string> DecimalText(std::string_view bytes, const Node& type) {
  std::string magnitude(WithoutSignPadding(bytes));
  const auto precision = static_cast<size_t>(type.precision), scale = static_cast<size_t>(type.scale);
  if (magnitude.size() > precision) return std::nullopt;
  const bool is_negative = !magnitude.empty() && static_cast<int8_t>(magnitude[0]) < 0;
  for (size_t i = magnitude.size(), carry = 1; is_negative && i-- > 0; carry >>= 8) {
    carry += static_cast<uint8_t>(~magnitude[i]);
    magnitude[i] = static_cast<char>(carry);
  }
  // The digits are found from the last to the first, by long division.
  std::string text;
  while (magnitude.find_first_not_of('\0') != std::string::npos) {
    unsigned remainder = 0;
    for (char& byte : magnitude) {
      remainder = remainder << 8 | static_cast<uint8_t>(byte);
      byte = static_cast<char>(remainder / 10);
      remainder %= 10;
    }
    text.push_back(static_cast<char>('0' + remainder));
  }
  if (text.size() > precision) return std::nullopt;
  text.resize(std::max(text.size(), scale + 1), '0');
  if (scale > 0) text.insert(scale, 1, '.');
  if (is_negative) text.push_back('-');
  std::ranges::reverse(text);
  return text;
}

std::optional<int64_t> RescaleTime(int64_t value, int64_t from_units_per_second, int64_t to_units_per_second) {
  if (from_units_per_second == to_units_per_second) return value;
  if (from_units_per_second > to_units_per_second) {
    const int64_t divisor = from_units_per_second / to_units_per_second;
    return value / divisor - (value % divisor < 0 ? 1 : 0);
  }
  int64_t scaled = 0;
  return __builtin_mul_overflow(value, to_units_per_second / from_units_per_second, &scaled) ? std::nullopt
                                                                                             : std::optional(scaled);
}

}  // namespace tusk::avro
