// The codecs of optional values and of times, which are fields of table rows and of Avro records.
//
// Thread: pure functions.
#pragma once

#include <chrono>
#include <optional>

#include "mapreduce/records/codec.h"

namespace tusk::mr {

// A byte 0 and the value, or 1: as keys, NULLs come last.
template <template <class> class Codec, class T>
struct OptionalCodec {
  static constexpr size_t kFixedBytes = 0;
  static size_t MaxBytes(const std::optional<T>& value) { return value ? 1 + Codec<T>::MaxBytes(*value) : 1; }
  template <bool kLast>
  static char* Put(const std::optional<T>& value, char* to) {
    *to++ = value ? 0 : 1;
    return value ? Codec<T>::template Put<kLast>(*value, to) : to;
  }
  template <bool kLast>
  static bool Get(const char*& from, const char* end, DecodeScratch& scratch, std::optional<T>* out) {
    if (from == end || static_cast<unsigned char>(*from) > 1) return false;
    out->reset();
    return *from++ == 1 || Codec<T>::template Get<kLast>(from, end, scratch, &out->emplace());
  }
};
template <class T>
struct KeyCodec<std::optional<T>> : OptionalCodec<KeyCodec, T> {};
template <class T>
struct ValueCodec<std::optional<T>> : OptionalCodec<ValueCodec, T> {};

template <template <class> class Codec, class Duration>
struct TimeCodec {
  using Time = std::chrono::sys_time<Duration>;
  using Count = int64_t;
  static constexpr size_t kFixedBytes = sizeof(Count);
  static size_t MaxBytes(Time) { return sizeof(Count); }
  template <bool kLast>
  static char* Put(Time value, char* to) {
    return Codec<Count>::template Put<kLast>(static_cast<Count>(value.time_since_epoch().count()), to);
  }
  template <bool kLast>
  static bool Get(const char*& from, const char* end, DecodeScratch& scratch, Time* out) {
    Count count = 0;
    if (!Codec<Count>::template Get<kLast>(from, end, scratch, &count)) return false;
    *out = Time(Duration(static_cast<typename Duration::rep>(count)));
    return true;
  }
};
template <class Duration>
struct KeyCodec<std::chrono::sys_time<Duration>> : TimeCodec<KeyCodec, Duration> {};
template <class Duration>
struct ValueCodec<std::chrono::sys_time<Duration>> : TimeCodec<ValueCodec, Duration> {};

}  // namespace tusk::mr
