// Jute, the encoding of ZooKeeper's protocol: big-endian numbers, counted texts (-1: null), counted lists.
//
// Reading is bounded: past the end ok() turns false, and zeroes and empty texts are returned; texts point into the bytes.
// Thread: values.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/byte_codec.h"

namespace tusk::coordination {

class JuteReader {
 public:
  explicit JuteReader(std::string_view bytes) : left_(bytes) {}

  int32_t Int() { return static_cast<int32_t>(BigEndian32(Take(4))); }
  int64_t Long() { return static_cast<int64_t>(BigEndian(Take(8))); }
  bool Bool() { return Take(1)[0] != 0; }
  // A text or buffer; null is nothing.
  std::optional<std::string_view> Text() {
    const int32_t size = Int();
    if (size == -1) return std::nullopt;
    if (size < 0 || static_cast<size_t>(size) > left_.size()) return Fail(), std::nullopt;
    const std::string_view text = left_.substr(0, static_cast<size_t>(size));
    left_.remove_prefix(text.size());
    return text;
  }
  // How many elements of at least `min_bytes` follow; null counts as none.
  size_t Count(size_t min_bytes) {
    const int32_t count = Int();
    if (count == -1) return 0;
    if (count < 0 || static_cast<size_t>(count) > left_.size() / min_bytes) return Fail(), 0;
    return static_cast<size_t>(count);
  }
  size_t left() const { return left_.size(); }
  bool ok() const { return ok_; }

 private:
  // So many bytes, of zeroes if there are not as many.
  std::string_view Take(size_t bytes) {
    static constexpr char kZeroes[8] = {};
    if (left_.size() < bytes) return Fail(), std::string_view(kZeroes, bytes);
    const std::string_view taken = left_.substr(0, bytes);
    left_.remove_prefix(bytes);
    return taken;
  }
  void Fail() {
    ok_ = false;
    left_ = {};
  }

  std::string_view left_;
  bool ok_ = true;
};

// Appends to a text that it does not own.
class JuteWriter {
 public:
  explicit JuteWriter(std::string* out) : out_(*out) {}

  void Int(int32_t value) { AppendBigEndian32(static_cast<uint32_t>(value), &out_); }
  void Long(int64_t value) { AppendBigEndian(static_cast<uint64_t>(value), &out_); }
  void Bool(bool value) { out_.push_back(value ? '\1' : '\0'); }
  void Text(std::string_view text) {
    Int(static_cast<int32_t>(text.size()));
    out_.append(text);
  }
  void Null() { Int(-1); }
  void Raw(std::string_view encoded) { out_.append(encoded); }

  // A frame's length comes first but is known last.
  size_t BeginFrame() {
    Int(0);
    return out_.size();
  }
  void EndFrame(size_t begin) {
    const auto size = static_cast<uint32_t>(out_.size() - begin);
    for (size_t i = 0; i < 4; ++i) out_[begin - 4 + i] = static_cast<char>(size >> (24 - 8 * i));
  }

 private:
  std::string& out_;
};

}  // namespace tusk::coordination
