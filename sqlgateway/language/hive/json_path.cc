#include "sqlgateway/language/hive/json_path.h"

#include <algorithm>
#include <vector>

#include "common/base/utf8.h"
#include "common/java/float_text.h"
#include "common/text/hex.h"
#include "sqlgateway/language/hive/number_functions.h"
#include "sqlgateway/values/strings/json_document.h"

namespace tusk::sql::hive {
namespace {

using strings::JsonDocument;
using strings::JsonNode;

// What a path has selected so far: one value, or a list that it has collected.
struct JsonSelection {
  std::vector<const JsonNode*> nodes{};
  bool is_list = false;
};

// Hive's parser stops after the first value. In strings it accepts control characters, and a backslash before any character.
std::string StrictJsonOf(std::string_view json) {
  std::string strict;
  bool in_string = false;
  int64_t depth = 0;
  for (size_t at = 0; at < json.size(); ++at) {
    const char c = json[at];
    if (in_string && c == '\\') {
      if (at + 1 < json.size() && std::string_view("\"\\/bfnrtu").find(json[at + 1]) != std::string_view::npos)
        strict += {c, json[++at]};
    } else if (in_string && (c & 0xE0) == 0) {
      text::AppendHexEscape("\\u00", c, &strict);
    } else {
      strict += c;
      if (c == '"') in_string = !in_string;
      if (!in_string && (c == '{' || c == '[')) ++depth;
      if (!in_string && (c == '}' || c == ']') && --depth == 0) break;
    }
  }
  return strict;
}

void AddJsonElements(const JsonNode& array, std::vector<const JsonNode*>* nodes) {
  for (const JsonNode& element : array) nodes->push_back(&element);
}

// Of duplicate keys, the last one counts.
const JsonNode* FindJsonMember(const JsonNode& object, std::string_view key) {
  const JsonNode* found = nullptr;
  if (!object.is_object()) return found;
  for (const JsonNode& each : object) {
    if (each.IsString(key)) found = &each.value();
  }
  return found == nullptr || found->kind == JsonNode::Kind::kNull ? nullptr : found;
}

JsonSelection SelectJsonKey(JsonSelection from, std::string_view key) {
  if (!from.is_list && from.nodes[0]->is_array()) {
    const JsonNode& array = *from.nodes[0];
    from = {{}, true};
    AddJsonElements(array, &from.nodes);
  }
  JsonSelection selected{{}, from.is_list};
  for (const JsonNode* const node : from.nodes) {
    const JsonNode* const member = FindJsonMember(*node, key);
    if (member == nullptr) continue;
    from.is_list && member->is_array() ? AddJsonElements(*member, &selected.nodes) : selected.nodes.push_back(member);
  }
  return selected;
}

// `subscripts` is a text such as [0][*].
JsonSelection SelectJsonSubscripts(JsonSelection from, std::string_view subscripts) {
  while (!subscripts.empty()) {
    const size_t close = subscripts.find(']');
    if (!subscripts.starts_with('[') || close == subscripts.npos) return {};
    const std::string_view subscript = subscripts.substr(1, close - 1);
    subscripts.remove_prefix(close + 1);
    const auto index = static_cast<size_t>(ParseInteger(subscript).value_or(-1));
    std::vector<const JsonNode*> selected;
    const auto select_from = [&](const std::vector<const JsonNode*>& elements) {
      if (subscript == "*") selected.insert(selected.end(), elements.begin(), elements.end());
      if (index < elements.size()) selected.push_back(elements[index]);
    };
    if (from.is_list) select_from(from.nodes);
    for (const JsonNode* const node : from.nodes) {
      std::vector<const JsonNode*> elements;
      if (!from.is_list && node->is_array()) AddJsonElements(*node, &elements);
      select_from(elements);
    }
    from = {std::move(selected), false};
  }
  from.is_list = from.nodes.size() > 1;
  return from;
}

void AppendCompactJson(const JsonNode& node, std::string* out) {
  if (node.kind == JsonNode::Kind::kString && node.has_escapes) return strings::AppendJsonString(node.Content(), out);
  if (node.is_scalar()) {
    const bool is_double = node.kind == JsonNode::Kind::kNumber && node.text.find_first_of(".eE") != std::string_view::npos;
    *out += is_double ? java::FloatText(*ParseDouble(node.text)) : std::string(node.text);
    return;
  }
  *out += node.text.front();
  for (const JsonNode& child : node) {
    if (&child != &node + 1) *out += ',';
    AppendCompactJson(child, out);
    if (node.is_object()) *out += ':', AppendCompactJson(child.value(), out);
  }
  *out += node.text.back();
}

std::optional<std::string> TextOfJsonSelection(const JsonSelection& selection) {
  if (selection.nodes.empty() || (!selection.is_list && selection.nodes[0]->kind == JsonNode::Kind::kNull)) return std::nullopt;
  std::string text;
  if (!selection.is_list && selection.nodes[0]->kind == JsonNode::Kind::kString) {
    text = selection.nodes[0]->Content();
  } else {
    for (const JsonNode* const node : selection.nodes) AppendCompactJson(*node, text.empty() ? &text : &(text += ','));
    if (selection.is_list) text = "[" + text + "]";
  }
  // Half of a surrogate pair has no UTF-8 form.
  return IsUtf8(text) ? std::optional(std::move(text)) : std::nullopt;
}

template <class Choose>
std::optional<std::string> ChooseFromJson(std::string_view json, const Choose& choose) {
  if (const auto document = JsonDocument::Parse(json, JsonDocument::Escapes::kAny); document.ok())
    return TextOfJsonSelection(choose(document->root()));
  const std::string strict = StrictJsonOf(json);
  const auto document = JsonDocument::Parse(strict, JsonDocument::Escapes::kAny);
  return document.ok() ? TextOfJsonSelection(choose(document->root())) : std::nullopt;
}

}  // namespace

std::optional<std::string> JsonAtPath(std::string_view json, std::string_view path) {
  if (path != "$" && !path.starts_with("$.") && !path.starts_with("$[")) return std::nullopt;
  return ChooseFromJson(json, [path](const JsonNode& root) {
    JsonSelection selection{{&root}};
    if (root.is_scalar()) return JsonSelection();
    for (size_t begin = 1; begin < path.size() && !selection.nodes.empty();) {
      const size_t end = std::min(path.find('.', begin), path.size());
      const std::string_view step = path.substr(begin, end - begin), key = step.substr(0, step.find('['));
      if (!key.empty()) selection = SelectJsonKey(std::move(selection), key);
      if (key.size() < step.size()) selection = SelectJsonSubscripts(std::move(selection), step.substr(key.size()));
      begin = end + 1;
    }
    return selection;
  });
}

std::optional<std::string> JsonMember(std::string_view json, std::string_view key) {
  return ChooseFromJson(
      json, [key](const JsonNode& root) { return root.is_object() ? SelectJsonKey({{&root}}, key) : JsonSelection(); });
}

}  // namespace tusk::sql::hive
