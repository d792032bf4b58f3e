#include "sqlgateway/tools/pig/compiler/statements.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "sqlgateway/tools/pig/compiler/bags.h"

namespace tusk::sql::pig {
namespace {

using syntax::StatementKind;

// ORDER leaves equal rows in the order of its input, unless that takes more columns than this.
constexpr size_t kMaxTieColumns = 8;

void OrderByPosition(Relation& relation, Ordering ordering, SqlNames& names) {
  relation.ordering = ordering;
  AddOrder(relation, {{"pos"}}, names);
}

Result<Relation*> CompileLoad(const Operation& operation) {
  const syntax::Statement& statement = operation.statement;
  Session& session = operation.session;
  Load load{statement.at, statement.text, {statement.at, "PigStorage"}};
  if (statement.function) load.function = session.Resolve(*statement.function);
  TUSK_ASSIGN(load.schema, DeclaredSchema(statement.schema.value_or(Schema())));
  TUSK_ASSIGN(Source source, session.environment.Open(load));
  Relation& relation = session.Add(statement.at, {});
  relation.schema = std::move(source.schema);
  relation.select = text::Join(ColumnNames(relation.schema));
  relation.from = std::move(source.sql);
  OrderByPosition(relation, Ordering::kInput, session.names);
  return &relation;
}

Result<Relation*> CompileStream(const Operation& operation) {
  const syntax::Statement& statement = operation.statement;
  Session& session = operation.session;
  const auto defined = session.commands.find(statement.text);
  if (!statement.command && defined == session.commands.end()) {
    return ErrorAt(statement.at, "the command " + statement.text + " is not defined; DEFINE it, or write it in back quotes");
  }
  Relation& relation = session.Add(statement.at, operation.inputs);
  TUSK_ASSIGN(relation.schema, DeclaredSchema(statement.schema.value_or(Schema())));
  relation.command = statement.command ? *statement.command : defined->second;
  for (auto* channels : {&relation.command->input, &relation.command->output}) {
    for (syntax::StreamCommand::Channel& channel : *channels) {
      if (channel.function) channel.function = session.Resolve(*channel.function);
    }
  }
  relation.select = text::Join(ColumnNames(relation.schema));
  relation.hides_types = false;
  OrderByPosition(relation, operation.inputs[0]->ordering == Ordering::kFixed ? Ordering::kFixed : Ordering::kInput,
                  session.names);
  return &relation;
}

// Returns the rows of the frame that meet the condition. Groups stay groups whose bags have not been built.
Relation* KeepRows(Frame frame, const Position& at, std::string condition) {
  const bool keeps_groups = frame.grouping && !IsVolatile(condition);
  frame.conditions.push_back(std::move(condition));
  std::shared_ptr<const Frame> groups = keeps_groups ? std::make_shared<Frame>(frame) : nullptr;
  Relation& relation = frame.SelectRow(at, BuildBags(frame, frame.row));
  relation.groups = std::move(groups);
  return &relation;
}

// FILTER, ASSERT and a = b.
Result<Relation*> CompileFilter(const Operation& operation) {
  const syntax::Statement& statement = operation.statement;
  Frame frame = Frame::OverGroups(operation.session, *operation.inputs[0]);
  std::string condition = "true";
  if (statement.expression) {
    TUSK_ASSIGN(condition, CompileCondition({frame, frame.row}, *statement.expression));
  }
  if (statement.kind == StatementKind::kAssert) {
    const std::string message = "a row violates the assertion" + (statement.text.empty() ? "" : ": " + statement.text);
    condition = "(CASE WHEN " + condition + " THEN true ELSE " + FailureSql(statement.at, message) + " END)";
  }
  return KeepRows(std::move(frame), statement.at, std::move(condition));
}

// Compiles the size of LIMIT or SAMPLE, which can read no field.
Result<Value> CompileAmount(Frame& frame, const Expression& expression, TypeKind type) {
  const Row none = RowOfColumns({Atom(TypeKind::kBytearray)}, {"NULL"});
  TUSK_ASSIGN(const Value amount, CompileValue({frame, none}, expression));
  if (!IsNumber(amount.type.type) || amount.type.type > type) {
    return ErrorAt(expression.at, "this amount must be " +
                                      std::string(type == TypeKind::kLong ? "an int or a long" : "a number") +
                                      ", but is of the type " + TypeText(amount.type));
  }
  return amount;
}

Result<Relation*> CompileSample(const Operation& operation) {
  const Relation& input = *operation.inputs[0];
  Session& session = operation.session;
  Frame frame(session, input);
  TUSK_ASSIGN(const Value share, CompileAmount(frame, *operation.statement.expression, TypeKind::kDouble));
  if (input.ordering != Ordering::kInput) return KeepRows(std::move(frame), operation.statement.at, "random() < " + share.sql);
  // A hash of the row's position chooses the same rows in each attempt of a task.
  std::string hash = "hash(" + std::to_string((session.options.seed + session.names.NextNumber()) % INT64_MAX) + ")";
  for (const SortColumn& column : input.order) hash = "hash(xor(" + hash + ", hash(" + column.sql + ")))";
  Relation* relation =
      KeepRows(std::move(frame), operation.statement.at, "CAST(" + hash + " >> 11 AS DOUBLE) / pow(2, 53) < " + share.sql);
  relation->reads_order = true;
  return relation;
}

Result<Relation*> CompileLimit(const Operation& operation) {
  const Relation& input = *operation.inputs[0];
  Frame frame(operation.session, input);
  TUSK_ASSIGN(const Value amount, CompileAmount(frame, *operation.statement.expression, TypeKind::kLong));
  std::vector<const Relation*> inputs = {&input};
  std::vector<std::string> scalars;
  for (const auto& entry : frame.scalars) {
    inputs.push_back(entry.second);
    scalars.push_back(entry.second->name());
  }
  Relation& relation = operation.session.AddInOrder(operation.statement.at, inputs, text::Join(ColumnNames(input.schema)));
  relation.schema = input.schema;
  relation.reads_order = input.ordering >= Ordering::kKeys;
  if (relation.reads_order) relation.from += " " + OrderSql(input.order);
  // SQL takes NULL for no limit.
  const std::string count = "coalesce(" + amount.sql + ", " + FailureSql(operation.statement.at, "the limit is NULL") + ")";
  relation.from += " LIMIT " + (scalars.empty() ? amount.sql : "(SELECT " + count + " FROM " + text::Join(scalars) + ")");
  relation.blocks = relation.reduced = true;
  return &relation;
}

Relation& AddSorted(const Operation& operation, std::vector<SortColumn> order, const Row& row) {
  const Relation& input = *operation.inputs[0];
  Relation& relation = operation.session.Add(operation.statement.at, {&input});
  relation.schema = row.schema;
  relation.select = SelectList(ColumnsOf(row), ColumnNames(row.schema));
  relation.ordering = Ordering::kFixed;
  relation.passes_order = input.order.size() <= kMaxTieColumns || order.empty();
  if (relation.passes_order) order.insert(order.end(), input.order.begin(), input.order.end());
  AddOrder(relation, order, operation.session.names);
  return relation;
}

Result<Relation*> CompileSort(const Operation& operation) {
  Frame frame(operation.session, *operation.inputs[0]);
  TUSK_ASSIGN(std::vector<SortColumn> order, CompileOrder({frame, frame.row}, operation.statement.order));
  Relation& relation = AddSorted(operation, std::move(order), frame.row);
  relation.reduced = true;
  return &relation;
}

Result<Relation*> CompileRank(const Operation& operation) {
  const syntax::Statement& statement = operation.statement;
  const Relation& input = *operation.inputs[0];
  Frame frame(operation.session, input);
  TUSK_ASSIGN(std::vector<SortColumn> order, CompileOrder({frame, frame.row}, statement.order));
  const std::string function = order.empty() ? "row_number" : statement.dense ? "dense_rank" : "rank";
  const Value rank{Atom(TypeKind::kLong, "rank_" + statement.inputs[0].alias),
                   function + "() OVER (" + OrderSql(order.empty() ? input.order : order) + ")"};
  Row row = frame.row;
  if (row.schema.empty()) {
    row.fields[0].sql = "list_prepend(" + frame.writer.Untyped(rank) + ", r)";
  } else {
    row.schema.insert(row.schema.begin(), rank.type);
    row.fields.insert(row.fields.begin(), rank);
  }
  Relation& relation = AddSorted(operation, std::move(order), row);
  relation.reads_order = statement.order.empty();
  relation.hides_types |= frame.writer.hides_types;
  relation.blocks = true;
  relation.reduced = false;
  return &relation;
}

Result<Relation*> CompileDistinct(const Operation& operation) {
  const Relation& input = *operation.inputs[0];
  Frame frame(operation.session, input);
  Relation& rows = operation.session.Add(operation.statement.at, {&input});
  rows.select = "DISTINCT " + text::Join(ColumnNames(input.schema));
  rows.blocks = rows.reduced = true;
  Relation& relation = operation.session.Add(operation.statement.at, {&rows});
  relation.schema = input.schema;
  relation.select = text::Join(ColumnNames(input.schema));
  relation.ordering = Ordering::kKeys;
  std::vector<SortColumn> order;
  for (const Value& field : frame.row.fields) frame.writer.AddSortColumns(field, kShuffleOrder, order);
  AddOrder(relation, order, operation.session.names);
  return &relation;
}

// Finds a field of UNION ONSCHEMA, whose name may have more or fewer prefixes.
Result<std::optional<size_t>> FindUnionField(const Schema& schema, const std::string& name, const Position& at) {
  TUSK_ASSIGN(std::optional<size_t> index, FindField(schema, name, at));
  for (size_t i = 0; !index && i < schema.size(); ++i) {
    if (name.ends_with("::" + schema[i].name)) index = i;
  }
  return index;
}

Result<Field> UnionType(const Field& a, const Field& b, const Position& at) {
  const std::optional<Field> common = CommonType(a, b);
  if (common) return *common;
  return ErrorAt(at, "UNION cannot put " + SchemaText({a}) + " and " + SchemaText({b}) + " into one field; cast one of them");
}

Result<Schema> UnionSchemaByName(const Operation& operation) {
  Schema merged;
  for (size_t i = 0; i < operation.inputs.size(); ++i) {
    const Schema& schema = operation.inputs[i]->schema;
    const syntax::Input& input = operation.statement.inputs[i];
    if (schema.empty() || std::any_of(schema.begin(), schema.end(), [](const Field& field) { return field.name.empty(); })) {
      return ErrorAt(input.at, "UNION ONSCHEMA needs a name for each field of " + input.alias + "; give them with AS");
    }
    std::vector<bool> matched(schema.size());
    for (Field& field : merged) {
      TUSK_ASSIGN(const std::optional<size_t> index, FindUnionField(schema, field.name, input.at));
      if (!index) continue;
      matched[*index] = true;
      TUSK_ASSIGN(field, UnionType(field, schema[*index], input.at));
    }
    for (size_t k = 0; k < schema.size(); ++k) {
      if (!matched[k]) merged.push_back(schema[k]);
    }
  }
  TUSK_TRY(CheckUniqueNames(merged, operation.statement.at));
  return merged;
}

Result<Schema> UnionSchemaByPosition(const Operation& operation) {
  const std::vector<const Relation*>& inputs = operation.inputs;
  Schema merged = inputs[0]->schema;
  if (std::any_of(inputs.begin(), inputs.end(), [&](const Relation* input) { return input->schema.size() != merged.size(); }))
    return Schema();
  for (size_t i = 1; i < inputs.size(); ++i) {
    for (size_t k = 0; k < merged.size(); ++k) {
      TUSK_ASSIGN(merged[k], UnionType(merged[k], inputs[i]->schema[k], operation.statement.inputs[i].at));
    }
  }
  return merged;
}

Result<Relation*> CompileUnion(const Operation& operation) {
  const syntax::Statement& statement = operation.statement;
  TUSK_ASSIGN(const Schema schema, statement.on_schema ? UnionSchemaByName(operation) : UnionSchemaByPosition(operation));
  ValueWriter writer(operation.session.names);
  std::vector<std::string> selects;
  for (const Relation* input : operation.inputs) {
    const Row row = RowOfColumns(input->schema, ColumnNames(input->schema));
    std::vector<std::string> columns;
    if (schema.empty()) columns.push_back(writer.UntypedFields(row));
    for (size_t k = 0; k < schema.size(); ++k) {
      std::optional<size_t> index = k;
      if (statement.on_schema) {
        TUSK_ASSIGN(index, FindUnionField(input->schema, schema[k].name, statement.at));
      }
      TUSK_ASSIGN(const Value value, writer.Convert(index ? row.fields[*index] : NullOf(schema[k]), schema[k], statement.at));
      columns.push_back(value.sql);
    }
    selects.push_back("SELECT " + SelectList(columns, ColumnNames(schema)) + " FROM " + input->name());
  }
  Relation& relation = operation.session.Add(statement.at, operation.inputs);
  relation.schema = schema;
  relation.select = text::Join(ColumnNames(schema));
  relation.from = "(" + text::Join(selects, " UNION ALL ") + ")";
  relation.hides_types |= writer.hides_types;
  relation.reduced = false;
  return &relation;
}

}  // namespace

Result<Relation*> CompileRelation(const Operation& operation) {
  switch (operation.statement.kind) {
    case StatementKind::kLoad: return CompileLoad(operation);
    case StatementKind::kForeach: return CompileForeach(operation);
    case StatementKind::kGroup: return CompileGroup(operation);
    case StatementKind::kJoin:
    case StatementKind::kCross: return CompileJoin(operation);
    case StatementKind::kUnion: return CompileUnion(operation);
    case StatementKind::kDistinct: return CompileDistinct(operation);
    case StatementKind::kOrder: return CompileSort(operation);
    case StatementKind::kRank: return CompileRank(operation);
    case StatementKind::kLimit: return CompileLimit(operation);
    case StatementKind::kSample: return CompileSample(operation);
    case StatementKind::kStream: return CompileStream(operation);
    default: return CompileFilter(operation);
  }
}

Result<Relation*> CompileSplitBranch(const Operation& operation, const syntax::SplitBranch& branch) {
  Frame frame = Frame::OverGroups(operation.session, *operation.inputs[0]);
  std::vector<std::string> conditions;
  for (const syntax::SplitBranch& other : operation.statement.branches) {
    if (!other.condition || (branch.condition && &other != &branch)) continue;
    TUSK_ASSIGN(conditions.emplace_back(), CompileCondition({frame, frame.row}, *other.condition));
  }
  if (conditions.empty()) return ErrorAt(branch.at, "OTHERWISE needs a branch with IF before it");
  const std::string any = "(" + text::Join(conditions, " OR ") + ")";
  return KeepRows(std::move(frame), branch.at,
                  branch.condition ? any : "(" + any + (branch.all ? " IS NOT TRUE)" : " IS FALSE)"));
}

}  // namespace tusk::sql::pig
