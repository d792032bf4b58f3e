// The codec of a vector as a value: the number of its elements, and then the elements.
//
// Thread: pure functions.
#pragma once

#include <vector>

#include "mapreduce/records/codec.h"

namespace tusk::mr {

template <class T>
struct ValueCodec<std::vector<T>> {
  static constexpr size_t kFixedBytes = 0;
  static constexpr size_t kLongestNumber = 10;
  static size_t MaxBytes(const std::vector<T>& all) {
    size_t bytes = kLongestNumber;
    for (const T& one : all) bytes += ValueCodec<T>::MaxBytes(one);
    return bytes;
  }
  template <bool kLast>
  static char* Put(const std::vector<T>& all, char* to) {
    to = codec_internal::PutVarint(all.size(), to);
    for (const T& one : all) to = ValueCodec<T>::template Put<false>(one, to);
    return to;
  }
  template <bool kLast>
  static bool Get(const char*& from, const char* end, DecodeScratch& scratch, std::vector<T>* out) {
    uint64_t count = 0;
    if (!codec_internal::GetVarint(from, end, &count)) return false;
    out->clear();
    for (; count > 0; --count) {
      const char* const before = from;
      T one{};
      if (!ValueCodec<T>::template Get<false>(from, end, scratch, &one)) return false;
      // Elements without bytes could be as many as the number says.
      if (from == before && count > (1u << 20)) return false;
      out->push_back(std::move(one));
    }
    return true;
  }
};

}  // namespace tusk::mr
