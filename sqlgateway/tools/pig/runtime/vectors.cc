#include "sqlgateway/tools/pig/runtime/vectors.h"

#include <algorithm>
#include <array>
#include <bit>
#include <charconv>
#include <cmath>

#include <duckdb/common/vector/list_vector.hpp>
#include <duckdb/common/vector/struct_vector.hpp>
#include "common/base/json_text.h"
#include "common/java/float_text.h"
#include "sqlgateway/execution/engine/functions/array_shape.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"
#include "sqlgateway/tools/pig/functions/datetime.h"

namespace tusk::sql::pig {
namespace {

using duckdb::LogicalType;
using engine::ValueIn;
using engine::ValueOut;

ValueIn StructPart(const ValueIn& value, size_t index) {
  return ValueIn(duckdb::StructVector::GetEntries(value.vector)[index], value.row);
}
ValueOut StructPart(const ValueOut& value, size_t index) {
  return ValueOut(duckdb::StructVector::GetEntries(value.vector)[index], value.row);
}

// Calls `visit` with the number, value and type of each field of a tuple, or of each tuple of a bag.
template <class Visit>
void ForEachItem(const ValueIn& value, const Field& type, const Visit& visit) {
  if (type.type == TypeKind::kTuple && !type.children.empty()) {
    for (size_t i = 0; i < type.children.size(); ++i) visit(i, StructPart(value, i), type.children[i]);
    return;
  }
  const auto& list = value.Get<duckdb::list_entry_t>();
  for (size_t i = 0; i < list.length; ++i)
    visit(i, ValueIn(duckdb::ListVector::GetChild(value.vector), list.offset + i), ElementOf(type));
}

// Source: String.hashCode and HashMap.hash of Java.
uint32_t JavaKeyHash(std::string_view key) {
  uint32_t hash = 0;
  while (!key.empty()) {
    const size_t length = std::max<size_t>(Utf8SequenceLength(key), 1);
    uint32_t code = static_cast<uint8_t>(key[0]) & (length == 1 ? 0xFFu : 0xFFu >> (length + 1));
    for (size_t i = 1; i < length; ++i) code = code << 6 | (static_cast<uint8_t>(key[i]) & 0x3Fu);
    if (code > 0xFFFF) hash = hash * 31 + 0xD7C0 + (code >> 10);
    hash = hash * 31 + (code > 0xFFFF ? 0xDC00 + (code & 0x3FF) : code);
    key.remove_prefix(length);
  }
  return hash ^ hash >> 16;
}

// Calls `visit` with the number, key and value of each entry. DUMP copies a map into one of the smallest possible size.
template <class Visit>
void ForEachMapEntry(const ValueIn& map, bool is_dumped, const Visit& visit) {
  const auto& list = map.Get<duckdb::list_entry_t>();
  const auto part = [&map](size_t row, size_t index) {
    return StructPart(ValueIn(duckdb::ListVector::GetChild(map.vector), row), index);
  };
  std::vector<std::pair<uint32_t, size_t>> entries;
  for (size_t row = list.offset; row < list.offset + list.length; ++row)
    entries.emplace_back(JavaKeyHash(part(row, 0).Bytes()), row);
  const auto order = [&entries](size_t buckets) {
    while (entries.size() * 4 > buckets * 3) buckets *= 2;
    std::ranges::stable_sort(entries, {}, [buckets](const auto& entry) { return entry.first & (buckets - 1); });
  };
  order(16);
  if (is_dumped) order(1);
  for (size_t i = 0; i < entries.size(); ++i) visit(i, part(entries[i].second, 0).Bytes(), part(entries[i].second, 1));
}

void AppendDecimal(int64_t number, std::string* out) {
  char digits[24];
  out->append(digits, std::to_chars(digits, digits + sizeof digits, number).ptr);
}

template <class Number>
bool SetIfParsed(const std::optional<Number>& number, const ValueOut& out) {
  if (number) out.Set(*number);
  return number.has_value();
}

}  // namespace

LogicalType EngineTypeOf(const Field& type) {
  switch (type.type) {
    case TypeKind::kBoolean: return LogicalType::BOOLEAN;
    case TypeKind::kInt: return LogicalType::INTEGER;
    case TypeKind::kLong: return LogicalType::BIGINT;
    case TypeKind::kFloat: return LogicalType::FLOAT;
    case TypeKind::kDouble: return LogicalType::DOUBLE;
    case TypeKind::kBag: return LogicalType::LIST(EngineTypeOf(ElementOf(type)));
    case TypeKind::kMap: return LogicalType::MAP(LogicalType::VARCHAR, EngineTypeOf(ElementOf(type)));
    case TypeKind::kDatetime:
    case TypeKind::kTuple: break;
    default: return LogicalType::VARCHAR;
  }
  duckdb::child_list_t<LogicalType> parts;
  if (type.type == TypeKind::kDatetime) {
    parts.emplace_back(duckdb::Identifier("millis"), LogicalType(LogicalType::BIGINT));
    parts.emplace_back(duckdb::Identifier("zone"), LogicalType(LogicalType::VARCHAR));
  }
  for (const Field& child : type.children)
    parts.emplace_back(duckdb::Identifier("f" + std::to_string(parts.size())), EngineTypeOf(child));
  return parts.empty() ? LogicalType::LIST(LogicalType::VARCHAR) : LogicalType::STRUCT(std::move(parts));
}

Field FieldOf(const LogicalType& type) {
  using Id = duckdb::LogicalTypeId;
  switch (type.id()) {
    case Id::BOOLEAN: return {.type = TypeKind::kBoolean};
    case Id::SQLNULL:
    case Id::INTEGER: return {.type = TypeKind::kInt};
    case Id::BIGINT: return {.type = TypeKind::kLong};
    case Id::FLOAT: return {.type = TypeKind::kFloat};
    case Id::DOUBLE: return {.type = TypeKind::kDouble};
    case Id::VARCHAR: return {.type = TypeKind::kBytearray};
    case Id::MAP: return {.type = TypeKind::kMap, .children = {FieldOf(duckdb::MapType::ValueType(type))}};
    case Id::LIST: {
      const LogicalType& element = duckdb::ListType::GetChildType(type);
      if (element.id() == Id::VARCHAR) return {.type = TypeKind::kTuple};
      return {.type = TypeKind::kBag, .children = {FieldOf(element)}};
    }
    default: break;
  }
  if (type.InternalType() != duckdb::PhysicalType::STRUCT) engine::Raise(Internal("Pig has no type for " + type.ToString()));
  if (type == EngineTypeOf({.type = TypeKind::kDatetime})) return {.type = TypeKind::kDatetime};
  Field tuple{.type = TypeKind::kTuple};
  for (const auto& part : duckdb::StructType::GetChildTypes(type)) tuple.children.push_back(FieldOf(part.second));
  return tuple;
}

void WriteDatum(const Datum& datum, const Field& type, const ValueOut& out) {
  if (datum.is_null) return duckdb::FlatVector::SetNull(out.vector, out.row, true);
  switch (type.type) {
    case TypeKind::kBoolean: return out.Set(datum.integer != 0);
    case TypeKind::kInt: return out.Set(static_cast<int32_t>(datum.integer));
    case TypeKind::kLong: return out.Set(datum.integer);
    case TypeKind::kFloat: return out.Set(static_cast<float>(datum.real));
    case TypeKind::kDouble: return out.Set(datum.real);
    case TypeKind::kDatetime: StructPart(out, 0).Set(datum.integer); return StructPart(out, 1).SetBytes(datum.text);
    case TypeKind::kMap: {
      ValueOut entry = engine::AppendArray(out, std::array{datum.items.size() / 2});
      for (size_t i = 0; i < datum.items.size(); i += 2, ++entry.row) {
        StructPart(entry, 0).SetBytes(datum.items[i].text);
        WriteDatum(datum.items[i + 1], ElementOf(type), StructPart(entry, 1));
      }
      return;
    }
    case TypeKind::kTuple:
      for (size_t i = 0; i < type.children.size(); ++i) WriteDatum(datum.items[i], type.children[i], StructPart(out, i));
      if (!type.children.empty()) return;
      [[fallthrough]];
    case TypeKind::kBag: {
      ValueOut element = engine::AppendArray(out, std::array{datum.items.size()});
      for (const Datum& item : datum.items) {
        WriteDatum(item, ElementOf(type), element);
        ++element.row;
      }
      return;
    }
    default: return out.SetBytes(datum.text);
  }
}

void WriteParsed(std::string_view text, const Field& type, CastFrom from, const ValueOut& out, Losses* losses) {
  if (type.type == TypeKind::kChararray || type.type == TypeKind::kBytearray) return out.SetBytes(text);
  if (type.type == TypeKind::kInt && SetIfParsed(ParseInt(text, from), out)) return;
  if (type.type == TypeKind::kLong && SetIfParsed(ParseLong(text, from), out)) return;
  if (type.type == TypeKind::kDouble && SetIfParsed(ParseDouble(text), out)) return;
  WriteDatum(ParseDatum(text, type, from, losses), type, out);
}

void AppendText(const ValueIn& value, const Field& type, bool is_dumped, std::string* out) {
  if (duckdb::FlatVector::IsNull(value.vector, value.row)) return;
  switch (type.type) {
    case TypeKind::kBoolean: *out += value.Get<bool>() ? "true" : "false"; return;
    case TypeKind::kInt: return AppendDecimal(value.Get<int32_t>(), out);
    case TypeKind::kLong: return AppendDecimal(value.Get<int64_t>(), out);
    case TypeKind::kFloat: *out += tusk::java::FloatText(value.Get<float>()); return;
    case TypeKind::kDouble: *out += tusk::java::FloatText(value.Get<double>()); return;
    case TypeKind::kDatetime:
      *out +=
          engine::ValueOrRaise(DatetimeText({StructPart(value, 0).Get<int64_t>(), std::string(StructPart(value, 1).Bytes())}));
      return;
    case TypeKind::kMap:
      *out += '[';
      ForEachMapEntry(value, is_dumped, [&](size_t index, std::string_view key, const ValueIn& item) {
        out->append(index > 0 ? "," : "").append(key) += '#';
        AppendText(item, ElementOf(type), is_dumped, out);
      });
      *out += ']';
      return;
    case TypeKind::kTuple:
    case TypeKind::kBag:
      *out += type.type == TypeKind::kBag ? '{' : '(';
      ForEachItem(value, type, [&](size_t index, const ValueIn& item, const Field& item_type) {
        if (index > 0) *out += ',';
        AppendText(item, item_type, is_dumped, out);
      });
      *out += type.type == TypeKind::kBag ? '}' : ')';
      return;
    default: *out += value.Bytes();
  }
}

void AppendJson(const ValueIn& value, const Field& type, JsonStyle style, std::string* out) {
  if (duckdb::FlatVector::IsNull(value.vector, value.row)) {
    *out += "null";
  } else if (type.type == TypeKind::kMap) {
    *out += '{';
    ForEachMapEntry(value, false, [&](size_t index, std::string_view key, const ValueIn& item) {
      out->append(index > 0 ? "," : "").append(QuoteJson(key)) += ':';
      if (style == JsonStyle::kPython || duckdb::FlatVector::IsNull(item.vector, item.row))
        return AppendJson(item, ElementOf(type), style, out);
      std::string shown;
      AppendText(item, ElementOf(type), false, &shown);
      AppendQuotedJson(shown, out);
    });
    *out += '}';
  } else if (type.type == TypeKind::kTuple || type.type == TypeKind::kBag) {
    const bool is_object = type.type == TypeKind::kTuple && style == JsonStyle::kStorage;
    *out += is_object ? '{' : '[';
    ForEachItem(value, type, [&](size_t index, const ValueIn& item, const Field& item_type) {
      if (index > 0) *out += ',';
      if (is_object) *out += QuoteJson(item_type.name.empty() ? "val_" + std::to_string(index) : item_type.name) + ":";
      AppendJson(item, item_type, style, out);
    });
    *out += is_object ? '}' : ']';
  } else {
    std::string shown;
    AppendText(value, type, false, &shown);
    const bool is_text =
        type.type == TypeKind::kChararray || type.type == TypeKind::kBytearray || type.type == TypeKind::kDatetime;
    const bool is_special = style == JsonStyle::kStorage && (shown == "NaN" || shown.ends_with("Infinity"));
    *out += is_text || is_special ? QuoteJson(shown) : shown;
  }
}

}  // namespace tusk::sql::pig
