#include "sqlgateway/execution/warehouse/properties/portable_checks.h"

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <string_view>

#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/language/dialect/limits.h"
#include "sqlgateway/language/dialect/syntax_tree.h"
#include "sqlgateway/storage/tables/spark_expression.h"

namespace tusk::sql::warehouse {
namespace {

using dialect::Node;

constexpr size_t kMaxPortableDepth = 100;
constexpr int kMaxSparkDigits = 38;

struct PortableValue {
  // A kOpaque value can only be tested for NULL. A kLiteral is a string whose type depends on its context.
  enum class Kind { kBoolean, kExact, kFloat, kText, kDate, kTimestamp, kLocalTimestamp, kLiteral, kOpaque };
  Kind kind = Kind::kOpaque;
  std::string sql{};
  // The most digits that a kExact value can have. Spark rounds a result with more than 38.
  int digits = 0;
  bool is_integer = false;
};
using Portable = std::optional<PortableValue>;
using PortableKind = PortableValue::Kind;

PortableValue PortableColumn(const tables::Field& field) {
  namespace oid = types::oid;
  const types::Type type = ColumnType(field);
  const std::string name = tables::SparkName(field.name);
  // An enum does not sort as its text does.
  if (type.is_array() || !ShownType(field).empty() || (UserTypeOf(field) && field.type == "string"))
    return {PortableKind::kOpaque, name};
  switch (type.oid) {
    case oid::kBool: return {PortableKind::kBoolean, name};
    case oid::kInt2:
    case oid::kInt4: return {PortableKind::kExact, name, 10, true};
    case oid::kInt8: return {PortableKind::kExact, name, 20, true};
    case oid::kNumeric:
      return {PortableKind::kExact, name,
              static_cast<int>(std::strtol(field.type.c_str() + field.type.find('(') + 1, nullptr, 10))};
    case oid::kFloat4:
    case oid::kFloat8: return {PortableKind::kFloat, name};
    case oid::kText:
    case oid::kVarchar: return {PortableKind::kText, name};
    case oid::kDate: return {PortableKind::kDate, name};
    case oid::kTimestampTz: return {PortableKind::kTimestamp, name};
    case oid::kTimestamp: return {PortableKind::kLocalTimestamp, name};
    default: return {PortableKind::kOpaque, name};
  }
}

Portable PortableNumber(const std::string& digits) {
  const bool is_plain = digits.find_first_not_of("0123456789.", digits.starts_with('-') ? 1 : 0) == digits.npos &&
                        digits.find_first_of("0123456789") != digits.npos;
  // deltalake reads a number with a fraction as a double.
  if (!is_plain || digits.size() > 15) return std::nullopt;
  return PortableValue{PortableKind::kExact, digits, static_cast<int>(digits.size()), digits.find('.') == digits.npos};
}

Portable PortableConstant(const PgQuery__AConst& constant) {
  switch (constant.val_case) {
    case PG_QUERY__A__CONST__VAL_IVAL: return PortableNumber(std::to_string(constant.ival->ival));
    case PG_QUERY__A__CONST__VAL_FVAL: return PortableNumber(constant.fval->fval);
    case PG_QUERY__A__CONST__VAL_BOOLVAL:
      return PortableValue{PortableKind::kBoolean, constant.boolval->boolval ? "true" : "false"};
    case PG_QUERY__A__CONST__VAL_SVAL:
      // The two engines escape these characters differently, and Spark substitutes ${name}.
      if (std::string_view(constant.sval->sval).find_first_of("'\\{") != std::string_view::npos) return std::nullopt;
      return PortableValue{PortableKind::kLiteral, "'" + std::string(constant.sval->sval) + "'"};
    default: return std::nullopt;
  }
}

bool IsQuotedIsoDate(std::string sql) {
  std::ranges::replace_if(
      sql, [](char c) { return c >= '0' && c <= '9'; }, '0');
  return sql == "'0000-00-00'";
}

// Returns the value as one that can be compared with values of that kind.
Portable AsPortableKind(const Portable& value, PortableKind kind) {
  const auto is_number = [](PortableKind one) { return one == PortableKind::kExact || one == PortableKind::kFloat; };
  if (!value || kind == PortableKind::kOpaque || kind == PortableKind::kLiteral) return std::nullopt;
  if (value->kind == kind || (is_number(value->kind) && is_number(kind))) return value;
  if (value->kind != PortableKind::kLiteral) return std::nullopt;
  if (is_number(kind)) return PortableNumber(value->sql.substr(1, value->sql.size() - 2));
  if (kind == PortableKind::kText) return PortableValue{kind, value->sql};
  if (kind == PortableKind::kDate && IsQuotedIsoDate(value->sql)) return PortableValue{kind, "CAST(" + value->sql + " AS DATE)"};
  return std::nullopt;
}

PortableValue PortableBoolean(const std::string& sql) { return {PortableKind::kBoolean, "(" + sql + ")"}; }

class PortableWriter {
 public:
  explicit PortableWriter(const std::vector<tables::Field>& columns) : columns_(columns) {}

  Portable Write(const Node* node) {
    if (node == nullptr || depth_ == kMaxPortableDepth) return std::nullopt;
    ++depth_;
    Portable value = WriteNode(*node);
    --depth_;
    return value;
  }

 private:
  Portable WriteNode(const Node& node) {
    switch (node.node_case) {
      case PG_QUERY__NODE__NODE_A_CONST: return PortableConstant(*node.a_const);
      case PG_QUERY__NODE__NODE_COLUMN_REF: {
        const std::string_view name = dialect::StringOf(node.column_ref->fields[node.column_ref->n_fields - 1]);
        const auto column = std::ranges::find(columns_, name, &tables::Field::name);
        return column == columns_.end() ? Portable() : PortableColumn(*column);
      }
      case PG_QUERY__NODE__NODE_NULL_TEST: {
        const Portable value = Write(node.null_test->arg);
        if (!value || IsStruct(*value)) return std::nullopt;
        return PortableBoolean(value->sql +
                               (node.null_test->nulltesttype == PG_QUERY__NULL_TEST_TYPE__IS_NULL ? " IS NULL" : " IS NOT NULL"));
      }
      case PG_QUERY__NODE__NODE_BOOL_EXPR: return WriteLogic(*node.bool_expr);
      case PG_QUERY__NODE__NODE_TYPE_CAST: return WriteCast(*node.type_cast);
      case PG_QUERY__NODE__NODE_FUNC_CALL: return WriteCall(*node.func_call);
      case PG_QUERY__NODE__NODE_A_EXPR: return WriteOperator(*node.a_expr);
      default: return std::nullopt;
    }
  }

  // PostgreSQL tests the fields of a row.
  bool IsStruct(const PortableValue& value) const {
    return std::ranges::any_of(columns_, [&value](const tables::Field& field) {
      return field.type.starts_with(R"({"type":"struct")") && tables::SparkName(field.name) == value.sql;
    });
  }

  std::optional<std::string> Join(dialect::Nodes nodes, PortableKind kind, const std::string& separator) {
    std::string list;
    for (const Node* node : nodes) {
      const Portable value = AsPortableKind(Write(node), kind);
      if (!value) return std::nullopt;
      list += (list.empty() ? "" : separator) + value->sql;
    }
    return list.empty() ? std::nullopt : std::optional(list);
  }

  Portable WriteLogic(const PgQuery__BoolExpr& logic) {
    const auto list = Join(dialect::List(logic.n_args, logic.args), PortableKind::kBoolean,
                           logic.boolop == PG_QUERY__BOOL_EXPR_TYPE__AND_EXPR ? " AND " : " OR ");
    if (!list) return std::nullopt;
    return PortableBoolean((logic.boolop == PG_QUERY__BOOL_EXPR_TYPE__NOT_EXPR ? "NOT " : "") + *list);
  }

  // Only casts that change no value are written. pg_dump adds many of them.
  Portable WriteCast(const PgQuery__TypeCast& cast) {
    const dialect::SystemName type = dialect::SystemNameOf(dialect::List(cast.type_name->n_names, cast.type_name->names));
    const Portable value = Write(cast.arg);
    if (!value || !type.MayBeBuiltIn() || cast.type_name->n_typmods > 0 || cast.type_name->n_array_bounds > 0)
      return std::nullopt;
    if (type.name == "text" || type.name == "varchar") return AsPortableKind(value, PortableKind::kText);
    if (type.name == "date") return AsPortableKind(value, PortableKind::kDate);
    const Portable number = AsPortableKind(value, PortableKind::kExact);
    if (!number) return std::nullopt;
    if (type.name == "numeric" && number->kind == PortableKind::kExact) return number;
    if (type.name == "float8") return PortableValue{PortableKind::kFloat, "CAST(" + number->sql + " AS DOUBLE)"};
    return number->is_integer && (type.name == "int2" || type.name == "int4" || type.name == "int8") ? number : std::nullopt;
  }

  Portable WriteCall(const PgQuery__FuncCall& call) {
    const dialect::SystemName function = dialect::SystemNameOf(dialect::List(call.n_funcname, call.funcname));
    const Portable value = call.n_args == 1 && function.MayBeBuiltIn() ? Write(call.args[0]) : std::nullopt;
    if (!value) return std::nullopt;
    if (value->kind == PortableKind::kText &&
        (function.name == "length" || function.name == "char_length" || function.name == "character_length"))
      return PortableValue{PortableKind::kExact, "length(" + value->sql + ")", 10, true};
    if (function.name == "abs" && (value->kind == PortableKind::kExact || value->kind == PortableKind::kFloat))
      return PortableValue{value->kind, "abs(" + value->sql + ")", value->digits, value->is_integer};
    return std::nullopt;
  }

  // Returns the elements of a list or of ARRAY[...], which may have been cast to text[].
  static dialect::Nodes ItemsOf(const Node* node) {
    if (node->node_case == PG_QUERY__NODE__NODE_TYPE_CAST) {
      const PgQuery__TypeName& type = *node->type_cast->type_name;
      if (dialect::SystemNameOf(dialect::List(type.n_names, type.names)).name == "text") node = node->type_cast->arg;
    }
    if (node->node_case == PG_QUERY__NODE__NODE_LIST) return dialect::List(node->list->n_items, node->list->items);
    if (node->node_case == PG_QUERY__NODE__NODE_A_ARRAY_EXPR)
      return dialect::List(node->a_array_expr->n_elements, node->a_array_expr->elements);
    return {};
  }

  Portable WriteOperator(const PgQuery__AExpr& operation) {
    const std::string name(dialect::SystemNameOf(dialect::List(operation.n_name, operation.name)).name);
    const Portable left = Write(operation.lexpr);
    if (!left) return std::nullopt;
    const auto with_items = [&](const std::string& before, const std::string& between, const std::string& after) -> Portable {
      const auto items = Join(ItemsOf(operation.rexpr), left->kind, between);
      return items ? Portable(PortableBoolean(left->sql + before + *items + after)) : std::nullopt;
    };
    switch (operation.kind) {
      case PG_QUERY__A__EXPR__KIND__AEXPR_OP:
      case PG_QUERY__A__EXPR__KIND__AEXPR_LIKE: return WriteBinary(*left, name, Write(operation.rexpr));
      case PG_QUERY__A__EXPR__KIND__AEXPR_IN: return with_items(name == "=" ? " IN (" : " NOT IN (", ", ", ")");
      case PG_QUERY__A__EXPR__KIND__AEXPR_OP_ANY: return name == "=" ? with_items(" IN (", ", ", ")") : std::nullopt;
      case PG_QUERY__A__EXPR__KIND__AEXPR_OP_ALL: return name == "<>" ? with_items(" NOT IN (", ", ", ")") : std::nullopt;
      case PG_QUERY__A__EXPR__KIND__AEXPR_BETWEEN: return with_items(" BETWEEN ", " AND ", "");
      case PG_QUERY__A__EXPR__KIND__AEXPR_NOT_BETWEEN: return with_items(" NOT BETWEEN ", " AND ", "");
      default: return std::nullopt;
    }
  }

  static Portable WriteBinary(const PortableValue& first, const std::string& name, const Portable& second) {
    if (!second) return std::nullopt;
    const PortableKind kind = first.kind == PortableKind::kLiteral ? second->kind : first.kind;
    const Portable left = AsPortableKind(first, kind), right = AsPortableKind(second, kind);
    if (!left || !right) return std::nullopt;
    const auto joined = [&](const std::string& word) { return left->sql + " " + word + " " + right->sql; };
    if (name == "=" || name == "<>" || name == "<" || name == "<=" || name == ">" || name == ">=")
      return PortableBoolean(joined(name));
    if ((name == "~~" || name == "!~~") && kind == PortableKind::kText && right->sql.starts_with('\''))
      return PortableBoolean(joined(name == "~~" ? "LIKE" : "NOT LIKE"));
    const bool are_integers = left->is_integer && right->is_integer;
    const int digits = are_integers ? 20 : left->digits + right->digits + 1;
    const bool are_exact = left->kind == PortableKind::kExact && right->kind == PortableKind::kExact;
    if (!are_exact || (name != "+" && name != "-" && name != "*" && name != "%")) return std::nullopt;
    if (digits > kMaxSparkDigits) return std::nullopt;
    return PortableValue{PortableKind::kExact, "(" + joined(name) + ")", digits, are_integers};
  }

  const std::vector<tables::Field>& columns_;
  size_t depth_ = 0;
};

Portable WritePortably(const std::string& expression, const std::vector<tables::Field>& columns) {
  const std::string query = "SELECT (" + expression + ")";
  const Result<size_t> depth = dialect::DepthOf(query);
  if (!depth.ok() || *depth > kMaxPortableDepth) return std::nullopt;
  const Result<dialect::SyntaxTree> tree = dialect::SyntaxTree::Parse(query);
  if (!tree.ok() || tree->statements().size() != 1) return std::nullopt;
  const PgQuery__SelectStmt& select = *tree->statements()[0]->stmt->select_stmt;
  if (select.n_target_list != 1) return std::nullopt;
  return AsPortableKind(PortableWriter(columns).Write(select.target_list[0]->res_target->val), PortableKind::kBoolean);
}

}  // namespace

std::string PortableCondition(const std::string& expression, const std::vector<tables::Field>& columns) {
  const Portable condition = WritePortably(expression, columns);
  return condition ? "coalesce(" + condition->sql + ", true)" : "tusk_only_check()";
}

}  // namespace tusk::sql::warehouse
