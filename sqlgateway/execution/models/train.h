// Trains a model on the rows of a query, and describes the result.
//
// Errors: SQL errors that name the option or the column. Thread: that of the context.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "sqlgateway/execution/models/training_rows.h"
#include "sqlgateway/language/analyzer/model_inputs.h"
#include "sqlgateway/learning/options.h"

namespace tusk::sql::models {

// An error has the position of the option that it names.
Result<learning::Options> ParseModelOptions(const dialect::CreateModelClauses& clauses);
analyzer::ColumnRoles RolesOf(const learning::Options& options);

struct TrainedModel {
  // It lacks the statement's texts, its sources and the evaluation.
  analyzer::ModelDefinition definition{};
  std::string parameters{};
  std::unique_ptr<TrainingRows> rows{};
};
Result<TrainedModel> Train(warehouse::Context& context, const analyzer::TrainingQuery& query, const learning::Options& options,
                           const TrainingHost& host);

// Adds the metrics of the rows that training has held out, or of all rows if there are none. `file` is the path of the written model.
Status Evaluate(const analyzer::TrainingQuery& query, const std::string& file, TrainedModel* model);

}  // namespace tusk::sql::models
