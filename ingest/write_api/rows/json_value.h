// JSON whose numbers are still texts: a column decides what they are, and a decimal keeps all its digits.
//
// Errors: kInvalidArgument says what is wrong at which byte. Thread: one for each object.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "common/base/status.h"

namespace tusk::sql::ingest {

inline constexpr size_t kMaxRowDepth = 100;

// Nodes lie in the order of the text: behind an array its elements, behind an object a kString and a value for each member.
struct JsonNode {
  enum class Kind : uint8_t { kNull, kFalse, kTrue, kNumber, kString, kArray, kObject };
  Kind kind = Kind::kNull;
  uint32_t count = 0;            // of elements or members
  uint32_t nodes = 1;            // with all within it
  uint32_t begin = 0, size = 0;  // of its text in the reader

  const JsonNode* first() const { return this + 1; }
  const JsonNode* next() const { return this + nodes; }
};

// Reads many texts with the same memory.
class JsonReader {
 public:
  JsonReader();
  ~JsonReader();
  Status Read(std::string_view text);

  // After a Read that has succeeded, until the next one.
  const JsonNode& root() const;
  std::string_view TextOf(const JsonNode& node) const;  // of a number or string
  void AppendAsJson(const JsonNode& node, std::string* out) const;

 private:
  struct Impl;
  const std::unique_ptr<Impl> impl_;
};

Status CheckJson(std::string_view text);

}  // namespace tusk::sql::ingest
