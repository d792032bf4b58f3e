// A row of a table as a struct of the job's, whose fields are named once:
//
//   struct Visit {
//     std::string url;
//     std::optional<int64_t> bytes;
//     template <class Self>
//     static auto Parts(Self& self) { return Columns("url", self.url, "bytes", self.bytes); }
//   };
// Such a struct is also a key, a value, and as text a line of CSV (mapreduce/records/codec.h, text_form.h).
//
//   bool, int16_t, int32_t, int64_t, float, double   boolean, smallint, integer, bigint, real, double precision
//   std::string, std::string_view                    text and varchar, also numeric
//   std::chrono::sys_days                            date
//   std::chrono::sys_time<std::chrono::microseconds> timestamp, with and without time zone
//   std::optional<T>                                 T or NULL
// Thread: compile time, pure functions.
#pragma once

#include <chrono>
#include <concepts>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "mapreduce/records/codec.h"
#include "mapreduce/records/columns.h"

namespace tusk::sql {

using Timestamp = std::chrono::sys_time<std::chrono::microseconds>;

enum class FieldKind : uint8_t { kBool, kInt16, kInt32, kInt64, kFloat, kDouble, kText, kDate, kTimestamp };

struct RowField {
  std::string name;
  FieldKind kind = FieldKind::kText;
  bool operator==(const RowField&) const = default;
};

using mr::Columns;
using mr::ColumnTuple;

namespace columns_internal {

template <class T>
struct KindOf {
  static_assert(mr::codec_internal::kNoCodec<T>,
                "A column's field is a bool, int16_t, int32_t, int64_t, float, double, std::string, std::string_view, "
                "std::chrono::sys_days, tusk::sql::Timestamp, or a std::optional of these.");
};
template <FieldKind kind>
struct Is {
  static constexpr FieldKind kKind = kind;
};
template <>
struct KindOf<bool> : Is<FieldKind::kBool> {};
template <>
struct KindOf<int16_t> : Is<FieldKind::kInt16> {};
template <>
struct KindOf<int32_t> : Is<FieldKind::kInt32> {};
template <>
struct KindOf<int64_t> : Is<FieldKind::kInt64> {};
template <>
struct KindOf<float> : Is<FieldKind::kFloat> {};
template <>
struct KindOf<double> : Is<FieldKind::kDouble> {};
template <>
struct KindOf<std::string> : Is<FieldKind::kText> {};
template <>
struct KindOf<std::string_view> : Is<FieldKind::kText> {};
template <>
struct KindOf<std::chrono::sys_days> : Is<FieldKind::kDate> {};
template <>
struct KindOf<Timestamp> : Is<FieldKind::kTimestamp> {};
template <class T>
struct KindOf<std::optional<T>> : KindOf<T> {};

template <class... T>
std::vector<RowField> FieldsOf(const ColumnTuple<T...>& columns) {
  const FieldKind kinds[] = {KindOf<std::remove_const_t<T>>::kKind...};
  std::vector<RowField> fields;
  for (size_t i = 0; i < sizeof...(T); ++i) fields.push_back({std::string(columns.names[i]), kinds[i]});
  return fields;
}

}  // namespace columns_internal

template <class T>
concept TableRow = mr::HasColumns<T>;

template <TableRow Row>
std::vector<RowField> FieldsOf() {
  const Row row{};
  return columns_internal::FieldsOf(Row::Parts(row));
}

}  // namespace tusk::sql
