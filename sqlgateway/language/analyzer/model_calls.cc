#include "sqlgateway/language/analyzer/model_calls.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/language/analyzer/casts.h"
#include "sqlgateway/language/analyzer/expressions.h"
#include "sqlgateway/language/analyzer/model_inputs.h"
#include "sqlgateway/language/analyzer/model_queries.h"
#include "sqlgateway/language/dialect/source.h"
#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::analyzer {
namespace {

constexpr auto kFunctionsOfRows = std::to_array<std::string_view>({"predict", "recommend", "evaluate", "confusion_matrix"});
constexpr auto kFunctionsOfModel =
    std::to_array<std::string_view>({"weights", "centroids", "training_info", "feature_info", "principal_components",
                                     "principal_component_info", "similar_items"});
// Those that take a MODEL need no list.
constexpr auto kOtherMlFunctions = std::to_array<std::string_view>({"bag_of_words",       "convert_color_space",
                                                                    "convert_image_type", "decode_image",
                                                                    "describe_data",      "distance",
                                                                    "hash_bucketize",     "imputer",
                                                                    "label_encoder",      "lp_norm",
                                                                    "max_abs_scaler",     "min_max_scaler",
                                                                    "multi_hot_encoder",  "ngrams",
                                                                    "normalizer",         "one_hot_encoder",
                                                                    "polynomial_expand",  "quantile_bucketize",
                                                                    "resize_image",       "robust_scaler",
                                                                    "standard_scaler",    "tf_idf",
                                                                    "tfdv_describe",      "tfdv_validate",
                                                                    "validate_data_drift"});

bool TakesModel(std::string_view function) {
  return std::ranges::count(kFunctionsOfRows, function) + std::ranges::count(kFunctionsOfModel, function) > 0;
}

// Replaces the rows of a query by those that were stored.
Result<Select> StoredResult(Select query, const ModelDefinition::Rows& stored) {
  std::vector<std::string> rows, names;
  for (const auto& row : stored) {
    if (row.size() != query.targets.size())
      return Refuse(sqlstate::kDataCorrupted, "the stored evaluation of the model has other columns");
    std::vector<std::string> cells;
    for (const std::optional<std::string>& cell : row) cells.push_back(cell ? text::QuoteSqlString(*cell) : "NULL");
    rows.push_back("(" + text::Join(cells) + ")");
  }
  for (Column& column : query.targets) {
    names.push_back("k_cell" + std::to_string(names.size()));
    column.value.sql = "CAST(" + names.back() + " AS " + types::EngineTypeOf(column.value.type) + ")";
  }
  query.tail = " FROM (VALUES " + text::Join(rows) + ") AS k_stored(" + text::Join(names) + ")";
  return query;
}

class ModelCallAnalyzer {
 public:
  ModelCallAnalyzer(Scope& scope, const PgQuery__FuncCall& call)
      : scope_(scope), call_(call), function_(dialect::MlFunctionName(call)) {}

  Result<Select> Analyze(const PgQuery__RangeVar& model) {
    TUSK_TRY(FindModel(model));
    TUSK_TRY(ReadArguments());
    TUSK_ASSIGN(Select query, std::ranges::count(kFunctionsOfRows, function_) > 0 ? Apply() : Describe());
    if (settings_.empty()) return query;
    return Refusal("has no setting \"" + settings_.begin()->first + "\" for this model");
  }

 private:
  using Task = ModelDefinition::Task;

  Status Refusal(const std::string& what, std::string hint = {}) const {
    return Fail(scope_, sqlstate::kInvalidParameter, ShownMlName(call_) + " " + what, call_.location, std::move(hint));
  }
  Status NotForThisModel(std::string hint = {}) const {
    return Unsupported(scope_,
                       ShownMlName(call_) + " does not apply to \"" + name_ + "\", which is a " +
                           (definition_.task == Task::kRanking && definition_.model_type == "matrix_factorization"
                                ? "matrix_factorization model with implicit feedback"
                                : definition_.model_type + " model"),
                       call_.location, std::move(hint));
  }

  Status FindModel(const PgQuery__RangeVar& model) {
    name_ = model.relname;
    const Result<Relation> relation = scope_.analysis.catalog.FindRelation(dialect::NameOf(model));
    if (!relation.ok()) {
      const SqlError error = FromStatus(relation.status());
      if (error.code != sqlstate::kUndefinedTable) return relation.status();
      const bool is_plain = error.message.starts_with("relation ");
      return Fail(scope_, error.code, is_plain ? "model" + error.message.substr(error.message.find(' ')) : error.message,
                  model.location, error.hint);
    }
    if (relation->model.empty())
      return Fail(scope_, sqlstate::kWrongObjectType, "\"" + name_ + "\" is not a model", model.location);
    TUSK_ASSIGN(definition_, DecodeModelDefinition(relation->model));
    // The engine resolves the name, so privileges, views and transactions apply as to a table. Only the path travels with the rows.
    use_.file =
        FormatSql("(SELECT min(filename) FROM {} WHERE id = {})", RawSql(relation->model_table), SqlString(definition_.id));
    return OkStatus();
  }

  Status ReadArguments() {
    Nodes rest = List(call_.n_args, call_.args).subspan(1);
    if (!rest.empty() && Is(rest[0], PG_QUERY__NODE__NODE_SUB_LINK) &&
        rest[0]->sub_link->sub_link_type == PG_QUERY__SUB_LINK_TYPE__EXPR_SUBLINK) {
      TUSK_ASSIGN(data_, AnalyzeModelData(scope_, *rest[0]->sub_link->subselect, definition_));
      rest = rest.subspan(1);
    }
    const std::optional<Nodes> items = rest.size() == 1 ? StructItemsOf(*rest[0]) : std::nullopt;
    if (!rest.empty() && !items)
      return Refusal("takes MODEL name, then TABLE name or a query in parentheses, then STRUCT(value AS name)");
    for (const Node* item : items.value_or(Nodes())) {
      if (!Is(item, PG_QUERY__NODE__NODE_NAMED_ARG_EXPR))
        return Refusal("needs a name for each setting", "Write STRUCT(value AS name).");
      if (!settings_.emplace(item->named_arg_expr->name, item->named_arg_expr->arg).second)
        return Refusal("has the setting \"" + std::string(item->named_arg_expr->name) + "\" more than once");
    }
    return OkStatus();
  }

  // Returns an empty text if the call does not have the setting.
  Result<std::string> TakeSetting(const std::string& name, uint32_t type) {
    const auto found = settings_.extract(name);
    if (!found) return std::string();
    TUSK_ASSIGN(Value value, AnalyzeValue(scope_, *found.mapped()));
    if (!value.is_constant && value.form != Value::Form::kParameter)
      return Refusal("needs a constant or a parameter as \"" + name + "\"");
    TUSK_ASSIGN(value, CoerceArgument(scope_, std::move(value), type, name));
    return value.sql;
  }

  Result<Select> Describe() {
    const bool has_units = function_ == "centroids" || (function_ == "weights" && !definition_.recommends());
    TUSK_ASSIGN(const std::string standardize, has_units ? TakeSetting("standardize", types::oid::kBool) : std::string());
    std::optional<Select> query = DescriptionQuery(use_, function_, standardize.empty() ? "false" : standardize);
    if (!query) return NotForThisModel();
    if (data_) return Refusal("takes no rows for this model");
    return std::move(*query);
  }

  Result<Select> Apply() {
    if (definition_.classes.size() == 2) {
      TUSK_ASSIGN(use_.threshold, TakeSetting("threshold", types::oid::kFloat8));
    }
    if (function_ == "recommend") return definition_.recommends() ? Recommend() : NotForThisModel("Use ML.PREDICT.");
    if (function_ != "predict") return Evaluate();
    if (!data_) return Refusal("needs rows", "Write TABLE name, or a query in parentheses, after the model.");
    TUSK_ASSIGN(const ModelRows rows, RowsOf(*data_, false));
    return PredictionQuery(use_, rows, KeepsColumns() ? data_->targets : std::vector<Column>());
  }

  bool KeepsColumns() {
    const auto found = settings_.find("keep_original_columns");
    if (found == settings_.end() || definition_.task != Task::kProjection || !Is(found->second, PG_QUERY__NODE__NODE_A_CONST) ||
        found->second->a_const->val_case != PG_QUERY__A__CONST__VAL_BOOLVAL)
      return true;
    return settings_.extract(found).mapped()->a_const->boolval->boolval != 0;
  }

  Result<ModelRows> RowsOf(const Select& data, bool with_label) {
    ModelRows rows{data.tail};
    const auto input = [&](const ModelColumn& column) -> Result<std::string> {
      Result<std::string> sql = ModelInputOf(scope_, definition_, column, data.targets);
      if (sql.ok()) return sql;
      const SqlError error = FromStatus(sql.status());
      return Fail(scope_, error.code, error.message, call_.location, error.hint);
    };
    for (const ModelColumn& feature : definition_.features) {
      TUSK_ASSIGN(rows.features.emplace_back(), input(feature));
    }
    if (with_label && definition_.label) {
      TUSK_ASSIGN(rows.label, input(*definition_.label));
    }
    return rows;
  }

  Result<Select> Evaluate() {
    const bool is_matrix = function_ == "confusion_matrix";
    if (is_matrix && definition_.task != Task::kClassification) return NotForThisModel();
    if (definition_.task == Task::kRanking)
      return NotForThisModel("Compare the best items of ML.RECOMMEND with rows that training has not seen.");
    if (definition_.task == Task::kProjection) return Describe();
    const auto query_of = is_matrix ? ConfusionMatrixQuery : MetricsQuery;
    if (data_) {
      TUSK_ASSIGN(const ModelRows rows, RowsOf(*data_, true));
      return query_of(use_, rows);
    }
    const ModelDefinition::Rows& stored = is_matrix ? definition_.confusion_matrix : definition_.metrics;
    if (!use_.threshold.empty()) return Refusal("needs rows if it has a threshold");
    if (stored.empty()) return Refusal("needs rows, because no result is stored for so many classes");
    return StoredResult(query_of(use_, {}), stored);
  }

  // Each row is paired with all of the model's users or items, if it has none.
  Result<Select> Recommend() {
    ModelRows rows{data_ ? data_->tail : ""};
    std::vector<Column> kept = data_ ? data_->targets : std::vector<Column>(), pair;
    size_t missing = 0;
    for (const ModelColumn& column : definition_.features) {
      Result<std::string> given = data_ ? ModelInputOf(scope_, definition_, column, data_->targets) : std::string();
      if (!given.ok() && FromStatus(given.status()).code != sqlstate::kUndefinedColumn) return given.status();
      if (!given.ok() || !data_) {
        const std::string name = pair.empty() ? "users" : "items";
        rows.from += (rows.from.empty() ? " FROM " : " CROSS JOIN ") +
                     ("(SELECT r.a AS id FROM " + use_.Described("'" + name + "'") + ") AS k_" + name);
        given = "k_" + name + ".id";
        ++missing;
      }
      rows.features.push_back(*given);
      pair.push_back({column.name, CategoryValue(*given, column)});
      if (const auto found = FindModelName(NamesIn(kept), column.name))
        kept.erase(kept.begin() + static_cast<std::ptrdiff_t>(*found));
    }
    if (data_ && missing == pair.size())
      return Refusal("needs the column \"" + pair[0].name + "\" or \"" + pair[1].name + "\" in its rows");
    kept.insert(kept.begin(), pair.begin(), pair.end());
    return PredictionQuery(use_, rows, std::move(kept));
  }

  Scope& scope_;
  const PgQuery__FuncCall& call_;
  const std::string_view function_;
  std::string name_;
  ModelDefinition definition_;
  ModelUse use_{definition_};
  std::optional<Select> data_;
  // The items of STRUCT that have not been used yet.
  std::map<std::string, const Node*> settings_;
};

}  // namespace

std::string ShownMlName(const PgQuery__FuncCall& call) { return "ML." + text::ToUpper(dialect::MlFunctionName(call)); }

std::optional<Nodes> StructItemsOf(const Node& node) {
  if (!Is(&node, PG_QUERY__NODE__NODE_FUNC_CALL) || node.func_call->n_funcname != 1 ||
      dialect::StringOf(node.func_call->funcname[0]) != "struct")
    return std::nullopt;
  return List(node.func_call->n_args, node.func_call->args);
}

Status RefuseOtherMlFunction(Scope& scope, const PgQuery__FuncCall& call) {
  const std::string_view function = dialect::MlFunctionName(call);
  const bool has_model = dialect::ModelArgumentOf(call) != nullptr;
  if (!has_model && !TakesModel(function) && std::ranges::count(kOtherMlFunctions, function) == 0) return OkStatus();
  TUSK_ASSIGN(const std::vector<SqlFunction> own, scope.analysis.catalog.FindFunctions({"ml", std::string(function)}));
  if (!has_model && !own.empty()) return OkStatus();
  if (TakesModel(function))
    return Fail(scope, sqlstate::kSyntaxError,
                ShownMlName(call) + " must stand in FROM, with MODEL and a name as its first argument", call.location);
  return Unsupported(scope, ShownMlName(call) + " is not supported", call.location);
}

Result<std::optional<FromSource>> AnalyzeModelSource(Scope& scope, const PgQuery__RangeFunction& range) {
  const PgQuery__FuncCall* const call = dialect::OnlyCallOf(range);
  if (call == nullptr) return std::optional<FromSource>();
  const PgQuery__RangeVar* const model = dialect::ModelArgumentOf(*call);
  if (model == nullptr || !TakesModel(dialect::MlFunctionName(*call))) {
    TUSK_TRY(RefuseOtherMlFunction(scope, *call));
    return std::optional<FromSource>();
  }
  if (range.ordinality || range.n_coldeflist > 0 || call->agg_distinct || call->n_agg_order > 0 || call->func_variadic)
    return Unsupported(scope,
                       ShownMlName(*call) + " takes no WITH ORDINALITY, column definitions, DISTINCT, ORDER BY or VARIADIC",
                       call->location);
  std::vector<Range> hidden;
  if (!range.lateral) hidden.swap(scope.ranges);
  Result<Select> query = ModelCallAnalyzer(scope, *call).Analyze(*model);
  if (!range.lateral) hidden.swap(scope.ranges);
  TUSK_TRY(query.status());
  const std::string alias(range.alias != nullptr ? range.alias->aliasname : dialect::MlFunctionName(*call));
  const std::string engine_alias = NewEngineAlias(scope, alias), sql = "(" + Print(*query) + ") AS " + engine_alias;
  return std::optional(FromSource{{alias, ColumnsUnder(engine_alias, std::move(query->targets))}, sql, engine_alias});
}

}  // namespace tusk::sql::analyzer
