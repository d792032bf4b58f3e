#include "ingest/databases/debezium/field_type.h"

#include <algorithm>
#include <charconv>

#include "common/base/try.h"
#include "common/text/ascii.h"

namespace tusk::databases::debezium {
namespace {

using Encoding = FieldType::Encoding;

constexpr size_t kMaxFields = 1600;
constexpr int kMaxDeclaredDigits = 1000;

struct KnownType {
  // A logical type, or else a primitive one.
  std::string_view connect_name, type;
  Encoding encoding;
  int scale = 0;
};

// Source: the tables of data types in Debezium 3.7's manual. Of several rows with one type, the first is for declared columns.
constexpr KnownType kKnownTypes[] = {
    {"boolean", "boolean", Encoding::kBoolean},
    {"int8", "smallint", Encoding::kNumber},
    {"int16", "smallint", Encoding::kNumber},
    {"int32", "integer", Encoding::kNumber},
    {"int64", "bigint", Encoding::kNumber},
    {"float", "real", Encoding::kNumber},
    {"double", "double precision", Encoding::kNumber},
    {"string", "text", Encoding::kString},
    {"bytes", "bytea", Encoding::kBytes},
    {"io.debezium.data.VariableScaleDecimal", "numeric", Encoding::kScaledDecimal},
    {"org.apache.kafka.connect.data.Decimal", "numeric", Encoding::kDecimal},
    {"io.debezium.data.Uuid", "uuid", Encoding::kString},
    {"io.debezium.data.Json", "json", Encoding::kString},
    {"io.debezium.time.Year", "smallint", Encoding::kNumber},
    {"io.debezium.time.Date", "date", Encoding::kDays},
    {"org.apache.kafka.connect.data.Date", "date", Encoding::kDays},
    {"io.debezium.time.MicroTime", "time", Encoding::kTime, 6},
    {"io.debezium.time.Time", "time", Encoding::kTime, 3},
    {"io.debezium.time.NanoTime", "time", Encoding::kTime, 9},
    {"org.apache.kafka.connect.data.Time", "time", Encoding::kTime, 3},
    {"io.debezium.time.MicroTimestamp", "timestamp", Encoding::kTimestamp, 6},
    {"io.debezium.time.Timestamp", "timestamp", Encoding::kTimestamp, 3},
    {"io.debezium.time.NanoTimestamp", "timestamp", Encoding::kTimestamp, 9},
    {"org.apache.kafka.connect.data.Timestamp", "timestamp", Encoding::kTimestamp, 3},
    {"io.debezium.time.ZonedTimestamp", "timestamptz", Encoding::kZoned},
    {"io.debezium.time.Interval", "interval", Encoding::kString},
};

std::vector<text::JsonMember> JsonElements(const text::JsonText& array) {
  std::vector<text::JsonMember> elements;
  if (array.kind != text::JsonKind::kArray || !text::ParseJsonValue(array.text, &elements).ok()) elements.clear();
  return elements;
}

Result<int> ParseDigitCount(std::string_view text) {
  int count = 0;
  text = text::Trim(text);
  const auto [end, error] = std::from_chars(text.begin(), text.end(), count);
  if (error == std::errc() && end == text.end() && count >= -kMaxDeclaredDigits && count <= kMaxDeclaredDigits) return count;
  return InvalidArgument("'" + std::string(text) + "' is not a precision or scale");
}

Status SetDecimal(std::string_view precision, std::string_view scale, FieldType& field) {
  field.encoding = Encoding::kDecimal;
  TUSK_ASSIGN(field.scale, ParseDigitCount(scale));
  if (precision.empty()) return OkStatus();
  TUSK_ASSIGN(const int digits, ParseDigitCount(precision));
  field.type = "numeric(" + std::to_string(digits) + "," + std::to_string(field.scale) + ")";
  return OkStatus();
}

Result<FieldType> FieldOfSchema(const JsonObjectView& outer) {
  const bool is_array = outer.Content("type") == "array";
  const JsonObjectView schema = is_array ? JsonObjectView(outer.Get("items")) : outer;
  const std::string name = outer.Content("field"), primitive = schema.Content("type"), logical = schema.Content("name");
  const auto* known = std::ranges::find(kKnownTypes, logical.empty() ? primitive : logical, &KnownType::connect_name);
  if (known == std::end(kKnownTypes) && primitive == "string")
    known = std::ranges::find(kKnownTypes, primitive, &KnownType::connect_name);
  if (known == std::end(kKnownTypes)) {
    return InvalidArgument("the column " + name + " has the type " + (logical.empty() ? primitive : logical) +
                           (logical == "io.debezium.time.MicroDuration"
                                ? ", which only approximates months; give the connector interval.handling.mode=string"
                                : ", which is not supported; add it to the connector's column.exclude.list"));
  }
  FieldType field{name, std::string(known->type), known->encoding, known->scale, is_array};
  if (field.encoding != Encoding::kDecimal) return field;
  const JsonObjectView parameters(schema.Get("parameters"));
  TUSK_TRY(SetDecimal(parameters.Content("connect.decimal.precision"), parameters.Content("scale"), field));
  return field;
}

// Splits at the commas that are outside parentheses.
std::vector<std::string_view> SplitDeclarations(std::string_view list) {
  std::vector<std::string_view> parts;
  size_t start = 0;
  int depth = 0;
  for (size_t at = 0; at <= list.size(); ++at) {
    if (at < list.size()) depth += list[at] == '(' ? 1 : list[at] == ')' ? -1 : 0;
    if (at < list.size() && (list[at] != ',' || depth != 0)) continue;
    parts.push_back(text::Trim(list.substr(start, at - start)));
    start = at + 1;
  }
  return parts;
}

Result<FieldType> FieldOfDeclaration(std::string_view declaration) {
  const size_t space = std::min(declaration.find_first_of(text::kWhitespace), declaration.size());
  std::string type = text::ToLower(text::Trim(declaration.substr(space)));
  const bool is_array = type.ends_with("[]");
  if (is_array) type.resize(type.size() - 2);
  std::string digits;
  if (const size_t open = type.find('('); open != type.npos && type.ends_with(')')) {
    digits = type.substr(open + 1, type.size() - open - 2);
    type.resize(open);
  }
  const auto* const known = std::ranges::find(kKnownTypes, type, &KnownType::type);
  if (known == std::end(kKnownTypes) || (!digits.empty() && type != "numeric" && known->scale == 0)) {
    return InvalidArgument("'" + std::string(declaration) +
                           "' is not a name with one of the types boolean, smallint, integer, bigint, real, double precision, "
                           "numeric[(p,s)], text, bytea, uuid, json, date, time[(p)], timestamp[(p)], timestamptz and interval");
  }
  FieldType field{std::string(declaration.substr(0, space)), type, known->encoding, known->scale, is_array};
  if (digits.empty()) return field;
  if (type == "numeric") {
    const size_t comma = digits.find(',');
    TUSK_TRY(SetDecimal(digits.substr(0, comma), comma == digits.npos ? "0" : digits.substr(comma + 1), field));
  } else {
    TUSK_ASSIGN(const int decimals, ParseDigitCount(digits));
    field.scale = decimals <= 3 ? 3 : decimals <= 6 ? 6 : 9;
  }
  return field;
}

Status CheckFieldNames(const FieldTypes& fields) {
  if (fields.empty() || fields.size() > kMaxFields)
    return InvalidArgument("a table needs 1 to " + std::to_string(kMaxFields) + " columns");
  for (const FieldType& field : fields) {
    if (field.name.empty() || std::ranges::count(fields, field.name, &FieldType::name) > 1)
      return InvalidArgument("the name of the column '" + field.name + "' is empty or repeated");
  }
  return OkStatus();
}

}  // namespace

JsonObjectView::JsonObjectView(const text::JsonText& object) {
  std::vector<text::JsonMember> members;
  if (object.kind != text::JsonKind::kObject || !text::ParseJsonValue(object.text, &members).ok()) return;
  std::string buffer;
  for (const text::JsonMember& member : members) {
    if (const auto name = text::JsonContent(member.key, &buffer); name.ok()) members_.emplace_back(*name, member.value);
  }
}

text::JsonText JsonObjectView::Get(std::string_view name) const {
  const auto found = std::ranges::find_if(members_, [&](const auto& member) { return member.first == name; });
  return found == members_.end() ? text::JsonText() : found->second;
}

std::string JsonObjectView::Content(std::string_view name) const {
  const text::JsonText value = Get(name);
  if (value.kind == text::JsonKind::kNull) return "";
  std::string buffer;
  const auto content = text::JsonContent(value, &buffer);
  return std::string(content.ok() ? *content : value.text);
}

Result<FieldTypes> FieldsOfEnvelope(const text::JsonText& schema) {
  FieldTypes fields;
  for (const text::JsonMember& part : JsonElements(JsonObjectView(schema).Get("fields"))) {
    const JsonObjectView row(part.value);
    if (row.Content("field") != "after") continue;
    for (const text::JsonMember& column : JsonElements(row.Get("fields"))) {
      TUSK_ASSIGN(fields.emplace_back(), FieldOfSchema(JsonObjectView(column.value)));
    }
  }
  TUSK_TRY(CheckFieldNames(fields));
  return fields;
}

Result<std::map<std::string, FieldTypes>> ParseDeclaredTables(std::string_view text) {
  std::map<std::string, FieldTypes> tables;
  while (!text::Trim(text).empty()) {
    const size_t end = std::min(text.find(';'), text.size());
    const std::string_view table = text::Trim(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
    const size_t open = table.find('(');
    if (open == table.npos || open == 0 || !table.ends_with(')'))
      return InvalidArgument("expected TABLE (COLUMN TYPE, ...), but found '" + std::string(table) + "'");
    FieldTypes& fields = tables[std::string(text::Trim(table.substr(0, open)))];
    for (const std::string_view declaration : SplitDeclarations(table.substr(open + 1, table.size() - open - 2))) {
      TUSK_ASSIGN(fields.emplace_back(), FieldOfDeclaration(declaration));
    }
    TUSK_TRY(CheckFieldNames(fields));
  }
  return tables;
}

}  // namespace tusk::databases::debezium
