// Literals, names and subqueries.
#include <algorithm>
#include <charconv>
#include <cstdint>
#include <utility>

#include "common/base/nearest.h"
#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/language/hive/time_text.h"
#include "sqlgateway/language/hive/translator.h"

namespace tusk::sql::hive {

Value Translator::TranslateExpression(const Expression& expression, const Scope& scope) {
  if (error_) return {"NULL"};
  Value value = Dispatch(expression, scope);
  return Charge(value.sql.size()) ? value : Value{"NULL"};
}

Value Translator::Dispatch(const Expression& expression, const Scope& scope) {
  using Kind = Expression::Kind;
  const std::string& text = expression.text;
  switch (expression.kind) {
    case Kind::kNull: return {"NULL"};
    case Kind::kBoolean: return {text, {kBoolean}, text};
    case Kind::kNumber: return Number(text);
    case Kind::kString: return {text::QuoteSqlString(text, text::SqlDialect::kDuckDb), {kString}, text};
    case Kind::kColumn:
    case Kind::kField: return ColumnOrField(expression, scope);
    case Kind::kStar: return Fail(sqlstate::kSyntaxError, "* is allowed only in a select list and in count(*)");
    case Kind::kOperator: return text == "in" ? In(expression, scope) : Operator(text, Arguments(expression, scope));
    case Kind::kCall: return Call(expression, scope);
    case Kind::kCast:
      if (text == "literal" && !ParseTimestamp(expression.arguments[0].text))
        return Fail(sqlstate::kInvalidDatetime,
                    "invalid " + HiveName(expression.type) + " \"" + expression.arguments[0].text + "\"");
      return Cast(TranslateExpression(expression.arguments[0], scope), expression.type);
    case Kind::kInterval: {
      const Value count = TranslateExpression(expression.arguments[0], scope);
      if (!count.type.IsInteger() && !count.type.IsText()) return NoSuchFunction("interval", {count});
      const std::string sql = Cast(count, {text == "second" ? kDouble : kInt}).sql;
      return {"to_" + text + "s(" + sql + ")", {text == "year" || text == "month" ? kMonthInterval : kDayInterval}};
    }
    case Kind::kRow: return Constructor("struct", Arguments(expression, scope)).value_or(Value());
    case Kind::kSubquery:
    case Kind::kExists:
    case Kind::kInQuery: return Subquery(expression, scope);
  }
  return {};
}

Values Translator::Arguments(const Expression& expression, const Scope& scope) {
  Values values;
  for (const Expression& argument : expression.arguments) values.push_back(TranslateExpression(argument, scope));
  return values;
}

std::string Translator::Condition(const Expression& expression, const Scope& scope) {
  const Value value = TranslateExpression(expression, scope);
  if (!value.type.Is(kBoolean) && !value.type.Is(kNull))
    Fail(sqlstate::kDatatypeMismatch, "a condition must be boolean, not " + HiveName(value.type));
  return Cast(value, {kBoolean}).sql;
}

Value Translator::Number(const std::string& text) {
  std::string digits = text.substr(0, text.find_last_of("0123456789.") + 1);
  const std::string suffix = text.substr(digits.size());
  const bool has_exponent = digits.find('e') != std::string::npos;
  if (suffix == "d" || suffix == "f" || (has_exponent && suffix.empty())) {
    const Type type{suffix == "f" ? kFloat : kDouble};
    return {CastText(text::QuoteSqlString(digits, text::SqlDialect::kDuckDb), type), type, digits};
  }
  int64_t number = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), number);
  const bool is_integer = error == std::errc() && end == digits.data() + digits.size();
  if (is_integer && suffix != "bd") {
    digits = std::to_string(number);
    const Type type{suffix == "y" ? kTinyint : suffix == "s" ? kSmallint : suffix == "l" || number > INT32_MAX ? kBigint : kInt};
    return {type.Is(kInt) ? digits : CastText(digits, type), type, digits};
  }
  if (has_exponent || (!suffix.empty() && suffix != "bd")) return Fail(sqlstate::kSyntaxError, "invalid number " + text);
  // Zeros at either end do not count: 100.0 is a decimal(3,0).
  const size_t point = std::min(digits.find('.'), digits.size());
  std::string whole = digits.substr(0, point), fraction = digits.substr(std::min(point + 1, digits.size()));
  whole.erase(0, whole.find_first_not_of('0'));
  fraction.erase(fraction.find_last_not_of('0') + 1);
  if (whole.size() + fraction.size() > kMaxPrecision)
    return Fail(sqlstate::kNumberOutOfRange, "the number " + text + " has more than 38 digits", "Add D to make it a double.");
  const Type type{kDecimal, std::max(1, static_cast<int>(whole.size() + fraction.size())), static_cast<int>(fraction.size())};
  digits = (whole.empty() ? "0" : whole) + (fraction.empty() ? "" : "." + fraction);
  return {CastText(text::QuoteSqlString(digits, text::SqlDialect::kDuckDb), type), type, digits};
}

const Field* Translator::FindColumn(const std::string& table, const std::string& name, const Scope& scope) {
  const auto find_in = [&](const std::vector<Field>& fields) {
    const Field* found = nullptr;
    for (const Field& field : fields) {
      if (field.name != name || (table.empty() ? field.is_merged : field.table != table)) continue;
      if (found != nullptr && found->value.sql != field.value.sql)
        Fail(sqlstate::kAmbiguousColumn, "column reference \"" + name + "\" is ambiguous");
      found = &field;
    }
    return found;
  };
  const Field* found = table.empty() && scope.prefers_outputs ? find_in(scope.outputs) : nullptr;
  if (found == nullptr) found = find_in(scope.fields);
  if (found == nullptr && table.empty()) found = find_in(scope.outputs);
  return found != nullptr || scope.outer == nullptr ? found : FindColumn(table, name, *scope.outer);
}

// In a.b, the first name is a table if that has such a column, and otherwise a struct.
Value Translator::ColumnOrField(const Expression& expression, const Scope& scope) {
  const std::string& name = expression.text;
  std::string table;
  if (expression.kind == Expression::Kind::kField) {
    const Expression& base = expression.arguments[0];
    const bool is_name = base.kind == Expression::Kind::kColumn;
    const bool has_database = base.kind == Expression::Kind::kField && base.arguments[0].kind == Expression::Kind::kColumn &&
                              FindColumn(base.arguments[0].text, base.text, scope) == nullptr &&
                              FindColumn("", base.arguments[0].text, scope) == nullptr;
    if (!is_name && !has_database) return FieldOf(TranslateExpression(base, scope), name);
    table = base.text;
  }
  if (const Field* const field = FindColumn(table, name, scope)) return field->value;
  if (const Field* const base = table.empty() ? nullptr : FindColumn("", table, scope)) return FieldOf(base->value, name);
  if (table.empty() && name == "grouping__id" && !scope.group.empty())
    return {"CAST(grouping(" + text::Join(scope.group) + ") AS BIGINT)", {kBigint}};
  if (name == "input__file__name" || name == "block__offset__inside__file" || name == "row__id")
    return Fail(sqlstate::kNotSupported, "the virtual column " + text::ToUpper(name) + " is not supported");
  std::vector<std::string> names;
  for (const Field& field : scope.fields) names.push_back(field.name);
  const auto nearest = Nearest(name, names);
  return Fail(sqlstate::kUndefinedColumn, "column \"" + (table.empty() ? "" : table + ".") + name + "\" does not exist",
              nearest && *nearest != name ? "Perhaps you meant \"" + *nearest + "\"." : "");
}

Value Translator::FieldOf(const Value& value, const std::string& name) {
  const Type& type = value.type;
  if (type.Is(kArray) && type.children[0].Is(kStruct)) {
    const Value field = FieldOf({"element", type.children[0]}, name);
    return {"list_transform(" + value.sql + ", lambda element: " + field.sql + ")", ArrayOf(field.type)};
  }
  for (size_t i = 0; type.Is(kStruct) && i < type.names.size(); ++i) {
    if (text::EqualsIgnoreCase(type.names[i], name))
      return {FormatSql("struct_extract({}, {})", RawSql(value.sql), SqlString(type.names[i], text::SqlDialect::kDuckDb)),
              type.children[i]};
  }
  return Fail(sqlstate::kUndefinedColumn, "the type " + HiveName(type) + " has no field \"" + name + "\"");
}

Value Translator::Subquery(const Expression& expression, const Scope& scope) {
  const Scope inner = ScopeOf(TranslateQuery(*expression.query, &scope), "", {});
  if (expression.kind == Expression::Kind::kExists) return {"(EXISTS (SELECT 1 FROM " + inner.from + "))", {kBoolean}};
  if (inner.fields.size() != 1) return Fail(sqlstate::kSyntaxError, "a subquery in an expression must return one column");
  Values values{inner.fields[0].value};
  if (expression.kind == Expression::Kind::kSubquery)
    return {"(SELECT " + values[0].sql + " FROM " + inner.from + ")", values[0].type};
  values.push_back(TranslateExpression(expression.arguments[0], scope));
  UnifyToCompare(&values);
  return {"(" + values[1].sql + " IN (SELECT " + values[0].sql + " FROM " + inner.from + "))", {kBoolean}};
}

Value Translator::In(const Expression& expression, const Scope& scope) {
  const std::vector<Expression>& operands = expression.arguments;
  if (operands[0].kind != Expression::Kind::kRow) return Operator("in", Arguments(expression, scope));
  const Values left = Arguments(operands[0], scope);
  std::vector<std::string> alternatives;
  for (size_t i = 1; i < operands.size() && !error_; ++i) {
    if (operands[i].kind != Expression::Kind::kRow || operands[i].arguments.size() != left.size())
      return Fail(sqlstate::kSyntaxError, "the rows of IN must all be the same length");
    const Values right = Arguments(operands[i], scope);
    std::vector<std::string> equalities;
    for (size_t column = 0; column < left.size(); ++column)
      equalities.push_back(Operator("=", {left[column], right[column]}).sql);
    alternatives.push_back(text::Join(equalities, " AND "));
    Charge(alternatives.back().size());
  }
  return {"(" + text::Join(alternatives, " OR ") + ")", {kBoolean}};
}

}  // namespace tusk::sql::hive
