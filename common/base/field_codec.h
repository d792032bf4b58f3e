// Writes and reads records that list their fields once, in a function `static void Fields(auto& self, auto visit)`.
//
// A string is a text, a vector its size and elements, and an integer, id, truth value or enumerator an unsigned number.
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <type_traits>

#include "common/base/byte_codec.h"

namespace tusk {

template <class Field>
void WriteField(ByteWriter& out, const Field& field) {
  if constexpr (std::is_scalar_v<Field>) {
    out.Number(static_cast<uint64_t>(field));
  } else if constexpr (std::is_same_v<Field, std::string>) {
    out.Text(field);
  } else if constexpr (std::is_same_v<Field, std::optional<uint64_t>>) {
    out.Number(field ? *field + 1 : 0);
  } else if constexpr (requires { field.begin(); }) {
    if constexpr (requires { field.capacity(); }) out.Number(field.size());
    for (const auto& element : field) WriteField(out, element);
  } else if constexpr (requires { field.value(); }) {
    out.Number(field.value());
  } else {
    Field::Fields(field, [&out](const auto&... fields) { (WriteField(out, fields), ...); });
  }
}

template <class Field>
void ReadField(ByteReader& in, Field& field) {
  if constexpr (std::is_scalar_v<Field>) {
    field = static_cast<Field>(in.Number());
  } else if constexpr (std::is_same_v<Field, std::string>) {
    field = in.Text();
  } else if constexpr (std::is_same_v<Field, std::optional<uint64_t>>) {
    if (const uint64_t number = in.Number(); number != 0) field = number - 1;
  } else if constexpr (requires { field.capacity(); }) {
    // Each element takes a byte, so a false size allocates no more than the input justifies.
    for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) ReadField(in, field.emplace_back());
  } else if constexpr (requires { field.begin(); }) {
    for (auto& element : field) ReadField(in, element);
  } else if constexpr (requires { field.value(); }) {
    field = Field(in.Number());
  } else {
    Field::Fields(field, [&in](auto&... fields) { (ReadField(in, fields), ...); });
  }
}

template <class Record>
std::string EncodeFields(const Record& record) {
  ByteWriter out;
  WriteField(out, record);
  return out.Take();
}

template <class Record>
std::optional<Record> DecodeFields(std::string_view bytes) {
  ByteReader in(bytes);
  std::optional<Record> record(std::in_place);
  ReadField(in, *record);
  if (!in.AtEnd()) record.reset();
  return record;
}

}  // namespace tusk
