// Hive's functions that take or return arrays, maps and structs.
#include <algorithm>
#include <bit>

#include <duckdb/common/types/blob.hpp>
#include <duckdb/common/types/value_map.hpp>
#include <duckdb/planner/expression/bound_function_expression.hpp>
#include "common/java/float_text.h"
#include "sqlgateway/execution/engine/functions/hive_functions.h"
#include "sqlgateway/execution/engine/functions/string_calls.h"
#include "sqlgateway/language/hive/number_functions.h"
#include "sqlgateway/language/hive/regex.h"
#include "sqlgateway/language/hive/string_functions.h"
#include "sqlgateway/values/strings/json_document.h"
#include "sqlgateway/values/types/number_text.h"

namespace tusk::sql::engine {
namespace hive_collections {
namespace {

using duckdb::LogicalType;
using duckdb::Value;
using Id = duckdb::LogicalTypeId;
using Values = duckdb::vector<Value>;

// The entries of a map are structs of a key and a value.
const Values& ChildrenOf(const Value& value) {
  const Id id = value.type().id();
  return id == Id::LIST  ? duckdb::ListValue::GetChildren(value)
         : id == Id::MAP ? duckdb::MapValue::GetChildren(value)
                         : duckdb::StructValue::GetChildren(value);
}

bool IsCollection(const Value& value) {
  const Id id = value.type().id();
  return id == Id::LIST || id == Id::MAP || id == Id::STRUCT;
}

std::string PrimitiveText(const Value& value) {
  switch (value.type().id()) {
    case Id::VARCHAR: return duckdb::StringValue::Get(value);
    case Id::BLOB: return duckdb::Blob::ToBase64(duckdb::string_t(duckdb::StringValue::Get(value)));
    case Id::FLOAT: return java::FloatText(duckdb::FloatValue::Get(value));
    case Id::DOUBLE: return java::FloatText(duckdb::DoubleValue::Get(value));
    case Id::DECIMAL: return types::NumericToText(*hive::ParseDecimal(value.ToString()));
    default: return value.ToString();
  }
}

// This is how Hive shows a value. It is not JSON if a map has numbers as keys.
void AppendShown(const Value& value, std::string* out) {
  const Id id = value.type().id();
  if (value.IsNull()) {
    *out += "null";
  } else if (id == Id::DECIMAL) {
    *out += types::NumericToText(types::TrimScale(*hive::ParseDecimal(value.ToString())));
  } else if (id == Id::BOOLEAN || value.type().IsNumeric()) {
    *out += PrimitiveText(value);
  } else if (!IsCollection(value)) {
    strings::AppendJsonString(PrimitiveText(value), out);
  } else {
    *out += id == Id::LIST ? '[' : '{';
    const Values& children = ChildrenOf(value);
    for (size_t i = 0; i < children.size(); ++i) {
      if (i > 0) *out += ',';
      if (id == Id::STRUCT) strings::AppendJsonString(duckdb::StructType::GetChildName(value.type(), i).GetIdentifierName(), out);
      if (id == Id::MAP) AppendShown(ChildrenOf(children[i])[0], out);
      if (id != Id::LIST) *out += ':';
      AppendShown(id == Id::MAP ? ChildrenOf(children[i])[1] : children[i], out);
    }
    *out += id == Id::LIST ? ']' : '}';
  }
}

// Each level of nesting has its own separator. A map uses two levels, of which the second divides its entries.
struct DelimitedWriter {
  std::string_view separators, escape, null;

  void Append(const Value& value, size_t level, std::string* out) const {
    if (value.IsNull()) return (void)out->append(null);
    if (!IsCollection(value))
      return (void)out->append(ValueOrRaise(hive::DelimitedField(PrimitiveText(value), separators.substr(0, level), escape)));
    if (level >= separators.size())
      Raise(sqlstate::kNotSupported, "a value is nested too deeply for a text file", "Store it as PARQUET.");
    const Values& children = ChildrenOf(value);
    for (size_t i = 0; i < children.size(); ++i) {
      if (i > 0) *out += separators[level];
      Append(children[i], level + 1, out);
    }
  }
};

// This is Java's hashCode.
uint32_t HashOf(const Value& value) {
  const auto fold = [](uint64_t bits) { return static_cast<uint32_t>(bits ^ bits >> 32); };
  const Id id = value.type().id();
  uint32_t hash = 0;
  if (value.IsNull()) return hash;
  if (id == Id::BIGINT) return fold(static_cast<uint64_t>(value.GetValue<int64_t>()));
  if (id == Id::DOUBLE) return fold(std::bit_cast<uint64_t>(value.GetValue<double>() + 0.0));
  if (id == Id::VARCHAR) {
    for (const char c : duckdb::StringValue::Get(value)) hash = hash * 31 + static_cast<uint32_t>(static_cast<int8_t>(c));
  } else if (IsCollection(value)) {
    for (const Value& child : ChildrenOf(value)) hash = hash * 31 + HashOf(child);
  } else {
    hash = static_cast<uint32_t>(value.GetValue<int32_t>());
  }
  return hash;
}

// A key that occurs again keeps its place and gets the later value.
Value MapOf(const LogicalType& type, const Values& keys, const Values& values) {
  if (keys.size() != values.size()) Raise(sqlstate::kInvalidParameter, "a map needs as many values as keys");
  duckdb::value_map_t<size_t> places;
  Values kept_keys, kept_values;
  for (size_t i = 0; i < keys.size(); ++i) {
    if (keys[i].IsNull()) Raise(sqlstate::kNotSupported, "NULL as the key of a map is not supported", "Replace it with nvl.");
    const auto [place, is_new] = places.emplace(keys[i], kept_keys.size());
    if (is_new) kept_keys.push_back(keys[i]), kept_values.emplace_back();
    kept_values[place->second] = values[i];
  }
  return Value::MAP(duckdb::MapType::KeyType(type), duckdb::MapType::ValueType(type), std::move(kept_keys),
                    std::move(kept_values));
}

void StringToMap(const CallRow& in, const ValueOut& out) {
  std::vector<std::string_view> pairs = ValueOrRaise(ValueOrRaise(hive::Regex::Of(in.Text(1)))->Split(in.Text(0)));
  while (!in.Text(0).empty() && !pairs.empty() && pairs.back().empty()) pairs.pop_back();
  const auto separator = ValueOrRaise(hive::Regex::Of(in.Text(2)));
  Values keys, values;
  for (const std::string_view pair : pairs) {
    const std::vector<std::string_view> parts = ValueOrRaise(separator->Split(pair, 2));
    keys.emplace_back(std::string(parts[0]));
    values.push_back(parts.size() == 2 ? Value(std::string(parts[1])) : Value(LogicalType::VARCHAR));
  }
  out.vector.SetValue(out.row, MapOf(out.type(), keys, values));
}

const LogicalType& ElementTypeOf(duckdb::ResolveScalarFunctionTypesInput& input, size_t argument) {
  const LogicalType& type = input.GetArguments()[argument]->GetReturnType();
  if (type.id() != Id::LIST) Raise(sqlstate::kDatatypeMismatch, "the argument must be an array, not " + type.ToString());
  input.GetBoundFunction().GetArguments()[argument] = type;
  return duckdb::ListType::GetChildType(type);
}

void ResolveMap(duckdb::ResolveScalarFunctionTypesInput& input) {
  input.GetBoundFunction().SetReturnType(LogicalType::MAP(ElementTypeOf(input, 0), ElementTypeOf(input, 1)));
}

void ResolveSameList(duckdb::ResolveScalarFunctionTypesInput& input) {
  input.GetBoundFunction().SetReturnType(LogicalType::LIST(ElementTypeOf(input, 0)));
}

// Returns a function on vectors that gives NULL where an argument is NULL.
duckdb::scalar_function_t OnValues(Value (*call)(const Values& arguments, const LogicalType& result)) {
  return [call](duckdb::DataChunk& in, duckdb::ExpressionState&, duckdb::Vector& out) {
    out.SetVectorType(duckdb::VectorType::FLAT_VECTOR);
    duckdb::FlatVector::SetSize(out, in.size());
    for (size_t row = 0; row < in.size(); ++row) {
      Values arguments;
      for (const duckdb::Vector& column : in.data) arguments.push_back(column.GetValue(row));
      out.SetValue(row, std::ranges::any_of(arguments, &Value::IsNull) ? Value(out.GetType()) : call(arguments, out.GetType()));
    }
  };
}

void AddAll(duckdb::DatabaseInstance& database) {
  const LogicalType text = Id::VARCHAR, texts = LogicalType::LIST(text);
  AddRowFunction(database, "hive_split", {text, text}, texts, [](const CallRow& in, const ValueOut& out) {
    WriteTextList(ValueOrRaise(ValueOrRaise(hive::Regex::Of(in.Text(1)))->Split(in.Text(0))), out);
  });
  AddRowFunction(database, "hive_str_to_map", {text, text, text}, LogicalType::MAP(text, text), StringToMap);
  AddRowFunction(database, "hive_printf", {text, texts}, text, [](const CallRow& in, const ValueOut& out) {
    WriteTextValue(hive::FormatArguments(in.Text(0), in.Texts(1)), out);
  });
  // Hive writes a NULL element as a word.
  AddRowFunction(database, "hive_join", {texts, text}, text, [](const CallRow& in, const ValueOut& out) {
    std::optional<std::string> joined;
    for (const auto& element : in.Texts(0))
      (joined ? joined->append(in.Text(1)) : joined.emplace()).append(element.value_or("null"));
    WriteTextValue(joined.value_or(""), out);
  });

  ScalarFunctions functions(database);
  functions.Add("hive_json", {Id::ANY}, text, OnValues([](const Values& in, const LogicalType&) {
                  std::string shown;
                  AppendShown(in[0], &shown);
                  return Value(std::move(shown));
                }));
  functions.Add(
      "hive_delimited", {Id::ANY, text, text, text}, text, OnValues([](const Values& in, const LogicalType&) {
        using duckdb::StringValue;
        std::string field;
        DelimitedWriter{StringValue::Get(in[1]), StringValue::Get(in[2]), StringValue::Get(in[3])}.Append(in[0], 1, &field);
        return Value(std::move(field));
      }));
  functions.Add("hive_hash", {Id::ANY}, Id::INTEGER, OnValues([](const Values& in, const LogicalType&) {
                  return Value::INTEGER(static_cast<int32_t>(HashOf(in[0])));
                }));
  const auto map = [](const Values& in, const LogicalType& type) { return MapOf(type, ChildrenOf(in[0]), ChildrenOf(in[1])); };
  functions.Add("hive_map", {Id::ANY, Id::ANY}, Id::ANY, OnValues(map), {.sees_nulls = true, .resolve = ResolveMap});
  const auto distinct = [](const Values& in, const LogicalType& type) {
    duckdb::value_set_t seen;
    Values kept;
    std::ranges::copy_if(ChildrenOf(in[0]), std::back_inserter(kept),
                         [&seen](const Value& each) { return seen.insert(each).second; });
    return Value::LIST(duckdb::ListType::GetChildType(type), std::move(kept));
  };
  functions.Add("hive_distinct", {Id::ANY}, Id::ANY, OnValues(distinct), {.sees_nulls = true, .resolve = ResolveSameList});
}

}  // namespace
}  // namespace hive_collections

void AddHiveCollectionFunctions(duckdb::DatabaseInstance& database) { hive_collections::AddAll(database); }

}  // namespace tusk::sql::engine
