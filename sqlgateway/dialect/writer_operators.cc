#include <algorithm>

#include "sqlgateway/dialect/array_literal.h"
#include "sqlgateway/dialect/expression_kinds.h"
#include "sqlgateway/dialect/json_paths.h"
#include "sqlgateway/dialect/literals.h"
#include "sqlgateway/dialect/patterns.h"
#include "sqlgateway/dialect/writer.h"

namespace tusk::sql::dialect {
namespace {

std::string_view OperatorWord(std::string_view name) {
  if (name == "~~") return "LIKE";
  if (name == "!~~") return "NOT LIKE";
  if (name == "~~*") return "ILIKE";
  if (name == "!~~*") return "NOT ILIKE";
  return name;
}

bool IsText(const Node* node) {
  return node->node_case == PG_QUERY__NODE__NODE_A_CONST && node->a_const->val_case == PG_QUERY__A__CONST__VAL_SVAL;
}

// The function that the grammar puts around a pattern with ESCAPE.
const PgQuery__FuncCall* EscapeCall(const Node* node, std::string_view name) {
  if (node->node_case != PG_QUERY__NODE__NODE_FUNC_CALL) return nullptr;
  const PgQuery__FuncCall* const call = node->func_call;
  return SystemNameOf(List(call->n_funcname, call->funcname)).name == name && call->n_args > 0 ? call : nullptr;
}

}  // namespace

void Writer::Operator(const PgQuery__AExpr& expression) {
  const SystemName name = SystemNameOf(List(expression.n_name, expression.name));
  const auto between = [&](std::string_view words) {
    const Nodes bounds = List(expression.rexpr->list->n_items, expression.rexpr->list->items);
    Operand(*expression.lexpr);
    *this << words;
    Operand(*bounds[0]);
    *this << " AND ";
    Operand(*bounds[1]);
  };
  const auto symmetric = [&](std::string_view negation) {
    if (!duck()) return between(std::string(negation) + " BETWEEN SYMMETRIC ");
    const Nodes bounds = List(expression.rexpr->list->n_items, expression.rexpr->list->items);
    Operand(*expression.lexpr);
    *this << negation;
    Pattern(" BETWEEN least($1, $2) AND greatest($1, $2)", {bounds[0], bounds[1]});
  };
  switch (expression.kind) {
    case PG_QUERY__A__EXPR__KIND__AEXPR_BETWEEN: return between(" BETWEEN ");
    case PG_QUERY__A__EXPR__KIND__AEXPR_NOT_BETWEEN: return between(" NOT BETWEEN ");
    case PG_QUERY__A__EXPR__KIND__AEXPR_BETWEEN_SYM: return symmetric("");
    case PG_QUERY__A__EXPR__KIND__AEXPR_NOT_BETWEEN_SYM: return symmetric(" NOT");
    case PG_QUERY__A__EXPR__KIND__AEXPR_NULLIF: return Pattern("NULLIF($*)", {expression.lexpr, expression.rexpr});
    case PG_QUERY__A__EXPR__KIND__AEXPR_DISTINCT: return Pattern("$1 IS DISTINCT FROM $2", {expression.lexpr, expression.rexpr});
    case PG_QUERY__A__EXPR__KIND__AEXPR_NOT_DISTINCT:
      return Pattern("$1 IS NOT DISTINCT FROM $2", {expression.lexpr, expression.rexpr});
    case PG_QUERY__A__EXPR__KIND__AEXPR_IN:
      return Pattern(name.name == "<>" ? "$1 NOT IN $2" : "$1 IN $2", {expression.lexpr, expression.rexpr});
    case PG_QUERY__A__EXPR__KIND__AEXPR_LIKE:
    case PG_QUERY__A__EXPR__KIND__AEXPR_ILIKE: return Like(expression, name.name);
    case PG_QUERY__A__EXPR__KIND__AEXPR_SIMILAR: return Similar(expression, name.name == "!~");
    case PG_QUERY__A__EXPR__KIND__AEXPR_OP_ANY:
    case PG_QUERY__A__EXPR__KIND__AEXPR_OP_ALL: return AnyOrAll(expression, name.name);
    default: break;
  }
  if (duck()) {
    if (!name.MayBeBuiltIn()) {
      return context_->Refuse(sqlstate::kUndefinedFunction,
                              "operator does not exist: " + std::string(name.schema) + "." + std::string(name.name),
                              expression.location);
    }
    return DuckOperator(expression, name.name);
  }
  if (expression.lexpr != nullptr) {
    Operand(*expression.lexpr);
    *this << " ";
  }
  if (name.schema.empty()) {
    *this << name.name;
  } else {
    *this << "OPERATOR(" << Identifier(name.schema) << "." << name.name << ")";
  }
  *this << " ";
  Operand(*expression.rexpr);
}

void Writer::DuckOperator(const PgQuery__AExpr& expression, std::string_view name) {
  const Node* const left = expression.lexpr;
  const Node* const right = expression.rexpr;
  if (left == nullptr) {
    if (name == "|/") return Pattern("sqrt($1)", {right});
    if (name == "||/") return Pattern("cbrt($1)", {right});
    if (name == "!!") return Pattern("factorial($1)", {right});
    if (name == "@") return Pattern("abs($1)", {right});
    *this << name << " ";
    return Operand(*right);
  }
  if (name == "~~" || name == "!~~" || name == "~~*" || name == "!~~*") return Like(expression, name);
  if (RegexOperator(expression, name) || JsonOperator(expression, name)) return;
  if (name == "#") return Pattern("xor($*)", {left, right});
  // What a text means is the other side's to say: '{1,2}' beside an array, '1' + 1.
  const auto side = [&](const Node& value, const Node& other) {
    if (IsText(&value)) {
      const std::string_view text = StringOf(&value);
      if (const auto span = IsInterval(other) ? LiteralForDuck("interval", text, -1) : std::nullopt) {
        *this << *span;
        return;
      }
      const bool set_operator = name == "@>" || name == "<@" || name == "&&";
      const std::optional<ArrayText> array = set_operator || IsArray(other) ? ParseArrayText(text) : std::nullopt;
      if (array) {
        *this << ArrayForDuck(*array, true);
        return;
      }
      if (name.size() == 1 && std::string_view("+-*/%").find(name) != std::string_view::npos && IsDecimal(text)) {
        *this << "(" << text << ")";
        return;
      }
    }
    Operand(value);
  };
  if (name == "^@") return Pattern("starts_with($*)", {left, right});
  if (name == "||") {
    const bool left_array = IsArray(*left) || IsArrayColumn(*left), right_array = IsArray(*right) || IsArrayColumn(*right);
    const auto single = [this](const Node& node) {
      return IsSingleValue(node) || (node.node_case == PG_QUERY__NODE__NODE_COLUMN_REF && !IsArrayColumn(node));
    };
    if (left_array && !right_array && (IsArrayColumn(*left) ? single(*right) : IsSingleValue(*right)))
      return Pattern("$1 || [$2]", {left, right});
    if (right_array && !left_array && (IsArrayColumn(*right) ? single(*left) : IsSingleValue(*left)))
      return Pattern("[$1] || $2", {left, right});
  }
  if ((name == "=" || name == "<>") && left->node_case == PG_QUERY__NODE__NODE_ROW_EXPR &&
      right->node_case == PG_QUERY__NODE__NODE_ROW_EXPR && left->row_expr->n_args == right->row_expr->n_args &&
      left->row_expr->n_args > 0) {
    return RowComparison(expression, name);
  }
  // Division of whole numbers is the session's; an interval is no number.
  if (name == "/" && IsInterval(*left)) return Pattern("$1 * (1.0 / $2)", {left, right});
  side(*left, *right);
  *this << " " << name << " ";
  side(*right, *left);
}

// Each pair for itself: a NULL on both sides is no equal pair, where DuckDB's rows are equal.
void Writer::RowComparison(const PgQuery__AExpr& expression, std::string_view name) {
  const Nodes left = List(expression.lexpr->row_expr->n_args, expression.lexpr->row_expr->args);
  const Nodes right = List(expression.rexpr->row_expr->n_args, expression.rexpr->row_expr->args);
  for (size_t i = 0; i < left.size(); ++i) {
    if (i > 0) *this << (name == "=" ? " AND " : " OR ");
    Pattern("($1 " + std::string(name) + " $2)", {left[i], right[i]});
  }
}

bool Writer::IsArrayColumn(const Node& node) const {
  if (node.node_case != PG_QUERY__NODE__NODE_COLUMN_REF || array_columns_.empty()) return false;
  return array_columns_.contains(StringOf(node.column_ref->fields[node.column_ref->n_fields - 1]));
}

bool Writer::RegexOperator(const PgQuery__AExpr& expression, std::string_view name) {
  if (name != "~" && name != "~*" && name != "!~" && name != "!~*") return false;
  if (name[0] == '!') *this << "NOT ";
  *this << "regexp_matches(";
  Expression(*expression.lexpr);
  *this << ", ";
  // A dot is any character for PostgreSQL, and none that ends a line for DuckDB unless it is told so; saying it costs DuckDB an optimisation.
  std::string options = name.back() == '*' ? "i" : "";
  const Node* pattern = expression.rexpr;
  while (pattern->node_case == PG_QUERY__NODE__NODE_COLLATE_CLAUSE) pattern = pattern->collate_clause->arg;
  if (IsText(pattern)) {
    const std::string regex = RegexForDuck(StringOf(pattern));
    if (regex.find('.') != std::string::npos) options += "s";
    *this << Quoted(regex);
  } else {
    options += "s";
    Expression(*pattern);
  }
  if (!options.empty()) *this << ", " << Quoted(options);
  *this << ")";
  return true;
}

bool Writer::JsonOperator(const PgQuery__AExpr& expression, std::string_view name) {
  const Node* const left = expression.lexpr;
  const Node* const right = expression.rexpr;
  if (name == "->" || name == "->>") {
    Operand(*left);
    *this << " " << name << " ";
    // DuckDB takes a text that begins with $ or / for a path.
    const std::string_view key = IsText(right) ? StringOf(right) : "";
    if (key.starts_with('$') || key.starts_with('/')) {
      *this << Quoted(JsonPathOfKey(key));
    } else {
      Operand(*right);
    }
    return true;
  }
  if (name == "#>" || name == "#>>") {
    *this << (name == "#>" ? "json_extract(" : "json_extract_string(");
    Expression(*left);
    *this << ", ";
    if (IsText(right)) {
      *this << Quoted(JsonPathOfArray(StringOf(right)));
    } else {
      Pattern("pgc.json_path($1)", {right});
    }
    *this << ")";
    return true;
  }
  if (name == "?") return Pattern("list_contains(json_keys($1), $2)", {left, right}), true;
  if (name == "?|") return Pattern("list_has_any(json_keys($1), $2)", {left, right}), true;
  if (name == "?&") return Pattern("list_has_all(json_keys($1), $2)", {left, right}), true;
  // tags @> '{a}' is about arrays, and attributes @> '{"a": 1}' about documents.
  const auto document = [](const Node& node) {
    const std::string_view text = IsText(&node) ? StringOf(&node) : "";
    return IsJson(node) || ((text.starts_with('{') || text.starts_with('[')) && !ParseArrayText(text));
  };
  if (!document(*left) && !document(*right)) return false;
  if (name == "@>") return Pattern("json_contains($*)", {left, right}), true;
  if (name == "<@") return Pattern("json_contains($2, $1)", {left, right}), true;
  if (name == "||" && (IsJson(*left) || left->node_case == PG_QUERY__NODE__NODE_COLUMN_REF))
    return Pattern("pgc.jsonb_concat($*)", {left, right}), true;
  if (name == "-" && IsJson(*left)) {
    return Pattern(IsArray(*right) ? "pgc.jsonb_without($*)" : "pgc.jsonb_without($1, [CAST($2 AS VARCHAR)])", {left, right}),
           true;
  }
  if (name == "#-")
    return context_->RefuseFeature("removing a path from json is not supported; use - and jsonb_set()", expression.location),
           true;
  return false;
}

void Writer::Like(const PgQuery__AExpr& expression, std::string_view name) {
  Operand(*expression.lexpr);
  *this << " " << OperatorWord(name) << " ";
  const PgQuery__FuncCall* const call = EscapeCall(expression.rexpr, "like_escape");
  if (call != nullptr && call->n_args == 2) return Pattern("$1 ESCAPE $2", {call->args[0], call->args[1]});
  Operand(*expression.rexpr);
  // PostgreSQL's LIKE has the backslash as its escape, DuckDB's has none.
  if (!duck()) return;
  if (!IsText(expression.rexpr) || StringOf(expression.rexpr).find('\\') != std::string_view::npos) *this << " ESCAPE '\\'";
}

void Writer::Similar(const PgQuery__AExpr& expression, bool negated) {
  const PgQuery__FuncCall* const call = EscapeCall(expression.rexpr, "similar_to_escape");
  const Node* const pattern = call == nullptr ? expression.rexpr : call->args[0];
  const Node* const escape = call != nullptr && call->n_args > 1 ? call->args[1] : nullptr;
  if (!duck()) {
    Pattern(negated ? "$1 NOT SIMILAR TO $2" : "$1 SIMILAR TO $2", {expression.lexpr, pattern});
    if (escape != nullptr) Pattern(" ESCAPE $1", {escape});
    return;
  }
  if (!IsText(pattern) || (escape != nullptr && !IsText(escape))) {
    return context_->RefuseFeature("SIMILAR TO is supported with a pattern written as text; use ~ for others",
                                   expression.location);
  }
  const std::string_view escaped = escape == nullptr ? "\\" : StringOf(escape);
  if (negated) *this << "NOT ";
  *this << "regexp_full_match(";
  Expression(*expression.lexpr);
  *this << ", " << Quoted(SimilarToRegex(StringOf(pattern), escaped.empty() ? '\0' : escaped[0])) << ", 's')";
}

// = ANY ('{1,2}'): the elements have the type of what is compared, as words in IN have.
void Writer::AnyOfLiteral(const PgQuery__AExpr& expression, std::string_view name) {
  const std::optional<ArrayText> array = ParseArrayText(StringOf(expression.rexpr));
  const bool any = expression.kind == PG_QUERY__A__EXPR__KIND__AEXPR_OP_ANY;
  if (!array) {
    return context_->Refuse(sqlstate::kInvalidText,
                            "malformed array literal: \"" + std::string(StringOf(expression.rexpr)) + "\"", expression.location);
  }
  if (!(any && name == "=") && !(!any && name == "<>")) {
    return context_->RefuseFeature("an array written as text needs its type here, such as '{1,2}'::int[]", expression.location);
  }
  if (array->elements.empty()) {
    *this << (any ? "false" : "true");
    return;
  }
  Operand(*expression.lexpr);
  const std::string elements = ArrayForDuck(*array);
  *this << (any ? " IN (" : " NOT IN (") << std::string_view(elements).substr(1, elements.size() - 2) << ")";
}

void Writer::AnyOrAll(const PgQuery__AExpr& expression, std::string_view name) {
  const bool any = expression.kind == PG_QUERY__A__EXPR__KIND__AEXPR_OP_ANY;
  const bool comparison = name == "=" || name == "<>" || name == "<" || name == ">" || name == "<=" || name == ">=";
  if (duck() && IsText(expression.rexpr)) return AnyOfLiteral(expression, name);
  if (!duck() || comparison) {
    Operand(*expression.lexpr);
    *this << " " << OperatorWord(name) << (any ? " ANY (" : " ALL (");
    Expression(*expression.rexpr);
    *this << ")";
    return;
  }
  // DuckDB has ANY for comparisons only: for others each element is asked.
  PgQuery__String field;
  pg_query__string__init(&field);
  field.sval = const_cast<char*>("k_element");
  Node string;
  pg_query__node__init(&string);
  string.node_case = PG_QUERY__NODE__NODE_STRING;
  string.string = &field;
  Node* fields = &string;
  PgQuery__ColumnRef column;
  pg_query__column_ref__init(&column);
  column.n_fields = 1;
  column.fields = &fields;
  Node element;
  pg_query__node__init(&element);
  element.node_case = PG_QUERY__NODE__NODE_COLUMN_REF;
  element.column_ref = &column;
  PgQuery__AExpr each = expression;
  each.kind = PG_QUERY__A__EXPR__KIND__AEXPR_OP;
  each.rexpr = &element;
  *this << "coalesce(" << (any ? "list_bool_or" : "list_bool_and") << "(list_transform(";
  Expression(*expression.rexpr);
  *this << ", lambda k_element: ";
  DuckOperator(each, name);
  *this << ")), " << (any ? "false)" : "true)");
}

}  // namespace tusk::sql::dialect
