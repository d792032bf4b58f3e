// Gives names to the fields of a struct, so that it can be a row of a table or an Avro record:
//
//   template <class Self>
//   static auto Parts(Self& self) { return Columns("url", self.url, "bytes", self.bytes); }
//
// Thread: compile time, pure functions.
#pragma once

#include <array>
#include <concepts>
#include <string_view>
#include <tuple>

#include "mapreduce/records/codec_types.h"

namespace tusk::mr {

// References to the fields, with their columns' names beside them.
template <class... T>
struct ColumnTuple : std::tuple<T&...> {
  using tuple = std::tuple<T&...>;
  ColumnTuple(const std::array<std::string_view, sizeof...(T)>& column_names, T&... fields)
      : std::tuple<T&...>(fields...), names(column_names) {}
  std::array<std::string_view, sizeof...(T)> names;
};

namespace column_tuple_internal {

template <size_t... kIndex, class... Pair>
auto Make(std::index_sequence<kIndex...>, std::tuple<Pair&...> pairs) {
  static_assert((std::convertible_to<decltype(std::get<2 * kIndex>(pairs)), std::string_view> && ...),
                "Columns takes a name and a field by turns: Columns(\"url\", self.url, \"bytes\", self.bytes).");
  return ColumnTuple<std::remove_reference_t<std::tuple_element_t<2 * kIndex + 1, std::tuple<Pair&...>>>...>(
      {std::string_view(std::get<2 * kIndex>(pairs))...}, std::get<2 * kIndex + 1>(pairs)...);
}

template <class T>
inline constexpr bool kIsColumnTuple = false;
template <class... T>
inline constexpr bool kIsColumnTuple<ColumnTuple<T...>> = true;

}  // namespace column_tuple_internal

// Names and fields by turns.
template <class... Pair>
auto Columns(Pair&&... pairs) {
  static_assert(sizeof...(Pair) > 0 && sizeof...(Pair) % 2 == 0, "Columns takes a name for each field.");
  return column_tuple_internal::Make(std::make_index_sequence<sizeof...(Pair) / 2>(), std::tuple<Pair&...>(pairs...));
}

template <class T>
concept HasColumns =
    codec_internal::HasParts<T> && column_tuple_internal::kIsColumnTuple<decltype(T::Parts(std::declval<const T&>()))>;

}  // namespace tusk::mr

template <class... T>
struct std::tuple_size<tusk::mr::ColumnTuple<T...>> : std::tuple_size<std::tuple<T&...>> {};
template <size_t kIndex, class... T>
struct std::tuple_element<kIndex, tusk::mr::ColumnTuple<T...>> : std::tuple_element<kIndex, std::tuple<T&...>> {};
