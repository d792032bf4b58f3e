// Parses JSON (RFC 8259) into nodes that point into its text.
//
// Unlike a general JSON library, it keeps each value's text as it was written, with duplicate keys and with numbers of any size, which
// the types json and jsonb need.
//
// Errors: SQLSTATE 22P02 for invalid syntax, 22P05 for \u0000, and 54001 for more than kMaxJsonDepth levels.
// Thread: values and pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/result.h"

namespace tusk::sql::strings {

inline constexpr int kMaxJsonDepth = 1000;

// The nodes of a document are stored in the order of its text, so the children of a node follow it directly. The children of an
// object are its keys and values in turn. A copy of a node has no children.
struct JsonNode {
  // These are in the order in which jsonb sorts them.
  enum class Kind : uint8_t { kNull, kString, kNumber, kBoolean, kArray, kObject };

  // Steps through the elements of an array, or the keys of an object.
  struct Iterator {
    const JsonNode* node = nullptr;
    bool skips_values = false;

    const JsonNode& operator*() const { return *node; }
    bool operator==(const Iterator&) const = default;
    Iterator& operator++() {
      if (skips_values) ++node;
      node += node->node_count;
      return *this;
    }
  };
  Iterator begin() const { return {this + 1, is_object()}; }
  Iterator end() const { return {this + node_count, is_object()}; }

  bool is_array() const { return kind == Kind::kArray; }
  bool is_object() const { return kind == Kind::kObject; }
  bool is_scalar() const { return kind < Kind::kArray; }
  // Returns the value that belongs to this key.
  const JsonNode& value() const { return this[1]; }
  // Returns the content of a string, and the text of any other value.
  std::string Content() const;
  bool IsString(std::string_view content) const;

  // This is the value as it was written, with its quotes or brackets.
  std::string_view text{};
  // This counts the node and all nodes inside it.
  uint32_t node_count = 1;
  // This is the number of elements or members.
  uint32_t size = 0;
  Kind kind = Kind::kNull;
  bool has_escapes = false;
};

class JsonDocument {
 public:
  // The type json accepts \u0000 and unpaired surrogates, until a function needs the contents of its strings.
  enum class Escapes { kAny, kValidCharacters };

  // The text must outlive the document.
  static Result<JsonDocument> Parse(std::string_view text, Escapes escapes = Escapes::kValidCharacters);

  const JsonNode& root() const { return nodes_[0]; }

 private:
  explicit JsonDocument(std::vector<JsonNode> nodes) : nodes_(std::move(nodes)) {}

  std::vector<JsonNode> nodes_;
};

// Writes a string in double quotes, with the escapes that PostgreSQL uses.
void AppendJsonString(std::string_view content, std::string* out);
std::string ToJsonString(std::string_view content);

}  // namespace tusk::sql::strings
