// Keys as a task keeps them: views become strings, and what is found by a view needs no string.
//
// Thread: pure functions.
#pragma once

#include <concepts>
#include <cstdint>
#include <string>
#include <string_view>
#include <tuple>
#include <type_traits>

#include "mapreduce/datastream/key_group.h"
#include "mapreduce/records/codec.h"
#include "mapreduce/records/composite_types.h"

namespace tusk::stream {

namespace keys_internal {
template <class T>
struct OwnedOf {
  using Type = T;
};
template <>
struct OwnedOf<std::string_view> {
  using Type = std::string;
};
template <class A, class B>
struct OwnedOf<std::pair<A, B>> {
  using Type = std::pair<typename OwnedOf<A>::Type, typename OwnedOf<B>::Type>;
};
template <class... T>
struct OwnedOf<std::tuple<T...>> {
  using Type = std::tuple<typename OwnedOf<T>::Type...>;
};
}  // namespace keys_internal

// What outlives the record that a T came with.
template <class T>
using Owned = typename keys_internal::OwnedOf<std::remove_cvref_t<T>>::Type;

// Whether a T can be kept as it is: no part of it points into the record that it came with. `Outer` are the types that contain it,
// because a struct can contain a vector of itself.
template <class T, class... Outer>
constexpr bool Owning();

namespace keys_internal {
template <class T, class... Outer>
inline constexpr bool kOwningFields = !std::is_same_v<T, std::string_view>;
template <class... T, class... Outer>
inline constexpr bool kOwningFields<std::tuple<T...>, Outer...> = (Owning<std::remove_cvref_t<T>, Outer...>() && ...);
template <class A, class B, class... Outer>
inline constexpr bool kOwningFields<std::pair<A, B>, Outer...> = kOwningFields<std::tuple<A, B>, Outer...>;
}  // namespace keys_internal

template <class T, class... Outer>
constexpr bool Owning() {
  using namespace mr::codec_internal;
  if constexpr ((std::is_same_v<T, Outer> || ...)) {
    return true;
  } else if constexpr (HasParts<T>) {
    return keys_internal::kOwningFields<decltype(T::Parts(std::declval<T&>())), T, Outer...>;
  } else if constexpr (kIsVector<T> || kIsSet<T> || kIsMap<T> || kIsOptional<T>) {
    return Owning<typename T::value_type, Outer...>();
  } else {
    return keys_internal::kOwningFields<std::remove_cvref_t<T>, Outer...>;
  }
}
template <class T>
inline constexpr bool kOwning = std::is_same_v<T, std::string_view> || Owning<T>();

// For tables in memory; what is stored has KeyGroupOf.
struct KeyHash {
  using is_transparent = void;
  using is_avalanching = void;  // all bits are good: Boost's tables need not mix them again

  template <class T>
  size_t operator()(const T& key) const {
    if constexpr (std::is_convertible_v<const T&, std::string_view>) {
      return std::hash<std::string_view>()(key);
    } else if constexpr (std::integral<T> || std::is_enum_v<T>) {
      return Mix(static_cast<uint64_t>(key));
    } else if constexpr (std::floating_point<T>) {
      return std::hash<T>()(key);
    } else if constexpr (mr::codec_internal::HasParts<T>) {
      return (*this)(T::Parts(key));
    } else {
      return std::apply([this](const auto&... part) { return this->All(part...); }, key);
    }
  }

 private:
  static size_t Mix(uint64_t bits) {
    const auto product = static_cast<unsigned __int128>(bits ^ 0x9e3779b97f4a7c15) * 0xd6e8feb86659fd93;
    return static_cast<size_t>(static_cast<uint64_t>(product) ^ static_cast<uint64_t>(product >> 64));
  }
  template <class... Part>
  size_t All(const Part&... part) const {
    size_t hash = 0;
    ((hash = Mix(hash ^ (*this)(part))), ...);
    return hash;
  }
};

// Whether a key that is kept and one that a record has are the same; strings and views may be mixed.
template <class A, class B>
bool SameKey(const A& a, const B& b) {
  if constexpr (requires { a == b; }) {
    return a == b;
  } else {
    return [&]<size_t... i>(std::index_sequence<i...>) { return (SameKey(std::get<i>(a), std::get<i>(b)) && ...); }
    (std::make_index_sequence<std::tuple_size_v<A>>());
  }
}

// The bytes by which a key is stored and belongs to a group; they live until the next call.
class KeyBytes {
 public:
  template <class K>
  std::string_view Of(const K& key) {
    bytes_.resize(mr::KeyCodec<K>::MaxBytes(key));
    const char* const end = mr::KeyCodec<K>::template Put<true>(key, bytes_.data());
    return {bytes_.data(), static_cast<size_t>(end - bytes_.data())};
  }

 private:
  std::string bytes_;
};

}  // namespace tusk::stream
