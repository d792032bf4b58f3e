// Values as bytes, one after the other: mapreduce/records/codec.h, with lists.
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>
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

namespace tusk::stream {

template <class T>
concept Storable = requires(const T& value, char* to) { mr::ValueCodec<T>::template Put<false>(value, to); };

template <Storable T>
void AppendValue(const T& value, std::string* out) {
  const size_t before = out->size();
  out->resize(before + mr::ValueCodec<T>::MaxBytes(value));
  out->resize(static_cast<size_t>(mr::ValueCodec<T>::template Put<false>(value, out->data() + before) - out->data()));
}

// Reads what AppendValue wrote; a view that it gives points into the bytes.
class ValueReader {
 public:
  explicit ValueReader(std::string_view bytes) : at_(bytes.data()), end_(at_ + bytes.size()) {}
  template <Storable T>
  bool Read(T* value) {
    return ok_ = ok_ && mr::ValueCodec<T>::template Get<false>(at_, end_, scratch_, value);
  }
  void NextRecord() { scratch_.Reset(); }
  bool AtEnd() const { return at_ == end_; }
  bool ok() const { return ok_; }

 private:
  const char* at_;
  const char* end_;
  mr::DecodeScratch scratch_;
  bool ok_ = true;
};

}  // namespace tusk::stream
