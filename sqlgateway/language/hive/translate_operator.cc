// Operators, and the implicit conversions of their operands.
#include <algorithm>
#include <utility>

#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/language/hive/storage.h"
#include "sqlgateway/language/hive/translator.h"

namespace tusk::sql::hive {
namespace {

// An integer literal has only as many digits as it is written with, which decides the scale of a quotient.
Type DecimalTypeOf(const Value& value) {
  if (!value.type.IsInteger() || !value.constant) return AsDecimal(value.type);
  return {kDecimal, static_cast<int>(value.constant->size()) - (value.constant->starts_with('-') ? 1 : 0), 0};
}

std::string WidestDecimal(const std::string& sql, const Type& type) {
  return CastText(sql, {kDecimal, kMaxPrecision, type.scale});
}

}  // namespace

Value DecimalArithmetic(char operation, const Value& left, const Value& right, const Type& result) {
  // Below the greatest precision, a sum or a product is exact and cannot overflow, so the engine's own operator is right.
  if (result.precision < kMaxPrecision && operation != '/' && operation != '%') {
    const auto widened = [&](const Value& operand) {
      return CastText(operand.sql, {kDecimal, result.precision, operation == '*' ? operand.type.scale : result.scale});
    };
    return {CastText(widened(left) + " " + operation + " " + widened(right), result), result};
  }
  return {"TRY_CAST(hive_decimal(" + WidestDecimal(left.sql, left.type) + ", " + WidestDecimal(right.sql, right.type) + ", " +
              WidestDecimal("0", result) + ", '" + operation + "') AS " + EngineName(result) + ")",
          result};
}

Value Translator::Cast(const Value& value, const Type& type) {
  auto converted = Convert(value, type);
  if (!converted.ok() && !error_) error_ = FromStatus(converted.status());
  return converted.ok() && Charge(converted->sql.size()) ? std::move(*converted) : Value{"NULL", type};
}

Value Translator::AsNumber(const Value& value, std::string_view user) {
  if (value.type.IsNumber()) return value;
  if (!value.type.IsText() && !value.type.Is(kNull))
    Fail(sqlstate::kUndefinedFunction, std::string(user) + " needs a number, not " + HiveName(value.type));
  return Cast(value, {kDouble});
}

Type Translator::Unify(Values* values, std::string_view user) {
  Type common;
  for (const Value& value : *values) {
    auto wider = CommonType(common, value.type);
    if (!wider) {
      Fail(sqlstate::kDatatypeMismatch,
           std::string(user) + " cannot combine the types " + HiveName(common) + " and " + HiveName(value.type));
      return {};
    }
    common = std::move(*wider);
  }
  for (Value& value : *values) value = Cast(value, common);
  return common;
}

Type Translator::UnifyToCompare(Values* values) {
  Type common;
  for (const Value& value : *values) {
    auto wider = ComparisonType(common, value.type);
    if (!wider)
      return Fail(sqlstate::kUndefinedFunction, "cannot compare " + HiveName(common) + " with " + HiveName(value.type)).type;
    common = std::move(*wider);
  }
  // Comparing in an integer column's own type gives the same answer, and lets the scan skip files.
  const auto is_small_integer = [](const Value& value) {
    return value.type.IsText() && value.constant && !value.constant->empty() && value.constant->size() <= 9 &&
           value.constant->find_first_not_of("0123456789") == std::string::npos;
  };
  if (values->front().type.IsInteger() && std::all_of(values->begin() + 1, values->end(), is_small_integer))
    common = {std::max(values->front().type.kind, kInt)};
  // A partition without a value is NULL here, and Hive's scripts find it by the name of its directory.
  if (common.IsText() && std::ranges::any_of(*values, [](const Value& value) { return value.constant == kDefaultPartition; }) &&
      !values->front().constant)
    values->front().sql =
        FormatSql("coalesce({}, {})", RawSql(values->front().sql), SqlString(kDefaultPartition, text::SqlDialect::kDuckDb));
  const bool has_char = std::ranges::any_of(*values, [](const Value& value) { return value.type.Is(kChar); });
  for (Value& value : *values) {
    if (common.IsText() && has_char && value.constant) value.sql = "rtrim(" + value.sql + ", ' ')";
    value = Cast(value, common.IsText() ? Type{kString} : common);
  }
  return common;
}

Value Translator::Operator(const std::string& name, Values operands) {
  if (error_) return {"NULL"};
  const auto boolean = [](const std::string& sql) { return Value{"(" + sql + ")", {kBoolean}}; };
  if (name == "and" || name == "or" || name == "not" || name == "is true" || name == "is false") {
    for (Value& operand : operands) {
      if (!operand.type.Is(kBoolean) && !operand.type.Is(kNull)) return NoSuchFunction(name, operands);
      operand = Cast(operand, {kBoolean});
    }
    if (name == "not") return boolean("NOT " + operands[0].sql);
    return boolean(name.starts_with("is") ? operands[0].sql + " " + name : text::Join(SqlOf(operands), " " + name + " "));
  }
  if (name == "is null") return boolean(operands[0].sql + " IS NULL");
  if (name == "case") return Case(std::move(operands));
  if (name == "[]") return Subscript(operands[0], operands[1]);
  if (name == "||") return TextFunction("concat", operands).value_or(Value());
  if (name.starts_with("like") || name == "rlike") {
    const std::string text = Cast(operands[0], {kString}).sql;
    std::vector<std::string> tests;
    for (size_t i = 1; i < operands.size() && Charge(text.size()); ++i) {
      const std::string pattern = Cast(operands[i], {kString}).sql;
      const bool is_plain = operands[i].constant && operands[i].constant->find('\\') == std::string::npos;
      tests.push_back(name == "rlike" ? "hive_rlike(" + text + ", " + pattern + ")"
                      : is_plain      ? text + " LIKE " + pattern
                                      : text + " LIKE hive_like_pattern(" + pattern + ") ESCAPE '\\'");
    }
    return boolean(text::Join(tests, name == "like any" ? " OR " : " AND "));
  }
  if (name == "in" || name == "between" || name[0] == '<' || name[0] == '>' || name == "=") {
    UnifyToCompare(&operands);
    const std::vector<std::string> sql = SqlOf(operands);
    if (name == "in") return boolean(sql[0] + " IN (" + text::Join({sql.begin() + 1, sql.end()}) + ")");
    if (name == "between") return boolean(sql[0] + " BETWEEN " + sql[1] + " AND " + sql[2]);
    return boolean(sql[0] + (name == "<=>" ? " IS NOT DISTINCT FROM " : " " + name + " ") + sql[1]);
  }
  if (operands.size() == 2) return Arithmetic(name, std::move(operands[0]), std::move(operands[1]));
  Value operand = operands[0].type.IsInterval() ? operands[0] : AsNumber(operands[0], name);
  if (name == "+") return operand;
  if (name == "~" && !operand.type.IsInteger()) return NoSuchFunction(name, operands);
  Value result{"(" + name + " " + operand.sql + ")", operand.type};
  if (name == "-" && operand.constant && !operand.constant->starts_with('-')) result.constant = "-" + *operand.constant;
  return result;
}

Value Translator::Arithmetic(const std::string& name, Value left, Value right) {
  if (left.type.IsInterval() || right.type.IsInterval() || left.type.IsTime() || right.type.IsTime())
    return TimeArithmetic(name, left, right);
  if (left.type.Is(kNull) && right.type.IsNumber()) left = Cast(left, right.type);
  if (right.type.Is(kNull) && left.type.IsNumber()) right = Cast(right, left.type);
  Values operands{AsNumber(left, name), AsNumber(right, name)};
  Type type{std::max(operands[0].type.kind, operands[1].type.kind)};
  const bool needs_integers = name == "div" || name == "&" || name == "|" || name == "^";
  if (error_ || (needs_integers && !type.IsInteger())) return NoSuchFunction(name, {left, right});
  if (type.Is(kDecimal))
    return DecimalArithmetic(name[0], left, right, DecimalResult(name[0], DecimalTypeOf(left), DecimalTypeOf(right)));
  if (name == "/") type = {kDouble};
  if (name == "div") type = {kBigint};
  const std::string a = Cast(operands[0], type).sql;
  std::string b = Cast(operands[1], type).sql;
  if (name == "^") return {CastText("xor(" + a + ", " + b + ")", type), type};
  if (name == "/" || name == "%" || name == "div") b = "nullif(" + b + ", 0)";
  return {CastText(a + (name == "div" ? " // " : " " + name + " ") + b, type), type};
}

Value Translator::TimeArithmetic(const std::string& name, const Value& left, const Value& right) {
  if (name == "+" && left.type.IsInterval() && right.type.IsTime()) return TimeArithmetic(name, right, left);
  if ((name != "+" && name != "-") || !right.type.IsInterval() || (!left.type.IsTime() && left.type != right.type)) {
    return Fail(sqlstate::kUndefinedFunction,
                "operator does not exist: " + HiveName(left.type) + " " + name + " " + HiveName(right.type),
                "Use date_add, date_sub or datediff, or add an INTERVAL to a date or a timestamp.");
  }
  const Type type = left.type.Is(kDate) && right.type.Is(kDayInterval) ? Type{kTimestamp} : left.type;
  return {CastText(left.sql + " " + name + " " + right.sql, type), type};
}

Value Translator::Case(Values operands) {
  const bool has_operand = operands.size() % 2 == 0;
  Values tests, results;
  if (has_operand) tests.push_back(operands[0]);
  for (size_t i = has_operand ? 1 : 0; i + 1 < operands.size(); i += 2) {
    tests.push_back(std::move(operands[i]));
    results.push_back(std::move(operands[i + 1]));
  }
  results.push_back(std::move(operands.back()));
  const Type tested = has_operand ? UnifyToCompare(&tests) : Unify(&tests, "WHEN");
  if (!has_operand && !tested.Is(kBoolean) && !tested.Is(kNull))
    return Fail(sqlstate::kDatatypeMismatch, "a condition must be boolean, not " + HiveName(tested));
  Value value{has_operand ? "CASE " + tests[0].sql : "CASE", Unify(&results, "CASE")};
  for (size_t i = 0; i + 1 < results.size(); ++i)
    value.sql += " WHEN " + tests[i + (has_operand ? 1 : 0)].sql + " THEN " + results[i].sql;
  value.sql += " ELSE " + results.back().sql + " END";
  return value;
}

Value Translator::Subscript(const Value& container, const Value& key) {
  const Type& type = container.type;
  // The engine counts from 1, and from the end if the index is negative. It gives NULL for 0.
  if (type.Is(kArray) && (key.type.IsNumber() || key.type.IsText()))
    return {"list_extract(" + container.sql + ", greatest(" + Cast(key, {kBigint}).sql + " + 1, 0))", type.children[0]};
  if (!type.Is(kMap)) return NoSuchFunction("[]", {container, key});
  return {"map_extract_value(" + container.sql + ", " + Cast(key, type.children[0]).sql + ")", type.children[1]};
}

}  // namespace tusk::sql::hive
