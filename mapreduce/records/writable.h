// Keys and values in Hadoop's SequenceFiles: which class stands for which type, and how it lays them out.
//
//   std::string_view, std::string   Text (reading: also BytesWritable)
//   Binary                          BytesWritable
//   int32_t, uint32_t               IntWritable
//   int64_t, uint64_t               LongWritable
//   float, double, bool             FloatWritable, DoubleWritable, BooleanWritable
//   Nothing                         NullWritable
// Thread: pure functions.
#pragma once

#include <bit>
#include <concepts>
#include <string>
#include <string_view>

#include "common/base/byte_codec.h"
#include "common/seqfile/writable.h"
#include "mapreduce/records/codec.h"
#include "mapreduce/records/text_form.h"

namespace tusk::mr {

// Bytes that are no text, for output into SequenceFiles. Elsewhere as std::string_view.
struct Binary {
  std::string_view bytes;
  auto operator<=>(const Binary&) const = default;
};

template <>
struct KeyCodec<Binary> {
  static constexpr size_t kFixedBytes = 0;
  static size_t MaxBytes(const Binary& value) { return KeyCodec<std::string_view>::MaxBytes(value.bytes); }
  template <bool kLast>
  static char* Put(const Binary& value, char* to) {
    return KeyCodec<std::string_view>::Put<kLast>(value.bytes, to);
  }
  template <bool kLast>
  static bool Get(const char*& from, const char* end, DecodeScratch& scratch, Binary* out) {
    return KeyCodec<std::string_view>::Get<kLast>(from, end, scratch, &out->bytes);
  }
};
template <>
struct ValueCodec<Binary> {
  static constexpr size_t kFixedBytes = 0;
  static size_t MaxBytes(const Binary& value) { return ValueCodec<std::string_view>::MaxBytes(value.bytes); }
  template <bool kLast>
  static char* Put(const Binary& value, char* to) {
    return ValueCodec<std::string_view>::Put<kLast>(value.bytes, to);
  }
  template <bool kLast>
  static bool Get(const char*& from, const char* end, DecodeScratch& scratch, Binary* out) {
    return ValueCodec<std::string_view>::Get<kLast>(from, end, scratch, &out->bytes);
  }
};
template <>
struct TextForm<Binary> {
  static size_t MaxBytes(const Binary& value) { return value.bytes.size(); }
  static char* Put(const Binary& value, char* to) { return codec_internal::PutBytes(value.bytes, to); }
};

// Other types have no class: kClass is empty. Put writes at most MaxBytes(value) bytes and returns the end; Get is false for
// bytes that are no value of `java_class`, which Reads knows.
template <class T>
struct WritableForm {
  static constexpr std::string_view kClass = "";
  static bool Reads(std::string_view) { return false; }
  static size_t MaxBytes(const T&) { return 0; }
  static char* Put(const T&, char* to) { return to; }
  static bool Get(std::string_view, std::string_view, T*) { return false; }
};

namespace writable_internal {
template <class T>
inline constexpr std::string_view kNumberClass = "";
template <class T>
  requires std::same_as<T, int32_t> || std::same_as<T, uint32_t>
inline constexpr std::string_view kNumberClass<T> = "org.apache.hadoop.io.IntWritable";
template <class T>
  requires std::same_as<T, int64_t> || std::same_as<T, uint64_t>
inline constexpr std::string_view kNumberClass<T> = "org.apache.hadoop.io.LongWritable";
template <>
inline constexpr std::string_view kNumberClass<float> = "org.apache.hadoop.io.FloatWritable";
template <>
inline constexpr std::string_view kNumberClass<double> = "org.apache.hadoop.io.DoubleWritable";
template <>
inline constexpr std::string_view kNumberClass<bool> = "org.apache.hadoop.io.BooleanWritable";
}  // namespace writable_internal

// Big endian.
template <class T>
  requires(!writable_internal::kNumberClass<T>.empty())
struct WritableForm<T> {
  using Bits = std::conditional_t<sizeof(T) == 1, uint8_t, std::conditional_t<sizeof(T) == 4, uint32_t, uint64_t>>;
  static constexpr std::string_view kClass = writable_internal::kNumberClass<T>;
  static bool Reads(std::string_view java_class) { return java_class == kClass; }
  static size_t MaxBytes(T) { return sizeof(T); }
  static char* Put(T value, char* to) {
    const auto bits = static_cast<uint64_t>(std::bit_cast<Bits>(value));
    for (size_t i = sizeof(T); i > 0; --i) *to++ = static_cast<char>(bits >> (8 * (i - 1)));
    return to;
  }
  static bool Get(std::string_view, std::string_view bytes, T* out) {
    if (bytes.size() != sizeof(T)) return false;
    uint64_t bits = 0;
    for (const char c : bytes) bits = bits << 8 | static_cast<uint8_t>(c);
    if constexpr (std::same_as<T, bool>) bits = bits != 0;
    *out = std::bit_cast<T>(static_cast<Bits>(bits));
    return true;
  }
};

template <>
struct WritableForm<std::string_view> {
  static constexpr std::string_view kClass = "org.apache.hadoop.io.Text";
  static constexpr std::string_view kBinaryClass = "org.apache.hadoop.io.BytesWritable";
  static bool Reads(std::string_view java_class) { return java_class == kClass || java_class == kBinaryClass; }
  static size_t MaxBytes(std::string_view value) { return value.size() + seqfile::kLongestVariable; }
  static char* Put(std::string_view value, char* to) {
    return codec_internal::PutBytes(value, seqfile::PutVariable(static_cast<int64_t>(value.size()), to));
  }
  static bool Get(std::string_view java_class, std::string_view bytes, std::string_view* out) {
    uint64_t size = 0;
    if (java_class == kBinaryClass) {
      if (bytes.size() < 4) return false;
      size = BigEndian32(bytes);
      bytes.remove_prefix(4);
    } else {
      const auto variable = seqfile::TakeVariable(bytes);
      if (!variable || *variable < 0) return false;
      size = static_cast<uint64_t>(*variable);
    }
    *out = bytes;
    return size == bytes.size();
  }
};
template <>
struct WritableForm<std::string> : WritableForm<std::string_view> {
  static bool Get(std::string_view java_class, std::string_view bytes, std::string* out) {
    std::string_view view;
    if (!WritableForm<std::string_view>::Get(java_class, bytes, &view)) return false;
    out->assign(view);
    return true;
  }
};

template <>
struct WritableForm<Binary> {
  static constexpr std::string_view kClass = WritableForm<std::string_view>::kBinaryClass;
  static bool Reads(std::string_view java_class) { return WritableForm<std::string_view>::Reads(java_class); }
  static size_t MaxBytes(const Binary& value) { return value.bytes.size() + 4; }
  static char* Put(const Binary& value, char* to) {
    return codec_internal::PutBytes(value.bytes, WritableForm<uint32_t>::Put(static_cast<uint32_t>(value.bytes.size()), to));
  }
  static bool Get(std::string_view java_class, std::string_view bytes, Binary* out) {
    return WritableForm<std::string_view>::Get(java_class, bytes, &out->bytes);
  }
};

template <>
struct WritableForm<Nothing> {
  static constexpr std::string_view kClass = "org.apache.hadoop.io.NullWritable";
  static bool Reads(std::string_view java_class) { return java_class == kClass; }
  static size_t MaxBytes(Nothing) { return 0; }
  static char* Put(Nothing, char* to) { return to; }
  static bool Get(std::string_view, std::string_view bytes, Nothing*) { return bytes.empty(); }
};

}  // namespace tusk::mr
