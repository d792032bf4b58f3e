// A struct as a message of protocol buffers, whose fields have the numbers 1, 2, 3 ... Whole numbers and days are int64, a Timestamp is
// google.protobuf's: a number would mean something else for a column without time zone.
//
// Source: protobuf.dev/programming-guides/encoding. Thread: pure functions.
#pragma once

#include <bit>
#include <string>

#include "sqlgateway/api/columns.h"

namespace tusk::sql {
namespace proto_internal {

enum WireType : uint8_t { kVarint = 0, kFixed64 = 1, kCounted = 2, kFixed32 = 5 };

inline void PutVarint(uint64_t value, std::string* out) {
  for (; value >= 0x80; value >>= 7) *out += static_cast<char>(value | 0x80);
  *out += static_cast<char>(value);
}

template <class T>
void PutField(uint64_t number, const T& value, std::string* out) {
  const auto begin = [&](WireType type) { PutVarint(number << 3 | type, out); };
  if constexpr (std::is_convertible_v<T, std::string_view>) {
    begin(kCounted);
    PutVarint(value.size(), out);
    *out += value;
  } else if constexpr (std::is_same_v<T, Timestamp>) {
    const auto seconds = std::chrono::floor<std::chrono::seconds>(value);
    begin(kCounted);
    const size_t length_at = out->size();
    *out += '\0';
    PutField(1, seconds.time_since_epoch().count(), out);
    PutField(2, (value - seconds).count() * 1000, out);
    (*out)[length_at] = static_cast<char>(out->size() - length_at - 1);
  } else if constexpr (std::is_same_v<T, std::chrono::sys_days>) {
    PutField(number, value.time_since_epoch().count(), out);
  } else if constexpr (std::floating_point<T>) {
    begin(sizeof(T) == 4 ? kFixed32 : kFixed64);
    const auto bits = std::bit_cast<std::conditional_t<sizeof(T) == 4, uint32_t, uint64_t>>(value);
    for (size_t i = 0; i < sizeof(T); ++i) *out += static_cast<char>(bits >> 8 * i);
  } else {
    begin(kVarint);
    PutVarint(static_cast<uint64_t>(static_cast<int64_t>(value)), out);
  }
}
template <class T>
void PutField(uint64_t number, const std::optional<T>& value, std::string* out) {
  if (value) PutField(number, *value, out);
}

}  // namespace proto_internal

template <TableRow Row>
void AppendProtoRow(const Row& row, std::string* out) {
  const auto parts = Row::Parts(row);
  uint64_t number = 0;
  std::apply([&](const auto&... field) { (proto_internal::PutField(++number, field, out), ...); },
             static_cast<const typename decltype(parts)::tuple&>(parts));
}

}  // namespace tusk::sql
