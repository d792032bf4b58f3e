// GROUP, COGROUP, JOIN and CROSS.

#include <algorithm>
#include <set>
#include <utility>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "sqlgateway/tools/pig/compiler/bags.h"
#include "sqlgateway/tools/pig/compiler/statements.h"

namespace tusk::sql::pig {
namespace {

// The inputs, each with its keys and fields under names of their own.
struct KeyedInputs {
  Schema key_types{};
  std::vector<Relation*> relations{};
  std::vector<std::vector<std::string>> keys{};
  std::vector<std::vector<std::string>> columns{};
};

Status CheckInputs(const syntax::Statement& statement, const std::set<std::string_view>& hints) {
  if (!statement.hint.empty() && !hints.contains(statement.hint)) {
    return ErrorAt(statement.at, "USING '" + statement.hint + "' is not a method of this operator");
  }
  std::set<std::string_view> aliases;
  for (const syntax::Input& input : statement.inputs) {
    if (!aliases.insert(input.alias).second) {
      return ErrorAt(input.at, "the alias " + input.alias +
                                   " is an input twice; give the second another name, as in copy = FOREACH " + input.alias +
                                   " GENERATE *");
    }
  }
  return OkStatus();
}

Status MergeKeyTypes(const std::vector<Value>& keys, const Position& at, Schema& types) {
  if (keys.size() != types.size()) return ErrorAt(at, "all inputs must have the same number of keys");
  for (size_t k = 0; k < keys.size(); ++k) {
    if (Contains(keys[k].type, [](TypeKind type) { return type == TypeKind::kBag || type == TypeKind::kMap; })) {
      return ErrorAt(at, "a key cannot be or contain a bag or a map");
    }
    const std::optional<Field> common = CommonType(types[k], keys[k].type);
    if (!common)
      return ErrorAt(at,
                     "the keys have the types " + TypeText(types[k]) + " and " + TypeText(keys[k].type) + "; cast one of them");
    types[k] = Named(*common, types[k].name);
  }
  return OkStatus();
}

// With `shared_keys`, the keys of all inputs have the same names.
Result<KeyedInputs> AddKeys(const Operation& operation, bool shared_keys) {
  SqlNames& names = operation.session.names;
  KeyedInputs keyed;
  std::vector<Frame> frames;
  std::vector<std::vector<Value>> keys;
  for (size_t i = 0; i < operation.inputs.size(); ++i) {
    const syntax::Input& input = operation.statement.inputs[i];
    Frame& frame = frames.emplace_back(operation.session, *operation.inputs[i]);
    TUSK_ASSIGN(keys.emplace_back(), CompileList({frame, frame.row}, input.keys));
    if (input.all) keys[i] = {{Atom(TypeKind::kChararray), "'all'"}};
    for (size_t k = 0; i == 0 && k < keys[0].size(); ++k) keyed.key_types.push_back(keys[0][k].type);
    TUSK_TRY(MergeKeyTypes(keys[i], input.at, keyed.key_types));
  }
  for (size_t i = 0; i < frames.size(); ++i) {
    const Position& at = operation.statement.inputs[i].at;
    std::vector<std::string> select;
    keyed.keys.emplace_back();
    for (size_t k = 0; k < keyed.key_types.size(); ++k) {
      TUSK_ASSIGN(const Value key, frames[i].writer.Convert(keys[i][k], keyed.key_types[k], at));
      keyed.keys[i].push_back(shared_keys && i > 0 ? keyed.keys[0][k] : names.Next("k"));
      select.push_back(key.sql + " AS " + keyed.keys[i][k]);
    }
    keyed.columns.emplace_back();
    for (const Value& field : frames[i].row.fields) {
      keyed.columns[i].push_back(names.Next("m"));
      select.push_back(field.sql + " AS " + keyed.columns[i].back());
    }
    keyed.relations.push_back(&frames[i].Select(at, text::Join(select)));
  }
  return keyed;
}

// Returns the columns by which the keys compare, of which a tuple has several.
std::vector<SortColumn> KeyOrder(ValueWriter& writer, const Schema& types, const std::vector<std::string>& keys) {
  std::vector<SortColumn> order;
  for (size_t k = 0; k < keys.size(); ++k) writer.AddSortColumns({types[k], keys[k]}, kShuffleOrder, order);
  return order;
}

// Returns the test for a key that is or contains NULL, which matches no key of another input.
std::string HasNullKey(ValueWriter& writer, const Schema& types, const std::vector<std::string>& keys) {
  std::vector<std::string> tests;
  for (const SortColumn& part : KeyOrder(writer, types, keys)) tests.push_back(part.sql + " IS NULL");
  for (size_t k = 0; k < keys.size(); ++k) {
    if (SameType(types[k], TupleOf({}))) tests.push_back("list_count(" + keys[k] + ") < len(" + keys[k] + ")");
  }
  return text::Join(tests, " OR ");
}

// Returns the rows of all inputs, with the number of their input in the column `side`.
const Relation& UniteMembers(const Operation& operation, const KeyedInputs& keyed, const std::string& side,
                             const std::string& apart) {
  ValueWriter writer(operation.session.names);
  Relation& members = operation.session.Add(operation.statement.at, {keyed.relations.begin(), keyed.relations.end()});
  std::vector<std::string> selects;
  for (size_t i = 0; i < keyed.relations.size(); ++i) {
    selects.push_back("SELECT " + text::Join(keyed.keys[i]) + ", " + text::Join(keyed.columns[i]) + ", " + std::to_string(i) +
                      " AS " + side + " FROM " + keyed.relations[i]->name());
  }
  members.select = "*, CASE WHEN " + HasNullKey(writer, keyed.key_types, keyed.keys[0]) + " THEN " + side + " END AS " + apart;
  members.from = "(" + text::Join(selects, " UNION ALL BY NAME ") + ")";
  return members;
}

Grouping GroupByKeys(ValueWriter& writer, const Schema& types, const std::vector<std::string>& keys) {
  Grouping grouping{.columns = keys, .order = KeyOrder(writer, types, keys)};
  for (size_t k = 0; k < keys.size(); ++k) {
    if (Contains(types[k], [](TypeKind type) { return type == TypeKind::kDatetime; })) {
      // Datetimes in different zones are equal if they are the same instant.
      for (const SortColumn& part : KeyOrder(writer, {types[k]}, {keys[k]})) grouping.group_by.push_back(part.sql);
      grouping.select.push_back("min(" + keys[k] + ") AS " + keys[k]);
    } else {
      grouping.group_by.push_back(keys[k]);
      grouping.select.push_back(keys[k]);
    }
  }
  return grouping;
}

Result<std::string> JoinWords(const Operation& operation) {
  const syntax::Statement& statement = operation.statement;
  if (statement.join == syntax::JoinKind::kInner) return std::string(" JOIN ");
  if (operation.inputs.size() != 2) return ErrorAt(statement.at, "an outer join takes only two inputs");
  for (size_t i = 0; i < 2; ++i) {
    const bool is_padded = statement.join != (i == 0 ? syntax::JoinKind::kLeft : syntax::JoinKind::kRight);
    if (is_padded && operation.inputs[i]->schema.empty()) {
      return ErrorAt(statement.inputs[i].at, "this outer join needs the schema of " + statement.inputs[i].alias +
                                                 " to fill in its fields with NULL; declare it with AS");
    }
  }
  return std::string(statement.join == syntax::JoinKind::kLeft    ? " LEFT JOIN "
                     : statement.join == syntax::JoinKind::kRight ? " RIGHT JOIN "
                                                                  : " FULL JOIN ");
}

Row JoinedRow(ValueWriter& writer, const Operation& operation, const KeyedInputs& keyed) {
  const std::vector<const Relation*>& inputs = operation.inputs;
  if (std::any_of(inputs.begin(), inputs.end(), [](const Relation* input) { return input->schema.empty(); })) {
    std::vector<std::string> lists;
    for (size_t i = 0; i < inputs.size(); ++i)
      lists.push_back(writer.UntypedFields(RowOfColumns(inputs[i]->schema, keyed.columns[i])));
    return RowOfColumns({}, {"list_concat(" + text::Join(lists) + ")"});
  }
  Schema schema;
  std::vector<std::string> columns;
  for (size_t i = 0; i < inputs.size(); ++i) {
    for (const Field& field : inputs[i]->schema) {
      schema.push_back(field.name.empty() ? field : Named(field, operation.statement.inputs[i].alias + "::" + field.name));
    }
    columns.insert(columns.end(), keyed.columns[i].begin(), keyed.columns[i].end());
  }
  return RowOfColumns(schema, columns);
}

}  // namespace

Result<Relation*> CompileGroup(const Operation& operation) {
  const syntax::Statement& statement = operation.statement;
  Session& session = operation.session;
  TUSK_TRY(CheckInputs(statement, {"collected", "merge", "regular"}));
  TUSK_ASSIGN(const KeyedInputs keyed, AddKeys(operation, true));
  const bool is_cogroup = statement.inputs.size() > 1;
  const std::string side = session.names.Next("side");
  const std::string apart = session.names.Next("null_side");
  auto frame = std::make_shared<Frame>(session, is_cogroup ? UniteMembers(operation, keyed, side, apart) : *keyed.relations[0]);

  Value key{Atom(TypeKind::kChararray), "'all'"};
  frame->grouping.emplace();
  if (!std::all_of(statement.inputs.begin(), statement.inputs.end(), [](const syntax::Input& input) { return input.all; })) {
    const Row keys = RowOfColumns(keyed.key_types, keyed.keys[0]);
    key = keys.fields.size() == 1 ? keys.fields[0] : TupleValue(keys.fields);
    Schema types = keyed.key_types;
    std::vector<std::string> columns = keyed.keys[0];
    if (is_cogroup) {
      types.push_back(Atom(TypeKind::kInt));
      columns.push_back(apart);
    }
    frame->grouping = GroupByKeys(frame->writer, types, columns);
  }
  key.type.name = "group";
  frame->row = {{key.type}, {key}};
  for (size_t i = 0; i < statement.inputs.size(); ++i) {
    const Value bag{Named(BagOf(operation.inputs[i]->schema), statement.inputs[i].alias), "", false,
                    GroupBag{keyed.columns[i], is_cogroup ? side + " = " + std::to_string(i) : ""}};
    if (statement.inputs[i].inner) frame->conditions.push_back(BagSize(*frame, bag) + " > 0");
    frame->row.schema.push_back(bag.type);
    frame->row.fields.push_back(bag);
  }
  Frame built = *frame;
  Relation& relation = built.SelectRow(statement.at, BuildBags(built, built.row));
  relation.groups = std::move(frame);
  return &relation;
}

Result<Relation*> CompileJoin(const Operation& operation) {
  const syntax::Statement& statement = operation.statement;
  TUSK_TRY(CheckInputs(statement, {"bloom", "default", "hash", "merge", "merge-sparse", "repl", "replicated", "skewed"}));
  TUSK_ASSIGN(const std::string words, JoinWords(operation));
  TUSK_ASSIGN(const KeyedInputs keyed, AddKeys(operation, false));
  Relation& joined = operation.session.Add(statement.at, {keyed.relations.begin(), keyed.relations.end()});
  ValueWriter writer(operation.session.names);
  const std::vector<SortColumn> first = KeyOrder(writer, keyed.key_types, keyed.keys[0]);
  std::vector<SortColumn> order = first;
  for (size_t i = 1; i < keyed.relations.size(); ++i) {
    const std::vector<SortColumn> other = KeyOrder(writer, keyed.key_types, keyed.keys[i]);
    std::vector<std::string> tests;
    for (size_t k = 0; k < first.size(); ++k) {
      tests.push_back(first[k].sql + " = " + other[k].sql);
      if (statement.join != syntax::JoinKind::kInner) order[k].sql = "coalesce(" + first[k].sql + ", " + other[k].sql + ")";
    }
    if (std::any_of(keyed.key_types.begin(), keyed.key_types.end(),
                    [](const Field& type) { return SameType(type, TupleOf({})); })) {
      tests.push_back("NOT (" + HasNullKey(writer, keyed.key_types, keyed.keys[i]) + ")");
    }
    const std::string name = keyed.relations[i]->name();
    joined.from += tests.empty() ? " CROSS JOIN " + name : words + name + " ON " + text::Join(tests, " AND ");
  }
  const Row row = JoinedRow(writer, operation, keyed);
  joined.schema = row.schema;
  joined.select = SelectList(ColumnsOf(row), ColumnNames(row.schema));
  joined.hides_types |= writer.hides_types;
  joined.blocks = true;
  if (!statement.hint.starts_with("repl") && !statement.hint.starts_with("merge")) joined.reduced = true;
  if (!order.empty()) joined.ordering = Ordering::kKeys;
  AddOrder(joined, order, operation.session.names);
  return &joined;
}

}  // namespace tusk::sql::pig
