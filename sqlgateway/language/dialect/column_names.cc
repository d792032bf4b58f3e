#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::dialect {
namespace {

// As FigureColnameInternal of PostgreSQL's parse_target.c: a strong name is the expression's own, a weak one its type's.
struct ColumnNaming {
  enum class Strength { kNone, kWeak, kStrong } strength = Strength::kNone;
  std::string name{};
};
using Strength = ColumnNaming::Strength;

std::string_view LastString(Nodes list) {
  for (size_t i = list.size(); i > 0; --i) {
    if (list[i - 1]->node_case == PG_QUERY__NODE__NODE_STRING) return StringOf(list[i - 1]);
  }
  return {};
}

std::string_view SessionValueName(PgQuery__SQLValueFunctionOp op) {
  switch (op) {
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_CURRENT_DATE: return "current_date";
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_CURRENT_TIME:
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_CURRENT_TIME_N: return "current_time";
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_CURRENT_TIMESTAMP:
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_CURRENT_TIMESTAMP_N: return "current_timestamp";
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_LOCALTIME:
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_LOCALTIME_N: return "localtime";
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_LOCALTIMESTAMP:
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_LOCALTIMESTAMP_N: return "localtimestamp";
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_CURRENT_ROLE: return "current_role";
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_USER: return "user";
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_SESSION_USER: return "session_user";
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_CURRENT_CATALOG: return "current_catalog";
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_CURRENT_SCHEMA: return "current_schema";
    default: return "current_user";
  }
}

ColumnNaming NameColumn(const Node* node) {
  const auto strong = [](std::string_view name) { return ColumnNaming{Strength::kStrong, std::string(name)}; };
  const auto otherwise = [](ColumnNaming inner, std::string_view weak) {
    return inner.strength == Strength::kStrong ? inner : ColumnNaming{Strength::kWeak, std::string(weak)};
  };
  if (node == nullptr) return {};
  switch (node->node_case) {
    case PG_QUERY__NODE__NODE_COLUMN_REF: {
      const std::string_view name = LastString(List(node->column_ref->n_fields, node->column_ref->fields));
      return name.empty() ? ColumnNaming{} : strong(name);
    }
    case PG_QUERY__NODE__NODE_A_INDIRECTION: {
      const std::string_view name = LastString(List(node->a_indirection->n_indirection, node->a_indirection->indirection));
      return name.empty() ? NameColumn(node->a_indirection->arg) : strong(name);
    }
    case PG_QUERY__NODE__NODE_FUNC_CALL: return strong(StringOf(node->func_call->funcname[node->func_call->n_funcname - 1]));
    case PG_QUERY__NODE__NODE_A_EXPR:
      return node->a_expr->kind == PG_QUERY__A__EXPR__KIND__AEXPR_NULLIF ? strong("nullif") : ColumnNaming{};
    case PG_QUERY__NODE__NODE_TYPE_CAST: {
      const PgQuery__TypeName& type = *node->type_cast->type_name;
      return otherwise(NameColumn(node->type_cast->arg), StringOf(type.names[type.n_names - 1]));
    }
    case PG_QUERY__NODE__NODE_COLLATE_CLAUSE: return NameColumn(node->collate_clause->arg);
    case PG_QUERY__NODE__NODE_GROUPING_FUNC: return strong("grouping");
    case PG_QUERY__NODE__NODE_SUB_LINK: {
      const PgQuery__SubLink& link = *node->sub_link;
      if (link.sub_link_type == PG_QUERY__SUB_LINK_TYPE__EXISTS_SUBLINK) return strong("exists");
      if (link.sub_link_type == PG_QUERY__SUB_LINK_TYPE__ARRAY_SUBLINK) return strong("array");
      if (link.sub_link_type != PG_QUERY__SUB_LINK_TYPE__EXPR_SUBLINK ||
          link.subselect->node_case != PG_QUERY__NODE__NODE_SELECT_STMT)
        return {};
      const PgQuery__SelectStmt* select = link.subselect->select_stmt;
      while (select->larg != nullptr) select = select->larg;
      if (select->n_target_list == 0) return {};
      const PgQuery__ResTarget& target = *select->target_list[0]->res_target;
      return target.name[0] != '\0' ? strong(target.name) : NameColumn(target.val);
    }
    case PG_QUERY__NODE__NODE_CASE_EXPR: return otherwise(NameColumn(node->case_expr->defresult), "case");
    case PG_QUERY__NODE__NODE_A_ARRAY_EXPR: return strong("array");
    case PG_QUERY__NODE__NODE_ROW_EXPR: return strong("row");
    case PG_QUERY__NODE__NODE_COALESCE_EXPR: return strong("coalesce");
    case PG_QUERY__NODE__NODE_MIN_MAX_EXPR:
      return strong(node->min_max_expr->op == PG_QUERY__MIN_MAX_OP__IS_GREATEST ? "greatest" : "least");
    case PG_QUERY__NODE__NODE_SQLVALUE_FUNCTION: return strong(SessionValueName(node->sqlvalue_function->op));
    default: return {};
  }
}

}  // namespace

std::string ColumnNameOf(const Node& expression) {
  ColumnNaming naming = NameColumn(&expression);
  return naming.strength == Strength::kNone ? "?column?" : std::move(naming.name);
}

}  // namespace tusk::sql::dialect
