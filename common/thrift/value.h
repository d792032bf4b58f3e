// The values of Thrift's messages as a tree.
//
// Thrift's generated code is not used, because it allocates a list by the length that the peer claims, and takes an argument of
// the wrong type for one that is missing.
//
// Thread: values.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace tusk::thrift {

// The numbers are those of Thrift's binary protocol.
enum class ThriftType : uint8_t {
  kMissing = 0,
  kBool = 2,
  kByte = 3,
  kDouble = 4,
  kI16 = 6,
  kI32 = 8,
  kI64 = 10,
  kBinary = 11,
  kStruct = 12,
  kMap = 13,
  kSet = 14,
  kList = 15,
};

struct ThriftValue {
  ThriftType type = ThriftType::kMissing, key_type = ThriftType::kMissing, element_type = ThriftType::kMissing;
  // The field of a struct has an id, and a name once it has been checked against a declaration.
  int16_t id = 0;
  const char* name = "";
  // A double is kept as its bits.
  int64_t number = 0;
  std::string bytes = {};
  // The fields of a struct, the elements of a list or set, or the keys and values of a map in turns.
  std::vector<ThriftValue> parts = {};

  static ThriftValue Number(ThriftType type, int64_t number);
  static ThriftValue Binary(std::string_view bytes);
  static ThriftValue Struct();
  static ThriftValue List(ThriftType element_type);
  static ThriftValue Map(ThriftType key_type, ThriftType element_type);
  // Adds a field to a struct.
  void Set(int16_t field_id, ThriftValue value);

  // Returns a field of a struct. One that is missing has no bytes, no parts, and the number 0.
  const ThriftValue& operator[](std::string_view field_name) const;
  bool exists() const { return type != ThriftType::kMissing; }
  int64_t NumberOr(int64_t otherwise) const { return exists() ? number : otherwise; }
};

}  // namespace tusk::thrift
