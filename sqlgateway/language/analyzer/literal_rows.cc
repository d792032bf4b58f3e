// INSERT with very many rows of literals. Where a column's literals allow it, they are passed on as strings, and its input function
// is called once for the column.
#include <algorithm>
#include <functional>
#include <utility>

#include "sqlgateway/language/analyzer/casts.h"
#include "sqlgateway/language/analyzer/data_changes.h"
#include "sqlgateway/language/analyzer/expressions.h"
#include "sqlgateway/language/dialect/scanner.h"

namespace tusk::sql::analyzer {
namespace {

struct RowLiteral {
  enum class Kind { kString, kNumber, kNull, kTrue, kFalse };
  Kind kind = Kind::kNull;
  // As it is written, with its quotes but without a sign.
  std::string_view text{};
  bool is_negative = false;
};

// FindValueRows has checked the text, and that each row has `width` values.
Status ForEachLiteral(std::string_view rows, size_t width, const std::function<Status(size_t column, const RowLiteral&)>& visit) {
  using TokenKind = dialect::Token::Kind;
  dialect::Scanner scanner(rows);
  size_t column = 0;
  bool is_negative = false;
  for (dialect::Token token = scanner.Next(); token.kind != TokenKind::kEnd; token = scanner.Next()) {
    RowLiteral literal{.text = scanner.TextOf(token), .is_negative = std::exchange(is_negative, scanner.TextOf(token) == "-")};
    if (token.kind == TokenKind::kWord) {
      literal.kind = scanner.Is(token, "null")   ? RowLiteral::Kind::kNull
                     : scanner.Is(token, "true") ? RowLiteral::Kind::kTrue
                                                 : RowLiteral::Kind::kFalse;
    } else if (token.kind == TokenKind::kText || token.kind == TokenKind::kNumber) {
      literal.kind = token.kind == TokenKind::kText ? RowLiteral::Kind::kString : RowLiteral::Kind::kNumber;
    } else {
      continue;
    }
    TUSK_TRY(visit(column, literal));
    column = (column + 1) % width;
  }
  return OkStatus();
}

// Whether the type's input function makes the same of the literal's text as an assignment makes of its value.
bool IsReadAsText(const RowLiteral& literal, const types::Type& type) {
  if (literal.kind == RowLiteral::Kind::kString || literal.kind == RowLiteral::Kind::kNull) return true;
  if (literal.kind != RowLiteral::Kind::kNumber) return type.Is(types::oid::kBool);
  if (IsInteger(type)) return literal.text.find_first_not_of("0123456789") == literal.text.npos;
  const bool may_be_negative_zero =
      literal.is_negative && literal.text.find_first_of("123456789") >= literal.text.find_first_of("eE");
  return type.Is(types::oid::kNumeric) ||
         ((type.Is(types::oid::kFloat4) || type.Is(types::oid::kFloat8)) && !may_be_negative_zero);
}

Value ValueOfLiteral(const RowLiteral& literal) {
  if (literal.kind == RowLiteral::Kind::kNull) return {.sql = "NULL", .form = Value::Form::kNull};
  if (literal.kind == RowLiteral::Kind::kNumber) return NumberValue((literal.is_negative ? "-" : "") + std::string(literal.text));
  if (literal.kind != RowLiteral::Kind::kString) return BooleanValue(literal.kind == RowLiteral::Kind::kTrue ? "true" : "false");
  std::string text;
  for (size_t i = 1; i + 1 < literal.text.size(); i += literal.text[i] == '\'' ? 2 : 1) text += literal.text[i];
  return StringValue(text, {});
}

}  // namespace

Result<std::string> AnalyzeLiteralRows(Scope& scope, std::string_view rows, const InsertTargets& targets) {
  const size_t width = targets.columns.size();
  std::vector<bool> is_text(width, true);
  TUSK_TRY(ForEachLiteral(rows, width, [&](size_t column, const RowLiteral& literal) {
    if (!IsReadAsText(literal, targets.columns[column]->type)) is_text[column] = false;
    return OkStatus();
  }));
  std::string values = "VALUES ";
  values.reserve(rows.size() * 3 / 2);
  TUSK_TRY(ForEachLiteral(rows, width, [&](size_t column, const RowLiteral& literal) -> Status {
    values += column > 0 ? "," : values.ends_with(')') ? ",(" : "(";
    if (!is_text[column]) {
      TUSK_ASSIGN(const Value value,
                  AssignedValue(scope, ValueOfLiteral(literal), *targets.columns[column], targets.overrides_identity));
      values += value.sql;
    } else if (literal.kind == RowLiteral::Kind::kString || literal.kind == RowLiteral::Kind::kNull) {
      values += literal.text;
    } else {
      values.append(literal.is_negative ? "'-" : "'").append(literal.text).append("'");
    }
    if (column + 1 == width) values += ')';
    return OkStatus();
  }));
  std::vector<Column> columns;
  for (const RelationColumn* column : targets.columns) columns.push_back({column->name, {.type = {types::oid::kText}}});
  Select query = SelectFrom(scope, values, std::move(columns));
  for (size_t i = 0; i < width; ++i) {
    if (!is_text[i]) continue;
    Value& value = query.targets[i].value;
    types::Type type = types::BaseOf(targets.columns[i]->type);
    if (type.oid != types::oid::kEngine) type.engine_type.clear();
    value.sql = "CAST(" + value.sql + " AS VARCHAR)";
    TUSK_ASSIGN(value, AssignedValue(scope, InputOf(value, type), *targets.columns[i], targets.overrides_identity));
  }
  return Print(query);
}

}  // namespace tusk::sql::analyzer
