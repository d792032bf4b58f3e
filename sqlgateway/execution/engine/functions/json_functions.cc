// The engine's functions on json and jsonb.
#include "sqlgateway/values/strings/json_functions.h"

#include <algorithm>

#include <duckdb/common/vector/struct_vector.hpp>
#include "sqlgateway/execution/engine/functions/string_calls.h"
#include "sqlgateway/values/strings/json_conversion.h"
#include "sqlgateway/values/strings/jsonb.h"
#include "sqlgateway/values/strings/jsonb_changes.h"

namespace tusk::sql::engine {
namespace {

using duckdb::LogicalType;
using std::string_view;
using strings::JsonbChange;
using strings::JsonDocument;
using strings::JsonNode;

JsonDocument ParseJsonArgument(string_view text, JsonDocument::Escapes escapes = JsonDocument::Escapes::kValidCharacters) {
  return ValueOrRaise(JsonDocument::Parse(text, escapes));
}

std::optional<std::string> JsonResultOf(const JsonNode* node, bool as_text) {
  return as_text || node == nullptr ? strings::JsonValueAsText(node) : std::string(node->text);
}

// Adds the functions that return parts of a value, either as JSON or, with the suffix _text, as text.
void AddJsonPartFunctions(duckdb::DatabaseInstance& database, const std::string& prefix, const LogicalType& type, bool as_text) {
  const LogicalType text = LogicalType::VARCHAR, result = as_text ? text : type;
  const std::string suffix = as_text ? "_text" : "";
  ScalarFunctions functions(database);
  functions.AddStrict(prefix + "object_field" + suffix, {type, text}, result, [as_text](string_view json, string_view key) {
    return JsonResultOf(strings::FindJsonMember(ParseJsonArgument(json).root(), key), as_text);
  });
  functions.AddStrict(prefix + "array_element" + suffix, {type, LogicalType::INTEGER}, result,
                      [as_text, is_jsonb = type == JsonbType()](string_view json, int32_t index) {
                        const JsonDocument document = ParseJsonArgument(json);
                        // To this operator, a jsonb scalar is an array with one element.
                        const bool is_itself = is_jsonb && document.root().is_scalar() && (index == 0 || index == -1);
                        return JsonResultOf(is_itself ? &document.root() : strings::FindJsonElement(document.root(), index),
                                            as_text);
                      });
  AddRowFunction(database, prefix + "extract_path" + suffix, {type, LogicalType::ANY}, result,
                 [as_text](const CallRow& in, const ValueOut& out) {
                   WriteTextValue(JsonResultOf(strings::FindJsonPath(ParseJsonArgument(in.Text(0)).root(), in.Texts(1)), as_text),
                                  out);
                 });
  AddRowFunction(database, prefix + "array_elements" + suffix, {type}, LogicalType::LIST(result),
                 [as_text](const CallRow& in, const ValueOut& out) {
                   const JsonDocument document = ParseJsonArgument(
                       in.Text(0), as_text ? JsonDocument::Escapes::kValidCharacters : JsonDocument::Escapes::kAny);
                   RaiseIfError(strings::ExpectJsonKind(document.root(), JsonNode::Kind::kArray, "extract elements from"));
                   ValueOut place = WriteListValue(document.root().size, out);
                   for (const JsonNode& element : document.root()) {
                     WriteTextValue(JsonResultOf(&element, as_text), place);
                     ++place.row;
                   }
                 });
  const LogicalType member = LogicalType::STRUCT({{duckdb::Identifier("key"), text}, {duckdb::Identifier("value"), result}});
  AddRowFunction(database, prefix + "each" + suffix, {type}, LogicalType::LIST(member),
                 [as_text](const CallRow& in, const ValueOut& out) {
                   const JsonDocument document = ParseJsonArgument(in.Text(0));
                   RaiseIfError(strings::ExpectJsonKind(document.root(), JsonNode::Kind::kObject, "extract members from"));
                   ValueOut place = WriteListValue(document.root().size, out);
                   auto& fields = duckdb::StructVector::GetEntries(place.vector);
                   for (const JsonNode& key : document.root()) {
                     WriteTextValue(key.Content(), ValueOut(fields[0], place.row));
                     WriteTextValue(JsonResultOf(&key.value(), as_text), ValueOut(fields[1], place.row));
                     ++place.row;
                   }
                 });
}

void AddCommonJsonFunctions(duckdb::DatabaseInstance& database, const std::string& prefix, const LogicalType& type) {
  for (const bool as_text : {false, true}) AddJsonPartFunctions(database, prefix, type, as_text);
  ScalarFunctions functions(database);
  functions.AddStrict(prefix + "typeof", {type}, LogicalType::VARCHAR, [](string_view json) {
    return strings::JsonTypeName(ParseJsonArgument(json, JsonDocument::Escapes::kAny).root());
  });
  functions.AddStrict(prefix + "array_length", {type}, LogicalType::INTEGER, [](string_view json) {
    const JsonDocument document = ParseJsonArgument(json, JsonDocument::Escapes::kAny);
    RaiseIfError(strings::ExpectJsonKind(document.root(), JsonNode::Kind::kArray, "get array length of"));
    return static_cast<int32_t>(document.root().size);
  });
  AddRowFunction(database, prefix + "object_keys", {type}, LogicalType::LIST(LogicalType::VARCHAR),
                 [](const CallRow& in, const ValueOut& out) {
                   const JsonDocument document = ParseJsonArgument(in.Text(0));
                   RaiseIfError(strings::ExpectJsonKind(document.root(), JsonNode::Kind::kObject, "get the keys of"));
                   std::vector<std::string> keys;
                   for (const JsonNode& key : document.root()) keys.push_back(key.Content());
                   WriteTextList(keys, out);
                 });
}

// Adds a function whose last argument is a constant list of type texts. They are parsed once for each chunk.
void AddTypedJsonFunction(duckdb::DatabaseInstance& database, const std::string& name, duckdb::vector<LogicalType> arguments,
                          const LogicalType& result,
                          Result<std::string> (*call)(const CallRow& in, std::span<const types::Type> value_types)) {
  const size_t last = arguments.size();
  const bool ends_with_flag = arguments.back() == LogicalType::BOOLEAN;
  arguments.push_back(LogicalType::LIST(LogicalType::VARCHAR));
  const auto on_chunk = [call, last, ends_with_flag](duckdb::DataChunk& in, duckdb::ExpressionState&, duckdb::Vector& out) {
    std::vector<types::Type> value_types;
    MapCallRows(in, out, true, [&](const CallRow& row, const ValueOut& value) {
      if (row.IsNull(0) || (ends_with_flag && row.IsNull(last - 1))) return WriteNullValue(value);
      if (value_types.empty()) {
        for (const auto& text : row.Texts(last)) {
          const std::optional<types::Type> type = types::ParseTypeText(text.value_or(""));
          if (!type) Raise(sqlstate::kUndefinedObject, "type \"" + std::string(text.value_or("")) + "\" does not exist");
          value_types.push_back(*type);
        }
        if (value_types.empty()) Raise(sqlstate::kInvalidParameter, "the list of types must not be empty");
      }
      WriteTextValue(call(row, value_types), value);
    });
  };
  ScalarFunctions(database).Add(name, std::move(arguments), result, on_chunk, {.sees_nulls = true});
}

// Implements json_object(text[]), whose array holds keys and values in turn, or in two columns.
void JsonObjectOfPairs(const CallRow& in, const ValueOut& out) {
  std::vector<size_t> lengths;
  const auto texts = in.Texts(0, &lengths);
  if (!texts.empty() && lengths.size() > 2) Raise("2202E", "wrong number of array subscripts");
  if (!texts.empty() && lengths.size() == 2 && lengths[1] != 2) Raise("2202E", "array must have two columns");
  if (texts.size() % 2 != 0) Raise("2202E", "array must have even number of elements");
  std::vector<std::optional<string_view>> keys, values;
  for (size_t i = 0; i < texts.size(); ++i) (i % 2 == 0 ? keys : values).push_back(texts[i]);
  WriteTextValue(strings::JsonObjectOfTexts(keys, values), out);
}

std::vector<std::optional<string_view>> OneDimensionalTexts(const CallRow& in, size_t argument) {
  std::vector<size_t> lengths;
  auto texts = in.Texts(argument, &lengths);
  if (!texts.empty() && lengths.size() > 1) Raise("2202E", "wrong number of array subscripts");
  return texts;
}

void AddJsonConstructors(duckdb::DatabaseInstance& database) {
  using Types = std::span<const types::Type>;
  const LogicalType text = LogicalType::VARCHAR, json = LogicalType::JSON(), flag = LogicalType::BOOLEAN,
                    texts = LogicalType::ANY;
  AddTypedJsonFunction(database, "tusk_to_json", {text, flag}, json,
                       [](const CallRow& in, Types of) { return strings::JsonOfValue(in.Text(0), of[0], in.Bool(1)); });
  AddTypedJsonFunction(database, "tusk_json_build_array", {texts}, json,
                       [](const CallRow& in, Types of) { return strings::JsonArrayOfValues(in.Texts(0), of, false); });
  AddTypedJsonFunction(database, "tusk_json_agg", {texts}, json,
                       [](const CallRow& in, Types of) { return strings::JsonArrayOfValues(in.Texts(0), of, true); });
  AddTypedJsonFunction(database, "tusk_json_build_object", {texts}, json,
                       [](const CallRow& in, Types of) { return strings::JsonObjectOfValues(in.Texts(0), of, false); });
  AddTypedJsonFunction(database, "tusk_json_object_agg", {texts}, json,
                       [](const CallRow& in, Types of) { return strings::JsonObjectOfValues(in.Texts(0), of, true); });
  AddTypedJsonFunction(database, "tusk_json_record_text", {json, text}, text, [](const CallRow& in, Types of) {
    return strings::RecordOfJson(ParseJsonArgument(in.Text(0)).root(), of[0], in.OptionalText(1));
  });
  AddRowFunction(database, "tusk_json_object", {texts}, json, JsonObjectOfPairs);
  AddRowFunction(database, "tusk_json_object", {texts, texts}, json, [](const CallRow& in, const ValueOut& out) {
    WriteTextValue(strings::JsonObjectOfTexts(OneDimensionalTexts(in, 0), OneDimensionalTexts(in, 1)), out);
  });
  ScalarFunctions(database).AddStrict("tusk_json_strip_nulls", {json}, json,
                                      [](string_view value) { return strings::StripJsonNulls(ParseJsonArgument(value).root()); });
}

// The first two arguments are the jsonb value and the path.
void WriteChangedJsonb(const CallRow& in, JsonbChange change, string_view value, const ValueOut& out) {
  WriteTextValue(strings::ChangeJsonb(ParseJsonArgument(in.Text(0)).root(), OneDimensionalTexts(in, 1), change, value), out);
}

void SetJsonbLax(const CallRow& in, const ValueOut& out) {
  if (in.IsNull(0) || in.IsNull(1) || in.IsNull(3)) return WriteNullValue(out);
  const JsonbChange change = in.Bool(3) ? JsonbChange::kSet : JsonbChange::kReplace;
  const std::optional<string_view> treatment = in.OptionalText(4);
  if (treatment && !in.IsNull(2)) return WriteChangedJsonb(in, change, in.Text(2), out);
  if (treatment == "use_json_null") return WriteChangedJsonb(in, change, "null", out);
  if (treatment == "delete_key") return WriteChangedJsonb(in, JsonbChange::kDelete, "", out);
  if (treatment == "return_target") return out.SetBytes(in.Text(0));
  if (treatment == "raise_exception") Raise("22004", "JSON value must not be null");
  Raise(sqlstate::kInvalidParameter,
        R"(null_value_treatment must be "delete_key", "return_target", "use_json_null", or "raise_exception")");
}

// The last argument says whether the first subscript is an integer, which decides what a NULL value becomes.
void AssignJsonbSubscript(const CallRow& in, const ValueOut& out) {
  const auto path = in.Texts(1);
  if (std::ranges::any_of(path, [](const auto& step) { return !step; }))
    Raise("22004", "jsonb subscript in assignment must not be null");
  const JsonDocument target = ParseJsonArgument(in.OptionalText(0).value_or(!in.IsNull(3) && in.Bool(3) ? "[]" : "{}"));
  WriteTextValue(strings::ChangeJsonb(target.root(), path, JsonbChange::kAssign, in.OptionalText(2).value_or("null")), out);
}

void AddJsonbFunctions(duckdb::DatabaseInstance& database) {
  const LogicalType text = LogicalType::VARCHAR, jsonb = JsonbType(), flag = LogicalType::BOOLEAN, texts = LogicalType::ANY;
  ScalarFunctions functions(database);
  functions.AddStrict("tusk_jsonb_contains", {jsonb, jsonb}, flag, [](string_view whole, string_view part) {
    return strings::JsonbContains(ParseJsonArgument(whole).root(), ParseJsonArgument(part).root());
  });
  functions.AddStrict("tusk_jsonb_exists", {jsonb, text}, flag, [](string_view value, string_view key) {
    return strings::JsonbHasKey(ParseJsonArgument(value).root(), key);
  });
  for (const bool needs_all : {false, true}) {
    AddRowFunction(database, needs_all ? "tusk_jsonb_exists_all" : "tusk_jsonb_exists_any", {jsonb, texts}, flag,
                   [needs_all](const CallRow& in, const ValueOut& out) {
                     const JsonDocument document = ParseJsonArgument(in.Text(0));
                     const auto decides = [&](const auto& key) {
                       return key && strings::JsonbHasKey(document.root(), *key) != needs_all;
                     };
                     out.Set(std::ranges::any_of(in.Texts(1), decides) != needs_all);
                   });
  }
  functions.AddStrict("tusk_jsonb_pretty", {jsonb}, text,
                      [](string_view value) { return strings::PrettyJsonb(ParseJsonArgument(value).root()); });
  // Returns the text of a number or a boolean, for a cast to the type that is named.
  functions.AddStrict("tusk_jsonb_scalar", {jsonb, text}, text, [](string_view value, string_view target) {
    const JsonDocument document = ParseJsonArgument(value);
    const JsonNode::Kind kind = document.root().kind;
    if (kind == (target == "boolean" ? JsonNode::Kind::kBoolean : JsonNode::Kind::kNumber)) return value;
    const string_view found = kind == JsonNode::Kind::kNumber ? "numeric" : strings::JsonTypeName(document.root());
    Raise(sqlstate::kInvalidParameter, "cannot cast jsonb " + std::string(found) + " to type " + std::string(target));
  });

  functions.AddStrict("tusk_jsonb_concat", {jsonb, jsonb}, jsonb, [](string_view left, string_view right) {
    return strings::ConcatJsonb(ParseJsonArgument(left).root(), ParseJsonArgument(right).root());
  });
  functions.AddStrict("tusk_jsonb_delete_element", {jsonb, LogicalType::INTEGER}, jsonb, [](string_view value, int32_t index) {
    return strings::DeleteJsonbElement(ParseJsonArgument(value).root(), index);
  });
  AddRowFunction(database, "tusk_jsonb_delete_keys", {jsonb, texts}, jsonb, [](const CallRow& in, const ValueOut& out) {
    WriteTextValue(strings::DeleteJsonbKeys(ParseJsonArgument(in.Text(0)).root(), OneDimensionalTexts(in, 1)), out);
  });
  AddRowFunction(database, "tusk_jsonb_delete_path", {jsonb, texts}, jsonb,
                 [](const CallRow& in, const ValueOut& out) { WriteChangedJsonb(in, JsonbChange::kDelete, "", out); });
  AddRowFunction(database, "tusk_jsonb_set", {jsonb, texts, jsonb, flag}, jsonb, [](const CallRow& in, const ValueOut& out) {
    WriteChangedJsonb(in, in.Bool(3) ? JsonbChange::kSet : JsonbChange::kReplace, in.Text(2), out);
  });
  AddRowFunction(database, "tusk_jsonb_insert", {jsonb, texts, jsonb, flag}, jsonb, [](const CallRow& in, const ValueOut& out) {
    WriteChangedJsonb(in, in.Bool(3) ? JsonbChange::kInsertAfter : JsonbChange::kInsertBefore, in.Text(2), out);
  });
  AddRowFunction(database, "tusk_jsonb_set_lax", {jsonb, texts, jsonb, flag, text}, jsonb, SetJsonbLax, /*sees_nulls=*/true);
  AddRowFunction(database, "tusk_jsonb_assign", {jsonb, texts, jsonb, flag}, jsonb, AssignJsonbSubscript, /*sees_nulls=*/true);
}

}  // namespace

void AddJsonFunctions(duckdb::DatabaseInstance& database) {
  AddCommonJsonFunctions(database, "tusk_json_", LogicalType::JSON());
  AddCommonJsonFunctions(database, "tusk_jsonb_", JsonbType());
  AddJsonConstructors(database);
  AddJsonbFunctions(database);
}

}  // namespace tusk::sql::engine
