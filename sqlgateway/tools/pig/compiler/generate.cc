#include "sqlgateway/tools/pig/compiler/generate.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "common/text/delimited.h"

namespace tusk::sql::pig {
namespace {

using GeneratedKind = GeneratedValue::Kind;

GeneratedValue Flattened(ValueWriter& writer, Value value, const syntax::GeneratedItem& item) {
  GeneratedKind kind = GeneratedKind::kField;
  if (value.type.type == TypeKind::kMap) {
    Schema fields = {Atom(TypeKind::kChararray, "key"), Named(MapValue(value.type), "value")};
    // Pig does not count the names after AS if the values have no type. A single name is that of the key.
    if (value.type.children.empty() && item.as.size() == 1) fields.pop_back();
    const auto pair = [&](const std::string& entry) {
      return fields.size() == 1 ? TupleSql(fields, {entry + ".key"}) : TupleSql(fields, {entry + ".key", entry + ".value"});
    };
    value = {Named(BagOf(fields), value.type.name), writer.Transform("map_entries(" + value.sql + ")", pair)};
  }
  if (value.type.type == TypeKind::kBytearray && writer.hides_types) {
    const std::string failure =
        FailureSql(item.value.at, "cannot FLATTEN a field whose type has been lost; cast it to a bag or a tuple");
    value.sql = writer.Let(value.sql, [&](const std::string& text) {
      return "CASE WHEN regexp_matches(" + text + ", '^[({[]') THEN " + failure + " ELSE " + text + " END";
    });
  }
  if (IsComplex(value.type.type)) {
    kind = value.type.type == TypeKind::kBag ? GeneratedKind::kRows : GeneratedKind::kFields;
    Schema fields = InnerFields(value.type);
    for (Field& field : fields) {
      if (!field.name.empty()) field.name = (value.type.name.empty() ? "null" : value.type.name) + "::" + field.name;
    }
    value.type = kind == GeneratedKind::kRows ? BagOf(std::move(fields)) : TupleOf(std::move(fields));
  }
  return {kind, std::move(value), item.value.at, item.as};
}

Result<Row> ApplyAs(ValueWriter& writer, const GeneratedValue& value, const Row& row) {
  TUSK_ASSIGN(const Schema declared, DeclaredSchema(value.as));
  if (!row.schema.empty() && row.schema.size() != declared.size()) {
    return ErrorAt(value.at, "AS names " + std::to_string(declared.size()) + " of the fields (" + SchemaText(row.schema) +
                                 "); it must name them all");
  }
  Row result;
  for (uint32_t i = 0; i < declared.size(); ++i) {
    TUSK_ASSIGN(const Value field, SelectField(row, {.kind = ExpressionKind::kPosition, .index = i}));
    result.schema.push_back(Redeclared(field.type, declared[i]));
    TUSK_ASSIGN(result.fields.emplace_back(), writer.Convert(field, result.schema.back(), value.at));
  }
  return result;
}

}  // namespace

Result<std::vector<GeneratedValue>> CompileGenerated(const Scope& scope, const std::vector<syntax::GeneratedItem>& items) {
  std::vector<GeneratedValue> values;
  for (const syntax::GeneratedItem& item : items) {
    const Position& at = item.value.at;
    Row row;
    if (IsRange(item.value)) {
      TUSK_ASSIGN(row, CompileRange(scope, item.value));
      if (row.schema.empty()) {
        values.push_back({GeneratedKind::kFields, row.fields[0], at, item.as});
        continue;
      }
      if (!item.as.empty() && item.as.size() != row.fields.size()) {
        return ErrorAt(at, "AS names " + std::to_string(item.as.size()) + " of the fields (" + SchemaText(row.schema) +
                               "); it must name them all");
      }
    } else {
      TUSK_ASSIGN(row.fields.emplace_back(), CompileLazily(scope, item.value));
    }
    for (size_t i = 0; i < row.fields.size(); ++i) {
      GeneratedValue value = item.flatten ? Flattened(scope.frame.writer, row.fields[i], item)
                                          : GeneratedValue{GeneratedKind::kField, row.fields[i], at, item.as};
      if (row.fields.size() > 1 && !item.as.empty()) value.as = {item.as[i]};
      // Without FLATTEN, a list of names in parentheses declares the fields of a tuple.
      if (value.kind == GeneratedKind::kField && value.as.size() > 1 && value.value.type.type == TypeKind::kTuple)
        value.as = {TupleOf(item.as)};
      values.push_back(std::move(value));
    }
  }
  return values;
}

Result<Row> GeneratedRow(ValueWriter& writer, const std::vector<GeneratedValue>& values, const std::vector<std::string>& parts) {
  std::vector<Row> rows;
  for (size_t i = 0; i < values.size(); ++i) {
    const GeneratedValue& value = values[i];
    Row row = value.kind == GeneratedKind::kField ? Row{{value.value.type}, {{value.value.type, parts[i], value.value.is_null}}}
                                                  : RowOfTuple(InnerFields(value.value.type), parts[i]);
    if (!value.as.empty()) {
      TUSK_ASSIGN(row, ApplyAs(writer, value, row));
    }
    if (row.schema.empty()) row.fields[0].sql = "coalesce(" + row.fields[0].sql + ", [NULL])";
    rows.push_back(std::move(row));
  }
  if (std::any_of(rows.begin(), rows.end(), [](const Row& row) { return row.schema.empty(); })) {
    std::vector<std::string> lists;
    for (const Row& row : rows) lists.push_back(writer.UntypedFields(row));
    return RowOfColumns({}, {lists.size() == 1 ? lists[0] : "list_concat(" + text::Join(lists) + ")"});
  }
  Row result;
  for (const Row& row : rows) {
    result.schema.insert(result.schema.end(), row.schema.begin(), row.schema.end());
    result.fields.insert(result.fields.end(), row.fields.begin(), row.fields.end());
  }
  TUSK_TRY(CheckUniqueNames(result.schema, values[0].at));
  return result;
}

std::string FlattenedList(const std::string& bag) { return "coalesce(" + bag + ", [NULL])"; }

}  // namespace tusk::sql::pig
