#include "common/text/ascii.h"
#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::dialect {
namespace {

std::string_view NameOfCall(const PgQuery__FuncCall& call) { return SystemNameOf(List(call.n_funcname, call.funcname)).name; }

}  // namespace

void Writer::Function(const PgQuery__FuncCall& call) {
  const std::string_view name = NameOfCall(call);
  const bool grammar = call.funcformat == PG_QUERY__COERCION_FORM__COERCE_SQL_SYNTAX;
  if (grammar && name == "timezone") return Pattern("$2 AT TIME ZONE $1", {call.args[0], call.args[1]});
  if (grammar && name == "position") return Pattern("POSITION($2 IN $1)", {call.args[0], call.args[1]});
  if (grammar && name == "extract") {
    *this << "EXTRACT(" << Identifier(StringOf(call.args[0])) << " FROM ";
    Expression(*call.args[1]);
    *this << ")";
    return;
  }
  for (size_t i = 0; i < call.n_funcname; ++i) {
    const std::string_view part = StringOf(call.funcname[i]);
    // The grammar's own functions are known without their schema.
    if (i == 0 && grammar && part == "pg_catalog" && name != "overlay" && name != "normalize" && name != "overlaps") continue;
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

void Writer::SessionValue(const Node& value) {
  *this << text::ToUpper(ColumnNameOf(value));
  if (value.sqlvalue_function->typmod >= 0) *this << "(" << std::to_string(value.sqlvalue_function->typmod) << ")";
}

}  // namespace tusk::sql::dialect
