// Constants, arithmetic, comparisons and conditionals, with the implicit casts of Pig's TypeCheckingExpVisitor.

#include <charconv>
#include <utility>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "common/text/sql_quoting.h"
#include "sqlgateway/tools/pig/compiler/expressions.h"

namespace tusk::sql::pig {
namespace {

Value BooleanValue(const std::string& sql) { return {Atom(TypeKind::kBoolean), "(" + sql + ")"}; }

Result<Value> IntegerConstant(const Expression& constant, bool negative) {
  const std::string text = (negative ? "-" : "") + constant.text;
  int64_t number = 0;
  const bool fits_long = std::from_chars(text.data(), text.data() + text.size(), number).ec == std::errc();
  const bool is_int = constant.kind == ExpressionKind::kInt;
  if (!fits_long) return ErrorAt(constant.at, "the number " + text + " is too large for a long");
  if (is_int && number != static_cast<int32_t>(number)) {
    return ErrorAt(constant.at, "the number " + text + " is too large for an int; write " + text + "L");
  }
  const Field type = Atom(is_int ? TypeKind::kInt : TypeKind::kLong);
  return Value{type, is_int && !negative ? std::to_string(number) : CastSql(std::to_string(number), type)};
}

Status IncompatibleOperands(std::string_view operation, const Field& a, const Field& b, const Position& at) {
  return ErrorAt(at,
                 "cannot apply " + std::string(operation) + " to " + TypeText(a) + " and " + TypeText(b) + "; cast one of them");
}

Result<Value> CompileNegation(const Scope& scope, const Expression& negation) {
  const Expression& operand = negation.operands[0];
  if (operand.kind == ExpressionKind::kInt || operand.kind == ExpressionKind::kLong) return IntegerConstant(operand, true);
  TUSK_ASSIGN(Value value, CompileValue(scope, operand));
  const Field type = Atom(value.type.type == TypeKind::kBytearray ? TypeKind::kDouble : value.type.type);
  if (!IsNumber(type.type)) return ErrorAt(negation.at, "cannot negate a value of the type " + TypeText(value.type));
  TUSK_ASSIGN(value, scope.frame.writer.Convert(value, type, negation.at));
  if (type.type >= TypeKind::kFloat) return Value{type, "(- " + value.sql + ")"};
  return Value{type, "pig_subtract(" + CastSql("0", type) + ", " + value.sql + ")"};
}

Result<Value> CompileArithmetic(const Scope& scope, const Expression& operation) {
  TUSK_ASSIGN(Value a, CompileValue(scope, operation.operands[0]));
  TUSK_ASSIGN(Value b, CompileValue(scope, operation.operands[1]));
  const std::string& sign = operation.text;
  Field type = Atom(CommonType(a.type, b.type).value_or(Field{}).type);
  if (type.type == TypeKind::kBytearray) type.type = TypeKind::kDouble;
  const bool is_floating = type.type >= TypeKind::kFloat;
  if (!IsNumber(type.type) || (sign == "%" && is_floating)) return IncompatibleOperands(sign, a.type, b.type, operation.at);
  TUSK_ASSIGN(a, scope.frame.writer.Convert(a, type, operation.at));
  TUSK_ASSIGN(b, scope.frame.writer.Convert(b, type, operation.at));
  if (!is_floating) {
    const std::string function = sign == "+"   ? "add"
                                 : sign == "-" ? "subtract"
                                 : sign == "*" ? "multiply"
                                 : sign == "/" ? "divide"
                                               : "modulo";
    return Value{type, "pig_" + function + "(" + a.sql + ", " + b.sql + ")"};
  }
  if (sign == "/") b.sql = scope.frame.writer.Let(b.sql, [](const std::string& divisor) { return "nullif(" + divisor + ", 0)"; });
  return Value{type, "(" + a.sql + " " + sign + " " + b.sql + ")"};
}

Result<Value> CompareValues(ValueWriter& writer, const std::string& sign, Value a, Value b, const Position& at) {
  const bool is_equality = sign == "==" || sign == "!=";
  const std::optional<Field> type = CommonType(a.type, b.type);
  if (!type || type->type == TypeKind::kBag || (!is_equality && (IsComplex(type->type) || type->type == TypeKind::kBoolean))) {
    return IncompatibleOperands(sign, a.type, b.type, at);
  }
  TUSK_ASSIGN(a, writer.Convert(a, *type, at));
  TUSK_ASSIGN(b, writer.Convert(b, *type, at));
  const auto comparable = [&](const Value& value) {
    if (type->type == TypeKind::kDatetime) return "(" + value.sql + ").millis";
    if (type->type == TypeKind::kMap) return "list_sort(map_entries(" + value.sql + "))";
    return is_equality ? value.sql : writer.CheckedForOrder(value, at).sql;
  };
  const std::string left = comparable(a);
  return BooleanValue(left + " " + (sign == "==" ? "=" : sign) + " " + comparable(b));
}

// Gives `use` a name for the value, where it can fail.
Result<Value> WithValue(ValueWriter& writer, const Value& value, const std::function<Result<Value>(const Value&)>& use) {
  Result<Value> result = Value{};
  const std::string sql = writer.Let(value.sql, [&](const std::string& name) {
    result = use({value.type, name, value.is_null});
    return result.ok() ? result.value().sql : "";
  });
  if (result.ok()) result.value().sql = sql;
  return result;
}

Result<Value> CompileIn(const Scope& scope, const Expression& in) {
  TUSK_ASSIGN(const Value sought, CompileValue(scope, in.operands[0]));
  return WithValue(scope.frame.writer, sought, [&](const Value& value) -> Result<Value> {
    std::vector<std::string> tests;
    for (size_t i = 1; i < in.operands.size(); ++i) {
      TUSK_ASSIGN(const Value candidate, CompileValue(scope, in.operands[i]));
      TUSK_ASSIGN(const Value test, CompareValues(scope.frame.writer, "==", value, candidate, in.operands[i].at));
      tests.push_back(test.sql);
    }
    return BooleanValue(text::Join(tests, " OR "));
  });
}

// Compiles the pairs of a condition and a result that begin at `first`. With `subject`, each condition is a value to compare it with.
// Unlike SQL's CASE, the result is NULL as soon as a condition is.
Result<Value> CompileChoice(const Scope& scope, const Expression& choice, size_t first, const Value* subject) {
  ValueWriter& writer = scope.frame.writer;
  const std::vector<Expression>& operands = choice.operands;
  std::vector<std::string> conditions;
  std::vector<Value> results;
  size_t i = first;
  for (; i + 1 < operands.size(); i += 2) {
    if (subject == nullptr) {
      TUSK_ASSIGN(conditions.emplace_back(), CompileCondition(scope, operands[i]));
    } else {
      TUSK_ASSIGN(const Value candidate, CompileValue(scope, operands[i]));
      TUSK_ASSIGN(const Value test, CompareValues(writer, "==", *subject, candidate, operands[i].at));
      conditions.push_back(test.sql);
    }
    TUSK_ASSIGN(results.emplace_back(), CompileValue(scope, operands[i + 1]));
  }
  results.push_back(NullOf(Atom(TypeKind::kBytearray)));
  if (i < operands.size()) {
    TUSK_ASSIGN(results.back(), CompileValue(scope, operands[i]));
  }
  Field type = results[0].type;
  for (const Value& result : results) {
    const std::optional<Field> common = CommonType(type, result.type);
    if (!common)
      return ErrorAt(choice.at,
                     "the results have the types " + TypeText(type) + " and " + TypeText(result.type) + "; cast one of them");
    type = Named(*common, results[0].type.name);
  }
  // The number of the first condition that is true, or 0 if all are false. It matches no result if a condition before is NULL.
  std::string branch = "CAST(" + conditions[0] + " AS INTEGER)";
  if (conditions.size() > 1) {
    std::vector<std::string> tests;
    for (const std::string& condition : conditions) {
      const std::string number = std::to_string(tests.size() + 1);
      tests.push_back("[-1, NULL, " + number + "][coalesce(CAST(" + condition + " AS INTEGER) + 2, 1)]");
    }
    branch = "coalesce(" + text::Join(tests) + ", 0)";
  }
  std::string cases;
  for (size_t n = 0; n < results.size(); ++n) {
    TUSK_ASSIGN(const Value result, writer.Convert(results[n], type, choice.at));
    cases += " WHEN " + std::to_string((n + 1) % results.size()) + " THEN " + result.sql;
  }
  return Value{type, writer.Let(branch, [&](const std::string& number) { return "CASE " + number + cases + " END"; })};
}

Result<Value> CompileMatches(const Scope& scope, const Expression& matches) {
  TUSK_ASSIGN(const Value text, CompileValue(scope, matches.operands[0]));
  TUSK_ASSIGN(const Value pattern, CompileValue(scope, matches.operands[1]));
  if (!IsText(text.type.type) || !IsText(pattern.type.type))
    return IncompatibleOperands("MATCHES", text.type, pattern.type, matches.at);
  const char* const is_constant = matches.operands[1].kind == ExpressionKind::kText ? "true" : "false";
  return Value{Atom(TypeKind::kBoolean), "pig_matches(" + text.sql + ", " + pattern.sql + ", " + is_constant + ")"};
}

}  // namespace

Result<Value> CompileConstant(const Expression& expression) {
  switch (expression.kind) {
    case ExpressionKind::kNull: return NullOf(Atom(TypeKind::kBytearray));
    case ExpressionKind::kBoolean: return Value{Atom(TypeKind::kBoolean), expression.text == "true" ? "true" : "false"};
    case ExpressionKind::kInt:
    case ExpressionKind::kLong: return IntegerConstant(expression, false);
    case ExpressionKind::kFloat:
    case ExpressionKind::kDouble: {
      const Field type = Atom(expression.kind == ExpressionKind::kFloat ? TypeKind::kFloat : TypeKind::kDouble);
      return Value{type, CastSql(text::QuoteSqlString(expression.text, text::SqlDialect::kDuckDb), type)};
    }
    case ExpressionKind::kText:
      return Value{Atom(TypeKind::kChararray), text::QuoteSqlString(expression.text, text::SqlDialect::kDuckDb)};
    default:
      return ErrorAt(expression.at, "biginteger and bigdecimal are not supported; use long or double", Code::kUnimplemented);
  }
}

Result<Value> CompileOperator(const Scope& scope, const Expression& expression) {
  const std::vector<Expression>& operands = expression.operands;
  switch (expression.kind) {
    case ExpressionKind::kNegate: return CompileNegation(scope, expression);
    case ExpressionKind::kArithmetic: return CompileArithmetic(scope, expression);
    case ExpressionKind::kMatches: return CompileMatches(scope, expression);
    case ExpressionKind::kIn: return CompileIn(scope, expression);
    case ExpressionKind::kCompare: {
      TUSK_ASSIGN(Value a, CompileValue(scope, operands[0]));
      TUSK_ASSIGN(Value b, CompileValue(scope, operands[1]));
      return CompareValues(scope.frame.writer, expression.text, std::move(a), std::move(b), expression.at);
    }
    case ExpressionKind::kIsNull:
    case ExpressionKind::kIsNotNull: {
      TUSK_ASSIGN(const Value value, CompileLazily(scope, operands[0]));
      return BooleanValue((value.group ? "1" : value.sql) +
                          (expression.kind == ExpressionKind::kIsNull ? " IS NULL" : " IS NOT NULL"));
    }
    case ExpressionKind::kConditional:
    case ExpressionKind::kCase: return CompileChoice(scope, expression, 0, nullptr);
    case ExpressionKind::kCaseOf: {
      TUSK_ASSIGN(const Value subject, CompileValue(scope, operands[0]));
      return WithValue(scope.frame.writer, subject,
                       [&](const Value& value) { return CompileChoice(scope, expression, 1, &value); });
    }
    default: {
      std::vector<std::string> conditions;
      for (const Expression& operand : operands) {
        TUSK_ASSIGN(conditions.emplace_back(), CompileCondition(scope, operand));
      }
      if (expression.kind == ExpressionKind::kNot) return BooleanValue("NOT " + conditions[0]);
      return BooleanValue(text::Join(conditions, expression.kind == ExpressionKind::kAnd ? " AND " : " OR "));
    }
  }
}

}  // namespace tusk::sql::pig
