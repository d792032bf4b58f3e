#include "sqlgateway/values/strings/jsonb.h"

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "common/base/try.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/strings/utf8.h"

namespace tusk::sql::strings {
namespace {

using JsonKind = JsonNode::Kind;

// These are the limits of the type numeric.
constexpr int64_t kMaxJsonbIntegerDigits = 131072, kMaxJsonbDecimals = 16383;

// A number is 0.DIGITS times 10 to the power of `point`. It is shown with `decimals` digits after the decimal point.
struct JsonNumberParts {
  bool is_negative = false;
  // These have no leading zeros, and are empty for zero.
  std::string digits{};
  int64_t point = 0, decimals = 0;
};

JsonNumberParts SplitJsonNumber(std::string_view text) {
  JsonNumberParts number;
  number.is_negative = text.starts_with('-');
  text.remove_prefix(number.is_negative ? 1 : 0);
  const size_t exponent_at = std::min(text.find_first_of("eE"), text.size()), point_at = std::min(text.find('.'), exponent_at);
  int64_t exponent = 0;
  for (const char c : text.substr(exponent_at)) {
    if (c >= '0' && c <= '9') exponent = std::min<int64_t>(exponent * 10 + (c - '0'), INT32_MAX);
  }
  if (text.find('-') != text.npos) exponent = -exponent;
  const std::string_view fraction = point_at < exponent_at ? text.substr(point_at + 1, exponent_at - point_at - 1) : "";
  number.digits.append(text.substr(0, point_at)).append(fraction);
  const size_t zeros = std::min(number.digits.find_first_not_of('0'), number.digits.size());
  number.digits.erase(0, zeros);
  number.point = number.digits.empty() ? 0 : static_cast<int64_t>(point_at) - static_cast<int64_t>(zeros) + exponent;
  number.decimals = std::max<int64_t>(static_cast<int64_t>(fraction.size()) - exponent, 0);
  return number;
}

Status AppendNormalNumber(std::string_view text, std::string* out) {
  if (text.size() <= kMaxJsonbDecimals && !text.starts_with("-0") &&
      std::ranges::none_of(text, [](char c) { return c == 'e' || c == 'E'; })) {
    out->append(text);
    return OkStatus();
  }
  const JsonNumberParts number = SplitJsonNumber(text);
  if (number.point > kMaxJsonbIntegerDigits || number.decimals > kMaxJsonbDecimals)
    return Refuse(sqlstate::kNumberOutOfRange, "value overflows numeric format");
  if (number.is_negative && !number.digits.empty()) out->push_back('-');
  if (number.point <= 0) out->push_back('0');
  for (int64_t i = std::min<int64_t>(number.point, 0); i < number.point + number.decimals; ++i) {
    if (i == number.point) out->push_back('.');
    out->push_back(i >= 0 && static_cast<size_t>(i) < number.digits.size() ? number.digits[static_cast<size_t>(i)] : '0');
  }
  return CheckValueSize(out->size());
}

// Returns the keys of an object in their normal order. Of equal keys, only the last one is kept.
std::vector<const JsonNode*> NormalKeys(const JsonNode& object) {
  const auto precedes = [](const JsonNode* a, const JsonNode* b) {
    const auto is_less = [](std::string_view x, std::string_view y) {
      return x.size() != y.size() ? x.size() < y.size() : x < y;
    };
    return a->has_escapes || b->has_escapes ? is_less(a->Content(), b->Content()) : is_less(a->text, b->text);
  };
  const auto is_not_before = [&](const JsonNode* a, const JsonNode* b) { return !precedes(a, b); };
  std::vector<const JsonNode*> keys;
  keys.reserve(object.size);
  for (const JsonNode& key : object) keys.push_back(&key);
  if (std::adjacent_find(keys.begin(), keys.end(), is_not_before) == keys.end()) return keys;
  std::sort(keys.begin(), keys.end(),
            [&](const JsonNode* a, const JsonNode* b) { return precedes(a, b) || (!precedes(b, a) && a > b); });
  keys.erase(std::unique(keys.begin(), keys.end(), is_not_before), keys.end());
  return keys;
}

Status AppendNormalJson(const JsonNode& node, std::string* out) {
  if (node.kind == JsonKind::kNumber) return AppendNormalNumber(node.text, out);
  if (node.is_scalar()) {
    node.has_escapes ? AppendJsonString(node.Content(), out) : static_cast<void>(out->append(node.text));
    return OkStatus();
  }
  out->push_back(node.text.front());
  std::string_view separator;
  if (node.is_array()) {
    for (const JsonNode& element : node) {
      out->append(std::exchange(separator, ", "));
      TUSK_TRY(AppendNormalJson(element, out));
    }
  } else {
    for (const JsonNode* key : NormalKeys(node)) {
      out->append(std::exchange(separator, ", "));
      TUSK_TRY(AppendNormalJson(*key, out));
      out->append(": ");
      TUSK_TRY(AppendNormalJson(key->value(), out));
    }
  }
  out->push_back(node.text.back());
  return OkStatus();
}

void AppendSortableCount(uint32_t count, std::string* key) {
  for (const int shift : {24, 16, 8, 0}) key->push_back(static_cast<char>(count >> shift));
}

void AppendNumberSortKey(std::string_view text, std::string* key) {
  const JsonNumberParts number = SplitJsonNumber(text);
  key->push_back(number.digits.empty() ? '0' : number.is_negative ? '-' : '1');
  if (number.digits.empty()) return;
  const size_t magnitude_at = key->size();
  AppendSortableCount(static_cast<uint32_t>(number.point + INT32_MAX), key);
  key->append(number.digits, 0, number.digits.find_last_not_of('0') + 1).push_back('\0');
  for (size_t i = magnitude_at; number.is_negative && i < key->size(); ++i) (*key)[i] = static_cast<char>(~(*key)[i]);
}

// No key is the beginning of another, so the keys of a container's parts can simply follow each other.
void AppendNodeSortKey(const JsonNode& node, std::string* key) {
  key->push_back(static_cast<char>(1 + static_cast<int>(node.kind)));
  switch (node.kind) {
    case JsonKind::kNull: break;
    case JsonKind::kString: key->append(node.Content()).push_back('\0'); break;
    case JsonKind::kNumber: AppendNumberSortKey(node.text, key); break;
    case JsonKind::kBoolean: key->push_back(node.text[0]); break;
    case JsonKind::kArray:
    case JsonKind::kObject: AppendSortableCount(node.size, key); break;
  }
}

bool AreEqualScalars(const JsonNode& a, const JsonNode& b) {
  return a.text == b.text || (a.kind == JsonKind::kNumber && b.kind == JsonKind::kNumber &&
                              (a.text.ends_with('0') || b.text.ends_with('0')) && JsonbSortKey(a) == JsonbSortKey(b));
}

bool NodeContains(const JsonNode& node, const JsonNode& part);

bool AnyElementContains(const JsonNode& array, const JsonNode& part) {
  for (const JsonNode& element : array) {
    if (NodeContains(element, part)) return true;
  }
  return false;
}

bool NodeContains(const JsonNode& node, const JsonNode& part) {
  if (node.kind != part.kind) return false;
  if (node.is_scalar()) return AreEqualScalars(node, part);
  // The keys of both objects are in the same order.
  JsonNode::Iterator key = node.begin();
  for (const JsonNode& wanted : part) {
    if (node.is_array()) {
      if (!AnyElementContains(node, wanted)) return false;
      continue;
    }
    while (key != node.end() && (*key).text != wanted.text) ++key;
    if (key == node.end() || !NodeContains((*key).value(), wanted.value())) return false;
  }
  return true;
}

void AppendPrettyJson(const JsonNode& node, size_t indent, std::string* out) {
  if (node.is_scalar()) {
    out->append(node.text);
    return;
  }
  out->push_back(node.text.front());
  std::string_view separator = "\n";
  for (const JsonNode& child : node) {
    out->append(std::exchange(separator, ",\n")).append(indent + 4, ' ');
    if (node.is_object()) out->append(child.text).append(": ");
    AppendPrettyJson(node.is_object() ? child.value() : child, indent + 4, out);
  }
  out->append("\n").append(indent, ' ').push_back(node.text.back());
}

}  // namespace

Result<std::string> NormalizeJsonb(std::string_view json) {
  TUSK_ASSIGN(const JsonDocument document, JsonDocument::Parse(json));
  std::string normal;
  normal.reserve(json.size());
  TUSK_TRY(AppendNormalJson(document.root(), &normal));
  return normal;
}

std::string JsonbSortKey(const JsonNode& root) {
  std::string key;
  // At the top level only, an empty array sorts before everything else.
  if (root.is_array() && root.size == 0) return key;
  for (uint32_t i = 0; i < root.node_count; ++i) AppendNodeSortKey((&root)[i], &key);
  return key;
}

bool JsonbContains(const JsonNode& root, const JsonNode& part) {
  return root.is_array() && part.is_scalar() ? AnyElementContains(root, part) : NodeContains(root, part);
}

bool JsonbHasKey(const JsonNode& root, std::string_view key) {
  for (const JsonNode& child : root) {
    if (child.IsString(key)) return true;
  }
  return root.IsString(key);
}

std::string PrettyJsonb(const JsonNode& root) {
  std::string pretty;
  AppendPrettyJson(root, 0, &pretty);
  return pretty;
}

}  // namespace tusk::sql::strings
