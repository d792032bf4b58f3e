// An Avro schema, as a graph of nodes. It follows version 1.12 of Avro's specification.
//
// Errors: kInvalidArgument for a text that is no schema, or that exceeds the limits below.
// Thread: a schema is immutable. Copies share its nodes.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::avro {

inline constexpr size_t kMaxSchemaBytes = 16 << 20;
inline constexpr size_t kMaxSchemaNodes = 1 << 16;
// The limit on nesting, in a schema's JSON and in a datum.
inline constexpr int kMaxDepth = 300;

enum class Kind : uint8_t {
  kNull,
  kBoolean,
  kInt,
  kLong,
  kFloat,
  kDouble,
  kBytes,
  kString,
  kRecord,
  kEnum,
  kArray,
  kMap,
  kFixed,
  kUnion
};
// A logical type that is unknown or invalid is kNone, as the specification demands.
enum class Logical : uint8_t { kNone, kDecimal, kUuid, kDate, kTime, kTimestamp, kLocalTimestamp, kDuration };

struct Node;

struct Field {
  std::string name;
  const Node* type = nullptr;
  std::vector<std::string> aliases{};
  // The default in the binary encoding of `type`. A default that does not have the field's type counts as none.
  std::optional<std::string> default_datum{};
};

struct Node {
  Kind kind = Kind::kNull;
  Logical logical = Logical::kNone;
  // The resolution of a time or timestamp.
  int64_t units_per_second = 0;
  int precision = 0, scale = 0;
  // The number of bytes of a fixed.
  size_t size = 0;
  // The full names of a record, enum or fixed.
  std::string name{};
  std::vector<std::string> aliases{};
  std::vector<Field> fields{};
  std::vector<std::string> symbols{};
  std::optional<size_t> default_symbol{};
  // The items of an array, or the values of a map.
  const Node* items = nullptr;
  std::vector<const Node*> branches{};
};

class Schema {
 public:
  static Result<Schema> Parse(std::string_view json);
  // `owner` keeps all nodes alive that can be reached from `root`.
  Schema(std::shared_ptr<const void> owner, const Node* root) : root_(std::move(owner), root) {}

  const Node& root() const { return *root_; }

 private:
  std::shared_ptr<const Node> root_;
};

// Returns the name by which the JSON encoding identifies a branch of a union: "long", "array", or the full name of a named type.
std::string_view TypeName(const Node& node);
std::string_view WithoutNamespace(std::string_view full_name);
// Whether other implementations accept the text as the name of a field.
bool IsValidName(std::string_view name);

}  // namespace tusk::avro
