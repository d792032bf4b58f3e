#include "common/text/sql_template.h"
#include "sqlgateway/language/dialect/scanner.h"
#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::dialect {
namespace {

// One word for every grammar: nothing beside it can tear it apart.
bool IsOneWord(const Node& node) {
  switch (node.node_case) {
    case PG_QUERY__NODE__NODE_A_CONST:
      // -5 is a minus and a number for whoever reads it again.
      if (node.a_const->val_case == PG_QUERY__A__CONST__VAL_IVAL) return node.a_const->ival->ival >= 0;
      return node.a_const->val_case != PG_QUERY__A__CONST__VAL_FVAL || node.a_const->fval->fval[0] != '-';
    case PG_QUERY__NODE__NODE_COLUMN_REF:
    case PG_QUERY__NODE__NODE_PARAM_REF:
    case PG_QUERY__NODE__NODE_COALESCE_EXPR:
    case PG_QUERY__NODE__NODE_MIN_MAX_EXPR:
    case PG_QUERY__NODE__NODE_A_ARRAY_EXPR:
    case PG_QUERY__NODE__NODE_CASE_EXPR:
    case PG_QUERY__NODE__NODE_ROW_EXPR:
    case PG_QUERY__NODE__NODE_LIST:
    case PG_QUERY__NODE__NODE_GROUPING_FUNC:
    case PG_QUERY__NODE__NODE_SQLVALUE_FUNCTION: return true;
    case PG_QUERY__NODE__NODE_SUB_LINK: return node.sub_link->testexpr == nullptr;
    default: return false;
  }
}

// name(...), and nothing behind its parenthesis.
bool IsCall(std::string_view text) {
  Scanner scanner(text);
  Token token = scanner.Next();
  while (token.kind == Token::Kind::kWord || token.kind == Token::Kind::kQuotedName || scanner.TextOf(token) == ".")
    token = scanner.Next();
  if (token.begin == 0 || scanner.TextOf(token) != "(") return false;
  for (size_t depth = 1; depth > 0;) {
    token = scanner.Next();
    if (token.kind == Token::Kind::kEnd) return false;
    if (token.kind == Token::Kind::kOther) depth += text[token.begin] == '(' ? 1 : text[token.begin] == ')' ? -1 : 0;
  }
  return token.end == text.size();
}

std::string_view BooleanTestWord(PgQuery__BoolTestType test) {
  switch (test) {
    case PG_QUERY__BOOL_TEST_TYPE__IS_TRUE: return " IS TRUE";
    case PG_QUERY__BOOL_TEST_TYPE__IS_NOT_TRUE: return " IS NOT TRUE";
    case PG_QUERY__BOOL_TEST_TYPE__IS_FALSE: return " IS FALSE";
    case PG_QUERY__BOOL_TEST_TYPE__IS_NOT_FALSE: return " IS NOT FALSE";
    case PG_QUERY__BOOL_TEST_TYPE__IS_UNKNOWN: return " IS UNKNOWN";
    default: return " IS NOT UNKNOWN";
  }
}

}  // namespace

void Writer::Operand(const Node& node) {
  if (node.node_case == PG_QUERY__NODE__NODE_FUNC_CALL || node.node_case == PG_QUERY__NODE__NODE_TYPE_CAST) {
    // Only what was written tells: now() is a call, and x AT TIME ZONE 'UTC' is one, too.
    const size_t begin = out_.size();
    Expression(node);
    if (IsCall(std::string_view(out_).substr(begin))) return;
    out_.insert(begin, "(");
    *this << ")";
    return;
  }
  const bool word = IsOneWord(node);
  if (!word) *this << "(";
  Expression(node);
  if (!word) *this << ")";
}

bool Writer::WriteReplacement(const Node& node) {
  const std::optional<std::string> text = context_->replace ? context_->replace(node) : std::nullopt;
  if (text) *this << *text;
  return text.has_value();
}

void Writer::Expression(const Node& node) {
  if (WriteReplacement(node)) return;
  switch (node.node_case) {
    case PG_QUERY__NODE__NODE_A_CONST: return Constant(*node.a_const);
    case PG_QUERY__NODE__NODE_COLUMN_REF: return Column(*node.column_ref);
    case PG_QUERY__NODE__NODE_PARAM_REF: *this << "$" << std::to_string(node.param_ref->number); return;
    case PG_QUERY__NODE__NODE_A_EXPR: return Operator(*node.a_expr);
    case PG_QUERY__NODE__NODE_FUNC_CALL: return Function(*node.func_call);
    case PG_QUERY__NODE__NODE_TYPE_CAST: return Cast(*node.type_cast);
    case PG_QUERY__NODE__NODE_SUB_LINK: return Sublink(*node.sub_link);
    case PG_QUERY__NODE__NODE_CASE_EXPR: return Case(*node.case_expr);
    case PG_QUERY__NODE__NODE_A_INDIRECTION: return Indirection(*node.a_indirection);
    case PG_QUERY__NODE__NODE_A_ARRAY_EXPR: *this << "ARRAY"; return Array(*node.a_array_expr);
    case PG_QUERY__NODE__NODE_COLLATE_CLAUSE: return Collation(*node.collate_clause);
    case PG_QUERY__NODE__NODE_SQLVALUE_FUNCTION: return SessionValue(node);
    case PG_QUERY__NODE__NODE_BOOL_EXPR: {
      const PgQuery__BoolExpr& expression = *node.bool_expr;
      if (expression.boolop == PG_QUERY__BOOL_EXPR_TYPE__NOT_EXPR) {
        *this << "NOT ";
        return Operand(*expression.args[0]);
      }
      for (size_t i = 0; i < expression.n_args; ++i) {
        if (i > 0) *this << (expression.boolop == PG_QUERY__BOOL_EXPR_TYPE__AND_EXPR ? " AND " : " OR ");
        Operand(*expression.args[i]);
      }
      return;
    }
    case PG_QUERY__NODE__NODE_NULL_TEST:
      Operand(*node.null_test->arg);
      *this << (node.null_test->nulltesttype == PG_QUERY__NULL_TEST_TYPE__IS_NULL ? " IS NULL" : " IS NOT NULL");
      return;
    case PG_QUERY__NODE__NODE_BOOLEAN_TEST:
      Operand(*node.boolean_test->arg);
      *this << BooleanTestWord(node.boolean_test->booltesttype);
      return;
    case PG_QUERY__NODE__NODE_COALESCE_EXPR:
      *this << "COALESCE(";
      Expressions(List(node.coalesce_expr->n_args, node.coalesce_expr->args));
      *this << ")";
      return;
    case PG_QUERY__NODE__NODE_MIN_MAX_EXPR:
      *this << (node.min_max_expr->op == PG_QUERY__MIN_MAX_OP__IS_GREATEST ? "GREATEST(" : "LEAST(");
      Expressions(List(node.min_max_expr->n_args, node.min_max_expr->args));
      *this << ")";
      return;
    case PG_QUERY__NODE__NODE_ROW_EXPR:
      // (a, b) and ROW(a, b) are the same value; the text of a view keeps what was written.
      *this << (node.row_expr->row_format == PG_QUERY__COERCION_FORM__COERCE_IMPLICIT_CAST ? "(" : "ROW(");
      Expressions(List(node.row_expr->n_args, node.row_expr->args));
      *this << ")";
      return;
    case PG_QUERY__NODE__NODE_LIST:
      *this << "(";
      Expressions(List(node.list->n_items, node.list->items));
      *this << ")";
      return;
    case PG_QUERY__NODE__NODE_GROUPING_FUNC:
      *this << "GROUPING(";
      Expressions(List(node.grouping_func->n_args, node.grouping_func->args));
      *this << ")";
      return;
    case PG_QUERY__NODE__NODE_NAMED_ARG_EXPR:
      *this << Identifier(node.named_arg_expr->name) << " => ";
      return Expression(*node.named_arg_expr->arg);
    case PG_QUERY__NODE__NODE_SET_TO_DEFAULT:
      return context_->Refuse(sqlstate::kSyntaxError, "DEFAULT is not allowed in this context", node.set_to_default->location);
    case PG_QUERY__NODE__NODE_GROUPING_SET: return Group(node);
    case PG_QUERY__NODE__NODE_CURRENT_OF_EXPR:
      return context_->RefuseFeature("WHERE CURRENT OF is not supported; name the rows by their key");
    case PG_QUERY__NODE__NODE_XML_EXPR:
    case PG_QUERY__NODE__NODE_XML_SERIALIZE: return context_->RefuseFeature("the type xml is not supported; use text or json");
    default: return context_->RefuseFeature("this expression is not supported");
  }
}

void Writer::Constant(const PgQuery__AConst& constant) {
  if (constant.isnull) {
    *this << "NULL";
    return;
  }
  switch (constant.val_case) {
    case PG_QUERY__A__CONST__VAL_IVAL: out_ += std::to_string(constant.ival->ival); return;
    case PG_QUERY__A__CONST__VAL_FVAL: *this << constant.fval->fval; return;
    case PG_QUERY__A__CONST__VAL_BOOLVAL: *this << (constant.boolval->boolval ? "true" : "false"); return;
    case PG_QUERY__A__CONST__VAL_SVAL: {
      const std::string_view text = constant.sval->sval;
      *this << text::QuoteSqlString(text);
      return;
    }
    case PG_QUERY__A__CONST__VAL_BSVAL: {
      const std::string_view bits = constant.bsval->bsval;
      if (!bits.empty()) *this << bits.substr(0, 1) << text::QuoteSqlString(bits.substr(1));
      return;
    }
    default: *this << "0"; return;
  }
}

void Writer::Column(const PgQuery__ColumnRef& column) {
  for (size_t i = 0; i < column.n_fields; ++i) {
    if (i > 0) *this << ".";
    *this << (column.fields[i]->node_case == PG_QUERY__NODE__NODE_A_STAR ? "*" : Identifier(StringOf(column.fields[i])));
  }
}

void Writer::Sublink(const PgQuery__SubLink& link) {
  switch (link.sub_link_type) {
    case PG_QUERY__SUB_LINK_TYPE__EXISTS_SUBLINK: *this << "EXISTS ("; break;
    case PG_QUERY__SUB_LINK_TYPE__ARRAY_SUBLINK: *this << "ARRAY("; break;
    case PG_QUERY__SUB_LINK_TYPE__ANY_SUBLINK:
    case PG_QUERY__SUB_LINK_TYPE__ALL_SUBLINK: {
      Operand(*link.testexpr);
      if (link.n_oper_name == 0) {
        *this << " IN (";
        break;
      }
      const SystemName name = SystemNameOf(List(link.n_oper_name, link.oper_name));
      *this << " "
            << (name.name == "~~"    ? "LIKE"
                : name.name == "!~~" ? "NOT LIKE"
                                     : name.name)
            << (link.sub_link_type == PG_QUERY__SUB_LINK_TYPE__ANY_SUBLINK ? " ANY (" : " ALL (");
      break;
    }
    default: *this << "("; break;
  }
  Query(*link.subselect);
  *this << ")";
}

void Writer::Case(const PgQuery__CaseExpr& expression) {
  *this << "CASE";
  if (expression.arg != nullptr) {
    *this << " ";
    Operand(*expression.arg);
  }
  for (const Node* node : List(expression.n_args, expression.args)) {
    *this << " WHEN ";
    Expression(*node->case_when->expr);
    *this << " THEN ";
    Expression(*node->case_when->result);
  }
  if (expression.defresult != nullptr) {
    *this << " ELSE ";
    Expression(*expression.defresult);
  }
  *this << " END";
}

void Writer::Indirection(const PgQuery__AIndirection& indirection) {
  const bool parameter = indirection.arg->node_case == PG_QUERY__NODE__NODE_PARAM_REF;
  if (!parameter) *this << "(";
  Expression(*indirection.arg);
  if (!parameter) *this << ")";
  Subscripts(List(indirection.n_indirection, indirection.indirection));
}

void Writer::Subscripts(Nodes indirection) {
  for (const Node* node : indirection) {
    if (node->node_case == PG_QUERY__NODE__NODE_A_STAR) {
      *this << ".*";
    } else if (node->node_case == PG_QUERY__NODE__NODE_STRING) {
      *this << "." << Identifier(StringOf(node));
    } else {
      const PgQuery__AIndices& indices = *node->a_indices;
      *this << "[";
      if (indices.lidx != nullptr) Expression(*indices.lidx);
      if (indices.is_slice) *this << ":";
      if (indices.uidx != nullptr) Expression(*indices.uidx);
      *this << "]";
    }
  }
}

void Writer::Array(const PgQuery__AArrayExpr& array) {
  *this << "[";
  ListOf(List(array.n_elements, array.elements), [this](const Node& element) {
    if (element.node_case == PG_QUERY__NODE__NODE_A_ARRAY_EXPR) return Array(*element.a_array_expr);
    Expression(element);
  });
  *this << "]";
}

void Writer::Collation(const PgQuery__CollateClause& clause) {
  const SystemName name = SystemNameOf(List(clause.n_collname, clause.collname));
  Operand(*clause.arg);
  *this << " COLLATE " << (name.schema.empty() ? "" : FormatSql("{}.", ShortSqlName(name.schema))) << Identifier(name.name);
}

}  // namespace tusk::sql::dialect
