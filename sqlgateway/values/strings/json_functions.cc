#include "sqlgateway/values/strings/json_functions.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "common/text/ascii.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::strings {
namespace {

void AppendWithoutJsonNulls(const JsonNode& node, std::string* out) {
  if (node.is_scalar()) {
    out->append(node.has_escapes ? ToJsonString(node.Content()) : std::string(node.text));
    return;
  }
  out->push_back(node.text.front());
  std::string_view separator;
  for (const JsonNode& child : node) {
    if (node.is_object() && child.value().kind == JsonNode::Kind::kNull) continue;
    out->append(std::exchange(separator, ","));
    AppendWithoutJsonNulls(child, out);
    if (node.is_array()) continue;
    out->push_back(':');
    AppendWithoutJsonNulls(child.value(), out);
  }
  out->push_back(node.text.back());
}

}  // namespace

const JsonNode* FindJsonMember(const JsonNode& node, std::string_view key) {
  if (!node.is_object()) return nullptr;
  const JsonNode* found = nullptr;
  for (const JsonNode& member : node) {
    if (member.IsString(key)) found = &member.value();
  }
  return found;
}

const JsonNode* FindJsonElement(const JsonNode& node, int64_t index) {
  if (!node.is_array()) return nullptr;
  if (index < 0) index += node.size;
  for (const JsonNode& element : node) {
    if (index-- == 0) return &element;
  }
  return nullptr;
}

const JsonNode* FindJsonPath(const JsonNode& node, TextElements path) {
  if (path.empty()) return &node;
  if (!path[0] || node.is_scalar()) return nullptr;
  if (node.is_array()) {
    const std::optional<int32_t> index = ParseJsonIndex(*path[0]);
    const JsonNode* const element = index ? FindJsonElement(node, *index) : nullptr;
    return element == nullptr ? nullptr : FindJsonPath(*element, path.subspan(1));
  }
  // In json with equal keys, the last value that has the whole path counts.
  const JsonNode* found = nullptr;
  for (const JsonNode& member : node) {
    const JsonNode* const inner = member.IsString(*path[0]) ? FindJsonPath(member.value(), path.subspan(1)) : nullptr;
    if (inner != nullptr) found = inner;
  }
  return found;
}

std::optional<int32_t> ParseJsonIndex(std::string_view step) {
  step.remove_prefix(std::min(step.find_first_not_of(text::kWhitespace), step.size()));
  if (step.starts_with('+') && !step.starts_with("+-")) step.remove_prefix(1);
  int32_t index = 0;
  const auto [end, error] = std::from_chars(step.data(), step.data() + step.size(), index);
  return error == std::errc() && end == step.data() + step.size() ? std::optional(index) : std::nullopt;
}

std::optional<std::string> JsonValueAsText(const JsonNode* node) {
  return node == nullptr || node->kind == JsonNode::Kind::kNull ? std::nullopt : std::optional(node->Content());
}

std::string_view JsonTypeName(const JsonNode& node) {
  constexpr auto kJsonTypeNames = std::to_array<std::string_view>({"null", "string", "number", "boolean", "array", "object"});
  return kJsonTypeNames[static_cast<size_t>(node.kind)];
}

Status ExpectJsonKind(const JsonNode& node, JsonNode::Kind kind, std::string_view action) {
  if (node.kind == kind) return OkStatus();
  return Refuse(sqlstate::kInvalidParameter, "cannot " + std::string(action) +
                                                 (node.is_scalar()  ? " a scalar"
                                                  : node.is_array() ? " an array"
                                                                    : " an object"));
}

std::string StripJsonNulls(const JsonNode& node) {
  std::string stripped;
  AppendWithoutJsonNulls(node, &stripped);
  return stripped;
}

Result<std::string> JsonObjectOfTexts(TextElements keys, TextElements values) {
  if (keys.size() != values.size()) return Refuse("2202E", "mismatched array dimensions");
  std::string object = "{";
  for (size_t i = 0; i < keys.size(); ++i) {
    if (!keys[i]) return Refuse("22004", "null value not allowed for object key");
    object.append(i == 0 ? "" : ", ")
        .append(ToJsonString(*keys[i]))
        .append(" : ")
        .append(values[i] ? ToJsonString(*values[i]) : "null");
  }
  return object + "}";
}

}  // namespace tusk::sql::strings
