// Functions that build tuples, bags and maps, or take them apart.

#include <algorithm>
#include <cstdint>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "sqlgateway/tools/pig/compiler/bags.h"
#include "sqlgateway/tools/pig/compiler/collection_functions.h"

namespace tusk::sql::pig {
namespace {

ValueWriter& WriterOf(const Call& call) { return call.scope.frame.writer; }

// Returns the type that all the values have, apart from the constant NULL.
std::optional<Field> UniformType(const std::vector<Value>& values) {
  std::optional<Field> type;
  for (const Value& value : values) {
    if (value.is_null) continue;
    if (type && !SameType(*type, value.type)) return std::nullopt;
    if (!type) type = Named(value.type, "");
  }
  return type;
}

Result<Value> CompileToTuple(const Call& call) { return TupleValue(call.arguments); }

Result<Value> CompileToBag(const Call& call) {
  ValueWriter& writer = WriterOf(call);
  std::vector<Value> tuples;
  for (const Value& value : call.arguments) {
    if (value.type.type != TypeKind::kTuple) {
      tuples.push_back(TupleValue({{Named(value.type, ""), value.sql}}));
      continue;
    }
    // A bag holds no NULL, but a tuple of NULL in its place.
    std::vector<Value> nulls;
    for (const Field& field : value.type.children) nulls.push_back(NullOf(field));
    tuples.push_back({value.type, "coalesce(" + value.sql + ", " + (nulls.empty() ? "[NULL]" : TupleValue(nulls).sql) + ")"});
  }
  const bool has_tuples = std::any_of(call.arguments.begin(), call.arguments.end(),
                                      [](const Value& value) { return value.type.type == TypeKind::kTuple; });
  const Field type = UniformType(tuples).value_or(TupleOf(has_tuples ? Schema() : Schema{Atom(TypeKind::kBytearray)}));
  std::vector<std::string> elements;
  for (const Value& tuple : tuples) {
    TUSK_ASSIGN(const Value element, writer.Convert(tuple, type, call.at));
    elements.push_back(element.sql);
  }
  const Field bag = BagOf(type.children);
  return Value{bag, elements.empty() ? CastSql("[]", bag) : "[" + text::Join(elements) + "]"};
}

// Of the tuples in the list that have the same first field, keeps only the last.
std::string LastOfEachKey(ValueWriter& writer, const std::string& pairs) {
  const std::string pair = writer.names().Next("x");
  const std::string index = writer.names().Next("x");
  const std::string lambda = ", lambda " + pair + ", " + index + ": ";
  const std::string sorted = writer.Let(pairs, [&](const std::string& list) {
    return "list_select(" + list + ", list_grade_up(list_transform(" + list + lambda + "row(" + pair + ".f0, " + index + "))))";
  });
  return writer.Let(sorted, [&](const std::string& list) {
    return "list_filter(" + list + lambda + index + " = len(" + list + ") OR (" + list + "[" + index +
           " + 1]).f0 IS DISTINCT FROM " + pair + ".f0)";
  });
}

Value MapOfPairs(const Call& call, const std::string& pairs, const Field& value) {
  ValueWriter& writer = WriterOf(call);
  const auto checked = [&](const std::string& pair) {
    return "CASE WHEN " + pair + ".f0 IS NULL THEN " + FailureSql(call.at, "the key of a map cannot be NULL") + " ELSE true END";
  };
  return {MapOf(value), "map_from_entries(" + writer.Filter(LastOfEachKey(writer, pairs), checked) + ")"};
}

Result<Value> CompileToMap(const Call& call) {
  const std::vector<Value>& arguments = call.arguments;
  if (arguments.empty()) return Value{Atom(TypeKind::kMap), CastSql("MAP {}", Atom(TypeKind::kMap))};
  if (arguments.size() == 1 && arguments[0].type.type == TypeKind::kBag) {
    const Schema& fields = InnerFields(arguments[0].type);
    if (fields.size() == 2 && IsText(fields[0].type)) return MapOfPairs(call, arguments[0].sql, fields[1]);
  }
  std::vector<Value> values;
  for (size_t i = 0; i < arguments.size(); i += 2) {
    if (i + 1 == arguments.size() || !IsText(arguments[i].type.type)) {
      return call.WrongArguments("pairs of a chararray and a value, or a bag of such pairs");
    }
    values.push_back(arguments[i + 1]);
  }
  const Field type = UniformType(values).value_or(Atom(TypeKind::kBytearray));
  std::vector<std::string> pairs;
  for (size_t i = 0; i < values.size(); ++i) {
    TUSK_ASSIGN(const Value value, WriterOf(call).Convert(values[i], type, call.at));
    pairs.push_back(TupleValue({arguments[2 * i], value}).sql);
  }
  return MapOfPairs(call, "[" + text::Join(pairs) + "]", type);
}

Result<Value> CompileMapParts(const Call& call) {
  TUSK_ASSIGN(const Value map, call.Argument(0, TypeKind::kMap));
  const bool keys = call.function.name == "KEYSET";
  const Schema fields = {keys ? Atom(TypeKind::kChararray) : MapValue(map.type)};
  const std::string list = WriterOf(call).Transform((keys ? "map_keys(" : "map_values(") + map.sql + ")",
                                                    [&](const std::string& part) { return TupleSql(fields, {part}); });
  return Value{BagOf(fields), call.function.name == "VALUESET" ? DistinctList(list) : list};
}

// Returns the fields of all the bag's tuples as one VARCHAR[].
Result<std::string> FieldTexts(const Call& call, ValueWriter& writer) {
  TUSK_ASSIGN(const Value bag, call.Argument(0, TypeKind::kBag));
  const auto texts = [&](const std::string& tuple) { return writer.UntypedFields(RowOfTuple(InnerFields(bag.type), tuple)); };
  return "flatten(" + writer.Transform(bag.sql, texts) + ")";
}

Result<Value> CompileBagToTuple(const Call& call) {
  TUSK_ASSIGN(std::string texts, FieldTexts(call, WriterOf(call)));
  return Value{TupleOf({}), std::move(texts)};
}

Result<Value> CompileBagToString(const Call& call) {
  ValueWriter writer = WriterOf(call);  // a copy, since the result hides no types
  TUSK_ASSIGN(const std::string fields, FieldTexts(call, writer));
  Value separator{Atom(TypeKind::kChararray), "'_'"};
  if (call.arguments.size() == 2) {
    TUSK_ASSIGN(separator, call.Argument(1, TypeKind::kChararray));
  }
  const std::string texts = writer.Transform(fields, [](const std::string& text) { return "coalesce(" + text + ", 'null')"; });
  // Pig writes a separator only after it has written some text.
  return Value{Atom(TypeKind::kChararray), writer.Let(texts, [&](const std::string& list) {
                 const std::string first = "list_position(" + writer.Transform(list, [](const std::string& text) {
                   return text + " <> ''";
                 }) + ", true)";
                 const std::string rest = writer.Transform(
                     list + "[" + first + " + 1:]", [&](const std::string& text) { return separator.sql + " || " + text; });
                 return "CASE WHEN " + list + " IS NOT NULL THEN concat(" + list + "[" + first + "], list_aggregate(" + rest +
                        ", 'string_agg', '')) END";
               })};
}

// DIFF and SUBTRACT.
Result<Value> CompileDifference(const Call& call) {
  ValueWriter& writer = WriterOf(call);
  TUSK_ASSIGN(const Value a, call.Argument(0, TypeKind::kBag));
  TUSK_ASSIGN(const Value b, call.Argument(1, TypeKind::kBag));
  if (!SameType(a.type, b.type)) return call.WrongArguments("two bags whose fields have the same types");
  const auto marked = [&](const std::string& list, const std::string& mark) {
    return writer.Transform(list,
                            [&](const std::string& tuple) { return "struct_pack(f0 := " + tuple + ", f1 := " + mark + ")"; });
  };
  const auto without = [&](const std::string& these, const std::string& those) {
    const std::string last = LastOfEachKey(writer, "list_concat(" + marked(these, "true") + ", " + marked(those, "false") + ")");
    const std::string kept = writer.Filter(last, [](const std::string& pair) { return pair + ".f1"; });
    return writer.Transform(kept, [](const std::string& pair) { return pair + ".f0"; });
  };
  return Value{BagOf(InnerFields(a.type)), writer.Let("coalesce(" + a.sql + ", [])", [&](const std::string& left) {
                 return writer.Let("coalesce(" + b.sql + ", [])", [&](const std::string& right) {
                   if (call.function.name == "SUBTRACT") return without(left, right);
                   return "list_concat(" + without(left, right) + ", " + without(right, left) + ")";
                 });
               })};
}

constexpr CollectionFunction kStructureFunctions[] = {
    {"BagToString", 1, 2, CompileBagToString}, {"BagToTuple", 1, 1, CompileBagToTuple},  {"DIFF", 2, 2, CompileDifference},
    {"KEYSET", 1, 1, CompileMapParts},         {"SUBTRACT", 2, 2, CompileDifference},    {"TOBAG", 0, SIZE_MAX, CompileToBag},
    {"TOMAP", 0, SIZE_MAX, CompileToMap},      {"TOTUPLE", 0, SIZE_MAX, CompileToTuple}, {"VALUELIST", 1, 1, CompileMapParts},
    {"VALUESET", 1, 1, CompileMapParts},
};

}  // namespace

std::span<const CollectionFunction> StructureFunctions() { return kStructureFunctions; }

}  // namespace tusk::sql::pig
