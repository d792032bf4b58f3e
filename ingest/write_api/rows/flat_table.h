// Tables of FlatBuffers, as far as Arrow's two messages need them; Debian has no Arrow, nor its schemas for FlatBuffers' compiler.
//
// Reading is bounded: what leads outside the bytes reads as zeroes, and sets `damaged`.
// Source: flatbuffers.dev, "Internals". Thread: values.
#pragma once

#include <cstdint>
#include <cstring>
#include <string_view>

namespace tusk::sql::ingest {

struct FlatBytes {
  std::string_view bytes;
  bool damaged = false;

  std::string_view Part(uint64_t at, uint64_t size) {
    damaged |= at > bytes.size() || size > bytes.size() - at;
    return damaged ? std::string_view() : bytes.substr(at, size);
  }
  template <class T>
  T At(uint64_t at) {
    T value{};
    if (const std::string_view part = Part(at, sizeof value); !damaged) std::memcpy(&value, part.data(), sizeof value);
    return value;
  }
  uint64_t Follow(uint64_t at) { return at + At<uint32_t>(at); }
};

// Fields are named by their places in the table's definition.
class FlatTable {
 public:
  explicit FlatTable(FlatBytes& root) : FlatTable(root, root.Follow(0)) {}

  bool Has(int field) const { return Place(field) != 0; }
  template <class T>
  T Number(int field, T otherwise = 0) const {
    return Has(field) ? bytes_->At<T>(Place(field)) : otherwise;
  }
  FlatTable Table(int field) const { return {*bytes_, Has(field) ? bytes_->Follow(Place(field)) : 0}; }  // or one without fields
  // Of a string, or of a vector of structs of this size.
  std::string_view Elements(int field, size_t size = 1) const {
    if (!Has(field)) return {};
    const uint64_t at = bytes_->Follow(Place(field));
    return bytes_->Part(at + 4, bytes_->At<uint32_t>(at) * size);
  }
  // Of a vector of tables.
  size_t Count(int field) const { return Elements(field, 4).size() / 4; }
  FlatTable Table(int field, size_t index) const {
    return {*bytes_, bytes_->Follow(bytes_->Follow(Place(field)) + 4 + 4 * index)};
  }

 private:
  FlatTable(FlatBytes& bytes, uint64_t at) : bytes_(&bytes), at_(at) {}
  uint64_t Place(int field) const {  // 0: it is not there
    if (at_ == 0) return 0;
    const uint64_t places = at_ - bytes_->At<int32_t>(at_), entry = 4 + 2 * field;
    const uint16_t offset = entry < bytes_->At<uint16_t>(places) ? bytes_->At<uint16_t>(places + entry) : 0;
    return offset == 0 ? 0 : at_ + offset;
  }

  FlatBytes* bytes_;
  uint64_t at_;
};

}  // namespace tusk::sql::ingest
