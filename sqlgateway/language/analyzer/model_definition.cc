#include "sqlgateway/language/analyzer/model_definition.h"

#include <algorithm>
#include <array>
#include <boost/json.hpp>
#include <stdexcept>

#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/types/type.h"

namespace tusk::sql::analyzer {
namespace model_json {
namespace {

namespace json = boost::json;

constexpr int64_t kFormat = 1, kMaxComponents = 32'767;
// These are in the order of their enums.
constexpr auto kKinds = std::to_array<const char*>({"number", "category", "categories", "weighted_categories"});
constexpr auto kTasks =
    std::to_array<const char*>({"regression", "classification", "clustering", "projection", "rating", "ranking"});

json::value FromColumn(const ModelColumn& column) {
  return json::object{{"name", column.name},
                      {"kind", kKinds[static_cast<size_t>(column.kind)]},
                      {"type", column.type},
                      {"input", column.input},
                      {"expression", column.expression},
                      {"field", column.field}};
}

json::array FromRows(const ModelDefinition::Rows& rows) {
  json::array all;
  for (const auto& row : rows) {
    json::array cells;
    for (const std::optional<std::string>& cell : row) cells.push_back(cell ? json::value(*cell) : json::value());
    all.push_back(std::move(cells));
  }
  return all;
}

// The functions that read throw what Boost.JSON throws for a missing member or another type.
void Require(bool is_true, const char* otherwise) {
  if (!is_true) throw std::invalid_argument(otherwise);
}

std::string Text(const json::value& value) { return std::string(value.as_string()); }

template <class Enum, size_t kCount>
Enum ToEnum(const std::array<const char*, kCount>& names, const json::value& value) {
  const auto found = std::ranges::find(names, Text(value));
  Require(found != names.end(), "an unknown kind of column or model");
  return static_cast<Enum>(found - names.begin());
}

ModelColumn ToColumn(const json::value& value) {
  ModelColumn column{Text(value.at("name")),       ToEnum<ModelColumn::Kind>(kKinds, value.at("kind")),
                     Text(value.at("type")),       Text(value.at("input")),
                     Text(value.at("expression")), Text(value.at("field"))};
  const std::optional<types::Type> type = types::ParseTypeText(column.type);
  Require(type && type->engine_type.empty() && type->fields.empty(), "an unknown type");
  return column;
}

ModelDefinition::Rows ToRows(const json::value& value) {
  ModelDefinition::Rows rows;
  for (const json::value& row : value.as_array()) {
    auto& cells = rows.emplace_back();
    for (const json::value& cell : row.as_array()) cells.push_back(cell.is_null() ? std::nullopt : std::optional(Text(cell)));
  }
  return rows;
}

ModelDefinition ToDefinition(const json::value& value) {
  using Task = ModelDefinition::Task;
  Require(value.at("format").as_int64() == kFormat, "a format of a later release");
  ModelDefinition model{Text(value.at("id")), Text(value.at("model_type")), ToEnum<Task>(kTasks, value.at("task"))};
  for (const json::value& column : value.at("features").as_array()) model.features.push_back(ToColumn(column));
  if (!value.at("label").is_null()) model.label = ToColumn(value.at("label"));
  for (const json::value& input : value.at("input_types").as_array())
    model.input_types.push_back({Text(input.at("name")), Text(input.at("type"))});
  for (const json::value& label : value.at("classes").as_array()) model.classes.push_back(Text(label));
  model.components = value.at("components").as_int64();
  model.query = Text(value.at("query"));
  model.options = Text(value.at("options"));
  model.transform = Text(value.at("transform"));
  for (const json::value& source : value.at("sources").as_array()) {
    model.sources.push_back({Text(source.at("name"))});
    if (!source.at("version").is_null()) model.sources.back().version = source.at("version").as_int64();
  }
  model.trained_ms = value.at("trained_ms").as_int64();
  model.training_rows = value.at("training_rows").as_int64();
  model.evaluation_rows = value.at("evaluation_rows").as_int64();
  model.metrics = ToRows(value.at("metrics"));
  model.confusion_matrix = ToRows(value.at("confusion_matrix"));
  Require(model.recommends() ? model.features.size() == 2 : !model.features.empty(), "a wrong number of features");
  Require(model.label || model.task == Task::kClustering || model.task == Task::kProjection || model.task == Task::kRanking,
          "no label");
  Require(model.task != Task::kClassification || model.classes.size() >= 2, "too few classes");
  Require(model.components >= 0 && model.components <= kMaxComponents, "a wrong number of components");
  return model;
}

}  // namespace
}  // namespace model_json

std::string EncodeModelDefinition(const ModelDefinition& model) {
  namespace json = boost::json;
  json::array features, input_types, sources;
  for (const ModelColumn& column : model.features) features.push_back(model_json::FromColumn(column));
  for (const auto& input : model.input_types) input_types.push_back(json::object{{"name", input.name}, {"type", input.type}});
  for (const auto& source : model.sources)
    sources.push_back(
        json::object{{"name", source.name}, {"version", source.version ? json::value(*source.version) : json::value()}});
  json::object all{{"format", model_json::kFormat},
                   {"id", model.id},
                   {"model_type", model.model_type},
                   {"task", model_json::kTasks[static_cast<size_t>(model.task)]},
                   {"components", model.components},
                   {"query", model.query},
                   {"options", model.options},
                   {"transform", model.transform},
                   {"trained_ms", model.trained_ms},
                   {"training_rows", model.training_rows},
                   {"evaluation_rows", model.evaluation_rows}};
  all["sources"] = std::move(sources);
  all["features"] = std::move(features);
  all["label"] = model.label ? model_json::FromColumn(*model.label) : json::value();
  all["input_types"] = std::move(input_types);
  all["classes"] = json::array(model.classes.begin(), model.classes.end());
  all["metrics"] = model_json::FromRows(model.metrics);
  all["confusion_matrix"] = model_json::FromRows(model.confusion_matrix);
  return json::serialize(all);
}

Result<ModelDefinition> DecodeModelDefinition(std::string_view json) {
  try {
    return model_json::ToDefinition(boost::json::parse(json));
  } catch (const std::exception& error) {
    return Refuse(sqlstate::kDataCorrupted, std::string("the definition of the model cannot be read: ") + error.what(),
                  "Train it again with CREATE OR REPLACE MODEL.");
  }
}

}  // namespace tusk::sql::analyzer
