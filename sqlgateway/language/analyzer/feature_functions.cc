// ML.BUCKETIZE and ML.FEATURE_CROSS. Source: BigQuery's manual, "Manual preprocessing functions".
#include <algorithm>
#include <utility>

#include "sqlgateway/language/analyzer/casts.h"
#include "sqlgateway/language/analyzer/expressions.h"
#include "sqlgateway/language/analyzer/model_calls.h"
#include "sqlgateway/language/analyzer/model_inputs.h"
#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::analyzer {
namespace {

Result<Value> Bucketize(Scope& scope, const PgQuery__FuncCall& call) {
  const auto is_named = [](const Node* node) { return Is(node, PG_QUERY__NODE__NODE_NAMED_ARG_EXPR); };
  if (call.n_args < 2 || call.n_args > 3 || std::ranges::any_of(List(call.n_args, call.args), is_named))
    return Fail(scope, sqlstate::kUndefinedFunction,
                "ML.BUCKETIZE takes a number, an array of split points, and optionally whether to exclude the boundaries",
                call.location);
  TUSK_ASSIGN(std::vector<Value> arguments, AnalyzeValues(scope, List(call.n_args, call.args)));
  if (arguments.size() == 2) arguments.push_back(BooleanValue("false"));
  const std::vector<types::Type> wanted{{types::oid::kFloat8}, {types::oid::kFloat8, -1, 1}, {types::oid::kBool}};
  for (size_t i = 0; i < wanted.size(); ++i) {
    if (!arguments[i].is_unknown() && !CanCoerce(arguments[i].type, wanted[i], CastContext::kImplicit))
      return Fail(scope, sqlstate::kDatatypeMismatch,
                  "ML.BUCKETIZE takes " + types::DisplayName(wanted[i]) + ", not " + types::DisplayName(arguments[i].type),
                  call.location);
    TUSK_ASSIGN(arguments[i], Coerce(scope, std::move(arguments[i]), wanted[i]));
  }
  return Value{"tusk_ml_bucketize(" + Joined(arguments) + ")", {types::oid::kText}};
}

Result<std::vector<Column>> CrossedFeatures(Scope& scope, const PgQuery__FuncCall& call, Nodes items) {
  std::vector<Column> features;
  for (const Node* item : items) {
    const bool is_named = Is(item, PG_QUERY__NODE__NODE_NAMED_ARG_EXPR);
    if (!is_named && (!Is(item, PG_QUERY__NODE__NODE_COLUMN_REF) || IsStar(*item)))
      return Fail(scope, sqlstate::kSyntaxError, "ML.FEATURE_CROSS needs a name for each expression", call.location,
                  "Write expression AS name.");
    const std::string name = is_named ? item->named_arg_expr->name : dialect::ColumnNameOf(*item);
    TUSK_ASSIGN(Value value, AnalyzeValue(scope, is_named ? *item->named_arg_expr->arg : *item));
    TUSK_ASSIGN(value, Resolved(scope, std::move(value)));
    const std::optional<types::Type> type = CategoryTypeOf(value.type);
    if (!type || type->Is(types::oid::kFloat8))
      return Fail(scope, sqlstate::kDatatypeMismatch,
                  "ML.FEATURE_CROSS cannot cross \"" + name + "\", which is of type " + types::DisplayName(value.type),
                  call.location, "Make categories of it with ML.BUCKETIZE.");
    TUSK_ASSIGN(std::string text, CategoryText(scope, std::move(value)));
    features.push_back({name, {std::move(text), {types::oid::kText}}});
  }
  return features;
}

// Appends the combinations of `size` more features from `first` on.
void AddFeatureCrosses(const std::vector<Column>& features, size_t first, int size, const Column& so_far,
                       std::vector<Column>* crosses) {
  if (size == 0) return crosses->push_back(so_far);
  for (size_t i = first; i < features.size(); ++i) {
    Column longer = features[i];
    if (first > 0)
      longer = {so_far.name + "_" + longer.name,
                Renamed(longer.value, "(" + so_far.value.sql + " || '_' || " + longer.value.sql + ")")};
    AddFeatureCrosses(features, i + 1, size - 1, longer, crosses);
  }
}

Result<Value> FeatureCross(Scope& scope, const PgQuery__FuncCall& call) {
  constexpr size_t kMaxFeatures = 12;
  constexpr int kMaxDegree = 4;
  const std::optional<Nodes> items = call.n_args == 1 || call.n_args == 2 ? StructItemsOf(*call.args[0]) : std::nullopt;
  int degree = 2;
  if (call.n_args == 2) {
    const bool is_integer =
        Is(call.args[1], PG_QUERY__NODE__NODE_A_CONST) && call.args[1]->a_const->val_case == PG_QUERY__A__CONST__VAL_IVAL;
    degree = is_integer ? call.args[1]->a_const->ival->ival : 0;
  }
  if (!items || items->size() < 2 || items->size() > kMaxFeatures || degree < 2 || degree > kMaxDegree)
    return Fail(scope, sqlstate::kInvalidParameter,
                "ML.FEATURE_CROSS takes a STRUCT of 2 to 12 categories, and optionally a degree from 2 to 4", call.location);
  TUSK_ASSIGN(const std::vector<Column> features, CrossedFeatures(scope, call, *items));
  std::vector<Column> crosses;
  for (int size = 2; size <= degree; ++size) AddFeatureCrosses(features, 0, size, {}, &crosses);
  std::vector<Value> fields;
  for (const Column& cross : crosses) fields.push_back(cross.value);
  return RowOf(std::move(fields), NamesIn(crosses));
}

}  // namespace

Result<std::optional<Value>> AnalyzeFeatureFunction(Scope& scope, const PgQuery__FuncCall& call) {
  const std::string_view function = dialect::MlFunctionName(call);
  if (function != "bucketize" && function != "feature_cross") {
    TUSK_TRY(RefuseOtherMlFunction(scope, call));
    return std::optional<Value>();
  }
  TUSK_ASSIGN(const std::vector<SqlFunction> own, scope.analysis.catalog.FindFunctions({"ml", std::string(function)}));
  if (!own.empty()) return std::optional<Value>();
  if (call.over != nullptr || call.agg_filter != nullptr || call.agg_distinct || call.n_agg_order > 0 || call.func_variadic)
    return Fail(scope, sqlstate::kWrongObjectType, ShownMlName(call) + " is not an aggregate or a window function",
                call.location);
  TUSK_ASSIGN(Value value, function == "bucketize" ? Bucketize(scope, call) : FeatureCross(scope, call));
  return std::optional(std::move(value));
}

}  // namespace tusk::sql::analyzer
