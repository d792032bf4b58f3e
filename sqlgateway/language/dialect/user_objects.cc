#include "sqlgateway/language/dialect/user_objects.h"

#include <utility>

#include "common/text/ascii.h"
#include "sqlgateway/language/dialect/indexes.h"
#include "sqlgateway/language/dialect/scanner.h"
#include "sqlgateway/language/dialect/unsupported.h"

namespace tusk::sql::dialect {
namespace {

constexpr std::string_view kInvalidFunctionDefinition = "42P13";

std::string DeclaredType(PgQuery__TypeName type, TranslationContext* context) {
  if (type.pct_type) Unsupported("%TYPE", context, "Write the type itself.");
  type.setof = false;
  return PostgresType(type);
}

void AddDomainConstraint(const PgQuery__Constraint& constraint, CreateDomain* domain, TranslationContext* context) {
  switch (constraint.contype) {
    case PG_QUERY__CONSTR_TYPE__CONSTR_NULL: return;
    case PG_QUERY__CONSTR_TYPE__CONSTR_NOTNULL: domain->not_null = true; return;
    case PG_QUERY__CONSTR_TYPE__CONSTR_CHECK: domain->checks.push_back(CheckOf(constraint, context)); return;
    case PG_QUERY__CONSTR_TYPE__CONSTR_DEFAULT:
      if (!domain->default_text.empty()) context->Refuse(sqlstate::kSyntaxError, "multiple default expressions");
      domain->default_text = PostgresExpression(*constraint.raw_expr, context);
      return;
    default:
      context->Refuse(sqlstate::kSyntaxError, "a domain can have only DEFAULT, NOT NULL and CHECK constraints",
                      constraint.location);
  }
}

void AddFunctionParameter(const PgQuery__FunctionParameter& written, CreateFunction* function, TranslationContext* context) {
  FunctionParameter parameter{written.name, DeclaredType(*written.arg_type, context)};
  const PgQuery__FunctionParameterMode mode = written.mode;
  if (mode == PG_QUERY__FUNCTION_PARAMETER_MODE__FUNC_PARAM_VARIADIC) Unsupported("VARIADIC", context, "Pass an array.");
  const bool is_only_output =
      mode == PG_QUERY__FUNCTION_PARAMETER_MODE__FUNC_PARAM_OUT || mode == PG_QUERY__FUNCTION_PARAMETER_MODE__FUNC_PARAM_TABLE;
  if (is_only_output || mode == PG_QUERY__FUNCTION_PARAMETER_MODE__FUNC_PARAM_INOUT) {
    function->result_columns.push_back(parameter);
    std::string& name = function->result_columns.back().name;
    if (name.empty()) name = "column" + std::to_string(function->result_columns.size());
  }
  if (is_only_output) {
    if (written.defexpr != nullptr) context->Refuse(kInvalidFunctionDefinition, "only input parameters can have default values");
    return;
  }
  if (written.defexpr != nullptr) {
    parameter.default_text = PostgresExpression(*written.defexpr, context);
  } else if (!function->parameters.empty() && !function->parameters.back().default_text.empty()) {
    context->Refuse(kInvalidFunctionDefinition, "input parameters after one with a default value must also have defaults");
  }
  for (const FunctionParameter& other : function->parameters) {
    if (!other.name.empty() && other.name == parameter.name)
      context->Refuse(kInvalidFunctionDefinition, "parameter name \"" + other.name + "\" used more than once");
  }
  function->parameters.push_back(std::move(parameter));
}

// Returns RETURN x, or the one statement of BEGIN ATOMIC, as a query.
std::string StandardFunctionBody(const Node* body, TranslationContext* context) {
  while (body->node_case == PG_QUERY__NODE__NODE_LIST && body->list->n_items == 1) body = body->list->items[0];
  if (body->node_case == PG_QUERY__NODE__NODE_RETURN_STMT)
    return "SELECT " + PostgresExpression(*body->return_stmt->returnval, context);
  if (body->node_case == PG_QUERY__NODE__NODE_SELECT_STMT) return PostgresText(*body, context);
  Unsupported("a function whose body is not exactly one query", context);
  return "";
}

}  // namespace

ObjectName ObjectNameOf(const Node* node) {
  if (node == nullptr) return {};
  switch (node->node_case) {
    case PG_QUERY__NODE__NODE_LIST: return {NameOf(List(node->list->n_items, node->list->items))};
    case PG_QUERY__NODE__NODE_RANGE_VAR: return {NameOf(*node->range_var)};
    case PG_QUERY__NODE__NODE_TYPE_NAME: return {NameOf(List(node->type_name->n_names, node->type_name->names))};
    case PG_QUERY__NODE__NODE_OBJECT_WITH_ARGS: {
      const PgQuery__ObjectWithArgs& function = *node->object_with_args;
      ObjectName object{NameOf(List(function.n_objname, function.objname))};
      if (function.args_unspecified) return object;
      object.parameter_types.emplace();
      for (const Node* type : List(function.n_objargs, function.objargs)) {
        if (type->node_case == PG_QUERY__NODE__NODE_TYPE_NAME) object.parameter_types->push_back(PostgresType(*type->type_name));
      }
      return object;
    }
    default: return {{"", std::string(StringOf(node))}};
  }
}

TranslatedStatement CreateEnumStatement(const PgQuery__CreateEnumStmt& statement) {
  return ObjectStatementOf("CREATE TYPE", CreateEnum{NameOf(List(statement.n_type_name, statement.type_name)),
                                                     StringsOf(List(statement.n_vals, statement.vals))});
}

TranslatedStatement AlterEnumStatement(const PgQuery__AlterEnumStmt& statement, TranslationContext* context) {
  AlterType alter{.name = NameOf(List(statement.n_type_name, statement.type_name)),
                  .subject = statement.new_val,
                  .after = statement.new_val_is_after != 0,
                  .may_skip = statement.skip_if_new_val_exists != 0};
  if (statement.old_val[0] != '\0') {
    alter.kind = AlterType::Kind::kRenameLabel;
    alter.subject = statement.old_val;
    alter.text = statement.new_val;
  }
  // The syntax tree has no difference between an empty label and none.
  Scanner scanner(context->source);
  for (Token word = scanner.Next(), before; word.kind != Token::Kind::kEnd; before = std::exchange(word, scanner.Next())) {
    if (scanner.TextOf(word) == "''" &&
        (scanner.Is(before, "value") || scanner.Is(before, "before") || scanner.Is(before, "after")))
      return Unsupported("ALTER TYPE with an empty label", context);
  }
  if (statement.new_val_neighbor[0] != '\0') alter.neighbor = statement.new_val_neighbor;
  return ObjectStatementOf("ALTER TYPE", std::move(alter));
}

TranslatedStatement CreateDomainStatement(const PgQuery__CreateDomainStmt& statement, TranslationContext* context) {
  CreateDomain domain{NameOf(List(statement.n_domainname, statement.domainname)), DeclaredType(*statement.type_name, context)};
  if (const auto* const collate = statement.coll_clause) CheckCollation(List(collate->n_collname, collate->collname), context);
  for (const Node* node : List(statement.n_constraints, statement.constraints))
    AddDomainConstraint(*node->constraint, &domain, context);
  return ObjectStatementOf("CREATE DOMAIN", std::move(domain));
}

TranslatedStatement AlterDomainStatement(const PgQuery__AlterDomainStmt& statement, TranslationContext* context) {
  using Kind = AlterType::Kind;
  AlterType alter{.name = NameOf(List(statement.n_type_name, statement.type_name)),
                  .subject = statement.name,
                  .may_skip = statement.missing_ok != 0};
  switch (statement.subtype[0]) {
    case 'T':
      alter.kind = Kind::kSetDefault;
      if (statement.def != nullptr) alter.text = PostgresExpression(*statement.def, context);
      break;
    case 'N': alter.kind = Kind::kDropNotNull; break;
    case 'O': alter.kind = Kind::kSetNotNull; break;
    case 'X': alter.kind = Kind::kDropCheck; break;
    case 'V': alter.kind = Kind::kValidateCheck; break;
    default: {
      CreateDomain added;
      AddDomainConstraint(*statement.def->constraint, &added, context);
      alter.kind = Kind::kAddCheck;
      if (!added.checks.empty()) alter.check = added.checks.front();
    }
  }
  return ObjectStatementOf("ALTER DOMAIN", std::move(alter));
}

TranslatedStatement CreateFunctionStatement(const PgQuery__CreateFunctionStmt& statement, TranslationContext* context) {
  if (statement.is_procedure) return Unsupported("CREATE PROCEDURE", context);
  CreateFunction function{.name = NameOf(List(statement.n_funcname, statement.funcname)), .replace = statement.replace != 0};
  bool has_language = false;
  for (const auto& [name, value] : OptionsOf(List(statement.n_options, statement.options))) {
    if (name == "language") {
      if (text::ToLower(value) != "sql") return Unsupported("LANGUAGE " + value, context, "Write the function as one SQL query.");
      has_language = true;
    } else if (name == "as") {
      function.text = value;
    } else if (name == "volatility") {
      function.volatility = value;
    } else if (name == "strict") {
      function.strict = value == "true";
    } else if (name == "security") {
      if (value == "true") return Unsupported("SECURITY DEFINER", context, "A view reads with the privileges of its owner.");
    } else if (name != "cost" && name != "rows" && name != "parallel" && name != "leakproof") {
      // Those four only advise PostgreSQL's planner.
      return Unsupported("CREATE FUNCTION with " + text::ToUpper(name), context);
    }
  }
  for (const Node* node : List(statement.n_parameters, statement.parameters))
    AddFunctionParameter(*node->function_parameter, &function, context);
  if (statement.return_type != nullptr) {
    function.returns_set = statement.return_type->setof != 0;
    if (function.result_columns.empty()) function.result_type = DeclaredType(*statement.return_type, context);
  } else if (function.result_columns.empty()) {
    context->Refuse(kInvalidFunctionDefinition, "function result type must be specified");
  }
  if (statement.sql_body != nullptr) {
    if (!function.text.empty()) context->Refuse(kInvalidFunctionDefinition, "duplicate function body specified");
    function.text = StandardFunctionBody(statement.sql_body, context);
    function.has_standard_body = true;
  } else if (!has_language || function.text.empty()) {
    context->Refuse(kInvalidFunctionDefinition, has_language ? "no function body specified" : "no language specified");
  }
  return ObjectStatementOf("CREATE FUNCTION", std::move(function));
}

}  // namespace tusk::sql::dialect
