// The type that a set of values has in common. Values of CSV are scalars, and those of JSON can also be arrays and objects.
//
// Thread: values.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/text/json_record.h"
#include "common/text/value_type.h"

namespace tusk::sql::files {

struct Shape {
  enum class Kind : uint8_t { kNull, kScalar, kString, kArray, kObject, kMixed };
  // The name of a column, or of a member of an object.
  std::string name{};
  Kind kind = Kind::kNull;
  text::TypeEvidence scalar{};
  // The members of an object, in the order in which they first appear, or the one element of an array.
  std::vector<Shape> parts{};

  // Returns the member with this name in any letter case, which it adds if there is none. `guess` is its likely index.
  Shape& Member(std::string_view key, size_t guess);
  void Merge(const Shape& other);
  // The value has been checked by ParseJsonValue. `depth` is 0 for a row.
  void Add(const text::JsonText& value, int depth = 0);

  // Returns the engine's name of the type, such as STRUCT("a" BIGINT)[]. Values of different kinds make JSON.
  std::string EngineType() const;

 private:
  bool Become(Kind other);
};

}  // namespace tusk::sql::files
