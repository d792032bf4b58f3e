#include "sqlgateway/values/strings/json_conversion.h"

#include <algorithm>
#include <vector>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/types/array_text.h"
#include "sqlgateway/values/types/record_text.h"

namespace tusk::sql::strings {
namespace {

namespace oid = types::oid;

bool HasRecordText(const types::Type& type) {
  return !type.is_array() && (type.oid == oid::kRecord || (type.oid == oid::kEngine && type.engine_type.starts_with("STRUCT")));
}

bool IsJsonType(const types::Type& type) { return type.Is(oid::kJson) || type.Is(oid::kJsonb); }

// JSON has timestamps as XML Schema writes them: with a T, and with the minutes of the offset.
std::string XmlSchemaTimestamp(std::string_view iso, bool has_offset) {
  std::string text(iso);
  const size_t space = text.find(' ');
  if (space == text.npos) return text;
  text[space] = 'T';
  const size_t sign = text.find_first_of("+-", space);
  if (has_offset && sign != text.npos && text.find(':', sign) == text.npos) text.insert(std::min(sign + 3, text.size()), ":00");
  return text;
}

Status AppendJsonOfValue(std::optional<std::string_view> text, const types::Type& type, std::string_view separator,
                         std::string* out);

// Writes one dimension of an array, and moves `next` past its elements.
Status AppendJsonOfDimension(const types::ArrayElements& array, size_t dimension, const types::Type& element_type,
                             std::string_view separator, size_t* next, std::string* out) {
  if (dimension == array.lengths.size()) return AppendJsonOfValue(array.elements[(*next)++], element_type, ",", out);
  out->push_back('[');
  for (size_t i = 0; i < array.lengths[dimension]; ++i) {
    if (i > 0) out->append(separator);
    TUSK_TRY(AppendJsonOfDimension(array, dimension + 1, element_type, ",", next, out));
  }
  out->push_back(']');
  return OkStatus();
}

std::string JsonOfScalar(std::string_view text, const types::Type& type) {
  switch (type.oid) {
    case oid::kBool: return text == "t" ? "true" : "false";
    case oid::kJson:
    case oid::kJsonb: return std::string(text);
    case oid::kInt2:
    case oid::kInt4:
    case oid::kInt8:
    case oid::kFloat4:
    case oid::kFloat8:
    case oid::kNumeric: return !text.empty() && text::IsDigit(text.back()) ? std::string(text) : ToJsonString(text);
    case oid::kTimestamp:
    case oid::kTimestampTz: return ToJsonString(XmlSchemaTimestamp(text, type.oid == oid::kTimestampTz));
    // The engine's maps and unions have JSON as their text form.
    case oid::kEngine: return JsonDocument::Parse(text).ok() ? std::string(text) : ToJsonString(text);
    default: return ToJsonString(text);
  }
}

Status AppendJsonOfValue(std::optional<std::string_view> text, const types::Type& type, std::string_view separator,
                         std::string* out) {
  if (!text) {
    out->append("null");
  } else if (type.is_array()) {
    TUSK_ASSIGN(const types::ArrayElements array, types::ParseArrayText(*text));
    size_t next = 0;
    if (!array.elements.empty()) return AppendJsonOfDimension(array, 0, types::ElementOf(type), separator, &next, out);
    out->append("[]");
  } else if (HasRecordText(type)) {
    TUSK_ASSIGN(const auto fields, types::ParseRecordText(*text, type.fields.size()));
    out->push_back('{');
    for (size_t i = 0; i < fields.size(); ++i) {
      out->append(i == 0 ? "" : separator).append(ToJsonString(type.fields[i].name)).push_back(':');
      TUSK_TRY(AppendJsonOfValue(fields[i], type.fields[i].type, ",", out));
    }
    out->push_back('}');
  } else {
    out->append(JsonOfScalar(*text, type));
  }
  return OkStatus();
}

Result<std::optional<std::string>> TextFormOfJson(const JsonNode& node, const types::Type& type,
                                                  std::optional<std::string_view> base);

// The first element at each level tells the number of dimensions. The input function of the array checks that the others agree.
Status AppendArrayTextOfJson(const JsonNode& node, size_t dimensions, const types::Type& element_type, std::string* out) {
  if (dimensions == 0) {
    TUSK_ASSIGN(const std::optional<std::string> element, TextFormOfJson(node, element_type, std::nullopt));
    const size_t begin = out->size();
    out->append(element.value_or("NULL"));
    if (element) types::QuoteArrayElement(begin, out);
    return OkStatus();
  }
  if (!node.is_array()) return Refuse(sqlstate::kInvalidText, "expected JSON array");
  out->push_back('{');
  for (const JsonNode& element : node) {
    if (&element != &*node.begin()) out->push_back(',');
    TUSK_TRY(AppendArrayTextOfJson(element, dimensions - 1, element_type, out));
  }
  out->push_back('}');
  return OkStatus();
}

Result<std::optional<std::string>> TextFormOfJson(const JsonNode& node, const types::Type& type,
                                                  std::optional<std::string_view> base) {
  if (node.kind == JsonNode::Kind::kNull) return std::optional<std::string>();
  if (IsJsonType(type)) return std::optional(std::string(node.text));
  if (node.kind == JsonNode::Kind::kString || !(type.is_array() || HasRecordText(type))) return std::optional(node.Content());
  std::string text;
  if (type.is_array()) {
    size_t dimensions = 1;
    for (const JsonNode* inner = &node; inner->size > 0 && (*inner->begin()).is_array(); inner = &*inner->begin()) ++dimensions;
    TUSK_TRY(AppendArrayTextOfJson(node, dimensions, types::ElementOf(type), &text));
  } else {
    TUSK_ASSIGN(text, RecordOfJson(node, type, base));
  }
  return std::optional(std::move(text));
}

}  // namespace

Result<std::string> JsonOfValue(std::optional<std::string_view> text, const types::Type& type, bool is_pretty) {
  std::string json;
  TUSK_TRY(AppendJsonOfValue(text, type, is_pretty ? ",\n " : ",", &json));
  return json;
}

Result<std::string> JsonArrayOfValues(TextElements values, std::span<const types::Type> value_types, bool is_aggregate) {
  std::string json = "[";
  for (size_t i = 0; i < values.size(); ++i) {
    const types::Type& type = value_types[i % value_types.size()];
    if (i > 0) json.append(is_aggregate && values[i] && (type.is_array() || HasRecordText(type)) ? ", \n " : ", ");
    TUSK_TRY(AppendJsonOfValue(values[i], type, ",", &json));
  }
  return json + "]";
}

Result<std::string> JsonObjectOfValues(TextElements values, std::span<const types::Type> value_types, bool is_aggregate) {
  if (values.size() % 2 != 0) {
    return Refuse(sqlstate::kInvalidParameter, "argument list must have even number of elements",
                  "The arguments must consist of alternating keys and values.");
  }
  std::string json = is_aggregate ? "{ " : "{";
  for (size_t i = 0; i < values.size(); i += 2) {
    const types::Type& key_type = value_types[i % value_types.size()];
    if (!values[i]) return Refuse(sqlstate::kInvalidParameter, "the key of a JSON object must not be null");
    if (key_type.is_array() || HasRecordText(key_type) || IsJsonType(key_type))
      return Refuse(sqlstate::kInvalidParameter, "key value must be scalar, not array, composite, or json");
    const std::string key = JsonOfScalar(*values[i], key_type);
    json.append(i == 0 ? "" : ", ").append(key.starts_with('"') ? key : ToJsonString(key)).append(" : ");
    TUSK_TRY(AppendJsonOfValue(values[i + 1], value_types[(i + 1) % value_types.size()], ",", &json));
  }
  return json + (is_aggregate ? " }" : "}");
}

Result<std::string> RecordOfJson(const JsonNode& object, const types::Type& record, std::optional<std::string_view> base) {
  if (!HasRecordText(record) || record.fields.empty()) {
    return Refuse(sqlstate::kNotSupported, "could not determine row type for the result of a JSON function",
                  "Call the function in the FROM clause, with a column definition list.");
  }
  TUSK_TRY(ExpectJsonKind(object, JsonNode::Kind::kObject, "make a record of"));
  std::vector<std::optional<std::string>> fields(record.fields.size());
  if (base) {
    TUSK_ASSIGN(fields, types::ParseRecordText(*base, fields.size()));
  }
  std::string text = "(";
  for (size_t i = 0; i < fields.size(); ++i) {
    if (const JsonNode* const member = FindJsonMember(object, record.fields[i].name)) {
      TUSK_ASSIGN(fields[i], TextFormOfJson(*member, record.fields[i].type, fields[i]));
    }
    if (i > 0) text.push_back(',');
    if (!fields[i]) continue;
    const size_t begin = text.size();
    text.append(*fields[i]);
    types::QuoteRecordField(begin, &text);
  }
  return text + ")";
}

}  // namespace tusk::sql::strings
