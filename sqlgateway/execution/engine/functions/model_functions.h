// The engine's functions that train and apply models. `inputs` is a struct of values in the types of analyzer/model_inputs.h. `file`
// is the URL of a model's data file and `id` that of its version. Each thread of a query reads that file once, with the query's rights.
//
//   tusk_ml_accumulate(pass, inputs)      An aggregate: the partial result of one pass of training, or NULL without rows.
//   tusk_ml_value(file, id, inputs)       The predicted number, or NULL if the model has none.
//   tusk_ml_scores(file, id, inputs)      STRUCT(choice, scores[]), as in learning::Predictions, but `choice` counts from 1.
//   tusk_ml_held_out(file, id, inputs)    Whether the data split keeps this row of the training query for evaluation.
//   tusk_ml_describe(file, id, what)      What the model has learned, as a list of STRUCT(n, a, b, v[], c[]).
//   tusk_ml_bucketize(x, splits, inner)   ML.BUCKETIZE
//
// Errors: the functions call Raise. Thread: they are added before the first query, and are called from any thread.
#pragma once

#include <string_view>

#include <duckdb/common/types/value.hpp>
#include "sqlgateway/learning/model.h"

namespace duckdb {
class DatabaseInstance;
}

namespace tusk::sql::engine {

void AddModelFunctions(duckdb::DatabaseInstance& database);

// These are defined in model_description.cc.
duckdb::LogicalType ModelDescriptionType();
duckdb::Value DescribeModel(const learning::Model& model, std::string_view what);

}  // namespace tusk::sql::engine
