// Writes the engine's queries that apply, evaluate and describe a model. They call the functions of engine/functions/model_functions.h.
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/language/analyzer/model_definition.h"
#include "sqlgateway/language/analyzer/queries.h"

namespace tusk::sql::analyzer {

struct ModelUse {
  const ModelDefinition& definition;
  // An expression for the URL of the model's data file.
  std::string file{};
  // An expression for the threshold of a binary classifier, or an empty text.
  std::string threshold{};

  // Returns the first two arguments of the engine's functions.
  std::string Arguments() const;
  // `what` is an expression. Returns a FROM item with the column r, as tusk_ml_describe returns it.
  std::string Described(const std::string& what) const;
};

// The rows that a model is applied to.
struct ModelRows {
  // The clauses from FROM on, with a space before them.
  std::string from{};
  // Expressions in the types of model_inputs.h.
  std::vector<std::string> features{};
  std::string label{};
};

// Returns the predicted columns, followed by `kept`, which are expressions on the rows.
Select PredictionQuery(const ModelUse& model, const ModelRows& rows, std::vector<Column> kept);
// The task must be neither kProjection nor kRanking.
Select MetricsQuery(const ModelUse& model, const ModelRows& rows);
Select ConfusionMatrixQuery(const ModelUse& model, const ModelRows& rows);

// These are defined in model_descriptions.cc.
// Returns the query of a function such as ML.WEIGHTS, or nothing if the model has no such description. `standardize` is an expression.
std::optional<Select> DescriptionQuery(const ModelUse& model, std::string_view function, const std::string& standardize);
// Returns an array of records with one for each element of `list`. Their two fields may use that element `k_x` and its index `k_i`.
Value PairsOf(const std::string& list, const Column& first, const Column& second);

// Returns the engine's expression for a record of the values.
std::string PackedInputs(const std::vector<std::string>& values);
// Returns the engine's list of the texts of a classifier's labels.
std::string ClassList(const ModelDefinition& model);
Column FloatColumn(std::string name, const std::string& sql);
Column IntegerColumn(std::string name, const std::string& sql);

}  // namespace tusk::sql::analyzer
