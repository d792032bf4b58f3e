#include "sqlgateway/language/analyzer/calls.h"

#include <algorithm>
#include <utility>

#include "common/text/delimited.h"
#include "sqlgateway/language/analyzer/casts.h"
#include "sqlgateway/language/analyzer/expressions.h"
#include "sqlgateway/language/analyzer/guards.h"
#include "sqlgateway/language/analyzer/model_calls.h"
#include "sqlgateway/language/analyzer/ordering.h"
#include "sqlgateway/language/analyzer/repeated_aggregates.h"
#include "sqlgateway/language/analyzer/sql_functions.h"
#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::analyzer {
namespace {

using SignatureKind = functions::Signature::Kind;

std::string ShownCall(const Call& call) {
  std::vector<std::string> arguments;
  for (size_t i = 0; i < call.arguments.size(); ++i)
    arguments.push_back((call.argument_names[i].empty() ? "" : call.argument_names[i] + " => ") +
                        types::DisplayName(call.arguments[i].type));
  return (call.name.schema.empty() ? "" : std::string(call.name.schema) + ".") + std::string(call.name.name) + "(" +
         text::Join(arguments) + ")";
}

// The signatures named tusk_variadic_NAME take the variadic arguments of NAME as one array.
Status ChooseVariadicForm(Scope& scope, Call* call) {
  constexpr std::string_view kPrefix = "tusk_variadic_";
  constexpr std::string_view kForms[] = {"tusk_variadic_concat",
                                         "tusk_variadic_concat_ws",
                                         "tusk_variadic_format",
                                         "tusk_variadic_json_build_array",
                                         "tusk_variadic_json_build_object",
                                         "tusk_variadic_json_extract_path",
                                         "tusk_variadic_json_extract_path_text",
                                         "tusk_variadic_jsonb_build_array",
                                         "tusk_variadic_jsonb_build_object",
                                         "tusk_variadic_jsonb_extract_path",
                                         "tusk_variadic_jsonb_extract_path_text"};
  const Value& array = call->arguments.back();
  if (!array.is_unknown() && !array.type.is_array())
    return Fail(scope, sqlstate::kDatatypeMismatch, "VARIADIC argument must be an array", array.location);
  for (const std::string_view form : kForms) {
    if (!call->name.MayBeBuiltIn() || form.substr(kPrefix.size()) != call->name.name) continue;
    call->name.name = form;
    return OkStatus();
  }
  return Unsupported(scope, "VARIADIC is supported for " + std::string(call->name.name) + " only before ARRAY[...]",
                     call->syntax.location, "Write the arguments one by one.");
}

Status AddArguments(Scope& scope, Call* call) {
  const PgQuery__FuncCall& syntax = call->syntax;
  for (const Node* node : List(syntax.n_args, syntax.args)) {
    const bool is_named = Is(node, PG_QUERY__NODE__NODE_NAMED_ARG_EXPR);
    if (!is_named && !call->argument_names.empty() && !call->argument_names.back().empty())
      return Fail(scope, sqlstate::kSyntaxError, "positional argument cannot follow named argument", syntax.location);
    TUSK_ASSIGN(Value argument, AnalyzeValue(scope, is_named ? *node->named_arg_expr->arg : *node));
    call->arguments.push_back(std::move(argument));
    call->argument_names.emplace_back(is_named ? node->named_arg_expr->name : "");
  }
  if (!syntax.func_variadic) return OkStatus();
  if (call->arguments.back().form != Value::Form::kArray) return ChooseVariadicForm(scope, call);
  std::vector<Value> items = std::move(call->arguments.back().items);
  call->arguments.pop_back();
  std::ranges::move(items, std::back_inserter(call->arguments));
  return OkStatus();
}

Status CheckClauses(Scope& scope, const Call& call, SignatureKind kind) {
  const PgQuery__FuncCall& syntax = call.syntax;
  const std::string name(call.name.name);
  const auto wrong = [&](std::string message) {
    return Fail(scope, sqlstate::kWrongObjectType, std::move(message), syntax.location);
  };
  const bool has_aggregate_clause = syntax.agg_distinct || syntax.n_agg_order > 0 || syntax.agg_filter != nullptr;
  if ((kind == SignatureKind::kOrderedAggregate) != (syntax.agg_within_group != 0))
    return wrong(syntax.agg_within_group ? name + " is not an ordered-set aggregate, so it cannot have WITHIN GROUP"
                                         : "WITHIN GROUP is required for ordered-set aggregate " + name);
  switch (kind) {
    case SignatureKind::kOrderedAggregate:
      return syntax.over == nullptr
                 ? OkStatus()
                 : Unsupported(scope, "OVER is not supported for ordered-set aggregate " + name, syntax.location);
    case SignatureKind::kAggregate:
      return call.arguments.empty() && !syntax.agg_star
                 ? wrong(name + "(*) must be used to call a parameterless aggregate function")
                 : OkStatus();
    case SignatureKind::kWindow:
      if (syntax.over == nullptr) return wrong("window function " + name + " requires an OVER clause");
      return has_aggregate_clause
                 ? Unsupported(scope, "DISTINCT, ORDER BY and FILTER are not supported for the window function " + name,
                               syntax.location)
                 : OkStatus();
    default:
      if (syntax.over != nullptr)
        return wrong("OVER specified, but " + name + " is not a window function nor an aggregate function");
      return has_aggregate_clause || syntax.agg_star
                 ? wrong("*, DISTINCT, ORDER BY or FILTER specified, but " + name + " is not an aggregate function")
                 : OkStatus();
  }
}

// Whether a function of the user could not fit the arguments better.
bool NeedsNoCast(const Overload& overload, const Call& call) {
  const bool is_aggregate = overload.signature->kind == SignatureKind::kAggregate;
  for (size_t i = 0; i < call.arguments.size(); ++i) {
    const functions::Parameter& parameter = overload.signature->parameters[overload.parameters[i]];
    const types::Type& type = call.arguments[i].type;
    const bool fits = parameter.polymorphism != functions::Polymorphism::kNone ? is_aggregate
                      : call.arguments[i].is_unknown()                         ? parameter.type.Is(types::oid::kText)
                                                                               : types::IsSameType(type, parameter.type);
    if (!fits) return false;
  }
  return true;
}

// Counts are int8, and are often passed where a length is expected.
Result<std::vector<Overload>> OverloadsForNarrowedCounts(Scope& scope, std::span<const functions::Signature> signatures,
                                                         Call* call) {
  std::vector<CallArgument> narrowed = call->ArgumentTypes();
  for (CallArgument& argument : narrowed) {
    if (argument.type.Is(types::oid::kInt8)) argument.type = {types::oid::kInt4};
  }
  std::vector<Overload> overloads = ResolveOverload(signatures, narrowed);
  if (overloads.size() != 1) return std::vector<Overload>();
  for (size_t i = 0; i < narrowed.size(); ++i) {
    if (!call->arguments[i].type.Is(types::oid::kInt8)) continue;
    const bool takes_int4 = overloads[0].signature->parameters[overloads[0].parameters[i]].type.Is(types::oid::kInt4);
    TUSK_ASSIGN(call->arguments[i], Coerce(scope, std::move(call->arguments[i]),
                                           {takes_int4 ? types::oid::kInt4 : types::oid::kInt8}, CastContext::kAssignment));
  }
  return overloads;
}

Result<CallResult> UndeclaredCall(Scope& scope, const Call& call) {
  const int location = call.syntax.location;
  const std::optional<types::Type> type = call.name.MayBeBuiltIn() ? BuiltInTypeNamed(call.name.name) : std::nullopt;
  if (type && call.arguments.size() == 1 && CanCoerce(call.arguments[0].type, *type, CastContext::kExplicit)) {
    TUSK_ASSIGN(Value value, Coerce(scope, call.arguments[0], *type, CastContext::kExplicit));
    return CallResult{std::move(value)};
  }
  // The engine counts the true values.
  const bool sums_booleans =
      call.name.name == "sum" && call.arguments.size() == 1 && call.arguments[0].type.Is(types::oid::kBool);
  if (sums_booleans && !scope.analysis.has_loose_types)
    return Fail(scope, sqlstate::kUndefinedFunction, "function sum(boolean) does not exist", location, kLooseTypesHint);
  Result<Value> value = CallEngine(scope, call);
  if (value.ok()) return CallResult{std::move(*value)};
  const SqlError error = FromStatus(value.status());
  const bool is_declared = !functions::BuiltIns().Find(call.name.name).empty();
  if (error.code != sqlstate::kUndefinedFunction && !is_declared) return value.status();
  return Fail(scope, sqlstate::kUndefinedFunction, "function " + ShownCall(call) + " does not exist", location,
              (error.hint.starts_with("Perhaps") || error.hint.starts_with("Did you mean")) && !is_declared
                  ? error.hint
                  : "No function matches the given name and argument types. You might need to add explicit type casts.");
}

// The engine computes an aggregate's arguments also for the rows that its FILTER drops, where they may fail.
void GuardByFilter(const std::string& filter, Value* value) {
  const bool is_column = value->sql.find('(') == std::string::npos;
  if (value->form != Value::Form::kComputed || value->is_constant || is_column || IsVolatile({filter})) return;
  *value = Renamed(*value, "(CASE WHEN " + filter + " THEN " + value->sql + " END)");
}

// The engine joins a subquery to all rows. FILTER is analyzed after the arguments, as in PostgreSQL, so this is a second pass.
Status GuardSubqueriesByFilter(Scope& scope, const std::string& filter, Call* call, std::vector<SortKey>* keys) {
  const PgQuery__FuncCall& syntax = call->syntax;
  Guard guard(scope);
  guard.SkipIf(filter + " IS NOT TRUE");
  if (!syntax.agg_within_group && std::ranges::any_of(call->arguments, HasSubquery)) {
    Call guarded{syntax, dialect::SystemNameOf(List(syntax.n_funcname, syntax.funcname))};
    TUSK_TRY(AddArguments(scope, &guarded));
    call->arguments = std::move(guarded.arguments);
  }
  if (std::ranges::any_of(*keys, HasSubquery, &SortKey::value)) {
    TUSK_ASSIGN(*keys, AnalyzeSortKeys(scope, List(syntax.n_agg_order, syntax.agg_order)));
  }
  return OkStatus();
}

Status CheckDistinctOrder(Scope& scope, const Call& call, const std::vector<SortKey>& keys) {
  for (const SortKey& key : keys) {
    if (std::ranges::any_of(call.arguments, [&](const Value& argument) { return argument.sql == key.value.sql; })) continue;
    return Fail(scope, "42P10", "in an aggregate with DISTINCT, ORDER BY expressions must appear in argument list",
                key.value.location);
  }
  return OkStatus();
}

// Writes sum(c + 1) of a smallint column as sum(c) + 1 * count(c), so that several such sums share their work. Neither can overflow.
Result<std::optional<Value>> SumOfShiftedColumn(Scope& scope, const Call& call) {
  constexpr int kMaxShift = 1'000'000;
  const PgQuery__FuncCall& syntax = call.syntax;
  const bool is_plain =
      !call.clauses.distinct && call.clauses.tail.empty() && call.clauses.order.empty() && !syntax.func_variadic;
  if (call.name.name != "sum" || !call.name.MayBeBuiltIn() || !is_plain || syntax.n_args != 1 ||
      !Is(syntax.args[0], PG_QUERY__NODE__NODE_A_EXPR))
    return std::optional<Value>();
  const PgQuery__AExpr& sum = *syntax.args[0]->a_expr;
  if (sum.kind != PG_QUERY__A__EXPR__KIND__AEXPR_OP || sum.n_name != 1 || std::string_view(sum.name[0]->string->sval) != "+" ||
      !Is(sum.lexpr, PG_QUERY__NODE__NODE_COLUMN_REF) || !Is(sum.rexpr, PG_QUERY__NODE__NODE_A_CONST) ||
      sum.rexpr->a_const->val_case != PG_QUERY__A__CONST__VAL_IVAL)
    return std::optional<Value>();
  const int shift = sum.rexpr->a_const->ival->ival;
  TUSK_ASSIGN(const Value column, AnalyzeValue(scope, *sum.lexpr));
  if (!column.type.Is(types::oid::kInt2) || column.sql.find('(') != std::string::npos || shift < -kMaxShift || shift > kMaxShift)
    return std::optional<Value>();
  return std::optional(
      Computed("sum(" + column.sql + ") + CAST(" + std::to_string(shift) + " AS BIGINT) * count(" + column.sql + ")",
               {types::oid::kInt8}));
}

// An aggregate or a window function also reads the rows that take other branches of the CASE around it.
Result<Value> AnalyzeCallOverAllRows(Scope& scope, const PgQuery__FuncCall& syntax) {
  std::vector<std::string> conditions = std::exchange(scope.skip_conditions, {});
  Result<Value> value = AnalyzeCall(scope, syntax);
  scope.skip_conditions = std::move(conditions);
  return value;
}

size_t ReferencesOutside(const Scope& scope) {
  size_t count = 0;
  // The arguments of a function are no columns of an outer query.
  for (const Scope* level = scope.parent; level != nullptr && level->arguments == nullptr; level = level->parent)
    count += level->references;
  return count;
}

}  // namespace

std::vector<CallArgument> Call::ArgumentTypes() const {
  std::vector<CallArgument> result;
  for (size_t i = 0; i < arguments.size(); ++i) result.push_back({arguments[i].type, argument_names[i]});
  return result;
}

Result<Call> PrepareCall(Scope& scope, const PgQuery__FuncCall& syntax) {
  Call call{syntax, dialect::SystemNameOf(List(syntax.n_funcname, syntax.funcname))};
  TUSK_TRY(AddArguments(scope, &call));
  call.clauses.distinct = syntax.agg_distinct != 0;
  TUSK_ASSIGN(std::vector<SortKey> keys, AnalyzeSortKeys(scope, List(syntax.n_agg_order, syntax.agg_order)));
  if (syntax.agg_distinct && !scope.analysis.has_loose_types) TUSK_TRY(CheckDistinctOrder(scope, call, keys));
  if (syntax.agg_filter != nullptr) {
    TUSK_ASSIGN(const std::string filter, AnalyzeFilter(scope, syntax.agg_filter, "FILTER"));
    call.clauses.tail = " FILTER (WHERE " + filter + ")";
    TUSK_TRY(GuardSubqueriesByFilter(scope, filter, &call, &keys));
    for (size_t i = 0; !syntax.agg_within_group && i < call.arguments.size(); ++i) GuardByFilter(filter, &call.arguments[i]);
    for (SortKey& key : keys) GuardByFilter(filter, &key.value);
  }
  call.clauses.order = OrderByText(keys);
  call.clauses.descending = !keys.empty() && keys[0].is_descending;
  for (size_t i = 0; syntax.agg_within_group && i < keys.size(); ++i) call.arguments.push_back(keys[i].value);
  call.argument_names.resize(call.arguments.size());
  if (syntax.over != nullptr) {
    TUSK_ASSIGN(const std::string window, AnalyzeWindow(scope, *syntax.over));
    call.clauses.tail += " OVER (" + window + ")";
  }
  return call;
}

Result<CallResult> ResolveCall(Scope& scope, Call call) {
  const int location = call.syntax.location;
  const bool may_be_built_in = call.name.MayBeBuiltIn() || call.name.schema == "information_schema";
  TUSK_ASSIGN(std::optional<Value> special, may_be_built_in ? CallSpecial(scope, call) : std::optional<Value>());
  if (special) return CallResult{std::move(*special)};
  const auto signatures = may_be_built_in ? functions::BuiltIns().Find(call.name.name) : std::span<const functions::Signature>();
  std::vector<Overload> overloads = ResolveOverload(signatures, call.ArgumentTypes());
  if (call.name.schema != "pg_catalog" && (overloads.size() != 1 || !NeedsNoCast(overloads[0], call))) {
    TUSK_ASSIGN(std::optional<CallResult> own, CallSqlFunction(scope, call, signatures));
    if (own) {
      TUSK_TRY(CheckClauses(scope, call, SignatureKind::kFunction));
      return std::move(*own);
    }
  }
  if (overloads.empty()) {
    TUSK_ASSIGN(overloads, OverloadsForNarrowedCounts(scope, signatures, &call));
  }
  if (overloads.empty()) return UndeclaredCall(scope, call);
  if (overloads.size() > 1) {
    return Fail(scope, sqlstate::kAmbiguousFunction, "function " + ShownCall(call) + " is not unique", location,
                "Could not choose a best candidate function. You might need to add explicit type casts.");
  }
  const functions::Signature& signature = *overloads[0].signature;
  TUSK_TRY(CheckClauses(scope, call, signature.kind));
  TUSK_ASSIGN(Value value,
              ApplyOverload(scope, overloads[0], call.name.name, std::move(call.arguments), call.clauses, location, call.record));
  return CallResult{std::move(value), signature.kind == SignatureKind::kSet,
                    signature.columns.size() == 1 ? signature.columns[0].name : ""};
}

bool IsAggregateCall(const PgQuery__FuncCall& syntax) {
  const auto signatures = functions::BuiltIns().Find(dialect::SystemNameOf(List(syntax.n_funcname, syntax.funcname)).name);
  return !signatures.empty() && syntax.over == nullptr &&
         (signatures[0].kind == SignatureKind::kAggregate || signatures[0].kind == SignatureKind::kOrderedAggregate);
}

Result<Value> AnalyzeCall(Scope& scope, const PgQuery__FuncCall& syntax) {
  const bool is_aggregate = IsAggregateCall(syntax);
  if ((syntax.over != nullptr || is_aggregate) && !scope.skip_conditions.empty()) return AnalyzeCallOverAllRows(scope, syntax);
  const auto signatures = functions::BuiltIns().Find(dialect::SystemNameOf(List(syntax.n_funcname, syntax.funcname)).name);
  if (!signatures.empty() && signatures[0].kind == SignatureKind::kSet) return AnalyzeSetCall(scope, syntax);
  TUSK_ASSIGN(std::optional<Value> feature, AnalyzeFeatureFunction(scope, syntax));
  if (feature) return std::move(*feature);
  const size_t first_use = scope.uses ? scope.uses->columns.size() : 0;
  const size_t own_references = scope.references, outer_references = ReferencesOutside(scope);
  // The arguments of an aggregate are evaluated for single rows.
  const bool sees_groups = std::exchange(scope.sees_groups, scope.sees_groups && !is_aggregate);
  TUSK_ASSIGN(Call call, PrepareCall(scope, syntax));
  scope.sees_groups |= sees_groups || is_aggregate;
  if (is_aggregate) SeparateIfRepeated(scope.analysis, &call);
  TUSK_ASSIGN(std::optional<Value> shifted_sum, SumOfShiftedColumn(scope, call));
  if (syntax.agg_within_group && !signatures.empty() && signatures[0].kind == SignatureKind::kWindow)
    return Unsupported(scope, "the hypothetical-set aggregate " + std::string(call.name.name) + " is not supported",
                       syntax.location, "Use count(*) with FILTER, or the window function.");
  // An aggregate that names only columns of an outer query belongs to that query. The engine does not see those in subqueries.
  const bool is_outer = scope.references == own_references && ReferencesOutside(scope) > outer_references;
  if (is_aggregate && is_outer && (std::ranges::any_of(call.arguments, HasSubquery) || HasSubquery({call.clauses.tail})))
    return Unsupported(scope, "an aggregate of an outer query cannot contain a subquery", syntax.location,
                       "Compute the aggregate in the outer query.");
  scope.has_aggregate |= is_aggregate && !is_outer;
  // A function's inliner must know of an aggregate that the engine could give to the caller's query.
  const bool is_plain_count = syntax.agg_star && syntax.agg_filter == nullptr;
  const bool stays_here =
      !scope.ranges.empty() && scope.arguments == nullptr && (is_plain_count || scope.references > own_references);
  for (Scope* level = &scope; level != nullptr; level = level->VisibleParent())
    level->has_aggregate |= is_aggregate && !stays_here && level->arguments != nullptr;
  // A function that has no signature may be an aggregate of the engine.
  if (scope.uses && (is_aggregate || (signatures.empty() && syntax.over == nullptr))) {
    for (size_t i = first_use; i < scope.uses->columns.size(); ++i) scope.uses->columns[i].clear();
  }
  if (shifted_sum) return std::move(*shifted_sum);
  TUSK_ASSIGN(CallResult result, ResolveCall(scope, std::move(call)));
  if (result.is_set) return ElementOfSet(scope, result.value, syntax.location);
  return std::move(result.value);
}

Result<Value> CallBuiltIn(Scope& scope, std::string_view name, std::vector<Value> arguments, int location) {
  std::vector<CallArgument> argument_types;
  for (const Value& argument : arguments) argument_types.push_back({argument.type});
  const std::vector<Overload> overloads = ResolveOverload(functions::BuiltIns().Find(name), argument_types);
  if (overloads.size() != 1)
    return Fail(scope, sqlstate::kUndefinedFunction, "function " + std::string(name) + " does not exist for these arguments",
                location);
  return ApplyOverload(scope, overloads[0], name, std::move(arguments), {}, location);
}

}  // namespace tusk::sql::analyzer
