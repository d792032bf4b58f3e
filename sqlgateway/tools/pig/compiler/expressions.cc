#include "sqlgateway/tools/pig/compiler/expressions.h"

#include <utility>

#include "common/base/nearest.h"
#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/tools/pig/compiler/bags.h"

namespace tusk::sql::pig {
namespace {

// The most fields that a range may take from rows without a schema.
constexpr size_t kMaxRangeFields = 10000;

Status NoSuchField(const Row& row, const Expression& name) {
  if (row.schema.empty()) {
    return ErrorAt(name.at, "there is no field " + name.text +
                                ", because the schema is unknown; name the fields with AS, or use a position such as $0");
  }
  std::vector<std::string> names;
  for (const Field& field : row.schema) names.push_back(field.name);
  const std::optional<std::string> nearest = Nearest(name.text, names);
  return ErrorAt(name.at, "there is no field " + name.text + " in (" + SchemaText(row.schema) + ")" +
                              (nearest && !nearest->empty() ? "; did you mean " + *nearest + "?" : ""));
}

Result<size_t> FieldIndex(const Row& row, const Expression& selector) {
  if (selector.kind == ExpressionKind::kPosition) {
    if (row.schema.empty() || selector.index < row.schema.size()) return size_t{selector.index};
    return ErrorAt(selector.at, "there is no field $" + std::to_string(selector.index) + " in (" + SchemaText(row.schema) +
                                    "); positions count from $0");
  }
  TUSK_ASSIGN(const std::optional<size_t> index, FindField(row.schema, selector.text, selector.at));
  if (!index) return NoSuchField(row, selector);
  return *index;
}

Value FieldAt(const Row& row, size_t index) {
  if (!row.schema.empty()) return row.fields[index];
  return {Atom(TypeKind::kBytearray), row.fields[0].sql + "[" + std::to_string(index + 1) + "]"};
}

Result<std::optional<Value>> FindName(const Scope& scope, const Expression& name) {
  if (scope.aliases != nullptr) {
    if (const auto alias = scope.aliases->find(name.text); alias != scope.aliases->end()) return std::optional(alias->second);
  }
  TUSK_ASSIGN(const std::optional<size_t> index, FindField(scope.row.schema, name.text, name.at));
  if (index) return std::optional(scope.row.fields[*index]);
  if (scope.outer == nullptr) return std::optional<Value>();
  TUSK_ASSIGN(std::optional<Value> value, FindName(*scope.outer, name));
  if (value && value->sql != scope.frame.row.fields[0].sql) scope.reads_outside = true;
  return value;
}

Result<Value> CompileName(const Scope& scope, const Expression& name) {
  TUSK_ASSIGN(std::optional<Value> value, FindName(scope, name));
  if (value) return *std::move(value);
  if (!scope.frame.session->aliases.contains(name.text)) return NoSuchField(scope.row, name);
  return ErrorAt(name.at, name.text + " is a relation, not a field of (" + SchemaText(scope.row.schema) +
                              "); GROUP it to get a bag, or write " + name.text + ".field if it has one row");
}

Result<Row> SelectFields(const Row& row, const Expression& projection) {
  Row selected;
  for (size_t i = 1; i < projection.operands.size(); ++i) {
    TUSK_ASSIGN(Value field, SelectField(row, projection.operands[i]));
    selected.schema.push_back(field.type);
    selected.fields.push_back(std::move(field));
  }
  return selected;
}

Result<Value> CompileScalar(const Scope& scope, const Relation& relation, const Expression& projection) {
  if (projection.operands.size() != 2) return ErrorAt(projection.at, "a relation that is used as a scalar gives only one field");
  TUSK_ASSIGN(Value field, SelectField(RowOfColumns(relation.schema, ColumnNames(relation.schema)), projection.operands[1]));
  scope.reads_outside = true;
  field.sql = scope.frame.Scalar(relation, field.sql, projection.at);
  return field;
}

Result<Value> ProjectTuple(ValueWriter& writer, const Value& tuple, const Expression& projection) {
  if (projection.operands.size() == 2) return SelectField(RowOfTuple(tuple.type.children, tuple.sql), projection.operands[1]);
  TUSK_ASSIGN(const Row checked, SelectFields(RowOfTuple(tuple.type.children, ""), projection));
  std::string name = tuple.type.name;
  for (const Field& field : checked.schema) name += "_" + field.name;
  return Value{Named(TupleOf(checked.schema), name), writer.Let(tuple.sql, [&](const std::string& whole) {
                 const Row row = SelectFields(RowOfTuple(tuple.type.children, whole), projection).value();
                 return TupleSql(row.schema, ColumnsOf(row));
               })};
}

Result<Value> CompileProjection(const Scope& scope, const Expression& projection) {
  const Expression& operand = projection.operands[0];
  if (operand.kind == ExpressionKind::kName) {
    TUSK_ASSIGN(const std::optional<Value> found, FindName(scope, operand));
    const auto& relations = scope.frame.session->aliases;
    if (const auto relation = relations.find(operand.text); !found && relation != relations.end()) {
      return CompileScalar(scope, *relation->second, projection);
    }
  }
  TUSK_ASSIGN(Value value, CompileLazily(scope, operand));
  ValueWriter& writer = scope.frame.writer;
  if (value.type.type == TypeKind::kBag) {
    return TransformBag(scope, value, [&](const Scope& tuple) { return SelectFields(tuple.row, projection); });
  }
  if (value.type.type == TypeKind::kBytearray) {
    const std::string failure = FailureSql(projection.at, "cannot take a field of a bytearray; cast it to a tuple or a bag");
    value.sql = writer.Let(value.sql, [&](const std::string& text) {
      return "CASE WHEN NOT starts_with(" + text + ", '(') THEN " + failure + " ELSE " + text + " END";
    });
    TUSK_ASSIGN(value, writer.Convert(value, TupleOf({}), projection.at));
  }
  if (value.type.type == TypeKind::kTuple) return ProjectTuple(writer, value, projection);
  return ErrorAt(projection.at, "only a tuple or a bag has fields, and this is of the type " + TypeText(value.type));
}

Result<Value> CompileLookup(const Scope& scope, const Expression& lookup) {
  TUSK_ASSIGN(Value map, CompileValue(scope, lookup.operands[0]));
  if (map.type.type != TypeKind::kMap) {
    TUSK_ASSIGN(map, scope.frame.writer.Convert(map, Atom(TypeKind::kMap), lookup.at));
  }
  if (lookup.operands[1].kind == ExpressionKind::kNull) return NullOf(MapValue(map.type));
  return Value{MapValue(map.type),
               FormatSql("{}[{}]", RawSql(map.sql), SqlString(lookup.operands[1].text, text::SqlDialect::kDuckDb))};
}

Result<Value> CompileCast(const Scope& scope, const Expression& cast) {
  TUSK_ASSIGN(const Value value, CompileValue(scope, cast.operands[0]));
  TUSK_ASSIGN(const Schema declared, DeclaredSchema({*cast.type}));
  const Field& type = declared[0];
  if (type.type == TypeKind::kBytearray && value.type.type != TypeKind::kBytearray) {
    return ErrorAt(cast.at, "cannot cast " + TypeText(value.type) + " to bytearray");
  }
  return scope.frame.writer.Convert(value, Redeclared(value.type, type), cast.at);
}

}  // namespace

Result<Value> SelectField(const Row& row, const Expression& selector) {
  TUSK_ASSIGN(const size_t index, FieldIndex(row, selector));
  return FieldAt(row, index);
}

bool IsRange(const Expression& expression) {
  return expression.kind == ExpressionKind::kStar || expression.kind == ExpressionKind::kRange;
}

Result<Row> CompileRange(const Scope& scope, const Expression& star_or_range) {
  const Row& row = scope.row;
  if (star_or_range.kind == ExpressionKind::kStar) return row;
  const Expression& from = star_or_range.operands[0];
  const Expression& to = star_or_range.operands[1];
  size_t first = 0;
  if (from.kind != ExpressionKind::kNull) {
    TUSK_ASSIGN(first, FieldIndex(row, from));
  }
  if (to.kind == ExpressionKind::kNull && row.schema.empty()) {
    return RowOfColumns({}, {row.fields[0].sql + "[" + std::to_string(first + 1) + ":]"});
  }
  size_t last = row.schema.size() - 1;
  if (to.kind != ExpressionKind::kNull) {
    TUSK_ASSIGN(last, FieldIndex(row, to));
  }
  if (last < first) return ErrorAt(star_or_range.at, "the first field of this range comes after its last");
  if (last - first >= kMaxRangeFields) {
    return ErrorAt(star_or_range.at, "a range can have at most " + std::to_string(kMaxRangeFields) + " fields");
  }
  Row range;
  for (size_t i = first; i <= last; ++i) {
    range.fields.push_back(FieldAt(row, i));
    range.schema.push_back(range.fields.back().type);
  }
  return range;
}

Result<std::vector<Value>> CompileList(const Scope& scope, const std::vector<Expression>& expressions) {
  std::vector<Value> values;
  for (const Expression& expression : expressions) {
    if (IsRange(expression)) {
      TUSK_ASSIGN(const Row range, CompileRange(scope, expression));
      values.insert(values.end(), range.fields.begin(), range.fields.end());
    } else {
      TUSK_ASSIGN(values.emplace_back(), CompileLazily(scope, expression));
    }
  }
  return values;
}

Result<std::vector<SortColumn>> CompileOrder(const Scope& scope, const std::vector<syntax::SortKey>& keys) {
  std::vector<SortColumn> order;
  ValueWriter& writer = scope.frame.writer;
  for (const syntax::SortKey& key : keys) {
    TUSK_ASSIGN(const std::vector<Value> values, CompileList(scope, {key.column}));
    for (const Value& value : values) {
      if (!writer.AddSortColumns(writer.CheckedForOrder(value, key.column.at), key.descending ? kDescending : kAscending,
                                 order)) {
        return ErrorAt(key.column.at, "cannot order by a bag or a map; order by a value such as its SIZE");
      }
    }
  }
  return order;
}

Result<Value> CompileLazily(const Scope& scope, const Expression& expression) {
  if (expression.kind <= ExpressionKind::kText) return CompileConstant(expression);
  switch (expression.kind) {
    case ExpressionKind::kName: return CompileName(scope, expression);
    case ExpressionKind::kPosition: return SelectField(scope.row, expression);
    case ExpressionKind::kStar:
    case ExpressionKind::kRange: {
      TUSK_ASSIGN(const Row range, CompileRange(scope, expression));
      return Value{TupleOf(range.schema), TupleSql(range.schema, ColumnsOf(BuildBags(scope.frame, range)))};
    }
    case ExpressionKind::kProject: return CompileProjection(scope, expression);
    case ExpressionKind::kLookup: return CompileLookup(scope, expression);
    case ExpressionKind::kCast: return CompileCast(scope, expression);
    case ExpressionKind::kCall:
    case ExpressionKind::kTuple:
    case ExpressionKind::kBag:
    case ExpressionKind::kMap: return CompileCall(scope, expression);
    default: return CompileOperator(scope, expression);
  }
}

Result<Value> CompileValue(const Scope& scope, const Expression& expression) {
  TUSK_ASSIGN(const Value value, CompileLazily(scope, expression));
  return BuildBag(scope.frame, value);
}

Result<std::string> CompileCondition(const Scope& scope, const Expression& expression) {
  TUSK_ASSIGN(const Value value, CompileValue(scope, expression));
  if (value.is_null) return NullOf(Atom(TypeKind::kBoolean)).sql;
  if (value.type.type == TypeKind::kBoolean) return value.sql;
  return ErrorAt(expression.at, "a condition must be boolean, and this is of the type " + TypeText(value.type));
}

}  // namespace tusk::sql::pig
