#include "sqlgateway/tools/pig/compiler/schema.h"

#include <algorithm>
#include <set>
#include <utility>

#include "common/base/try.h"
#include "common/text/delimited.h"

namespace tusk::sql::pig {

const Schema& InnerFields(const Field& field) {
  return field.type == TypeKind::kBag && !field.children.empty() ? field.children[0].children : field.children;
}

Field MapValue(const Field& map) { return map.children.empty() ? Atom(TypeKind::kBytearray) : Named(map.children[0], ""); }

Field Atom(TypeKind type, std::string name) { return {.name = std::move(name), .type = type}; }
Field TupleOf(Schema fields) { return {.type = TypeKind::kTuple, .children = std::move(fields)}; }
Field BagOf(Schema fields) { return {.type = TypeKind::kBag, .children = {TupleOf(std::move(fields))}}; }

Field MapOf(Field value) {
  Field map = Atom(TypeKind::kMap);
  if (value.type != TypeKind::kBytearray) map.children.push_back(Named(std::move(value), ""));
  return map;
}

Field Named(Field field, std::string name) {
  field.name = std::move(name);
  return field;
}

bool IsNumber(TypeKind type) { return type >= TypeKind::kInt && type <= TypeKind::kDouble; }
bool IsText(TypeKind type) { return type == TypeKind::kBytearray || type == TypeKind::kChararray; }
bool IsComplex(TypeKind type) { return type >= TypeKind::kTuple; }

bool Contains(const Field& field, bool (*test)(TypeKind)) {
  return test(field.type) ||
         std::any_of(field.children.begin(), field.children.end(), [&](const Field& child) { return Contains(child, test); });
}

bool SameType(const Field& a, const Field& b) {
  if (a.type != b.type) return false;
  if (a.type == TypeKind::kMap) return SameType(MapValue(a), MapValue(b));
  return std::equal(InnerFields(a).begin(), InnerFields(a).end(), InnerFields(b).begin(), InnerFields(b).end(), SameType);
}

Result<std::optional<size_t>> FindField(const Schema& schema, const std::string& name, const Position& at) {
  const std::string suffix = "::" + name;
  std::optional<size_t> found;
  for (const bool whole : {true, false}) {
    for (size_t i = 0; i < schema.size(); ++i) {
      if (whole ? schema[i].name != name : !schema[i].name.ends_with(suffix)) continue;
      if (found) {
        return ErrorAt(
            at, "the name " + name + " fits both " + schema[*found].name + " and " + schema[i].name + "; write the whole name");
      }
      found = i;
    }
    if (found) break;
  }
  return found;
}

Status CheckUniqueNames(const Schema& schema, const Position& at) {
  std::set<std::string_view> names;
  for (const Field& field : schema) {
    if (!field.name.empty() && !names.insert(field.name).second) {
      return ErrorAt(at, "two fields have the name " + field.name + "; give one of them another name with AS");
    }
  }
  return OkStatus();
}

std::optional<Field> CommonType(const Field& a, const Field& b) {
  const std::string& name = a.name.empty() || (!b.name.empty() && a.name.ends_with("::" + b.name)) ? b.name : a.name;
  if (a.type == TypeKind::kBytearray) return Named(b, name);
  if (b.type == TypeKind::kBytearray) return Named(a, name);
  if (IsNumber(a.type) && IsNumber(b.type)) return Atom(std::max(a.type, b.type), name);
  if (a.type != b.type) return std::nullopt;
  Field common = Atom(a.type, name);
  if (a.children.size() != b.children.size()) return common;
  for (size_t i = 0; i < a.children.size(); ++i) {
    // Pig does not cast the parts of a complex value. It forgets their types instead.
    if (a.children[i].type != b.children[i].type) return Atom(a.type, name);
    common.children.push_back(*CommonType(a.children[i], b.children[i]));
  }
  return common;
}

Field Redeclared(const Field& actual, const Field& declared) {
  const std::string& name = declared.name.empty() ? actual.name : declared.name;
  if (declared.type == TypeKind::kNone || declared.type == TypeKind::kBytearray) return Named(actual, name);
  Field result = Named(declared, name);
  if (declared.type != actual.type) return result;
  if (declared.children.empty()) return Named(actual, name);
  if (declared.children.size() != actual.children.size()) return result;
  for (size_t i = 0; i < result.children.size(); ++i) result.children[i] = Redeclared(actual.children[i], declared.children[i]);
  return result;
}

Result<Schema> DeclaredSchema(const std::vector<Field>& declared) {
  Schema schema = declared;
  for (Field& field : schema) {
    if (field.type == TypeKind::kBiginteger || field.type == TypeKind::kBigdecimal) {
      return ErrorAt(field.at, "the type " + TypeText(field) + " is not supported; use long or double", Code::kUnimplemented);
    }
    if (field.type == TypeKind::kNone) field.type = TypeKind::kBytearray;
    if (field.type == TypeKind::kBag && field.children.empty()) field.children.push_back(TupleOf({}));
    TUSK_ASSIGN(field.children, DeclaredSchema(field.children));
  }
  if (!schema.empty()) TUSK_TRY(CheckUniqueNames(schema, schema[0].at));
  return schema;
}

std::string SqlType(const Field& field) {
  switch (field.type) {
    case TypeKind::kBoolean: return "BOOLEAN";
    case TypeKind::kInt: return "INTEGER";
    case TypeKind::kLong: return "BIGINT";
    case TypeKind::kFloat: return "FLOAT";
    case TypeKind::kDouble: return "DOUBLE";
    case TypeKind::kDatetime: return std::string(kDatetimeType);
    case TypeKind::kMap: return "MAP(VARCHAR, " + SqlType(MapValue(field)) + ")";
    case TypeKind::kTuple:
    case TypeKind::kBag: {
      std::vector<std::string> parts;
      for (const Field& part : InnerFields(field)) parts.push_back("f" + std::to_string(parts.size()) + " " + SqlType(part));
      return (parts.empty() ? "VARCHAR[]" : "STRUCT(" + text::Join(parts) + ")") + (field.type == TypeKind::kBag ? "[]" : "");
    }
    default: return "VARCHAR";
  }
}

std::string TypeText(const Field& field) {
  static constexpr std::string_view kNames[] = {"bytearray", "bytearray",  "boolean",    "int",      "long",     "float",
                                                "double",    "biginteger", "bigdecimal", "datetime", "chararray"};
  if (field.type == TypeKind::kTuple) return "(" + SchemaText(field.children) + ")";
  if (field.type == TypeKind::kBag) return "{" + SchemaText(field.children) + "}";
  if (field.type == TypeKind::kMap) return "map[" + SchemaText(field.children) + "]";
  return std::string(kNames[static_cast<size_t>(field.type)]);
}

std::string SchemaText(const Schema& schema) {
  std::vector<std::string> fields;
  for (const Field& field : schema) fields.push_back((field.name.empty() ? "" : field.name + ": ") + TypeText(field));
  return text::Join(fields, ",");
}

}  // namespace tusk::sql::pig
