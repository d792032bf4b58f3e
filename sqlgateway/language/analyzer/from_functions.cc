// Functions in FROM.
#include <algorithm>
#include <array>
#include <utility>

#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/language/analyzer/calls.h"
#include "sqlgateway/language/analyzer/casts.h"
#include "sqlgateway/language/analyzer/expressions.h"
#include "sqlgateway/language/analyzer/from_items.h"
#include "sqlgateway/language/analyzer/queries.h"
#include "sqlgateway/language/dialect/system_names.h"
#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::analyzer {
namespace {

// One function of ROWS FROM, or one argument of unnest.
struct FunctionRows {
  CallResult result{};
  std::string name{};
  // The column definition list, if there is one.
  std::vector<types::Field> defined{};
};

bool IsEngineTableFunction(const dialect::SystemName& name) {
  constexpr auto kPrefixes = std::to_array<std::string_view>({"read_", "duckdb_", "pragma_", "parquet_", "tusk_"});
  constexpr auto kNames = std::to_array<std::string_view>(
      {"range", "glob", "repeat_row", "sniff_csv", "query", "query_table", "json_tree", "summary"});
  if (!functions::BuiltIns().Find(name.name).empty()) return false;
  if (!dialect::SystemFunction(name.schema, name.name).empty()) return !dialect::IsScalarSystemFunction(name.schema, name.name);
  const auto is_prefix = [&](std::string_view prefix) { return name.name.starts_with(prefix); };
  return name.MayBeBuiltIn() && (std::ranges::any_of(kPrefixes, is_prefix) || std::ranges::count(kNames, name.name) > 0);
}

// The engine takes both `header => true` and `header = true` for an option.
std::pair<std::string, const Node*> SplitOption(const Node& argument) {
  if (Is(&argument, PG_QUERY__NODE__NODE_NAMED_ARG_EXPR))
    return {FormatSql("{} := ", SqlName(argument.named_arg_expr->name)), argument.named_arg_expr->arg};
  const PgQuery__AExpr* const assignment = Is(&argument, PG_QUERY__NODE__NODE_A_EXPR) ? argument.a_expr : nullptr;
  if (assignment == nullptr || assignment->kind != PG_QUERY__A__EXPR__KIND__AEXPR_OP ||
      dialect::StringOf(assignment->name[0]) != "=" || !Is(assignment->lexpr, PG_QUERY__NODE__NODE_COLUMN_REF))
    return {"", &argument};
  return {FormatSql("{} := ", SqlName(dialect::StringOf(assignment->lexpr->column_ref->fields[0]))), assignment->rexpr};
}

Result<FromSource> EngineTableFunction(Scope& scope, const PgQuery__RangeFunction& range, const PgQuery__FuncCall& call,
                                       const std::string& alias) {
  const dialect::SystemName name = dialect::SystemNameOf(List(call.n_funcname, call.funcname));
  const std::string system = dialect::SystemFunction(name.schema, name.name);
  std::vector<std::string> arguments, stand_ins;
  for (const Node* node : List(call.n_args, call.args)) {
    const auto [option, expression] = SplitOption(*node);
    TUSK_ASSIGN(Value value, AnalyzeValue(scope, *expression));
    if (value.is_unknown() && value.form == Value::Form::kParameter && name.name == "range") {
      TUSK_ASSIGN(value, Coerce(scope, std::move(value), {types::oid::kInt8}));
    }
    TUSK_ASSIGN(value, EngineOperand(scope, std::move(value)));
    arguments.push_back(option + value.sql);
    stand_ins.push_back(option + (value.is_constant ? value.sql : "CAST(NULL AS " + types::EngineTypeOf(value.type) + ")"));
  }
  const auto print = [&](const std::vector<std::string>& texts) {
    return (system.empty() ? dialect::Identifier(name.name) : system) + "(" + text::Join(texts) +
           (range.ordinality ? ") WITH ORDINALITY" : ")");
  };
  TUSK_ASSIGN(const auto fields, scope.analysis.catalog.Describe("SELECT * FROM " + print(stand_ins), system.empty()));
  Relation relation{.kind = system.empty() ? Relation::Kind::kFiles : Relation::Kind::kSystem, .sql = print(arguments)};
  for (const types::Field& field : fields) {
    const bool is_oid = !system.empty() && field.type.engine_type == "UINTEGER";
    relation.columns.push_back({field.name, is_oid ? types::Type{types::oid::kOid, -1, field.type.dimensions} : field.type});
  }
  return SourceOfRelation(scope, relation, alias);
}

// The engine's table function makes the numbers one by one, where the signature's list would hold them all.
Result<std::optional<FromSource>> IntegerSeries(Scope& scope, const PgQuery__RangeFunction& range, const Call& call,
                                                const std::string& alias) {
  const std::vector<Overload> overloads = ResolveOverload(functions::BuiltIns().Find("generate_series"), call.ArgumentTypes());
  if (overloads.size() != 1 || !IsInteger(overloads[0].signature->result.type)) return std::optional<FromSource>();
  std::vector<Value> arguments = call.arguments;
  TUSK_TRY(CoerceArguments(scope, overloads[0], &arguments));
  if (arguments.size() == 3) arguments[2].sql = "tusk_series_step(" + arguments[2].sql + ")";
  const types::Type type = overloads[0].signature->result.type;
  std::vector<Column> columns{{alias, {"CAST(k_number AS " + types::EngineTypeOf(type) + ")", type}}};
  if (range.ordinality) columns.push_back({"ordinality", {"k_ordinality", {types::oid::kInt8}}});
  const std::string rows =
      "generate_series(" + Joined(arguments) +
      (range.ordinality ? ") WITH ORDINALITY AS k_series(k_number, k_ordinality)" : ") AS k_series(k_number)");
  const std::string engine_alias = NewEngineAlias(scope, alias);
  const std::string sql = "(SELECT " + PrintTargets(columns, EngineNamesOf(columns)) + " FROM " + rows + ") AS " + engine_alias;
  return std::optional(
      FromSource{{.alias = alias, .columns = ColumnsUnder(engine_alias, std::move(columns)), .is_scalar = !range.ordinality},
                 sql,
                 engine_alias});
}

Result<std::optional<types::Type>> RecordOfDefinitions(Scope& scope, Nodes definitions) {
  if (definitions.empty()) return std::optional<types::Type>();
  types::Type record{types::oid::kRecord};
  for (const Node* node : definitions) {
    TUSK_ASSIGN(types::Type type, TypeOfName(scope, *node->column_def->type_name));
    if (type.user)
      return Unsupported(scope, "a column definition list cannot have an enum or a domain", node->column_def->location,
                         "Cast the column in the select list.");
    record.fields.push_back({node->column_def->colname, std::move(type)});
  }
  return std::optional(std::move(record));
}

Status AddFunctionRows(Scope& scope, Call call, Nodes definitions, std::vector<FunctionRows>* all) {
  const std::string name(call.name.name);
  const int location = call.syntax.location;
  if (name == "unnest" && call.arguments.size() > 1) {
    for (const Value& array : call.arguments) TUSK_TRY(AddFunctionRows(scope, {call.syntax, call.name, {array}, {""}}, {}, all));
    return OkStatus();
  }
  TUSK_ASSIGN(const std::optional<types::Type> record, RecordOfDefinitions(scope, definitions));
  if (record) call.record = &*record;
  TUSK_ASSIGN(CallResult result, ResolveCall(scope, std::move(call)));
  const auto has_same_type = [](const types::Field& a, const types::Field& b) {
    return types::IsSameType(a.type, b.type) && (b.type.modifier < 0 || a.type.modifier == b.type.modifier);
  };
  if (record && result.value.type.Is(types::oid::kRecord) &&
      !std::ranges::equal(result.value.type.fields, record->fields, has_same_type))
    return Fail(scope, sqlstate::kDatatypeMismatch, "function return row and query-specified return row do not match", location);
  if (record && !result.value.type.Is(types::oid::kRecord))
    return Fail(scope, sqlstate::kSyntaxError, "a column definition list is only allowed for functions returning \"record\"",
                location);
  all->push_back({std::move(result), name, record ? record->fields : std::vector<types::Field>()});
  return OkStatus();
}

// The engine expands the lists of a select list side by side, and pads the shorter ones with NULL, as ROWS FROM does.
FromSource SourceOfFunctions(Scope& scope, const std::vector<FunctionRows>& all, bool has_ordinality, const std::string& alias) {
  std::vector<std::string> lists, lengths{"0"}, expanded;
  std::vector<Column> columns;
  for (const FunctionRows& rows : all) {
    const std::string list = "k_list" + std::to_string(lists.size()), element = "k_element" + std::to_string(lists.size());
    const std::string text = rows.result.is_set ? rows.result.value.sql : "[" + rows.result.value.sql + "]";
    lists.push_back(text + " AS " + list);
    lengths.push_back("len(" + list + ")");
    expanded.push_back("unnest(" + (has_ordinality ? list : text) + ") AS " + element);
    const Value value = Renamed(rows.result.value, element);
    if (value.type.Is(types::oid::kRecord)) {
      const std::vector<types::Field>& fields = rows.defined.empty() ? value.type.fields : rows.defined;
      for (size_t i = 0; i < fields.size(); ++i) columns.push_back({fields[i].name, FieldOf(value, i)});
    } else {
      columns.push_back({!rows.result.column.empty() ? rows.result.column : all.size() == 1 ? alias : rows.name, value});
    }
  }
  const bool is_scalar = all.size() == 1 && !has_ordinality && !all[0].result.value.type.Is(types::oid::kRecord);
  if (has_ordinality) {
    expanded.push_back("unnest(generate_series(1, greatest(" + text::Join(lengths) + "))) AS k_ordinality FROM (SELECT " +
                       text::Join(lists) + ")");
    columns.push_back({"ordinality", {"k_ordinality", {types::oid::kInt8}}});
  }
  const std::vector<std::string> names = EngineNamesOf(columns);
  const std::string engine_alias = NewEngineAlias(scope, alias);
  const std::string& only = all[0].result.value.sql;
  const std::string rows = is_scalar ? (all[0].result.is_set ? "unnest(" + only + ")" : only) + " AS " + names[0]
                                     : PrintTargets(columns, names) + " FROM (SELECT " + text::Join(expanded) + ")";
  return {{.alias = alias, .columns = ColumnsUnder(engine_alias, std::move(columns)), .is_scalar = is_scalar},
          "(SELECT " + rows + ") AS " + engine_alias,
          engine_alias};
}

}  // namespace

Result<FromSource> AnalyzeFunctionSource(Scope& scope, const PgQuery__RangeFunction& range) {
  const std::string alias =
      range.alias != nullptr ? range.alias->aliasname : dialect::ColumnNameOf(*range.functions[0]->list->items[0]);
  std::vector<FunctionRows> all;
  for (const Node* entry : List(range.n_functions, range.functions)) {
    const Node& function = *entry->list->items[0];
    if (!Is(&function, PG_QUERY__NODE__NODE_FUNC_CALL)) {
      TUSK_ASSIGN(Value value, AnalyzeValue(scope, function));
      all.push_back({{std::move(value)}, dialect::ColumnNameOf(function)});
      continue;
    }
    const PgQuery__FuncCall& syntax = *function.func_call;
    const Node* const own = entry->list->n_items > 1 ? entry->list->items[1] : nullptr;
    const Nodes definitions = Is(own, PG_QUERY__NODE__NODE_LIST) ? List(own->list->n_items, own->list->items)
                                                                 : List(range.n_coldeflist, range.coldeflist);
    const bool is_alone = range.n_functions == 1 && definitions.empty();
    if (is_alone && IsEngineTableFunction(dialect::SystemNameOf(List(syntax.n_funcname, syntax.funcname)))) {
      TUSK_ASSIGN(const auto own_functions,
                  scope.analysis.catalog.FindFunctions(dialect::NameOf(List(syntax.n_funcname, syntax.funcname))));
      if (own_functions.empty()) return EngineTableFunction(scope, range, syntax, alias);
    }
    TUSK_ASSIGN(Call call, PrepareCall(scope, syntax));
    if (is_alone && call.name.MayBeBuiltIn() && call.name.name == "generate_series") {
      TUSK_ASSIGN(std::optional<FromSource> series, IntegerSeries(scope, range, call, alias));
      if (series) return std::move(*series);
    }
    TUSK_TRY(AddFunctionRows(scope, std::move(call), definitions, &all));
  }
  return SourceOfFunctions(scope, all, range.ordinality != 0, alias);
}

}  // namespace tusk::sql::analyzer
