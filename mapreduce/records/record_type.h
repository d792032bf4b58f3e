// The types of keys and values as text, by which a file of records tells how its bytes are to be read (RecordOutput,
// RecordInput).
//
//   i1 i2 i4 i8 u1 u2 u4 u8  integers, and enums as theirs
//   b                        bool
//   f4 f8                    float, double
//   s                        strings
//   n                        Nothing
//   (ss)                     pairs, tuples, types with Parts, Grouped
//   -i8                      Descending
//   ?                        a type with a codec of its own
//
// The codec of each: mapreduce/records/codec.h. In text again: common/seqfile/typed_text.h.
// Thread: compile time.
#pragma once

#include <array>
#include <string>
#include <string_view>

#include "mapreduce/records/codec.h"

namespace tusk::mr {

namespace record_internal {

template <size_t kSize>
struct TypeText {
  std::array<char, kSize> letters{};
  constexpr std::string_view view() const { return {letters.data(), kSize}; }
};

template <class... Letter>
constexpr TypeText<sizeof...(Letter)> Letters(Letter... letters) {
  return {{letters...}};
}

template <size_t kA, size_t kB>
constexpr TypeText<kA + kB> operator+(const TypeText<kA>& a, const TypeText<kB>& b) {
  TypeText<kA + kB> both;
  for (size_t i = 0; i < kA; ++i) both.letters[i] = a.letters[i];
  for (size_t i = 0; i < kB; ++i) both.letters[kA + i] = b.letters[i];
  return both;
}

template <class T>
struct TypeOf {
  static constexpr auto Text() {
    if constexpr (std::is_same_v<T, bool>) {
      return Letters('b');
    } else if constexpr (std::is_enum_v<T>) {
      return TypeOf<std::underlying_type_t<T>>::Text();
    } else if constexpr (std::integral<T>) {
      return Letters(std::is_signed_v<T> ? 'i' : 'u', static_cast<char>('0' + sizeof(T)));
    } else if constexpr (std::floating_point<T>) {
      return Letters('f', static_cast<char>('0' + sizeof(T)));
    } else if constexpr (std::is_same_v<T, std::string_view> || std::is_same_v<T, std::string>) {
      return Letters('s');
    } else if constexpr (std::is_same_v<T, Nothing>) {
      return Letters('n');
    } else if constexpr (codec_internal::HasParts<T>) {
      return TypeOf<decltype(T::Parts(std::declval<T&>()))>::Text();
    } else {
      return Letters('?');
    }
  }
};
template <class... T>
struct TypeOf<std::tuple<T...>> {
  static constexpr auto Text() { return (Letters('(') + ... + TypeOf<std::remove_cvref_t<T>>::Text()) + Letters(')'); }
};
template <class A, class B>
struct TypeOf<std::pair<A, B>> : TypeOf<std::tuple<A, B>> {};
template <class G, class S>
struct TypeOf<Grouped<G, S>> : TypeOf<std::tuple<G, S>> {};
template <class T>
struct TypeOf<Descending<T>> {
  static constexpr auto Text() { return Letters('-') + TypeOf<T>::Text(); }
};

template <class T>
inline constexpr auto kKeyText = Letters('t', 'u', 's', 'k', '.', 'K', 'e', 'y', ':') + TypeOf<T>::Text();
template <class T>
inline constexpr auto kValueText = Letters('t', 'u', 's', 'k', '.', 'V', 'a', 'l', 'u', 'e', ':') + TypeOf<T>::Text();

}  // namespace record_internal

// Where a SequenceFile names its classes: "tusk.Key:(si8)", "tusk.Value:f8".
template <class K>
inline constexpr std::string_view kKeyClass = record_internal::kKeyText<K>.view();
template <class V>
inline constexpr std::string_view kValueClass = record_internal::kValueText<V>.view();

}  // namespace tusk::mr
