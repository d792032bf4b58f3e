#include "sqlgateway/language/analyzer/sql_functions.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/language/analyzer/casts.h"
#include "sqlgateway/language/analyzer/expressions.h"
#include "sqlgateway/language/analyzer/guards.h"
#include "sqlgateway/language/analyzer/queries.h"
#include "sqlgateway/language/analyzer/view_catalog.h"
#include "sqlgateway/language/dialect/parse.h"
#include "sqlgateway/language/dialect/scanner.h"

namespace tusk::sql::analyzer {
namespace {

using AnalyzeStored = std::function<Result<Value>(Scope& inner, const Node& query)>;

// Calls `analyze` with the parsed query, in a scope that has only the arguments. `name` may qualify them.
Result<Value> WithStoredQuery(Scope& scope, const std::string& text, const std::string& name,
                              const std::vector<Column>& arguments, const AnalyzeStored& analyze) {
  constexpr int kMaxFunctionDepth = 16;
  Analysis& analysis = scope.analysis;
  if (analysis.function_depth == kMaxFunctionDepth)
    return Unsupported(scope, "functions that call themselves, or are nested more than 16 deep, are not supported", -1,
                       "Use WITH RECURSIVE.");
  TUSK_ASSIGN(const std::vector<dialect::Statement> parsed, dialect::Parse(text, {}));
  if (parsed.size() != 1 || !Is(parsed[0].syntax, PG_QUERY__NODE__NODE_SELECT_STMT))
    return Unsupported(scope, "the body of a function must be one query");
  Scope inner = scope.Nested();
  inner.arguments = &arguments;
  inner.sees_groups = scope.sees_groups;
  inner.ranges.push_back({name, arguments});
  const dialect::Source* const source = std::exchange(analysis.source, nullptr);
  ++analysis.function_depth;
  auto* const of_view = dynamic_cast<ViewCatalog*>(&analysis.catalog);
  if (of_view != nullptr) of_view->EnterStoredText();
  Result<Value> result = analyze(inner, *parsed[0].syntax);
  if (of_view != nullptr) of_view->LeaveStoredText();
  --analysis.function_depth;
  analysis.source = source;
  return result;
}

functions::Signature SignatureOf(const SqlFunction& function) {
  functions::Signature signature;
  for (const FunctionArgument& argument : function.arguments)
    signature.parameters.push_back(
        {argument.name, functions::Polymorphism::kNone, types::BaseOf(argument.type), argument.default_text});
  return signature;
}

// pg_catalog comes first in the search path.
bool IsHiddenByBuiltIn(const SqlFunction& function, std::span<const functions::Signature> built_ins) {
  const auto is_same = [](const functions::Parameter& parameter, const FunctionArgument& argument) {
    return parameter.polymorphism == functions::Polymorphism::kNone && types::IsSameType(parameter.type, argument.type);
  };
  return std::ranges::any_of(built_ins, [&](const functions::Signature& built_in) {
    return std::ranges::equal(built_in.parameters, function.arguments, is_same);
  });
}

Result<std::vector<Value>> ArgumentsFor(Scope& scope, const SqlFunction& function, const Overload& overload, const Call& call) {
  std::vector<Value> arguments;
  for (size_t i = 0; i < function.arguments.size(); ++i) {
    const FunctionArgument& declared = function.arguments[i];
    const auto given = static_cast<size_t>(std::ranges::find(overload.parameters, i) - overload.parameters.begin());
    TUSK_ASSIGN(Value value, given < call.arguments.size() ? call.arguments[given]
                                                           : AnalyzeStoredExpression(scope, declared.default_text, {}));
    types::Type type = declared.type;
    if (!type.user) type.modifier = -1;
    TUSK_ASSIGN(value, Coerce(scope, std::move(value), type, CastContext::kAssignment));
    arguments.push_back(std::move(value));
  }
  return arguments;
}

// Makes one value of the function's result type out of the query's columns.
Result<Value> ResultOfRow(Scope& scope, const SqlFunction& function, const std::vector<Column>& columns) {
  std::vector<Value> fields;
  for (const Column& column : columns) fields.push_back(column.value);
  const bool is_row = HasFields(function.result) && !(fields.size() == 1 && HasFields(fields[0].type));
  const auto mismatch = [&] {
    return Fail(scope, "42P13", "return type mismatch in function declared to return " + types::DisplayName(function.result));
  };
  if (fields.empty() || (!is_row && fields.size() != 1)) return mismatch();
  Value row = is_row ? RowOf(std::move(fields)) : std::move(fields[0]);
  if (!CanCoerce(row.type, function.result, CastContext::kAssignment)) return mismatch();
  types::Type type = function.result;
  if (!type.user) type.modifier = -1;
  return Coerce(scope, std::move(row), type, CastContext::kAssignment);
}

// Returns what the body of a function has added to the text, apart from its arguments.
std::string WithoutArguments(std::string sql, const std::vector<Column>& arguments) {
  for (const Column& argument : arguments) {
    const std::string& text = argument.value.sql;
    if (text.find('(') == std::string::npos) continue;
    for (size_t at = sql.find(text); at != std::string::npos; at = sql.find(text, at)) sql.erase(at, text.size());
  }
  return sql;
}

// Whether the value would be computed over other rows if it were moved into a subquery.
bool BelongsToItsQuery(const Scope& scope, const Value& value) {
  if (value.is_constant || HasSubquery(value)) return false;
  const auto has = [&value](const char* word) { return value.sql.find(word) != std::string::npos; };
  return has(" OVER ") || has("unnest(") || has("count(*)") || (scope.has_aggregate && !has("\"") && !has("$"));
}

Result<Value> InlinedBody(Scope& scope, const SqlFunction& function, const Node& body) {
  TUSK_ASSIGN(Select query, AnalyzeQuery(scope, body, UnknownTypes::kKeep));
  // Without FROM, a subquery is needed only for what makes or combines rows.
  const auto needs_query = [&scope](const Column& column) {
    const std::string own = WithoutArguments(column.value.sql, *scope.arguments);
    return scope.has_aggregate || own.find("unnest(") != std::string::npos || own.find(" OVER ") != std::string::npos;
  };
  if (!function.returns_set && query.head == "SELECT " && query.tail.empty() && std::ranges::none_of(query.targets, needs_query))
    return ResultOfRow(scope, function, query.targets);
  TUSK_TRY(ResolveUnknownTargets(scope, &query));
  const Select rows = Wrapped(scope, std::move(query));
  TUSK_ASSIGN(const Value row, ResultOfRow(scope, function, rows.targets));
  return Renamed(
      row, function.returns_set ? "ARRAY(SELECT " + row.sql + rows.tail + ")" : "(SELECT " + row.sql + rows.tail + " LIMIT 1)");
}

Result<Value> Inlined(Scope& scope, const SqlFunction& function, const std::vector<Value>& values) {
  std::vector<Column> arguments;
  std::vector<std::string> null_tests;
  for (size_t i = 0; i < values.size(); ++i) {
    arguments.push_back({function.arguments[i].name, values[i]});
    null_tests.push_back(values[i].sql + " IS NOT NULL");
  }
  bool has_aggregate = false;
  const AnalyzeStored analyze = [&](Scope& inner, const Node& body) {
    std::string outer = scope.analysis.volatile_function;
    if (function.is_volatile) scope.analysis.volatile_function = function.name;
    Result<Value> value = InlinedBody(inner, function, body);
    scope.analysis.volatile_function = std::move(outer);
    has_aggregate = inner.has_aggregate;
    return value;
  };
  TUSK_ASSIGN(Value result, WithStoredQuery(scope, function.body, function.name, arguments, analyze));
  if (HasSubquery({WithoutArguments(result.sql, arguments)}) &&
      std::ranges::any_of(values, [&scope](const Value& value) { return BelongsToItsQuery(scope, value); })) {
    return Unsupported(
        scope, "function " + function.name + " runs a query, so this aggregate, window function or set cannot be its argument",
        -1, "Compute the argument in a subquery in FROM.");
  }
  if (has_aggregate && !std::ranges::all_of(values, &Value::is_constant)) {
    // The engine would give an aggregate that names only the caller's columns to the caller's query.
    for (Column& argument : arguments) {
      if (!argument.value.is_constant && argument.value.form != Value::Form::kParameter)
        argument.value = Renamed(argument.value, "(SELECT " + argument.value.sql + ")");
    }
    TUSK_ASSIGN(result, WithStoredQuery(scope, function.body, function.name, arguments, analyze));
  }
  if (!function.strict || values.empty()) return result;
  return Renamed(result, "(CASE WHEN " + text::Join(null_tests, " AND ") + " THEN " + result.sql + " END)");
}

bool HasVolatileSubquery(const Value& value) {
  if (!IsVolatile(value)) return false;
  dialect::Scanner scanner(value.sql);
  // The depth is that of the parentheses within the outermost subquery.
  size_t depth = 0, begin = 0;
  for (dialect::Token token = scanner.Next(); token.kind != dialect::Token::Kind::kEnd; token = scanner.Next()) {
    if (depth == 0) {
      begin = token.begin;
      depth = scanner.Is(token, "select") ? 1 : 0;
      continue;
    }
    if (scanner.TextOf(token) == "(") ++depth;
    if (scanner.TextOf(token) == ")") --depth;
    if (depth == 0 && IsVolatile({value.sql.substr(begin, token.end - begin)})) return true;
  }
  return false;
}

// The engine runs a volatile subquery for each row only if it names a column of that row.
Result<Value> ForEachRow(Scope& scope, const SqlFunction& function, const Call& call, Value body) {
  if (!HasVolatileSubquery(body)) return body;
  if (!function.returns_set) TUSK_TRY(NoteVolatileQuery(scope, call.syntax.location));
  const bool is_stored_expression = scope.arguments != nullptr;
  if (!is_stored_expression && !scope.sees_groups) {
    for (const Range& range : scope.ranges) {
      if (range.columns.empty()) continue;
      const Sql column = RawSql(range.columns[0].value.sql);
      if (scope.uses) scope.uses->columns.push_back(range.columns[0].value.sql);
      return Renamed(body, FormatSql("(SELECT {} WHERE {} IS NULL OR {} IS NOT NULL)", RawSql(body.sql), column, column));
    }
  }
  const auto is_used_column = [&body](const Value& argument) {
    return argument.sql.starts_with('"') && body.sql.find(argument.sql) != std::string::npos;
  };
  if ((!is_stored_expression && scope.ranges.empty()) || std::ranges::any_of(call.arguments, is_used_column)) return body;
  return Unsupported(
      scope,
      "function " + function.name + " runs a volatile query, so it cannot be in a table's definition or be called for groups",
      call.syntax.location, "Call it in the select list of a query without aggregates.");
}

}  // namespace

Result<Value> AnalyzeStoredExpression(Scope& scope, const std::string& text, const std::vector<Column>& arguments) {
  return WithStoredQuery(scope, "SELECT (" + text + "\n)", "", arguments, [](Scope& inner, const Node& query) -> Result<Value> {
    const PgQuery__SelectStmt& select = *query.select_stmt;
    if (select.n_target_list != 1 || select.n_from_clause > 0)
      return Fail(inner, sqlstate::kSyntaxError, "a stored expression is not one expression");
    return AnalyzeValue(inner, *select.target_list[0]->res_target->val);
  });
}

Result<std::optional<CallResult>> CallSqlFunction(Scope& scope, const Call& call,
                                                  std::span<const functions::Signature> built_ins) {
  TUSK_ASSIGN(std::vector<SqlFunction> found,
              scope.analysis.catalog.FindFunctions({std::string(call.name.schema), std::string(call.name.name)}));
  std::erase_if(found, [&](const SqlFunction& function) { return IsHiddenByBuiltIn(function, built_ins); });
  if (found.empty()) return std::optional<CallResult>();
  std::vector<functions::Signature> signatures;
  for (const SqlFunction& function : found) signatures.push_back(SignatureOf(function));
  signatures.insert(signatures.end(), built_ins.begin(), built_ins.end());
  const std::vector<Overload> overloads = ResolveOverload(signatures, call.ArgumentTypes());
  if (overloads.empty() || overloads[0].signature >= signatures.data() + found.size()) return std::optional<CallResult>();
  const Overload& overload = overloads[0];
  if (overloads.size() > 1) {
    return Fail(scope, sqlstate::kAmbiguousFunction, "function " + found[0].name + " is not unique for these arguments",
                call.syntax.location, "You might need to add explicit type casts.");
  }
  const SqlFunction& function = found[static_cast<size_t>(overload.signature - signatures.data())];
  TUSK_ASSIGN(std::vector<Value> arguments, ArgumentsFor(scope, function, overload, call));
  const bool has_volatile_argument = std::ranges::any_of(arguments, IsVolatile);
  const auto inline_body = [&](std::vector<Value>& values) -> Result<Value> {
    TUSK_ASSIGN(Value body, Inlined(scope, function, values));
    if (!has_volatile_argument || !HasSubquery(body)) return body;
    return Unsupported(scope, "function " + function.name + " runs a query, so its arguments cannot be volatile",
                       call.syntax.location, "Compute the argument in a subquery in FROM.");
  };
  TUSK_ASSIGN(Value value, has_volatile_argument ? Let(arguments, inline_body) : inline_body(arguments));
  TUSK_ASSIGN(value, ForEachRow(scope, function, call, std::move(value)));
  if (HasSubquery(value) && std::ranges::none_of(arguments, HasSubquery)) value = Guarded(scope, std::move(value));
  CallResult result{Renamed(value, value.sql), function.returns_set};
  // A function with one OUT parameter returns its type, not a record.
  if (function.result.fields.size() == 1) {
    result.column = function.result.fields[0].name;
    const Value field = FieldOf({function.returns_set ? "k_row" : value.sql, value.type}, 0);
    result.value =
        Renamed(field, function.returns_set ? "list_transform(" + value.sql + ", lambda k_row: " + field.sql + ")" : field.sql);
  }
  return std::optional(std::move(result));
}

}  // namespace tusk::sql::analyzer
