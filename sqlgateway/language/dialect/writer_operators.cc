#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::dialect {
namespace {

std::string_view OperatorWord(std::string_view name) {
  if (name == "~~") return "LIKE";
  if (name == "!~~") return "NOT LIKE";
  if (name == "~~*") return "ILIKE";
  if (name == "!~~*") return "NOT ILIKE";
  return name;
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
  switch (expression.kind) {
    case PG_QUERY__A__EXPR__KIND__AEXPR_BETWEEN: return between(" BETWEEN ");
    case PG_QUERY__A__EXPR__KIND__AEXPR_NOT_BETWEEN: return between(" NOT BETWEEN ");
    case PG_QUERY__A__EXPR__KIND__AEXPR_BETWEEN_SYM: return between(" BETWEEN SYMMETRIC ");
    case PG_QUERY__A__EXPR__KIND__AEXPR_NOT_BETWEEN_SYM: return between(" NOT BETWEEN SYMMETRIC ");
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

void Writer::Like(const PgQuery__AExpr& expression, std::string_view name) {
  Operand(*expression.lexpr);
  *this << " " << OperatorWord(name) << " ";
  const PgQuery__FuncCall* const call = EscapeCall(expression.rexpr, "like_escape");
  if (call != nullptr && call->n_args == 2) return Pattern("$1 ESCAPE $2", {call->args[0], call->args[1]});
  Operand(*expression.rexpr);
}

void Writer::Similar(const PgQuery__AExpr& expression, bool negated) {
  const PgQuery__FuncCall* const call = EscapeCall(expression.rexpr, "similar_to_escape");
  const Node* const pattern = call == nullptr ? expression.rexpr : call->args[0];
  const Node* const escape = call != nullptr && call->n_args > 1 ? call->args[1] : nullptr;
  Pattern(negated ? "$1 NOT SIMILAR TO $2" : "$1 SIMILAR TO $2", {expression.lexpr, pattern});
  if (escape != nullptr) Pattern(" ESCAPE $1", {escape});
}

void Writer::AnyOrAll(const PgQuery__AExpr& expression, std::string_view name) {
  Operand(*expression.lexpr);
  *this << " " << OperatorWord(name) << (expression.kind == PG_QUERY__A__EXPR__KIND__AEXPR_OP_ANY ? " ANY (" : " ALL (");
  Expression(*expression.rexpr);
  *this << ")";
}

}  // namespace tusk::sql::dialect
