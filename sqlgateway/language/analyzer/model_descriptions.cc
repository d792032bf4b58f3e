// The ML functions that show what a model has learned.
#include "sqlgateway/language/analyzer/model_inputs.h"
#include "sqlgateway/language/analyzer/model_queries.h"

namespace tusk::sql::analyzer {
namespace {

Column DescribedText(std::string name, std::string sql) { return {std::move(name), {std::move(sql), {types::oid::kText}}}; }

Select Description(const ModelUse& model, const std::string& what, std::vector<Column> columns) {
  return {"SELECT ", " FROM " + model.Described(what), std::move(columns)};
}

// A feature has either a number, or one for each of its categories.
Select FeatureDescription(const ModelUse& model, const std::string& standardize, std::vector<Column> columns, const char* feature,
                          const char* number, const char* categories, const char* of_category) {
  columns.push_back(DescribedText(feature, "r.a"));
  columns.push_back(FloatColumn(number, "CASE WHEN len(r.c) = 0 THEN r.v[1] END"));
  columns.push_back({categories, PairsOf("r.c", DescribedText("category", "k_x"), FloatColumn(of_category, "r.v[k_i]"))});
  return Description(model, "CASE WHEN " + standardize + " THEN 'standardized values' ELSE 'values' END", std::move(columns));
}

std::optional<Select> WeightsQuery(const ModelUse& model, const std::string& standardize) {
  const ModelDefinition& definition = model.definition;
  if (definition.model_type == "matrix_factorization") {
    return Description(model, "'factors'",
                       {DescribedText("processed_input", "r.a"),
                        DescribedText("feature", "r.b"),
                        {"factor_weights", PairsOf("r.v[1:-2]", IntegerColumn("factor", "k_i"), FloatColumn("weight", "k_x"))},
                        FloatColumn("intercept", "r.v[-1]")});
  }
  const bool is_bayes = definition.model_type == "naive_bayes";
  if (definition.model_type != "linear_reg" && definition.model_type != "logistic_reg" && !is_bayes) return std::nullopt;
  std::vector<Column> columns;
  if (is_bayes || definition.classes.size() > 2)
    columns.push_back(DescribedText("class_label", ClassList(definition) + "[r.n + 1]"));
  return FeatureDescription(model, standardize, std::move(columns), "processed_input", "weight", "category_weights", "weight");
}

std::optional<Select> ProjectionDescription(const ModelUse& model, std::string_view function) {
  const Column id = IntegerColumn("principal_component_id", "r.n");
  if (function == "principal_components")
    return FeatureDescription(model, "false", {id}, "feature", "numerical_value", "categorical_value", "value");
  if (function == "evaluate")
    return Description(model, "'components'", {FloatColumn("total_explained_variance_ratio", "max(r.v[3])")});
  if (function != "principal_component_info") return std::nullopt;
  return Description(model, "'components'",
                     {id, FloatColumn("eigenvalue", "r.v[1]"), FloatColumn("explained_variance_ratio", "r.v[2]"),
                      FloatColumn("cumulative_explained_variance_ratio", "r.v[3]")});
}

}  // namespace

Value PairsOf(const std::string& list, const Column& first, const Column& second) {
  const Value pair = RowOf({first.value, second.value}, {first.name, second.name});
  return {"list_transform(" + list + ", lambda k_x, k_i: " + pair.sql + ")", types::ArrayOf(pair.type)};
}

std::optional<Select> DescriptionQuery(const ModelUse& model, std::string_view function, const std::string& standardize) {
  const ModelDefinition& definition = model.definition;
  if (function == "weights") return WeightsQuery(model, standardize);
  if (function == "training_info") {
    return Description(
        model, "'iterations'",
        {IntegerColumn("training_run", "0"), IntegerColumn("iteration", "r.n"), FloatColumn("loss", "r.v[1]"),
         FloatColumn("eval_loss", "r.v[2]"), FloatColumn("learning_rate", "NULL"), IntegerColumn("duration_ms", "NULL")});
  }
  if (function == "feature_info") {
    return Description(
        model, "'features'",
        {DescribedText("input", "r.a"), FloatColumn("min", "r.v[1]"), FloatColumn("max", "r.v[2]"), FloatColumn("mean", "r.v[3]"),
         FloatColumn("stddev", "r.v[4]"), IntegerColumn("category_count", "r.v[5]"), IntegerColumn("null_count", "r.v[6]")});
  }
  if (function == "centroids" && definition.task == ModelDefinition::Task::kClustering)
    return FeatureDescription(model, standardize, {IntegerColumn("centroid_id", "r.n + 1")}, "feature", "numerical_value",
                              "categorical_value", "value");
  if (function == "similar_items" && definition.model_type == "item_similarity") {
    const ModelColumn& item = definition.features.back();
    return Description(model, "'similar items'",
                       {{item.name, CategoryValue("r.a", item)},
                        {"similar_" + item.name, CategoryValue("r.b", item)},
                        FloatColumn("similarity", "r.v[1]"),
                        IntegerColumn("rank", "r.n + 1")});
  }
  return definition.task == ModelDefinition::Task::kProjection ? ProjectionDescription(model, function) : std::nullopt;
}

}  // namespace tusk::sql::analyzer
