// Finds the function that a call names, and chooses among its signatures.

#include <algorithm>
#include <utility>

#include "common/base/nearest.h"
#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "sqlgateway/tools/pig/compiler/bags.h"
#include "sqlgateway/tools/pig/compiler/collection_functions.h"
#include "sqlgateway/tools/pig/functions/builtins.h"

namespace tusk::sql::pig {
namespace {

constexpr std::string_view kBuiltinPackage = "org.apache.pig.builtin.";

TypeKind ParameterOf(const ScalarOverload& overload, size_t index) {
  return overload.parameters[std::min(index, overload.parameters.size() - 1)];
}

// Returns how far the arguments are from the parameters, or nothing if Pig would not cast them.
std::optional<int> CastDistance(const ScalarOverload& overload, const std::vector<Value>& arguments) {
  if (overload.variadic ? arguments.size() < overload.parameters.size() : arguments.size() != overload.parameters.size())
    return std::nullopt;
  int distance = 0;
  for (size_t i = 0; i < arguments.size(); ++i) {
    const TypeKind from = arguments[i].type.type;
    const TypeKind to = ParameterOf(overload, i);
    if (from == to || to == TypeKind::kNone) continue;
    if (from == TypeKind::kBytearray) {
      distance += to == TypeKind::kChararray || to == TypeKind::kDouble ? 1 : 2;
    } else if (IsNumber(from) && IsNumber(to) && from < to) {
      distance += 4 * (static_cast<int>(to) - static_cast<int>(from));
    } else {
      return std::nullopt;
    }
  }
  return distance;
}

std::string FillTemplate(std::string_view pattern, const std::vector<std::string>& arguments) {
  std::string sql;
  for (size_t i = 0; i < pattern.size(); ++i) {
    const char next = i + 1 < pattern.size() ? pattern[i + 1] : ' ';
    if (pattern[i] == '$' && (next == '*' || text::IsDigit(next))) {
      sql += next == '*' ? text::Join(arguments) : arguments.at(next - '1');
      ++i;
    } else {
      sql += pattern[i];
    }
  }
  return "(" + sql + ")";
}

Result<Value> CompileScalarCall(const Call& call, const std::vector<ScalarOverload>& overloads) {
  const ScalarOverload* best = nullptr;
  int best_distance = 0;
  std::vector<std::string> signatures;
  for (const ScalarOverload& overload : overloads) {
    std::vector<std::string> types;
    for (const TypeKind type : overload.parameters) types.push_back(type == TypeKind::kNone ? "any" : TypeText(Atom(type)));
    signatures.push_back("(" + text::Join(types) + (overload.variadic ? ", ...)" : ")"));
    const std::optional<int> distance = CastDistance(overload, call.arguments);
    if (!distance || (best != nullptr && *distance >= best_distance)) continue;
    best = &overload;
    best_distance = *distance;
  }
  if (best == nullptr) return call.WrongArguments(text::Join(signatures, " or "));
  ValueWriter writer = call.scope.frame.writer;  // a copy, since the result hides no types
  std::vector<std::string> arguments;
  for (size_t i = 0; i < call.arguments.size(); ++i) {
    const TypeKind type = ParameterOf(*best, i);
    TUSK_ASSIGN(const Value argument,
                writer.Convert(call.arguments[i], Atom(type == TypeKind::kNone ? TypeKind::kBytearray : type), call.at));
    arguments.push_back(argument.sql);
  }
  Field result = best->result;
  if (result.name.ends_with("_from_")) result.name += call.arguments[0].type.name.empty() ? "null" : call.arguments[0].type.name;
  return Value{std::move(result), FillTemplate(best->sql, arguments)};
}

Result<Value> CompilePythonCall(const Call& call, const Field& declared) {
  std::vector<Field> types;
  std::vector<std::string> arguments;
  for (const Value& argument : call.arguments) {
    types.push_back(argument.type);
    arguments.push_back(argument.sql);
  }
  TUSK_ASSIGN(const Schema result, DeclaredSchema({declared}));
  TUSK_ASSIGN(std::string sql,
              call.scope.frame.session->environment.CallPythonFunction(call.at, call.function.name, types, arguments));
  const auto is_untyped = [](TypeKind type) { return type == TypeKind::kBytearray; };
  if (Contains(result[0], is_untyped) || (IsComplex(result[0].type) && InnerFields(result[0]).empty()))
    call.scope.frame.writer.hides_types = true;
  return Value{result[0], std::move(sql)};
}

const CollectionFunction* FindCollectionFunction(std::span<const CollectionFunction> functions, std::string_view name) {
  const auto found =
      std::find_if(functions.begin(), functions.end(), [&](const CollectionFunction& f) { return f.name == name; });
  return found == functions.end() ? nullptr : &*found;
}

Result<Value> CompileCollectionCall(const Call& call, const CollectionFunction& function) {
  if (!call.function.arguments.empty() && function.name != "TOP") {
    return ErrorAt(call.function.at, call.function.name + " takes no arguments in DEFINE");
  }
  if (call.arguments.size() >= function.min_arguments && call.arguments.size() <= function.max_arguments)
    return function.compile(call);
  const std::string least =
      function.min_arguments == function.max_arguments ? "" : std::to_string(function.min_arguments) + " or ";
  return call.WrongArguments(least + std::to_string(function.max_arguments) +
                             (function.max_arguments == 1 ? " argument" : " arguments"));
}

Status UnknownFunction(const Call& call) {
  const std::string& name = call.function.name;
  std::vector<std::string> known = ScalarFunctionNames();
  for (const auto functions : {AggregateFunctions(), StructureFunctions()}) {
    for (const CollectionFunction& function : functions) known.emplace_back(function.name);
  }
  const auto other_case =
      std::find_if(known.begin(), known.end(), [&](const std::string& k) { return text::EqualsIgnoreCase(k, name); });
  const std::optional<std::string> nearest = other_case == known.end() ? Nearest(name, known) : *other_case;
  if (nearest == name) return ErrorAt(call.at, name + " does not take these arguments in DEFINE");
  return ErrorAt(call.at,
                 "the function " + name + " is not built in, and Java classes are not supported; " +
                     (nearest ? "did you mean " + *nearest + "?" : "write it in Python and REGISTER the file"),
                 Code::kUnimplemented);
}

syntax::Function FunctionOf(const Session& session, const Expression& call) {
  if (call.kind == ExpressionKind::kTuple) return {call.at, "TOTUPLE"};
  if (call.kind == ExpressionKind::kBag) return {call.at, "TOBAG"};
  if (call.kind == ExpressionKind::kMap) return {call.at, "TOMAP"};
  syntax::Function function = session.Resolve({call.at, call.text});
  if (function.name.starts_with(kBuiltinPackage)) function.name.erase(0, kBuiltinPackage.size());
  return function;
}

}  // namespace

Status Call::WrongArguments(std::string_view expected) const {
  std::vector<std::string> types;
  for (const Value& argument : arguments) types.push_back(TypeText(argument.type));
  return ErrorAt(at, function.name + " takes " + std::string(expected) + ", but got (" + text::Join(types) + ")");
}

Result<Value> Call::Argument(size_t index, TypeKind type) const {
  const Value& argument = arguments[index];
  if (argument.type.type == type) return argument;
  if (argument.type.type == TypeKind::kBytearray) return scope.frame.writer.Convert(argument, Atom(type), at);
  const std::string expected = type == TypeKind::kBag   ? "a bag, such as GROUP makes,"
                               : type == TypeKind::kMap ? "a map"
                                                        : TypeText(Atom(type));
  return WrongArguments(expected + " as argument " + std::to_string(index + 1));
}

Result<Value> CompileCall(const Scope& scope, const Expression& expression) {
  Session& session = *scope.frame.session;
  Call call{scope, expression.at, FunctionOf(session, expression), {}};
  const std::string& name = call.function.name;
  TUSK_ASSIGN(const std::optional<Field> python, session.environment.FindPythonFunction(call.at, name));
  const CollectionFunction* aggregate = python ? nullptr : FindCollectionFunction(AggregateFunctions(), name);
  const CollectionFunction* structure = FindCollectionFunction(StructureFunctions(), name);
  const std::vector<ScalarOverload> overloads = FindScalarFunction(name, call.function.arguments);
  if (!python && aggregate == nullptr && structure == nullptr && overloads.empty()) return UnknownFunction(call);

  const std::vector<Expression>& operands = expression.operands;
  TUSK_ASSIGN(call.arguments, CompileList(scope, operands));
  if (aggregate != nullptr) return CompileCollectionCall(call, *aggregate);
  for (Value& argument : call.arguments) argument = BuildBag(scope.frame, argument);
  const auto is_open = [](const Expression& operand) {
    return operand.kind == ExpressionKind::kStar || (IsRange(operand) && operand.operands[1].kind == ExpressionKind::kNull);
  };
  if (scope.row.schema.empty() && std::any_of(operands.begin(), operands.end(), is_open)) {
    if (name == "TOTUPLE" && operands.size() == 1) return call.arguments[0];
    if (name == "TOBAG" && operands.size() == 1) {
      const Schema fields{Atom(TypeKind::kBytearray)};
      const auto to_tuple = [&fields](const std::string& field) { return TupleSql(fields, {field}); };
      return Value{BagOf(fields), scope.frame.writer.Transform(call.arguments[0].sql, to_tuple)};
    }
    return ErrorAt(call.at, "cannot pass an unknown number of fields to " + name + "; declare the schema, or pass TOTUPLE(*)",
                   Code::kUnimplemented);
  }
  if (python) return CompilePythonCall(call, *python);
  return structure != nullptr ? CompileCollectionCall(call, *structure) : CompileScalarCall(call, overloads);
}

}  // namespace tusk::sql::pig
