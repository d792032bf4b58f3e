#include "sqlgateway/values/strings/jsonb_changes.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "common/base/try.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/strings/jsonb.h"
#include "sqlgateway/values/strings/utf8.h"

namespace tusk::sql::strings {
namespace {

// Returns the text of an array's element, or of an object's key with its value.
std::string_view TextOfJsonChild(const JsonNode& container, const JsonNode& child) {
  const std::string_view last = container.is_object() ? child.value().text : child.text;
  return {child.text.data(), last.data() + last.size()};
}

std::vector<std::string_view> TextsOfJsonChildren(const JsonNode& container) {
  std::vector<std::string_view> texts;
  for (const JsonNode& child : container) texts.push_back(TextOfJsonChild(container, child));
  return texts;
}

std::string JoinJsonChildren(bool is_object, const std::vector<std::string_view>& children) {
  std::string text = is_object ? "{" : "[";
  for (const std::string_view child : children) text.append(text.size() > 1 ? ", " : "").append(child);
  return text + (is_object ? "}" : "]");
}

// Each method returns the new text of a value, in which an added key may be out of order.
class JsonbChanger {
 public:
  JsonbChanger(TextElements path, JsonbChange change, std::string_view value) : path_(path), change_(change), value_(value) {}

  Result<std::string> Change(const JsonNode& node, size_t level) const {
    if (!path_[level]) return Refuse("22004", StepName(level) + " is null");
    if (node.is_object()) return ChangeObject(node, level);
    if (node.is_array()) return ChangeArray(node, level);
    if (change_ != JsonbChange::kAssign) return std::string(node.text);
    return Refuse(sqlstate::kInvalidParameter, "cannot replace existing key", "The path leads through a scalar value.");
  }

 private:
  static std::string StepName(size_t level) { return "path element at position " + std::to_string(level + 1); }
  bool IsLast(size_t level) const { return level + 1 == path_.size(); }
  bool Inserts() const { return change_ == JsonbChange::kInsertBefore || change_ == JsonbChange::kInsertAfter; }
  bool AddsMissing(size_t level) const {
    return change_ == JsonbChange::kAssign || (IsLast(level) && (change_ == JsonbChange::kSet || Inserts()));
  }

  // Returns the value inside new containers for the steps after `level`.
  Result<std::string> NewValue(size_t level) const {
    std::string text(value_);
    for (size_t step = path_.size() - 1; step > level; --step) {
      const std::string_view key = path_[step].value_or("");
      const std::optional<int32_t> index = ParseJsonIndex(key);
      if (!index) {
        text = "{" + ToJsonString(key) + ": " + text + "}";
        continue;
      }
      const auto nulls = static_cast<size_t>(std::max(*index, 0));
      TUSK_TRY(CheckValueSize(text.size() + nulls * kBytesPerFilledNull));
      std::vector<std::string_view> elements(nulls, "null");
      elements.push_back(text);
      text = JoinJsonChildren(false, elements);
    }
    return text;
  }

  Result<std::string> ChangeObject(const JsonNode& object, size_t level) const {
    std::vector<std::string_view> members;
    for (const JsonNode& key : object) {
      if (!key.IsString(*path_[level])) members.push_back(TextOfJsonChild(object, key));
    }
    const JsonNode* const old = FindJsonMember(object, *path_[level]);
    if (old == nullptr && !AddsMissing(level)) return std::string(object.text);
    if (IsLast(level) && change_ == JsonbChange::kDelete) return JoinJsonChildren(true, members);
    if (IsLast(level) && old != nullptr && Inserts())
      return Refuse(sqlstate::kInvalidParameter, "cannot replace existing key",
                    "Try using the function jsonb_set to replace key value.");
    TUSK_ASSIGN(const std::string value, old == nullptr || IsLast(level) ? NewValue(level) : Change(*old, level + 1));
    const std::string member = ToJsonString(*path_[level]) + ": " + value;
    members.push_back(member);
    return JoinJsonChildren(true, members);
  }

  Result<std::string> ChangeArray(const JsonNode& array, size_t level) const {
    const std::optional<int32_t> step = ParseJsonIndex(*path_[level]);
    if (!step) return Refuse(sqlstate::kInvalidText, StepName(level) + " is not an integer: " + QuoteForMessage(*path_[level]));
    const int64_t index = *step < 0 ? int64_t{*step} + array.size : *step;
    if (index < 0 && change_ == JsonbChange::kAssign)
      return Refuse(sqlstate::kInvalidParameter, StepName(level) + " is out of range: " + std::to_string(*step));
    const JsonNode* const old = FindJsonElement(array, *step);
    if (old == nullptr && !AddsMissing(level)) return std::string(array.text);

    std::vector<std::string_view> elements = TextsOfJsonChildren(array);
    TUSK_ASSIGN(const std::string value, old == nullptr || IsLast(level) ? NewValue(level) : Change(*old, level + 1));
    if (old == nullptr) {
      if (change_ == JsonbChange::kAssign) {
        TUSK_TRY(CheckValueSize(static_cast<size_t>(index) * kBytesPerFilledNull));
        elements.resize(static_cast<size_t>(index), "null");
      }
      elements.insert(index < 0 ? elements.begin() : elements.end(), value);
    } else if (IsLast(level) && change_ == JsonbChange::kDelete) {
      elements.erase(elements.begin() + index);
    } else if (IsLast(level) && Inserts()) {
      elements.insert(elements.begin() + index + (change_ == JsonbChange::kInsertAfter ? 1 : 0), value);
    } else {
      elements[static_cast<size_t>(index)] = value;
    }
    return JoinJsonChildren(false, elements);
  }

  // This is the memory for the text of a null and for its node, so that a large subscript is refused before it uses any.
  static constexpr size_t kBytesPerFilledNull = 64;

  const TextElements path_;
  const JsonbChange change_;
  const std::string_view value_;
};

}  // namespace

Result<std::string> ConcatJsonb(const JsonNode& left, const JsonNode& right) {
  const bool are_objects = left.is_object() && right.is_object();
  std::vector<std::string_view> children;
  for (const JsonNode* side : {&left, &right}) {
    if (!are_objects && !side->is_array()) {
      children.push_back(side->text);
    } else if (side->size > 0) {
      children.push_back(side->text.substr(1, side->text.size() - 2));
    }
  }
  return NormalizeJsonb(JoinJsonChildren(are_objects, children));
}

Result<std::string> DeleteJsonbKeys(const JsonNode& root, TextElements keys) {
  if (root.is_scalar()) return Refuse(sqlstate::kInvalidParameter, "cannot delete from scalar");
  std::vector<std::string_view> kept;
  for (const JsonNode& child : root) {
    if (std::ranges::none_of(keys, [&](const auto& key) { return key && child.IsString(*key); }))
      kept.push_back(TextOfJsonChild(root, child));
  }
  return JoinJsonChildren(root.is_object(), kept);
}

Result<std::string> DeleteJsonbElement(const JsonNode& root, int32_t index) {
  if (root.is_scalar()) return Refuse(sqlstate::kInvalidParameter, "cannot delete from scalar");
  if (root.is_object()) return Refuse(sqlstate::kInvalidParameter, "cannot delete from object using integer index");
  const std::string digits = std::to_string(index);
  const std::optional<std::string_view> step = digits;
  return ChangeJsonb(root, {&step, 1}, JsonbChange::kDelete, "");
}

Result<std::string> ChangeJsonb(const JsonNode& root, TextElements path, JsonbChange change, std::string_view value) {
  if (root.is_scalar() && change != JsonbChange::kAssign)
    return Refuse(sqlstate::kInvalidParameter,
                  change == JsonbChange::kDelete ? "cannot delete path in scalar" : "cannot set path in scalar");
  if (path.empty() || (root.size == 0 && (change == JsonbChange::kDelete || change == JsonbChange::kReplace)))
    return std::string(root.text);
  TUSK_ASSIGN(const std::string changed, JsonbChanger(path, change, value).Change(root, 0));
  return NormalizeJsonb(changed);
}

}  // namespace tusk::sql::strings
