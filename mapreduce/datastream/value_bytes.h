// Values as bytes, one after the other: mapreduce/records/codec.h, with lists.
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "mapreduce/records/codec.h"
#include "mapreduce/records/vector_codec.h"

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
