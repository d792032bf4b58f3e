// Functions and operators that only the engine has.
#include <utility>

#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/language/analyzer/calls.h"
#include "sqlgateway/language/analyzer/casts.h"
#include "sqlgateway/language/analyzer/numeric_rules.h"
#include "sqlgateway/language/analyzer/padding.h"
#include "sqlgateway/language/dialect/system_names.h"
#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::analyzer {
namespace {

// `probe` prints the expression with stand-ins for the operands, and without what else may name a column.
Result<Value> TypedByEngine(Scope& scope, std::vector<Value> operands, const PrintOperands& print, const PrintOperands& probe,
                            bool is_system) {
  std::vector<std::string> texts, stand_ins, columns{"1"};
  for (Value& operand : operands) {
    TUSK_ASSIGN(operand, EngineOperand(scope, std::move(operand)));
    texts.push_back(operand.sql);
    // Some functions need a constant, and NULL in its place would decide the result.
    stand_ins.push_back(operand.is_constant ? operand.sql : "k_" + std::to_string(texts.size()));
    if (!operand.is_constant) columns.push_back("CAST(NULL AS " + types::EngineTypeOf(operand.type) + ") AS " + stand_ins.back());
  }
  TUSK_ASSIGN(const auto result, scope.analysis.catalog.Describe(
                                     "SELECT " + probe(stand_ins) + " FROM (SELECT " + text::Join(columns) + ")", false));
  if (result.size() != 1) return Unsupported(scope, "a function with several result columns is supported only in FROM");
  // WHERE takes every expression but aggregates and window functions.
  if (scope.groups_by_all) {
    const std::string filter =
        FormatSql("SELECT 1 FROM (SELECT {}) WHERE ({}) IS NULL", RawSql(text::Join(columns)), RawSql(probe(stand_ins)));
    scope.has_aggregate |= !scope.analysis.catalog.Describe(filter, false).ok();
  }
  types::Type type = result[0].type;
  if (is_system && type.engine_type == "UINTEGER") type = {types::oid::kOid, -1, type.dimensions};
  return FromEngine(print(texts), std::move(type));
}

}  // namespace

Result<Value> EngineOperand(Scope& scope, Value value) {
  // The engine adapts literals to its functions.
  if (value.form == Value::Form::kInteger) value.sql = value.literal;
  if (value.is_unknown() && value.form == Value::Form::kParameter) return Resolved(scope, std::move(value));
  if (value.type.Is(types::oid::kJsonb)) return Coerce(scope, std::move(value), {types::oid::kJson}, CastContext::kExplicit);
  return NativeNumeric(Unpadded(std::move(value)));
}

Result<Value> EngineExpression(Scope& scope, std::vector<Value> operands, const PrintOperands& print) {
  return TypedByEngine(scope, std::move(operands), print, print, false);
}

Result<Value> CallEngine(Scope& scope, const Call& call) {
  const PgQuery__FuncCall& syntax = call.syntax;
  const std::string system = dialect::SystemFunction(call.name.schema, call.name.name);
  if (system.empty() && !call.name.MayBeBuiltIn() && call.name.schema != "pgc")
    return Refuse(sqlstate::kUndefinedFunction, "the engine has no such function");
  const std::string name =
      !system.empty() ? system : (call.name.schema == "pgc" ? "pgc." : "") + dialect::Identifier(call.name.name);
  std::vector<Value> operands = call.arguments;
  // These interpolate, and would cut the result to the decimals of their argument.
  if (!operands.empty() && operands[0].type.Is(types::oid::kNumeric) &&
      (name == "median" || name == "quantile_cont" || name == "mad"))
    operands[0] = UnboundedNumeric(std::move(operands[0]));
  if (syntax.agg_within_group)
    return Unsupported(scope, "WITHIN GROUP is not supported for " + std::string(call.name.name) + " with these arguments",
                       syntax.location);
  const auto print_with = [&](const std::string& order, const std::string& tail) {
    return [&, order, tail](const std::vector<std::string>& texts) {
      std::string sql = name + (syntax.agg_distinct ? "(DISTINCT " : "(") + (syntax.agg_star ? "*" : "");
      for (size_t i = 0; i < texts.size(); ++i)
        sql += (i == 0 ? "" : ", ") +
               (call.argument_names[i].empty() ? "" : FormatSql("{} := ", SqlName(call.argument_names[i]))) + texts[i];
      return sql + order + ")" + tail;
    };
  };
  return TypedByEngine(scope, std::move(operands), print_with(call.clauses.order, call.clauses.tail),
                       print_with("", syntax.over != nullptr ? " OVER (ORDER BY 1)" : ""), !system.empty());
}

}  // namespace tusk::sql::analyzer
