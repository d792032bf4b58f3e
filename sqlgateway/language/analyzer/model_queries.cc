#include "sqlgateway/language/analyzer/model_queries.h"

#include <utility>

#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/language/analyzer/model_inputs.h"
#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::analyzer {
namespace {

using ModelTask = ModelDefinition::Task;

std::string PredictionCall(const ModelUse& model, const ModelRows& rows) {
  const bool has_one_value = model.definition.task == ModelTask::kRegression || model.definition.recommends();
  return (has_one_value ? "tusk_ml_value(" : "tusk_ml_scores(") + model.Arguments() + ", " + PackedInputs(rows.features) + ")";
}

// Returns the number of the predicted class, from 1, given the prediction k_result.
std::string ChosenClass(const ModelUse& model) {
  if (model.threshold.empty()) return "k_result.choice";
  return "CASE WHEN " + model.threshold + " BETWEEN 0 AND 1 THEN (CASE WHEN k_result.scores[2] > " + model.threshold +
         " THEN 2 ELSE 1 END) ELSE " + ErrorExpression(sqlstate::kInvalidParameter, "the threshold must be between 0 and 1") +
         " END";
}

// Returns a FROM item with the prediction k_result and, if the model has a label, k_label.
std::string LabeledPredictions(const ModelUse& model, const ModelRows& rows) {
  std::string label;
  if (const std::optional<ModelColumn>& column = model.definition.label) {
    const std::string is_missing =
        ErrorExpression(sqlstate::kNotNull, "the label \"" + column->name + "\" is NULL in a row to evaluate");
    label = ", coalesce(" + rows.label + ", " + is_missing + ") AS k_label";
  }
  return "(SELECT " + PredictionCall(model, rows) + " AS k_result" + label + rows.from + ")";
}

std::vector<Column> PredictedColumns(const ModelUse& model) {
  const ModelDefinition& definition = model.definition;
  const std::string name = "predicted_" + (definition.label ? definition.label->name : "rating");
  if (definition.task == ModelTask::kClassification) {
    const auto label = [&](const std::string& number) {
      return CategoryValue(ClassList(definition) + "[" + number + "]", definition.label.value());
    };
    return {{name, label(ChosenClass(model))},
            {name + "_probs", PairsOf("k_result.scores", {"label", label("k_i")}, FloatColumn("prob", "k_x"))}};
  }
  if (definition.task == ModelTask::kClustering) {
    const std::string by_distance =
        "list_sort(list_transform(k_result.scores, lambda k_d, k_n: struct_pack(d := k_d, n := k_n)))";
    constexpr const char* kFiveNearest = "[1:5]";
    return {IntegerColumn("centroid_id", "k_result.choice"),
            {"nearest_centroids_distance",
             PairsOf(by_distance + kFiveNearest, IntegerColumn("centroid_id", "k_x.n"), FloatColumn("distance", "k_x.d"))}};
  }
  if (definition.task != ModelTask::kProjection) {
    const bool is_confidence = definition.task == ModelTask::kRanking && definition.model_type == "matrix_factorization";
    return {FloatColumn(is_confidence ? name + "_confidence" : name, "k_result")};
  }
  std::vector<Column> components;
  for (int64_t i = 1; i <= definition.components; ++i)
    components.push_back(FloatColumn("principal_component_" + std::to_string(i), "k_result.scores[" + std::to_string(i) + "]"));
  return components;
}

// The errors are grouped by their logarithm, so that the median needs neither a sort nor memory for each row.
Select RegressionMetrics(const std::string& predictions) {
  const std::string groups =
      "SELECT CASE WHEN k_result <> k_label THEN floor(ln(abs(k_result - k_label)) * 2000) END AS bucket, count(*) AS n, "
      "sum(abs(k_result - k_label)) AS absolute, sum((k_result - k_label) * (k_result - k_label)) AS squares, "
      "count(*) FILTER (WHERE least(k_result, k_label) <= -1) AS without_log, "
      "sum(CASE WHEN least(k_result, k_label) > -1 THEN pow(ln((1 + k_result) / (1 + k_label)), 2) END) AS log_squares, "
      "sum(k_result - k_label) AS errors, avg(k_label) AS mean, var_pop(k_label) AS variance FROM " +
      predictions + " WHERE k_result IS NOT NULL GROUP BY 1";
  const std::string ranked =
      "SELECT *, sum(n) OVER (ORDER BY bucket NULLS FIRST) AS upto, sum(n) OVER () AS total, "
      "sum(n * mean) OVER () / sum(n) OVER () AS overall FROM (" +
      groups + ")";
  const std::string spread = "nullif(sum(n * (variance + (mean - overall) * (mean - overall))), 0)";
  return {
      "SELECT ",
      " FROM (" + ranked + ")",
      {FloatColumn("mean_absolute_error", "sum(absolute) / sum(n)"), FloatColumn("mean_squared_error", "sum(squares) / sum(n)"),
       FloatColumn("mean_squared_log_error", "CASE WHEN sum(without_log) = 0 THEN sum(log_squares) / sum(n) END"),
       FloatColumn("median_absolute_error", "avg(absolute / n) FILTER (WHERE 2 * upto >= total AND 2 * (upto - n) <= total)"),
       FloatColumn("r2_score", "1 - sum(squares) / " + spread),
       FloatColumn("explained_variance", "1 - (sum(squares) - sum(errors) * sum(errors) / sum(n)) / " + spread)}};
}

// Each class is compared with all others, and the results are averaged. Of two classes, only the second counts. Probabilities are
// grouped by their log odds, for the same reason as errors are.
Select ClassifierMetrics(const ModelUse& model, const std::string& predictions) {
  const size_t count = model.definition.classes.size();
  const std::string numbered = "SELECT k_label, coalesce(list_position(" + ClassList(model.definition) +
                               ", k_label), 0) AS actual, " + ChosenClass(model) + " AS chosen, k_result.scores AS scores FROM " +
                               predictions;
  const std::string of_class = count == 2 ? "2 AS k, scores[2] AS p"
                                          : "unnest(generate_series(1, " + std::to_string(count) + ")) AS k, unnest(scores) AS p";
  const std::string pairs =
      "SELECT actual, chosen, CASE WHEN actual = 0 THEN k_label END AS unseen, "
      "-ln(greatest(coalesce(scores[actual], 0), 1e-15)) AS loss, " +
      of_class + " FROM (" + numbered + ")";
  const std::string groups =
      "SELECT k, floor(ln(greatest(p, 1e-300) / greatest(1 - p, 1e-300)) * 1000) AS bucket, unseen, "
      "CAST(count(*) AS DOUBLE) AS n, CAST(count_if(actual = k) AS DOUBLE) AS positives, count_if(chosen = k) AS claimed, "
      "count_if(actual = k AND chosen = k) AS found, count_if(actual = chosen) AS correct, sum(loss) AS losses "
      "FROM (" +
      pairs + ") GROUP BY 1, 2, 3";
  const std::string ranked =
      "SELECT *, sum(n - positives) OVER (PARTITION BY k ORDER BY bucket) - "
      "sum(n - positives) OVER (PARTITION BY k, bucket) / 2 AS below FROM (" +
      groups + ")";
  const std::string classes =
      "SELECT sum(n) AS total, sum(positives) AS wanted, CAST(sum(claimed) AS DOUBLE) AS given, sum(found) AS hits, "
      "sum(correct) AS right_ones, sum(losses) AS loss, sum(positives * below) AS ordered, count(DISTINCT unseen) AS "
      "unseen_classes "
      "FROM (" +
      ranked + ") GROUP BY k";
  // A class that training has not seen is never found, and counts with 0.
  const auto mean = [&](const std::string& ratio) {
    return "sum(coalesce(" + ratio + ", 0))" + (count == 2 ? "" : " / (count_if(wanted + given > 0) + max(unseen_classes))");
  };
  return {"SELECT ",
          " FROM (" + classes + ")",
          {FloatColumn("precision", mean("hits / nullif(given, 0)")), FloatColumn("recall", mean("hits / nullif(wanted, 0)")),
           FloatColumn("accuracy", "max(right_ones / total)"),
           FloatColumn("f1_score", mean("2 * hits / nullif(wanted + given, 0)")), FloatColumn("log_loss", "max(loss / total)"),
           FloatColumn("roc_auc", "avg(ordered / nullif(wanted * (total - wanted), 0))")}};
}

Select ClusterMetrics(const ModelUse& model, const std::string& predictions) {
  const std::string clusters =
      "SELECT id, count(*) AS n, avg(d) AS spread, sum(d * d) AS squares FROM (SELECT k_result.choice AS id, "
      "k_result.scores[k_result.choice] AS d FROM " +
      predictions + ") GROUP BY id";
  const std::string with_others =
      "SELECT id, n, spread, squares, r.v AS distances, list(id) OVER () AS ids, list(spread) OVER () AS spreads FROM (" +
      clusters + ") JOIN " + model.Described("'distances'") + " ON r.n + 1 = id";
  return {
      "SELECT ",
      " FROM (" + with_others + ")",
      {FloatColumn("davies_bouldin_index",
                   "avg(list_max(list_transform(ids, lambda k_x, k_i: (spread + spreads[k_i]) / nullif(distances[k_x], 0))))"),
       FloatColumn("mean_squared_distance", "sum(squares) / sum(n)")}};
}

}  // namespace

std::string ModelUse::Arguments() const { return FormatSql("{}, {}", RawSql(file), SqlString(definition.id)); }

std::string ModelUse::Described(const std::string& what) const {
  return "(SELECT unnest(k_all) AS r FROM (SELECT tusk_ml_describe(" + Arguments() + ", " + what + ") AS k_all))";
}

std::string PackedInputs(const std::vector<std::string>& values) {
  std::vector<std::string> fields;
  for (const std::string& value : values) fields.push_back("c" + std::to_string(fields.size()) + " := " + value);
  return "struct_pack(" + text::Join(fields) + ")";
}

std::string ClassList(const ModelDefinition& model) {
  std::vector<std::string> labels;
  for (const std::string& label : model.classes) labels.push_back(text::QuoteSqlString(label));
  return "list_value(" + text::Join(labels) + ")";
}

Column FloatColumn(std::string name, const std::string& sql) {
  return {std::move(name), {"CAST(" + sql + " AS DOUBLE)", {types::oid::kFloat8}}};
}
Column IntegerColumn(std::string name, const std::string& sql) {
  return {std::move(name), {"CAST(" + sql + " AS BIGINT)", {types::oid::kInt8}}};
}

Select PredictionQuery(const ModelUse& model, const ModelRows& rows, std::vector<Column> kept) {
  std::string list = PredictionCall(model, rows) + " AS k_result";
  Select query{"SELECT ", "", PredictedColumns(model)};
  for (Column& column : kept) {
    const std::string name = "k_kept" + std::to_string(query.targets.size());
    list += ", " + column.value.sql + " AS " + name;
    query.targets.push_back({std::move(column.name), Renamed(column.value, name)});
  }
  query.tail = " FROM (SELECT " + list + rows.from + ")";
  return query;
}

Select MetricsQuery(const ModelUse& model, const ModelRows& rows) {
  const std::string predictions = LabeledPredictions(model, rows);
  if (model.definition.task == ModelTask::kClassification) return ClassifierMetrics(model, predictions);
  return model.definition.task == ModelTask::kClustering ? ClusterMetrics(model, predictions) : RegressionMetrics(predictions);
}

Select ConfusionMatrixQuery(const ModelUse& model, const ModelRows& rows) {
  Select query{"SELECT ",
               " FROM (SELECT k_label, " + ChosenClass(model) + " AS k_chosen, count(*) AS k_count FROM " +
                   LabeledPredictions(model, rows) + " GROUP BY 1, 2) GROUP BY k_label ORDER BY k_label",
               {{"expected_label", {"k_label", {types::oid::kText}}}}};
  for (const std::string& label : model.definition.classes) {
    const std::string name = label.empty() || text::IsDigit(label[0]) ? "_" + label : label;
    query.targets.push_back(
        IntegerColumn(name, "sum(CASE WHEN k_chosen = " + std::to_string(query.targets.size()) + " THEN k_count ELSE 0 END)"));
  }
  return query;
}

}  // namespace tusk::sql::analyzer
