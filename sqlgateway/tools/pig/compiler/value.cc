#include "sqlgateway/tools/pig/compiler/value.h"

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"

namespace tusk::sql::pig {
namespace {

constexpr size_t kMaxRepeatedBytes = 120;

Status CannotCast(const Field& from, const Field& to, const Position& at) {
  return ErrorAt(at, "cannot cast " + TypeText(from) + " to " + TypeText(to));
}

}  // namespace

Row RowOfColumns(const Schema& schema, const std::vector<std::string>& columns) {
  Row row{.schema = schema};
  for (size_t i = 0; i < columns.size(); ++i) row.fields.push_back({schema.empty() ? TupleOf({}) : schema[i], columns[i]});
  return row;
}

Row RowOfTuple(const Schema& schema, const std::string& tuple) {
  if (schema.empty()) return RowOfColumns(schema, {tuple});
  std::vector<std::string> columns;
  for (size_t i = 0; i < schema.size(); ++i) columns.push_back("(" + tuple + ").f" + std::to_string(i));
  return RowOfColumns(schema, columns);
}

std::vector<std::string> ColumnsOf(const Row& row) {
  std::vector<std::string> columns;
  for (const Value& field : row.fields) columns.push_back(field.sql);
  return columns;
}

std::string TupleSql(const Schema& schema, const std::vector<std::string>& columns) {
  if (schema.empty()) return columns[0];
  std::vector<std::string> parts;
  for (const std::string& column : columns) parts.push_back("f" + std::to_string(parts.size()) + " := " + column);
  return "struct_pack(" + text::Join(parts) + ")";
}

Value TupleValue(const std::vector<Value>& fields) {
  if (fields.empty()) return {TupleOf({}), "CAST([] AS VARCHAR[])"};
  Row row{.fields = fields};
  for (const Value& field : fields) row.schema.push_back(field.type);
  return {TupleOf(row.schema), TupleSql(row.schema, ColumnsOf(row))};
}

Value NullOf(const Field& type) { return {type, CastSql("NULL", type), true}; }

std::string CastSql(const std::string& sql, const Field& type) { return "CAST(" + sql + " AS " + SqlType(type) + ")"; }

std::string FailureSql(const Position& at, const std::string& message) {
  return FormatSql("error({})", SqlString(PositionText(at) + ": " + message, text::SqlDialect::kDuckDb));
}

bool IsVolatile(std::string_view sql) {
  return sql.find("random(") != std::string_view::npos || sql.find("uuid(") != std::string_view::npos ||
         sql.find("pig_python") != std::string_view::npos;
}

std::string OrderSql(const std::vector<SortColumn>& order) {
  std::vector<std::string> columns;
  for (const SortColumn& column : order) columns.push_back(column.sql + " " + std::string(column.direction));
  return columns.empty() ? "" : "ORDER BY " + text::Join(columns);
}

std::string ValueWriter::Let(const std::string& sql, const Body& body) {
  if (sql.size() <= kMaxRepeatedBytes && !IsVolatile(sql)) return "(" + body(sql) + ")";
  return Transform("[" + sql + "]", body) + "[1]";
}

std::string ValueWriter::Transform(const std::string& list, const Body& body) {
  const std::string variable = names_->Next("x");
  return "list_transform(" + list + ", lambda " + variable + ": " + body(variable) + ")";
}

std::string ValueWriter::Filter(const std::string& list, const Body& body) {
  const std::string variable = names_->Next("x");
  return "list_filter(" + list + ", lambda " + variable + ": " + body(variable) + ")";
}

std::string ValueWriter::Untyped(const Value& value) {
  if (IsText(value.type.type)) return value.sql;
  hides_types = true;
  return "pig_text(" + value.sql + ")";
}

std::string ValueWriter::UntypedFields(const Row& row) {
  if (row.schema.empty()) return row.fields[0].sql;
  std::vector<std::string> texts;
  for (const Value& field : row.fields) texts.push_back(Untyped(field));
  return "[" + text::Join(texts) + "]";
}

Result<Value> ValueWriter::Convert(const Value& value, const Field& target, const Position& at) {
  if (value.is_null) return NullOf(target);
  const TypeKind from = value.type.type;
  const TypeKind to = target.type;
  const auto call = [&](std::string_view function) {
    return Value{target, std::string(function) + "(" + value.sql + ", " + NullOf(target).sql + ")"};
  };
  if (SameType(value.type, target) || (IsText(from) && IsText(to))) return Value{target, value.sql};
  if (to == TypeKind::kBytearray) return Value{target, Untyped(value)};
  if (from == TypeKind::kBytearray) return call("pig_from_bytes");
  if (IsComplex(from) || IsComplex(to)) {
    if (from != to) return CannotCast(value.type, target, at);
    TUSK_ASSIGN(std::string sql, ConvertParts(value, target, at));
    return Value{target, std::move(sql)};
  }
  if (from == TypeKind::kChararray) return call("pig_from_chars");
  if (to == TypeKind::kChararray) return Value{target, "pig_text(" + value.sql + ")"};
  if (from == TypeKind::kDatetime || to == TypeKind::kDatetime) return CannotCast(value.type, target, at);
  if (to == TypeKind::kBoolean) return Value{target, "(" + value.sql + " <> 0)"};
  return from < to ? Value{target, CastSql(value.sql, target)} : call("pig_narrow");
}

Result<std::string> ValueWriter::ConvertParts(const Value& value, const Field& target, const Position& at) {
  Status status;
  const auto convert = [&](const Value& part, const Field& type) {
    Result<Value> converted = Convert(part, type, at);
    if (converted.ok()) return converted.value().sql;
    status = converted.status();
    return std::string();
  };
  const Schema& from = InnerFields(value.type);
  const Schema& to = InnerFields(target);
  std::string sql;
  if (target.type == TypeKind::kBag) {
    sql = Transform(value.sql, [&](const std::string& tuple) { return convert({TupleOf(from), tuple}, TupleOf(to)); });
  } else if (target.type == TypeKind::kMap) {
    sql = Let(value.sql, [&](const std::string& map) {
      const auto entry = [&](const std::string& part) { return convert({MapValue(value.type), part}, MapValue(target)); };
      return "map(map_keys(" + map + "), " + Transform("map_values(" + map + ")", entry) + ")";
    });
  } else {
    if (!from.empty() && !to.empty() && from.size() != to.size()) return CannotCast(value.type, target, at);
    sql = Let(value.sql, [&](const std::string& tuple) {
      const Row row = RowOfTuple(from, tuple);
      if (to.empty()) return "CASE WHEN " + tuple + " IS NOT NULL THEN " + UntypedFields(row) + " END";
      std::vector<std::string> columns;
      for (size_t i = 0; i < to.size(); ++i) {
        const Value text{Atom(TypeKind::kBytearray), tuple + "[" + std::to_string(i + 1) + "]"};
        columns.push_back(convert(from.empty() ? text : row.fields[i], to[i]));
      }
      const std::string fits = from.empty() ? "len(" + tuple + ") = " + std::to_string(to.size()) : tuple + " IS NOT NULL";
      return "CASE WHEN " + fits + " THEN " + TupleSql(to, columns) + " END";
    });
  }
  TUSK_TRY(status);
  return sql;
}

bool ValueWriter::AddSortColumns(const Value& value, std::string_view direction, std::vector<SortColumn>& columns) {
  if (value.type.type == TypeKind::kBag || value.type.type == TypeKind::kMap) return false;
  if (value.type.type != TypeKind::kTuple) {
    columns.push_back({value.type.type == TypeKind::kDatetime ? "(" + value.sql + ").millis" : value.sql, direction});
    return true;
  }
  // DuckDB puts NULL last inside a list or a struct. Pig puts it first, and a shorter tuple before a longer one.
  if (value.type.children.empty()) {
    columns.push_back({"len(" + value.sql + ")", direction});
    columns.push_back(
        {Transform(value.sql, [](const std::string& text) { return "coalesce('=' || " + text + ", '')"; }), direction});
    return true;
  }
  columns.push_back({"(CASE WHEN " + value.sql + " IS NOT NULL THEN 1 END)", direction});
  for (const Value& field : RowOfTuple(value.type.children, value.sql).fields) {
    if (!AddSortColumns(field, direction, columns)) return false;
  }
  return true;
}

Value ValueWriter::CheckedForOrder(const Value& value, const Position& at) {
  if (!hides_types || value.type.type != TypeKind::kBytearray || value.is_null) return value;
  const std::string failure = FailureSql(
      at, "cannot tell whether to order this field as a number or as text, because its type has been lost; cast it to a type");
  return {value.type, Let(value.sql, [&](const std::string& text) {
            return "CASE WHEN regexp_full_match(" + text + ", '-?[0-9]+([.][0-9]+(E-?[0-9]+)?)?') THEN " + failure + " ELSE " +
                   text + " END";
          })};
}

}  // namespace tusk::sql::pig
