#include "sqlgateway/storage/files/json_shape.h"

#include <algorithm>

#include "common/text/ascii.h"
#include "common/text/sql_template.h"

namespace tusk::sql::files {
namespace {

// An object with more keys is a dictionary, and a row with more is refused, as a table of PostgreSQL would be.
constexpr size_t kMaxStructFields = 200, kMaxRowFields = 1600;
constexpr int kMaxStructDepth = 16;

// JSON has no dates, so strings in ISO form stand for them. All other strings are text.
text::TypeEvidence TypeOfJsonString(std::string_view content) {
  const bool is_iso = content.size() >= 10 && content[4] == '-' && content[7] == '-';
  return {is_iso ? text::TypeOfValue(content, {}).type : text::ValueType::kText, true};
}

}  // namespace

bool Shape::Become(Kind other) {
  if (kind == Kind::kNull) kind = other;
  if (kind != other || kind == Kind::kMixed) kind = Kind::kMixed, parts.clear();
  return kind != Kind::kMixed;
}

Shape& Shape::Member(std::string_view key, size_t guess) {
  if (guess < parts.size() && parts[guess].name == key) return parts[guess];
  const auto found = std::ranges::find_if(parts, [key](const Shape& part) { return text::EqualsIgnoreCase(part.name, key); });
  return found != parts.end() ? *found : parts.emplace_back(Shape{.name = std::string(key)});
}

void Shape::Merge(const Shape& other) {
  if (other.kind == Kind::kNull || !Become(other.kind)) return;
  scalar.Add(other.scalar);
  for (size_t i = 0; i < other.parts.size(); ++i) Member(other.parts[i].name, i).Merge(other.parts[i]);
}

void Shape::Add(const text::JsonText& value, int depth) {
  std::string buffer;
  if (value.kind == text::JsonKind::kNull) return;
  if (value.kind == text::JsonKind::kString) {
    if (Become(Kind::kString)) scalar.Add(TypeOfJsonString(value.text.substr(1, value.text.size() - 2)));
    return;
  }
  if (value.kind == text::JsonKind::kNumber || value.kind == text::JsonKind::kBoolean) {
    if (!Become(Kind::kScalar)) return;
    scalar.Add({text::TypeOfValue(value.text, {text::DecimalMark::kPoint}).type, true});
    if (scalar.type == text::ValueType::kText) Become(Kind::kMixed);
    return;
  }
  if (!Become(depth > kMaxStructDepth ? Kind::kMixed : value.kind == text::JsonKind::kArray ? Kind::kArray : Kind::kObject))
    return;
  std::vector<text::JsonMember> members;
  if (!text::ParseJsonValue(value.text, &members).ok()) return;
  for (size_t i = 0; i < members.size(); ++i) {
    const auto key = text::JsonContent(members[i].key, &buffer);
    const bool is_bad_name = kind == Kind::kObject && (!key.ok() || (key->empty() && depth > 0));
    if (is_bad_name || parts.size() > (depth == 0 ? kMaxRowFields : kMaxStructFields)) {
      Become(Kind::kMixed);
      return;
    }
    (kind == Kind::kArray ? Member("", 0) : Member(*key, i)).Add(members[i].value, depth + 1);
  }
}

std::string Shape::EngineType() const {
  constexpr const char* kScalarTypes[] = {
      "VARCHAR", "BOOLEAN", "BIGINT", "BIGINT", "DOUBLE", "TUSK_NUMERIC", "DATE", "TIMESTAMP", "TIMESTAMP WITH TIME ZONE",
      "TIME",    "VARCHAR"};
  if (kind == Kind::kArray) return (parts.empty() ? "VARCHAR" : parts[0].EngineType()) + "[]";
  if (kind == Kind::kMixed || (kind == Kind::kObject && parts.empty())) return "JSON";
  if (kind != Kind::kObject) return kScalarTypes[static_cast<size_t>(scalar.Decide())];
  std::string fields;
  for (const Shape& part : parts) {
    fields += (fields.empty() ? "" : ", ") + FormatSql("{} {}", SqlName(part.name), RawSql(part.EngineType()));
  }
  return "STRUCT(" + fields + ")";
}

}  // namespace tusk::sql::files
