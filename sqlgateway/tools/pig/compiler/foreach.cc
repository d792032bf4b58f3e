// FOREACH, with its nested block.

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "sqlgateway/tools/pig/compiler/bags.h"
#include "sqlgateway/tools/pig/compiler/generate.h"
#include "sqlgateway/tools/pig/compiler/statements.h"

namespace tusk::sql::pig {
namespace {

using NestedKind = syntax::NestedStatement::Kind;

bool MakesRows(const GeneratedValue& value) { return value.kind == GeneratedValue::Kind::kRows; }

// Returns the bag of the rows that the values generate from one tuple.
Result<Value> GenerateBag(Frame& frame, const std::vector<GeneratedValue>& values) {
  std::vector<std::string> parts;
  for (size_t i = 0; i < values.size(); ++i) parts.push_back(frame.session->names.Next("x"));
  TUSK_ASSIGN(const Row row, GeneratedRow(frame.writer, values, parts));
  // Each value is a loop, which for a single value runs once. Those of bags are the inner ones, so no value is computed again.
  std::string sql = "[" + TupleSql(row.schema, ColumnsOf(row)) + "]";
  for (const bool bags : {true, false}) {
    for (size_t i = values.size(); i-- > 0;) {
      if (MakesRows(values[i]) != bags) continue;
      const std::string value = BuildBag(frame, values[i].value).sql;
      sql = "flatten(list_transform(" + (bags ? FlattenedList(value) : "[" + value + "]") + ", lambda " + parts[i] + ": " + sql +
            "))";
    }
  }
  return Value{BagOf(row.schema), sql};
}

Result<Value> CompileNestedForeach(const Scope& scope, const Value& bag, const std::vector<syntax::GeneratedItem>& items) {
  Frame& frame = scope.frame;
  if (std::none_of(items.begin(), items.end(), [](const syntax::GeneratedItem& item) { return item.flatten; })) {
    return TransformBag(scope, bag, [&](const Scope& tuple) -> Result<Row> {
      TUSK_ASSIGN(const std::vector<GeneratedValue> values, CompileGenerated(tuple, items));
      std::vector<std::string> parts;
      for (const GeneratedValue& value : values) parts.push_back(BuildBag(frame, value.value).sql);
      return GeneratedRow(frame.writer, values, parts);
    });
  }
  const std::string variable = frame.session->names.Next("x");
  const Row row = RowOfTuple(InnerFields(bag.type), variable);
  TUSK_ASSIGN(const std::vector<GeneratedValue> values, CompileGenerated({frame, row, nullptr, &scope}, items));
  TUSK_ASSIGN(const Value rows, GenerateBag(frame, values));
  return Value{rows.type, "flatten(list_transform(" + BuildBag(frame, bag).sql + ", lambda " + variable + ": " + rows.sql + "))"};
}

// Nested operators take a NULL bag as an empty one.
Value EmptyIfNull(Value value) {
  if (value.type.type == TypeKind::kBag && !value.group) value.sql = "coalesce(" + value.sql + ", [])";
  return value;
}

Result<Value> CompileNested(const Scope& scope, const syntax::NestedStatement& statement) {
  if (statement.kind == NestedKind::kAssign) {
    TUSK_ASSIGN(Value value, CompileLazily(scope, *statement.expression));
    // A projection that has an alias of its own is an operator.
    return statement.expression->kind == ExpressionKind::kProject ? EmptyIfNull(value) : value;
  }
  std::vector<Value> bags;
  for (const Expression& input : statement.inputs) {
    TUSK_ASSIGN(Value bag, CompileLazily(scope, input));
    if (bag.type.type != TypeKind::kBag) {
      return ErrorAt(input.at, "a nested operator needs a bag, and this is of the type " + TypeText(bag.type));
    }
    bags.push_back(EmptyIfNull(std::move(bag)));
  }
  switch (statement.kind) {
    case NestedKind::kFilter: return FilterBag(scope, bags[0], *statement.expression);
    case NestedKind::kOrder:
      return OrderBag(scope, bags[0], [&](const Scope& tuple) { return CompileOrder(tuple, statement.order); });
    case NestedKind::kDistinct: return DistinctBag(scope.frame, bags[0]);
    case NestedKind::kLimit: {
      TUSK_ASSIGN(Value count, CompileValue(scope, *statement.expression));
      if (count.type.type != TypeKind::kInt) {
        TUSK_ASSIGN(count, scope.frame.writer.Convert(count, Atom(TypeKind::kLong), statement.expression->at));
      }
      return LimitBag(scope.frame, bags[0], count);
    }
    case NestedKind::kCross: {
      std::vector<GeneratedValue> values;
      for (Value& bag : bags) {
        Schema fields = InnerFields(bag.type);
        for (Field& field : fields) {
          if (!field.name.empty()) field.name = (bag.type.name.empty() ? "null" : bag.type.name) + "::" + field.name;
        }
        bag.type = BagOf(std::move(fields));
        values.push_back({GeneratedValue::Kind::kRows, bag, statement.at});
      }
      return GenerateBag(scope.frame, values);
    }
    default: return CompileNestedForeach(scope, bags[0], statement.generate);
  }
}

// Whether FLATTEN can join the groups with their rows, which unlike a list may spill to disk.
bool IsJoinable(const Frame& frame, const GeneratedValue& value) {
  const std::optional<GroupBag>& bag = value.value.group;
  return MakesRows(value) && bag && !bag->distinct && !bag->limit && bag->order.empty() &&
         frame.grouping->group_by == frame.grouping->columns;
}

Relation& JoinMembers(const Frame& frame, const Relation& groups, const GeneratedValue& value, const std::string& tuple) {
  const GroupBag& bag = *value.value.group;
  Relation& members = frame.session->Add(value.at, {frame.input});
  members.select = TupleSql(InnerFields(value.value.type), bag.columns) + " AS " + tuple;
  if (!bag.filter.empty()) members.from += " WHERE " + bag.filter;
  std::vector<std::string> tests;
  for (const std::string& key : frame.grouping->columns) {
    members.select += ", " + key + " AS " + tuple + key;
    tests.push_back(key + " IS NOT DISTINCT FROM " + tuple + key);
  }
  Relation& joined = frame.session->AddInOrder(value.at, {&groups, &members}, "*");
  // The engine holds the right side in memory.
  joined.from =
      members.name() + (tests.empty() ? ", " + groups.name() : " JOIN " + groups.name() + " ON " + text::Join(tests, " AND "));
  return joined;
}

// Two calls of unnest in one SELECT advance together, so each bag has a relation of its own.
Relation& UnnestBag(Session& session, const Relation& input, const Position& at, const std::string& bag,
                    const std::string& tuple) {
  Relation& rows = session.AddInOrder(at, {&input}, "*, unnest(" + FlattenedList(bag) + ") AS " + tuple);
  if (rows.ordering != Ordering::kNone) AddOrder(rows, {{"unnest(range(coalesce(len(" + bag + "), 1)))"}}, session.names);
  return rows;
}

Result<Relation*> GenerateRelation(Frame& frame, const Position& at, const std::vector<GeneratedValue>& values) {
  Session& session = *frame.session;
  std::vector<std::string> parts(values.size());
  if (std::all_of(values.begin(), values.end(), [](const GeneratedValue& v) { return v.kind == GeneratedValue::Kind::kField; })) {
    for (size_t i = 0; i < values.size(); ++i) parts[i] = BuildBag(frame, values[i].value).sql;
    TUSK_ASSIGN(const Row row, GeneratedRow(frame.writer, values, parts));
    return &frame.SelectRow(at, row);
  }
  std::vector<std::string> select = frame.grouping ? frame.grouping->columns : std::vector<std::string>();
  for (size_t i = 0; i < values.size(); ++i) {
    parts[i] = session.names.Next("v");
    if (!IsJoinable(frame, values[i])) select.push_back(BuildBag(frame, values[i].value).sql + " AS " + parts[i]);
  }
  Relation* last = &frame.Select(at, select.empty() ? "1 AS n" : text::Join(select));
  for (size_t i = 0; i < values.size(); ++i) {
    if (!MakesRows(values[i])) continue;
    const std::string bag = std::exchange(parts[i], session.names.Next("u"));
    last = IsJoinable(frame, values[i]) ? &JoinMembers(frame, *last, values[i], parts[i])
                                        : &UnnestBag(session, *last, at, bag, parts[i]);
  }
  Frame result(session, *last);
  TUSK_ASSIGN(const Row row, GeneratedRow(result.writer, values, parts));
  return &result.SelectRow(at, row);
}

}  // namespace

Result<Relation*> CompileForeach(const Operation& operation) {
  const syntax::Statement& statement = operation.statement;
  Frame frame = Frame::OverGroups(operation.session, *operation.inputs[0]);
  std::map<std::string, Value> aliases;
  std::map<std::string, Schema> nested_schemas;
  const Scope scope{frame, frame.row, &aliases};
  for (const syntax::NestedStatement& nested : statement.nested) {
    TUSK_ASSIGN(Value value, CompileNested(scope, nested));
    if (value.type.type == TypeKind::kBag) {
      if (nested.kind != NestedKind::kAssign || nested.expression->kind == ExpressionKind::kProject)
        value.type.name = nested.alias;
      nested_schemas[nested.alias] = InnerFields(value.type);
    }
    if (!value.group && !value.is_null && value.sql.find('(') != std::string::npos) value.sql = frame.Stage(value.sql);
    aliases.insert_or_assign(nested.alias, std::move(value));
  }
  TUSK_ASSIGN(const std::vector<GeneratedValue> values, CompileGenerated(scope, statement.generate));
  TUSK_ASSIGN(Relation* const relation, GenerateRelation(frame, statement.at, values));
  relation->nested_schemas = std::move(nested_schemas);
  return relation;
}

}  // namespace tusk::sql::pig
