// Turns the columns of a query into the inputs of a model. Training and prediction share this, so that both see the same values.
//
// In the engine, a number is a DOUBLE, a category a VARCHAR that no setting of the session affects, and a list of categories a
// VARCHAR[] or a STRUCT(k VARCHAR, v DOUBLE)[].
// Errors: SQL errors that name the column. Thread: that of the analysis.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/language/analyzer/model_definition.h"
#include "sqlgateway/language/analyzer/queries.h"
#include "sqlgateway/language/dialect/model_syntax.h"

namespace tusk::sql::analyzer {

// The columns that OPTIONS names. They match exactly, or else in any letter case.
struct ColumnRoles {
  std::vector<std::string> categories{}, numbers{};
  // It may be a number, a date or a timestamp.
  std::string sequence{};
};

struct TrainingQuery {
  // Its columns are c0, c1 and so on.
  std::string sql{};
  std::vector<ModelColumn> columns{};
  std::vector<ModelDefinition::InputType> input_types{};
};
// `source` is an analyzed query. The positions of errors are those of the items.
Result<TrainingQuery> AnalyzeTrainingQuery(Catalog& catalog, const dialect::Query& source,
                                           const std::vector<dialect::CreateModelClauses::TransformItem>& transform,
                                           const ColumnRoles& roles);

// Analyzes the rows that a model is applied to. Literals and parameters of unknown type get the types that training has seen.
// The result's tail is only its FROM clause.
Result<Select> AnalyzeModelData(Scope& scope, const Node& query, const ModelDefinition& model);
// Returns the engine's expression for one input.
Result<std::string> ModelInputOf(Scope& scope, const ModelDefinition& model, const ModelColumn& column,
                                 const std::vector<Column>& data);

// Returns the type as which values of this type are categories, or nothing if they cannot be.
std::optional<types::Type> CategoryTypeOf(const types::Type& type);
// The value must have such a type.
Result<std::string> CategoryText(Scope& scope, Value value);
// Returns the value of a column whose category has this text.
Value CategoryValue(const std::string& sql, const ModelColumn& column);
std::string EngineTypeOf(ModelColumn::Kind kind);

// Returns the index of the only item with exactly this name, or else of the only one in any letter case.
std::optional<size_t> FindModelName(const std::vector<std::string>& names, std::string_view name);
template <class Named>
std::vector<std::string> NamesIn(const std::vector<Named>& items) {
  std::vector<std::string> names;
  for (const Named& item : items) names.push_back(item.name);
  return names;
}

}  // namespace tusk::sql::analyzer
