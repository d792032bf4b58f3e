// The result of tusk_ml_describe. analyzer/model_descriptions.cc gives its fields their names.
#include <utility>

#include "sqlgateway/execution/engine/functions/model_functions.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"

namespace tusk::sql::engine {
namespace model_description {
namespace {

using duckdb::LogicalType;
using duckdb::Value;

class Records {
 public:
  void Add(size_t n, const std::string& a, const std::string& b, const std::vector<std::optional<double>>& v,
           const std::vector<learning::Category>& c = {}) {
    duckdb::vector<Value> numbers, categories;
    for (const std::optional<double>& number : v) numbers.push_back(number ? Value::DOUBLE(*number) : Value(LogicalType::DOUBLE));
    for (const learning::Category& category : c) categories.push_back(category ? Value(*category) : Value(LogicalType::VARCHAR));
    records_.push_back(Value::STRUCT(
        type_, {Value::BIGINT(static_cast<int64_t>(n)), Value(a), Value(b), Value::LIST(LogicalType::DOUBLE, std::move(numbers)),
                Value::LIST(LogicalType::VARCHAR, std::move(categories))}));
  }
  size_t size() const { return records_.size(); }
  Value Take() { return Value::LIST(type_, std::move(records_)); }

 private:
  const LogicalType type_ = duckdb::ListType::GetChildType(ModelDescriptionType());
  duckdb::vector<Value> records_;
};

void AddValues(const learning::Model& model, bool standardized, Records* records) {
  for (const learning::FeatureValue& feature : model.FeatureValues(standardized)) {
    std::vector<std::optional<double>> numbers;
    std::vector<learning::Category> categories;
    if (feature.categories.empty()) numbers.push_back(feature.value);
    for (const auto& [category, number] : feature.categories) {
      categories.push_back(category);
      numbers.emplace_back(number);
    }
    records->Add(feature.group, feature.feature, "", numbers, categories);
  }
}

void AddFeatures(const learning::Model& model, Records* records) {
  for (const learning::FeatureInfo& feature : model.Features()) {
    const std::optional<double> categories =
        feature.category_count ? std::optional(static_cast<double>(*feature.category_count)) : std::nullopt;
    records->Add(0, feature.name, "",
                 {feature.min, feature.max, feature.mean, feature.standard_deviation, categories,
                  static_cast<double>(feature.null_count)});
  }
}

void AddDistances(const learning::Model& model, Records* records) {
  const std::vector<double> all = model.CentroidDistances();
  for (size_t begin = 0; begin < all.size(); begin += model.width()) {
    const std::span<const double> row = std::span(all).subspan(begin, model.width());
    records->Add(records->size(), "", "", {row.begin(), row.end()});
  }
}

void AddSimilarItems(const learning::Model& model, Records* records) {
  const std::vector<learning::SimilarItem> pairs = model.SimilarItems();
  size_t rank = 0;
  for (size_t i = 0; i < pairs.size(); ++i) {
    rank = i > 0 && pairs[i].item == pairs[i - 1].item ? rank + 1 : 0;
    records->Add(rank, pairs[i].item, pairs[i].similar_item, {pairs[i].similarity});
  }
}

}  // namespace
}  // namespace model_description

duckdb::LogicalType ModelDescriptionType() {
  using duckdb::LogicalType;
  return LogicalType::LIST(LogicalType::STRUCT({{"n", LogicalType::BIGINT},
                                                {"a", LogicalType::VARCHAR},
                                                {"b", LogicalType::VARCHAR},
                                                {"v", LogicalType::LIST(LogicalType::DOUBLE)},
                                                {"c", LogicalType::LIST(LogicalType::VARCHAR)}}));
}

duckdb::Value DescribeModel(const learning::Model& model, std::string_view what) {
  model_description::Records records;
  if (what == "values" || what == "standardized values") {
    model_description::AddValues(model, what != "values", &records);
  } else if (what == "features") {
    model_description::AddFeatures(model, &records);
  } else if (what == "distances") {
    model_description::AddDistances(model, &records);
  } else if (what == "similar items") {
    model_description::AddSimilarItems(model, &records);
  } else if (what == "iterations") {
    for (const learning::Iteration& iteration : model.Iterations())
      records.Add(records.size(), "", "", {iteration.loss, iteration.evaluation_loss});
  } else if (what == "components") {
    double sum = 0;
    for (const learning::ComponentInfo& component : model.Components()) {
      sum += component.explained_variance_ratio;
      records.Add(records.size(), "", "", {component.eigenvalue, component.explained_variance_ratio, sum});
    }
  } else if (what == "factors") {
    for (learning::Factors& factors : model.AllFactors()) {
      factors.weights.push_back(factors.intercept);
      records.Add(0, factors.column, factors.id, {factors.weights.begin(), factors.weights.end()});
    }
  } else if (what == "users" || what == "items") {
    for (const std::string& id : what == "users" ? model.Users() : model.Items()) records.Add(0, id, "", {});
  } else {
    Raise(sqlstate::kInvalidParameter, "a model has no description named \"" + std::string(what) + "\"");
  }
  return records.Take();
}

}  // namespace tusk::sql::engine
