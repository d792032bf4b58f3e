#include <algorithm>
#include <array>

#include "sqlgateway/dialect/expression_kinds.h"
#include "sqlgateway/dialect/functions.h"
#include "sqlgateway/dialect/system_names.h"
#include "sqlgateway/dialect/writer.h"

namespace tusk::sql::dialect {
namespace {

std::string_view NameOfCall(const PgQuery__FuncCall& call) { return SystemNameOf(List(call.n_funcname, call.funcname)).name; }

}  // namespace

void Writer::Function(const PgQuery__FuncCall& call) {
  const bool table = std::exchange(function_is_table_, false);
  const std::string_view name = NameOfCall(call);
  const bool grammar = call.funcformat == PG_QUERY__COERCION_FORM__COERCE_SQL_SYNTAX;
  // Forms of the standard that both languages have.
  if (grammar && name == "timezone") return Pattern("$2 AT TIME ZONE $1", {call.args[0], call.args[1]});
  if (grammar && name == "position") return Pattern("POSITION($2 IN $1)", {call.args[0], call.args[1]});
  if (grammar && name == "extract" && !duck()) {
    *this << "EXTRACT(" << Identifier(StringOf(call.args[0])) << " FROM ";
    Expression(*call.args[1]);
    *this << ")";
    return;
  }
  if (duck()) return DuckFunction(call, table);
  for (size_t i = 0; i < call.n_funcname; ++i) {
    const std::string_view part = StringOf(call.funcname[i]);
    // The grammar's own functions are known without their schema.
    if (i == 0 && call.n_funcname == 2 && part == "pg_catalog" && name != "overlay" && name != "normalize" && name != "overlaps")
      continue;
    *this << Identifier(part) << (i + 1 < call.n_funcname ? "." : "");
  }
  Arguments(call);
  CallTail(call);
}

void Writer::Arguments(const PgQuery__FuncCall& call) {
  *this << "(";
  if (call.agg_distinct) *this << "DISTINCT ";
  if (call.agg_star) *this << "*";
  size_t i = 0;
  ListOf(List(call.n_args, call.args), [&](const Node& argument) {
    if (++i == call.n_args && call.func_variadic) *this << "VARIADIC ";
    Expression(argument);
  });
  if (call.n_agg_order > 0 && !call.agg_within_group) {
    *this << " ORDER BY ";
    Sort(List(call.n_agg_order, call.agg_order));
  }
  *this << ")";
}

void Writer::CallTail(const PgQuery__FuncCall& call) {
  if (call.agg_within_group) {
    *this << " WITHIN GROUP (ORDER BY ";
    Sort(List(call.n_agg_order, call.agg_order));
    *this << ")";
  }
  if (call.agg_filter != nullptr) {
    *this << " FILTER (WHERE ";
    Expression(*call.agg_filter);
    *this << ")";
  }
  if (call.over == nullptr) return;
  *this << " OVER ";
  if (call.over->name[0] != '\0') {
    *this << Identifier(call.over->name);
  } else {
    WindowSpecification(*call.over);
  }
}

void Writer::DuckFunction(const PgQuery__FuncCall& call, bool table) {
  const SystemName name = SystemNameOf(List(call.n_funcname, call.funcname));
  const FunctionRewrite* const form = name.MayBeBuiltIn() ? FindFunctionRewrite(name.name, call.n_args) : nullptr;
  const bool unnested =
      !table && ((form != nullptr && !form->column.empty()) || name.name == "generate_series" || name.name == "_pg_expandarray");
  // DuckDB counts in BIGINT.
  const bool counts = (name.name == "ntile" && call.over != nullptr) ||
                      (name.name == "generate_series" && !table && AreIntegers(List(call.n_args, call.args)));
  const bool narrowed = name.MayBeBuiltIn() && counts;
  if (narrowed) *this << "CAST(";
  if (unnested) *this << "unnest(";
  if (form != nullptr) {
    FunctionPattern(form->pattern, call);
  } else if (!name.MayBeBuiltIn() || !SpecialFunction(call, name.name)) {
    if (call.func_variadic) context_->RefuseFeature("VARIADIC is not supported; write the arguments one by one", call.location);
    const std::string system = SystemFunction(name.schema, name.name);
    if (!system.empty()) {
      *this << system;
    } else {
      if (!name.MayBeBuiltIn()) *this << Identifier(name.schema) << ".";
      *this << Identifier(name.MayBeBuiltIn() ? DuckFunctionName(name.name) : name.name);
    }
    Arguments(call);
    CallTail(call);
  }
  if (unnested) *this << ")";
  if (narrowed) *this << " AS INTEGER)";
}

void Writer::FunctionPattern(std::string_view pattern, const PgQuery__FuncCall& call) {
  const Nodes arguments = List(call.n_args, call.args);
  for (size_t i = 0; i < pattern.size(); ++i) {
    if (pattern[i] != '$' || i + 1 == pattern.size()) {
      out_ += pattern[i];
      continue;
    }
    const char which = pattern[++i];
    switch (which) {
      case '$': out_ += '$'; break;
      case '*': Expressions(arguments); break;
      case '+': Expressions(arguments.subspan(std::min<size_t>(1, arguments.size()))); break;
      case '^': *this << (call.agg_distinct ? "DISTINCT " : ""); break;
      case '!': CallTail(call); break;
      case '<':
        if (call.n_agg_order == 0) break;
        *this << " ORDER BY ";
        Sort(List(call.n_agg_order, call.agg_order));
        break;
      default:
        if (const size_t number = static_cast<size_t>(which - '1'); number < arguments.size()) Operand(*arguments[number]);
    }
  }
}

void Writer::SessionValue(const PgQuery__SQLValueFunction& value) {
  const auto digits = [&](std::string_view word, std::string_view function) {
    // In a select list, DuckDB would take the keyword for the output column of the same name.
    *this << (duck() && in_select_list_ ? function : word);
    if (!duck() && value.typmod >= 0) *this << "(" << std::to_string(value.typmod) << ")";
  };
  const auto either = [&](std::string_view postgres, std::string_view ours) { *this << (duck() ? ours : postgres); };
  switch (value.op) {
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_CURRENT_DATE: return digits("CURRENT_DATE", "today()");
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_CURRENT_TIME:
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_CURRENT_TIME_N: return digits("CURRENT_TIME", "get_current_time()");
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_CURRENT_TIMESTAMP:
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_CURRENT_TIMESTAMP_N: return digits("CURRENT_TIMESTAMP", "now()");
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_LOCALTIME:
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_LOCALTIME_N: return digits("LOCALTIME", "current_localtime()");
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_LOCALTIMESTAMP:
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_LOCALTIMESTAMP_N: return digits("LOCALTIMESTAMP", "current_localtimestamp()");
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_CURRENT_CATALOG: return either("CURRENT_CATALOG", "tusk_database()");
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_CURRENT_SCHEMA: return either("CURRENT_SCHEMA", "pgc.current_schema()");
    case PG_QUERY__SQLVALUE_FUNCTION_OP__SVFOP_SESSION_USER: return either("SESSION_USER", "tusk_session_user()");
    default: return either("CURRENT_USER", "tusk_session_user()");
  }
}

}  // namespace tusk::sql::dialect
